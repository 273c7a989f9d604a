{{/*
The pod of a node or an observer. Takes (list $ "node") or (list $ "observer").
Nothing here may depend on the number of replicas, because scaling would then restart all pods.
Keep the order of lists, because overlays patch them by position.
*/}}
{{- define "dchat.pod" -}}
{{- $ := first . }}
{{- $component := last . }}
{{- $name := $.Release.Name }}
{{- $votes := eq $component "node" }}
{{- $providerCa := ($.Values.sso).caConfigMap }}
{{- $mail := $.Values.mail | default dict }}
{{- $mailCa := and $mail.host $mail.caConfigMap }}
{{- $host := printf "$(POD_NAME).%s-%ss.$(POD_NAMESPACE).svc" $name $component -}}
metadata:
  labels: {{- include "dchat.labels" . | nindent 4 }}
  annotations:
    kubectl.kubernetes.io/default-container: node
    checksum/config: {{ print (include "dchat.conf" $) $.Values.config | sha256sum | quote }}
    {{- with $.Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- include "dchat.podSettings" $ | nindent 2 }}
  automountServiceAccountToken: {{ $votes }}
  # Longer than preStop and dchat.node.stop-within together.
  terminationGracePeriodSeconds: 140
  {{- if and $votes $.Values.onePerMachine }}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "dchat.selector" . | nindent 14 }}
  {{- end }}
  topologySpreadConstraints:
    {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
    - maxSkew: 1
      topologyKey: {{ . }}
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels: {{- include "dchat.selector" (list $ $component) | nindent 10 }}
    {{- end }}
  containers:
    - name: node
      {{- include "dchat.containerSettings" $ | nindent 6 }}
      args:
        - --config
        - /etc/dchat/dchat.conf
        {{- if not $votes }}
        - --observer
        - --raft-host
        - {{ $host }}
        {{- end }}
      env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: DCHAT_DATA
          value: /var/lib/dchat/node
        {{- /* With localhost first, the link of an invitation fits a port-forward. */}}
        {{- include "dchat.env" (printf "https://localhost:9000,https://%s:9000,https://%s:9000" $host $name) | nindent 8 }}
        {{- if $.Values.monitoring.enabled }}
        # Prometheus sends no token, and the addresses of pods aren't private in every cluster.
        - name: DCHAT_METRICS_WITHOUT_TOKEN
          value: any
        {{- end }}
        {{- if $providerCa }}
        - name: DCHAT_OIDC_CA_FILE
          value: /etc/dchat-sso/ca.crt
        {{- end }}
        {{- if $mail.host }}
        - name: DCHAT_MAIL_HOST
          value: {{ quote $mail.host }}
        - name: DCHAT_MAIL_PORT
          value: {{ $mail.port | default 587 | quote }}
        - name: DCHAT_MAIL_FROM
          value: {{ quote $mail.from }}
        {{- if $mail.secret }}
        {{- range list "user" "password" }}
        - name: DCHAT_MAIL_{{ upper . }}
          valueFrom:
            secretKeyRef:
              name: {{ quote $mail.secret }}
              key: {{ . }}
        {{- end }}
        {{- end }}
        {{- end }}
        {{- if $mailCa }}
        - name: DCHAT_MAIL_CA_FILE
          value: /etc/dchat-mail/ca.crt
        {{- end }}
        {{- with $.Values.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - name: http
          containerPort: 9000
        - name: raft
          containerPort: 10000
        - name: presence
          containerPort: 11000
      # Allows time for migrating the tables, reading the journal, or finding the cluster to join.
      startupProbe:
        httpGet:
          path: /started
          port: http
          scheme: HTTPS
        periodSeconds: 2
        timeoutSeconds: 2
        failureThreshold: {{ div ($.Values.startupTimeoutSeconds | default 300 | add1) 2 }}
      readinessProbe:
        httpGet:
          path: /ready
          port: http
          scheme: HTTPS
        periodSeconds: 2
        timeoutSeconds: 3
        failureThreshold: 2
      # Doesn't fail if there is no leader or no majority. Waits longer than dchat.http.live-within.
      livenessProbe:
        httpGet:
          path: /live
          port: http
          scheme: HTTPS
        periodSeconds: 15
        timeoutSeconds: 12
        # Five minutes, because killing a busy node would send its clients to the others.
        failureThreshold: 20
      lifecycle:
        # The node keeps working while Kubernetes removes its address from the Service.
        preStop:
          sleep:
            seconds: 5
      resources: {{- toYaml $.Values.resources | nindent 8 }}
      volumeMounts:
        - name: data
          mountPath: /var/lib/dchat
        - name: config
          mountPath: /etc/dchat
          readOnly: true
        {{- include "dchat.mounts" $ | nindent 8 }}
        {{- if $providerCa }}
        - name: sso
          mountPath: /etc/dchat-sso
          readOnly: true
        {{- end }}
        {{- if $mailCa }}
        - name: mail
          mountPath: /etc/dchat-mail
          readOnly: true
        {{- end }}
  volumes:
    {{- include "dchat.secretVolumes" $ | nindent 4 }}
    - name: config
      configMap:
        name: {{ $name }}-config
    {{- include "dchat.tmpVolume" $ | nindent 4 }}
    {{- if not $votes }}
    # A copy of the chat. A new pod receives its own from the leader.
    - name: data
      emptyDir:
        sizeLimit: {{ $.Values.storage.size }}
    {{- end }}
    {{- with $mailCa }}
    - name: mail
      configMap:
        name: {{ quote . }}
    {{- end }}
    {{- with $providerCa }}
    - name: sso
      configMap:
        name: {{ quote . }}
    {{- end }}
{{- end }}
