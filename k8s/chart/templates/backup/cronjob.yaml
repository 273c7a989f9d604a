{{- if .Values.backup.enabled }}
{{- $command := list "dchat" "backup" "--into=/backups" "--retry-for=2m" }}
{{- range $rule := list "last" "daily" "weekly" "monthly" }}
  {{- $command = append $command (printf "--keep-%s=%d" $rule (int (get $.Values.backup.keep $rule))) }}
{{- end -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
  labels: {{- include "dchat.labels" (list . "job") | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  timeZone: {{ quote .Values.backup.timeZone }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels: {{- include "dchat.labels" (list . "job") | nindent 8 }}
    spec:
      backoffLimit: 2
      # A pod that hangs or never starts would otherwise prevent all later backups.
      activeDeadlineSeconds: 21600
      template: {{- include "dchat.backupPod" (list . "backup" $command) | nindent 8 }}
---
# Never runs by itself. It is the template for a pod in which administrators reach the backups:
# kubectl create job shell --from=cronjob/{{ .Release.Name }}-shell
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-shell
  labels: {{- include "dchat.labels" (list . "job") | nindent 4 }}
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    metadata:
      labels: {{- include "dchat.labels" (list . "job") | nindent 8 }}
    spec:
      backoffLimit: 0
      # A forgotten pod would keep the volume from backups on other machines.
      activeDeadlineSeconds: 10800
      ttlSecondsAfterFinished: 0
      template: {{- include "dchat.backupPod" (list . "shell" (list "cat")) | nindent 8 }}
{{- end }}
