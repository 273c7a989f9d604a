{{- define "dchat.backupClaim" -}}
{{ .Values.backup.existingClaim | default (print .Release.Name "-backups") }}
{{- end }}

{{/* The user's entries of env, except for mail and single sign-on, whose secret decrypts refresh tokens in a backup. */}}
{{- define "dchat.backupEnv" -}}
{{- range .Values.env }}
{{- if not (regexMatch "^DCHAT_(OIDC|MAIL)_" .name) }}
{{ toYaml (list .) }}
{{- end }}
{{- end }}
{{- end }}

{{/* A pod with the backups in /backups and access to the nodes. Takes (list $ NAME COMMAND). */}}
{{- define "dchat.backupPod" -}}
{{- $ := first . }}
{{- $name := index . 1 -}}
metadata:
  labels: {{- include "dchat.labels" (list $ "job") | nindent 4 }}
  {{- with $.Values.podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- include "dchat.podSettings" $ | nindent 2 }}
  automountServiceAccountToken: false
  restartPolicy: Never
  terminationGracePeriodSeconds: 2
  containers:
    - name: {{ $name }}
      {{- include "dchat.containerSettings" $ | nindent 6 }}
      command: {{- toYaml (last .) | nindent 8 }}
      {{- if eq $name "shell" }}
      # Keeps cat waiting.
      stdin: true
      {{- end }}
      env: {{- include "dchat.env" (printf "https://%s:9000" $.Release.Name) | nindent 8 }}
        - name: DCHAT_BACKUP_RESERVE
          value: "16"
        - name: DCHAT_BACKUP_INCREMENTAL
          value: {{ dig "incremental" "auto" $.Values.backup | quote }}
        {{- with include "dchat.backupEnv" $ }}
        {{- trim . | nindent 8 }}
        {{- end }}
      resources: {{- toYaml $.Values.backup.resources | nindent 8 }}
      volumeMounts:
        - name: backups
          mountPath: /backups
        {{- include "dchat.mounts" $ | nindent 8 }}
  volumes:
    - name: backups
      persistentVolumeClaim:
        claimName: {{ include "dchat.backupClaim" $ | quote }}
    {{- include "dchat.volumes" $ | nindent 4 }}
{{- end }}
