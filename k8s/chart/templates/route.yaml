{{- if .Values.route.enabled -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "dchat.labels" (list . "clients") | nindent 4 }}
spec:
  parentRefs: {{- toYaml .Values.route.parentRefs | nindent 4 }}
  hostnames: [{{ splitList ":" .Values.host | first | quote }}]
  rules:
    # Without a backend, the gateway refuses /metrics, which contains the names of nodes.
    - matches:
        - path:
            type: PathPrefix
            value: /metrics
    - backendRefs:
        - name: {{ .Release.Name }}
          port: 9000
      {{- /* With --reuse-values, a release of an earlier chart has no such value. */}}
      {{- if dig "timeouts" true .Values.route }}
      # Event streams never end.
      timeouts:
        request: 0s
      {{- end }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "dchat.labels" (list . "clients") | nindent 4 }}
spec:
  targetRefs:
    - group: ""
      kind: Service
      name: {{ .Release.Name }}
  validation:
    hostname: {{ .Release.Name }}.{{ .Release.Namespace }}.svc
    caCertificateRefs:
      - group: ""
        kind: ConfigMap
        name: {{ .Values.route.caConfigMap | default (print .Release.Name "-ca") | quote }}
{{- end }}
