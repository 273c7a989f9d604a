{{- /*
Fills the volume of the first pod before the StatefulSet exists. No pod of the StatefulSet ever sees the backups, so a
volume that is lost later is filled by the other nodes.

The hooks also run before an upgrade, because "helm upgrade --install" after a failed restore would otherwise start an
empty chat. The ConfigMap, which Helm creates after them, records that the restore is done.
*/}}
{{- $name := .Release.Name }}
{{- $namespace := .Release.Namespace }}
{{- $source := .Values.restore | default "" }}
{{- $isInstalled := lookup "apps/v1" "StatefulSet" $namespace $name }}
{{- $firstClaim := printf "data-%s-0" $name }}
{{- $first := lookup "v1" "PersistentVolumeClaim" $namespace $firstClaim }}
{{- $isAttempted := dig "metadata" "annotations" "dchat/restore" "" $first }}
{{- $attempt := dict }}
{{- if and $isAttempted (not $isInstalled) }}
  {{- $attempt = lookup "batch/v1" "Job" $namespace (print $name "-restore") }}
{{- end }}
{{- /* Helm deletes a Job that succeeds, unless it has stopped waiting for it. */}}
{{- $hasSucceededLate := dig "status" "succeeded" 0 $attempt }}

{{- if and $attempt (not $hasSucceededLate) }}
  {{- if not (dig "status" "failed" 0 $attempt) }}
    {{- fail (printf "The Job %s-restore hasn't finished. Wait for it, or delete it. Then repeat this command." $name) }}
  {{- else if not $source }}
    {{- fail (printf "The restore into %s has failed. Set restore again. To start an empty chat instead, delete the Job %s-restore." $name $name) }}
  {{- end }}
{{- end }}

{{- if $source }}
{{- $claim := splitList "/" $source | first }}
{{- $restored := dig "data" "source" "" (lookup "v1" "ConfigMap" $namespace (print $name "-restore")) }}
{{- if ne $restored $source }}
  {{- if or $isInstalled $restored }}
    {{- fail (printf "restore: %s already has data. Restore into a new release with another name." $name) }}
  {{- end }}
  {{- $claims := list }}
  {{- $leftovers := list }}
  {{- range (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
    {{- $claims = append $claims .metadata.name }}
    {{- if regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name }}
      {{- if not (and $isAttempted (eq .metadata.name $firstClaim)) }}
        {{- $leftovers = append $leftovers .metadata.name }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if not (has $claim $claims) }}
    {{- fail (printf "restore: the namespace %s has no claim %s. Its claims: %s. Only helm install and helm upgrade can restore, not helm template." $namespace $claim (join ", " $claims | default "none")) }}
  {{- end }}
  {{- if $leftovers }}
    {{- fail (printf "restore: an earlier release %s has left the volumes %s. Choose another name. To start from these volumes instead, leave out restore." $name (join ", " $leftovers)) }}
  {{- end }}
  {{- if and $hasSucceededLate (ne $source (dig "metadata" "annotations" "dchat/restore" "" $attempt)) }}
    {{- fail (printf "restore: %s already contains another backup. Choose another name for the release." $firstClaim) }}
  {{- end }}

{{- if not $first }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $firstClaim }}
  labels: {{- include "dchat.selector" (list . "node") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-5"
    dchat/restore: "true"
spec:
  accessModes: ["ReadWriteOnce"]
  {{- with .Values.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.storage.size }}
{{- end }}

{{- if not $hasSucceededLate }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore
  labels: {{- include "dchat.labels" (list . "job") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # As long as its pod exists, neither claim can be deleted.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
    dchat/restore: {{ quote $source }}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: {{- include "dchat.labels" (list . "job") | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- /* The release's ServiceAccount doesn't exist yet. */}}
      {{- omit (include "dchat.podSettings" . | fromYaml) "serviceAccountName" | toYaml | nindent 6 }}
      automountServiceAccountToken: false
      restartPolicy: Never
      containers:
        - name: restore
          {{- include "dchat.containerSettings" . | nindent 10 }}
          command:
            - dchat
            - restore
            - {{ print "/backups" (trimPrefix $claim $source) | quote }}
            - --data=/var/lib/dchat/node
            - --cluster-name={{ $name }}
            {{- if .Values.restoreKeepTokens }}
            - --keep-tokens
            {{- end }}
            {{- if .Values.restoreSkipDamagedFiles }}
            - --skip-damaged-files
            {{- end }}
          {{- with include "dchat.backupEnv" . }}
          env: {{- trim . | nindent 12 }}
          {{- end }}
          resources: {{- toYaml .Values.backup.resources | nindent 12 }}
          volumeMounts:
            - name: backups
              mountPath: /backups
              readOnly: true
            - name: data
              mountPath: /var/lib/dchat
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: backups
          persistentVolumeClaim:
            claimName: {{ quote $claim }}
        - name: data
          persistentVolumeClaim:
            claimName: {{ $firstClaim }}
        - name: tmp
          emptyDir: {}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-restore
  labels: {{- include "dchat.labels" (list . "restore") | nindent 4 }}
data:
  source: {{ quote $source }}
{{- end }}
