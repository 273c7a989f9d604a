{{- if .Values.observers.enabled -}}
# Full copies of the chat that never vote, for more readers. The autoscaler can add and remove them at
# any time, because they join and leave by themselves. This is a StatefulSet and not a Deployment,
# because its pods have names in DNS, which the certificates need.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-observer
  labels: {{- include "dchat.labels" (list . "observer") | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-observers
  {{- if eq (int .Values.observers.minReplicas) (int .Values.observers.maxReplicas) }}
  replicas: {{ .Values.observers.minReplicas }}
  {{- end }}
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  # Lets clients renew their standby connections, if Kubernetes honours it for parallel pods.
  minReadySeconds: 60
  selector:
    matchLabels: {{- include "dchat.selector" (list . "observer") | nindent 6 }}
  template: {{- include "dchat.pod" (list . "observer") | nindent 4 }}
{{- end }}
