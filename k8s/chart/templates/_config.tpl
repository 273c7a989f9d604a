{{- define "dchat.conf" -}}
{{- $name := .Release.Name -}}
# The configuration of every pod. A pod's name is its node's id. The addresses contain the names of the
# StatefulSet ({{ $name }}) and of its headless Service ({{ $name }}-nodes), so a second cluster needs another
# name or namespace. The StatefulSet sets POD_NAME, POD_NAMESPACE and POD_IP.
dchat {
  node {
    id = ${POD_NAME}
    cluster-name = {{ $name }}
    # The members follow this StatefulSet's number of replicas.
    stateful-set = {{ $name }}
    # A folder in the volume, because the pod's whole group can read the volume itself.
    data = /var/lib/dchat/node

    # The first three pods form the cluster. Pods that are added later join it by themselves. Don't
    # change this list: it is how the cluster began, not its present members.
    peers = [
      "{{ $name }}-0={{ $name }}-0.{{ $name }}-nodes."${POD_NAMESPACE}".svc:10000",
      "{{ $name }}-1={{ $name }}-1.{{ $name }}-nodes."${POD_NAMESPACE}".svc:10000",
      "{{ $name }}-2={{ $name }}-2.{{ $name }}-nodes."${POD_NAMESPACE}".svc:10000",
    ]
    # The Service leads to a pod that is ready, so a joining pod never reaches itself.
    join = ["{{ $name }}."${POD_NAMESPACE}".svc:9000"]

    # When there are fewer replicas, a stopping pod keeps voting until the leader has removed it. The
    # same time lets it move a crowd of clients slowly, which sets the pace of a rolling update.
    stop-within = 130 s

    log-format = json
  }

  # Only people with an account can use the chat, and they need an invitation to register. This is the
  # policy of a new chat. Afterwards its owners change it.
  accounts {
    guests = deny
    registration = invite
  }

  http {
    host = 0.0.0.0
    port = 9000

    # The Service is a load balancer, so a redirect would reach the leader only by chance, and from
    # outside not at all.
    not-leader = forward

    # People's address of the chat, if an ingress leads here.
    {{- if .Values.host }}
    public-host = {{ quote .Values.host }}
    {{- else }}
    # public-host = chat.example.org
    {{- end }}
    {{- with .Values.trustedProxies }}
    trusted-proxies = {{ toJson . }}
    {{- end }}

    # Names of the Services inside Kubernetes.
    allowed-hosts = [
      {{ $name }}, "{{ $name }}."${POD_NAMESPACE}, {{ $name }}-any, {{ $name }}-nodes, ".{{ $name }}-nodes", ".svc", ".svc.cluster.local",
      {{ $name }}-readers, "{{ $name }}-readers."${POD_NAMESPACE}, "{{ $name }}-any."${POD_NAMESPACE}
    ]

    tls = ${dchat.raft.tls}
  }

  raft {
    # The pod's name in DNS stays the same on every machine. Its address doesn't.
    host = ${POD_NAME}".{{ $name }}-nodes."${POD_NAMESPACE}".svc"
    port = 10000
    bind-host = 0.0.0.0
    # DNS servers remember the address of the pod before.
    announce-ip = ${?POD_IP}

    # The secret {{ include "dchat.tlsSecret" . }}, with the file names of cert-manager. Anyone with a certificate of this CA can
    # become a member, so use the CA for nothing else.
    tls {
      enabled = true
      certificate = /etc/dchat-tls/tls.crt
      key = /etc/dchat-tls/tls.key
      ca = /etc/dchat-tls/ca.crt
    }
  }
}
{{- if .Values.config }}
include "values.conf"
{{- end }}
{{- end }}
