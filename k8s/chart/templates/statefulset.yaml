apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "dchat.labels" (list . "node") | nindent 4 }}
  annotations: {checksum/update: {{ include "dchat.updateChecksum" . | quote }}}
spec:
  serviceName: {{ .Release.Name }}-nodes
  replicas: {{ .Values.replicas }}
  # Start all pods at once, because none can be ready before a majority runs. Updates still replace one
  # pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ include "dchat.updateStrategy" . }}
  # Lets clients renew their standby connections, if Kubernetes honours it for parallel pods.
  minReadySeconds: 60
  # Keep the volumes when pods are deleted, because they contain each node's votes and log.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels: {{- include "dchat.selector" (list . "node") | nindent 6 }}
  template: {{- include "dchat.pod" (list . "node") | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
