{{- if .Values.monitoring.enabled -}}
# For the Prometheus Operator. Uses the headless Services, because they also lead to pods that aren't
# ready, and their metrics matter most.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "dchat.monitoringLabels" . | nindent 4 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .Release.Name }}
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: [nodes, observers]
  endpoints:
    - port: http
      path: /metrics
      scheme: https
      tlsConfig:
        ca:
          secret:
            name: {{ include "dchat.tlsSecret" . | quote }}
            key: ca.crt
        serverName: {{ .Release.Name }}
      {{- with .Values.monitoring.tokenSecret }}
      authorization:
        credentials:
          name: {{ quote . }}
          key: token
      {{- end }}
      interval: 15s
      scrapeTimeout: 5s
{{- end }}
