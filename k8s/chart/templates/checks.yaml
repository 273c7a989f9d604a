{{- /* Refuses mistakes that the schema can't express, before anything is changed. */}}
{{- $name := .Release.Name }}

{{- if gt (len $name) 40 }}
  {{- fail (printf "The release name has %d characters. Use at most 40, because the names of pods and jobs begin with it." (len $name)) }}
{{- end }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $name) }}
  {{- fail (printf "The release name %q can't be the name of a Service. Begin with a letter, and use only a-z, 0-9 and -." $name) }}
{{- end }}
{{- if not (kindIs "string" (print "name: " $name | fromYaml).name) }}
  {{- fail (printf "The release name %q is a keyword of YAML. Choose another one." $name) }}
{{- end }}

{{- if and (or .Values.ingress.enabled .Values.route.enabled) (not .Values.host) }}
  {{- fail "An Ingress or a route needs a host name. Set host, for example to chat.example.org." }}
{{- end }}
{{- if and .Values.route.enabled (not .Values.route.parentRefs) }}
  {{- fail "A route needs a gateway. Set route.parentRefs, for example to [{name: public, namespace: gateways}]." }}
{{- end }}
{{- if and (.Values.mail).host (ne .Values.mail.host "none") (not (and .Values.host .Values.mail.from)) }}
  {{- fail "E-mail needs a sender, and the chat's name for its links. Set mail.from and host." }}
{{- end }}
{{- if and .Values.certManager.enabled .Values.secrets.tls }}
  {{- fail "Both certManager.enabled and secrets.tls provide the certificate. Set only one of them." }}
{{- end }}
{{- if gt (int .Values.observers.minReplicas) (int .Values.observers.maxReplicas) }}
  {{- fail "observers.minReplicas is above observers.maxReplicas." }}
{{- end }}

{{- /* The node checks this, too. It has the last word if Java options change the heap. */}}
{{- $memory := dig "limits" "memory" "" (.Values.resources | default dict) }}
{{- if and $memory (not (regexMatch "-Xmx|MaxRAM" (toJson .Values.env))) }}
  {{- if lt (include "dchat.bytes" $memory | int64) (include "dchat.bytes" "512Mi" | int64) }}
    {{- fail (printf "resources.limits.memory is %s. A node needs at least 512Mi." $memory) }}
  {{- end }}
{{- end }}

{{- /* Kubernetes would refuse this too, but without advice, and after Helm has changed other objects. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- range .spec.volumeClaimTemplates }}
  {{- $size := .spec.resources.requests.storage }}
  {{- $class := .spec.storageClassName | default "" }}
  {{- $hasSameSize := eq (include "dchat.bytes" $size) (include "dchat.bytes" $.Values.storage.size) }}
  {{- if not (and $hasSameSize (eq $class ($.Values.storage.className | default ""))) }}
    {{- fail (printf "The StatefulSet %s has storage.size=%s and storage.className=%q, and Kubernetes can't change them. Keep these values, or follow \"Larger volumes\" in k8s/README.md." $name $size $class) }}
  {{- end }}
{{- end }}

{{- /*
A rolling update replaces pods from the highest number down, and waits only for those that it has replaced. So it
stops a working pod even if one with a lower number is down. "helm rollback" renders nothing, and is never refused.
*/}}
{{- $changes := ne (dig "metadata" "annotations" "checksum/update" "" .) (include "dchat.updateChecksum" $) }}
{{- if and $changes (eq (include "dchat.updateStrategy" $) "RollingUpdate") }}
  {{- $voters := min (int .spec.replicas) (int $.Values.replicas) | int }}
  {{- $ready := 0 }}
  {{- $down := list }}
  {{- $stopsWorkingPod := false }}
  {{- range until $voters }}
    {{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .) }}
    {{- $isReady := false }}
    {{- range dig "status" "conditions" list $pod }}
      {{- $isReady = or $isReady (and (eq .type "Ready") (eq .status "True")) }}
    {{- end }}
    {{- if and $isReady (not (dig "metadata" "deletionTimestamp" "" $pod)) }}
      {{- $ready = add1 $ready }}
      {{- $stopsWorkingPod = not (empty $down) }}
    {{- else }}
      {{- $down = append $down (printf "%s-%d" $name .) }}
      {{- $stopsWorkingPod = false }}
    {{- end }}
  {{- end }}
  {{- if and $stopsWorkingPod (eq (int $ready) (div $voters 2 | add1 | int)) }}
    {{- fail (printf "%s isn't ready, and this update would stop another pod, so the cluster would lose its majority. Wait until it is ready. If this update is meant to fix it, add --set updateStrategy=OnDelete and follow \"If a pod is down\" in k8s/README.md." (first $down)) }}
  {{- end }}
{{- end }}
{{- end }}
