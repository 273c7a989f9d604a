# Nodes that vote. Three survive one failure, five survive two. 0 stops the cluster and keeps its data.
replicas: 3

# OnDelete: a pod gets changed values only when you delete it. Use it to fix a pod that is down without stopping
# another one, and then return to RollingUpdate.
updateStrategy: RollingUpdate

# Kubernetes restarts a pod that hasn't opened its port by then. Raise it before an upgrade with a long migration.
startupTimeoutSeconds: 300

image:
  repository: dchat-node
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets for the registry.
  pullSecrets: []

# Of each node and observer.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    cpu: "2"
    memory: 1Gi

# Each node's volume. It must be a block device, because SQLite's WAL doesn't work on NFS.
storage:
  size: 10Gi
  # Default: the default class of the Kubernetes cluster.
  className: ""

# true: a node waits rather than share a machine with another node. Set it in production, because two of
# three nodes on one machine fail together, and with them the majority.
onePerMachine: false
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}

# The host name that people use, such as chat.example.org. Needed for ingress and route.
host: ""
# Addresses or networks of the ingress controller or gateway, such as 10.244.0.0/16. Without them, all its
# clients share one rate limit.
trustedProxies: []

ingress:
  enabled: false
  className: ""
  # The Secret with the certificate for host. Default: the controller's certificate.
  tlsSecret: ""
  # Added to the chart's annotations for ingress-nginx, or replacing them.
  annotations: {}

# An HTTPRoute and a BackendTLSPolicy. Needs Gateway API 1.4 or newer, and a gateway that supports BackendTLSPolicy.
# Unlike the Ingress, the route serves nothing while the cluster has no majority.
route:
  enabled: false
  # The gateway's listener for HTTPS, such as [{name: public, namespace: gateways, sectionName: https}].
  parentRefs: []
  # A ConfigMap with the nodes' CA in ca.crt. Needed only if the chart doesn't generate the CA.
  caConfigMap: ""
  # true: the route turns off the gateway's request timeout, which would cut event streams. Set it to false if your
  # gateway doesn't support timeouts in routes, and raise the timeout there.
  timeouts: true

# Of the Services for clients. Some ingress controllers read their settings there.
service:
  annotations: {}

networkPolicy:
  enabled: true
  # Who may connect to port 9000, as in "from" of a NetworkPolicy. Default: everyone.
  clients: []
  # Further rules, as in "egress" of a NetworkPolicy: for example for webhooks at other ports than 443.
  egress: []

# Names of existing Secrets. By default, the chart generates RELEASE-tls and RELEASE-admin if they don't exist.
# Set both with Argo CD or "helm template", which can't see existing Secrets and generate new ones every time.
secrets:
  # With tls.crt, tls.key and ca.crt.
  tls: ""
  # With token.
  admin: ""

# cert-manager issues and renews the nodes' certificate.
certManager:
  enabled: false
  # Such as {name: my-ca, kind: Issuer}. Anyone with a certificate of its CA can become a member, so use the CA
  # for nothing else. Default: an Issuer with the CA that the chart generates.
  issuerRef: {}

sso:
  # A ConfigMap with ca.crt, if the provider of single sign-on has a certificate from a private CA.
  caConfigMap: ""

# The SMTP server for e-mail to people who are away. It needs "host" above. The NetworkPolicy allows its port.
mail:
  host: ""
  # Port 465 begins with TLS. All others use STARTTLS.
  port: 587
  # Such as "Acme Chat <chat@example.org>".
  from: ""
  # An existing Secret with user and password, if the server needs them.
  secret: ""
  # A ConfigMap with ca.crt, if the server has a certificate from a private CA.
  caConfigMap: ""

# Full copies that never vote, for more readers, behind the Service RELEASE-readers.
observers:
  enabled: false
  # If these differ, an autoscaler chooses the number. It needs a metrics server.
  minReplicas: 2
  maxReplicas: 10

# A ServiceMonitor and alerts for the Prometheus Operator, and a dashboard for Grafana.
monitoring:
  enabled: false
  # The labels that your Prometheus selects, such as {release: kube-prometheus-stack}.
  labels: {}
  # A Secret whose key "token" has a bot's token. Without it, the metrics don't show requests by route.
  tokenSecret: ""

# The CronJob RELEASE-backup saves the chat to a volume, checks the file, and then deletes old ones.
backup:
  enabled: false
  schedule: "17 2 * * *"
  timeZone: Etc/UTC
  # The newest backups, and the first one of each of the last days, weeks and months.
  # Erased messages stay in the backups for that long.
  keep:
    last: 3
    daily: 7
    weekly: 4
    monthly: 3
  # true: each shared file is stored only once. false: every backup is one complete file.
  # auto: like the newest backup on the claim, and true for a new claim.
  incremental: auto
  # Of the claim RELEASE-backups, which survives uninstalling. It must hold the shared files and 14 compressed copies of
  # the messages, or 14 full backups.
  size: 50Gi
  # Choose storage that doesn't fail with a node's machine. Default: the default class.
  className: ""
  # A claim to use instead.
  existingClaim: ""
  # With monitoring, an alert fires after this many hours without a successful backup.
  alertAfterHours: 26
  # Of the pods that back up and restore.
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      cpu: "2"
      memory: 512Mi

# Starts a new release from a backup: CLAIM for the newest one there, or CLAIM/FILE. The release needs another name
# than the old one. Afterwards, this value has no effect.
restore: ""
# true: webhooks and bots keep the tokens in the backup, including those that were revoked since.
restoreKeepTokens: false
# true: restore an incremental backup even if some of its shared files are missing or damaged.
restoreSkipDamagedFiles: false

# Further settings in HOCON, as text. They override the chart's. reference.conf lists all settings.
config: ""

# Further variables of all containers, such as [{name: TZ, value: Europe/Berlin}]. The pods for backups don't get
# those that begin with DCHAT_OIDC_ or DCHAT_MAIL_.
env: []
