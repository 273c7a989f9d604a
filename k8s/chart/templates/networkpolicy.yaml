{{- if .Values.networkPolicy.enabled -}}
# Only members can reach the ports of consensus and presence. The rule for clients also holds for
# observers, so that it is in one place.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{- include "dchat.labels" (list . "node") | nindent 4 }}
spec:
  podSelector: {{- include "dchat.members" . | nindent 4 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "dchat.selector" (list . "node") | nindent 14 }}
      ports:
        - port: raft
        - port: presence
        - port: http
    - ports:
        - port: http
      {{- with .Values.networkPolicy.clients }}
      from:
        - podSelector:
            matchLabels: {{- include "dchat.selector" (list $ "job") | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
  egress:
    # 443 for push services and webhooks. All four for the API server, which no label selects.
    - ports:
        {{- range list 443 6443 8443 16443 }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
    - to:
        - podSelector:
            matchLabels: {{- include "dchat.selector" (list . "node") | nindent 14 }}
      ports:
        - port: 10000
        - port: 11000
        - port: 9000
    {{- include "dchat.dnsEgress" . | nindent 4 }}
    {{- if and (.Values.mail).host (ne .Values.mail.host "none") }}
    - ports:
        - port: {{ .Values.mail.port | default 587 }}
          protocol: TCP
    {{- end }}
    {{- with .Values.networkPolicy.egress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
---
# Jobs connect to nodes and DNS, and accept no connections.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-jobs
  labels: {{- include "dchat.labels" (list . "job") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "dchat.selector" (list . "job") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "dchat.selector" (list . "node") | nindent 14 }}
      ports:
        - port: 9000
    {{- include "dchat.dnsEgress" . | nindent 4 }}
{{- end }}
