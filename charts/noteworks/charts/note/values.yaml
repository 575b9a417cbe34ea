# Shared by all charts of a stack; the umbrella chart's values.yaml describes them.
global:
  imageRegistry: ""
  imageTag: ""
  imagePullPolicy: IfNotPresent
  imagePullSecrets: []
  baseDomain: localhost
  trustedProxies: []
  trustedCAs: ""
  assignedIDs: false
  tracing:
    enabled: false
    endpoint: ""
    sampleRatio: 1
  nats:
    url: ""
    installation: ""
    replicas: 1
    streamSize: 1Gi
  monitoring:
    serviceMonitor: false
    prometheusRules: false
    grafanaDashboard: false

# Replaces <release>-note in the names of all objects; nameOverride replaces only "note". Leave both
# empty in a stack, because its charts find each other by name.
fullnameOverride: ""
nameOverride: ""

image:
  # Default: global.imageRegistry, and without one the image is never pulled.
  registry: ""
  repository: noteworks/note
  # Default: global.imageTag, or the chart's appVersion.
  tag: ""
  # For example sha256:…; replaces the tag.
  digest: ""
  # Always, IfNotPresent or Never. Default: global.imagePullPolicy.
  pullPolicy: ""
# Names of image pull Secrets, as [{name: …}]. Default: global.imagePullSecrets.
imagePullSecrets: []

# Number of pods without autoscaling.
replicas: 1

database:
  # Secret with the database's URLs. Default: <release>-postgres-note, which the postgres chart of
  # this release creates.
  existingSecret: ""
  # Key with the URL for requests; its role owns no tables.
  urlKey: url
  # Key with the URL for migrations; its role owns the tables.
  migrateUrlKey: migrate-url
  # The database's port; only the NetworkPolicy uses it.
  port: 5432

nats:
  # User name for NATS.
  user: note
  # Secret with the password. Default: <release>-nats-note, which the nats chart of this release
  # creates.
  existingSecret: ""
  passwordKey: password
  # Key of a creds file in that Secret, for NATS in operator mode. It replaces user and password.
  credsKey: ""
  # Secret with a client certificate. Without nats.existingSecret, the certificate alone signs in.
  tls:
    existingSecret: ""
    certKey: tls.crt
    keyKey: tls.key

# Where the contents of files are stored. Default: the database. While files move, the service needs
# access to both places.
# If the old bucket's port is not 443, allow it in networkPolicy.extraEgress.
files:
  # A bucket, as in FILES_URL (docs/reference/settings.md): s3://BUCKET?region=REGION
  url: ""
  # Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: the permissions of the service
  # account.
  existingSecret: ""
  # PersistentVolumeClaim, which has the files if url is empty. Pods on several nodes need one that is
  # ReadWriteMany.
  # With a single pod, the old one stops before the new one starts, so each upgrade causes a short downtime.
  existingClaim: ""

# Tells chats and programs what happens in notes (docs/use/webhooks.md).
webhooks:
  # Allows connections to port 443 of any address. The service itself refuses private ones.
  enabled: false
  # Private networks that webhooks may reach at any port, such as 10.1.2.0/24.
  privateNetworks: []
  # Your own Secret, whose key "secret" has 32 characters or more that encrypt addresses and secrets in
  # the database. Default: <release>-note-webhooks, which the chart creates once and keeps.
  existingSecret: ""

# The internal port accepts only tokens that Kubernetes issued for this audience and one of these
# service accounts.
rpc:
  audience: noteworks-note
  callers:
    # The user service's account, as namespace/name. Default: that of this release.
    user: ""
    # The operator's account, as namespace/name. Default: nobody may back up workspaces on a schedule.
    operator: ""
    # An account for on-call commands and backups, as namespace/name. Default: only those of
    # `kubectl noteworks` (docs/operate/plugin.md).
    admin: ""

# The user service provides the directory of people and the keys that verify access tokens.
user:
  # URL of its internal port. Default: that of this release.
  rpcUrl: ""
  # Audience of the token for it.
  audience: noteworks-user

# Other settings by their names in docs/reference/settings.md, such as LOG_LEVEL: DEBUG or TRASH_RETENTION:
# 240h.
settings: {}
# Settings from Secrets, as EnvVars. They override all others.
extraEnv: []
# More Volumes of the pods, and VolumeMounts of Noteworks' containers.
extraVolumes: []
extraVolumeMounts: []
# More Containers, such as a proxy. They start first and stop last.
sidecars: []

# 448Mi of the memory limit are for the process that reads attached files for the search. Below 704Mi, files are
# not read. The Go runtime's memory limit is 90 % of the rest.
resources:
  requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 16Mi}
  limits: {cpu: "2", memory: 704Mi, ephemeral-storage: 512Mi}

# How a pod stops. Raise delaySeconds if DNS answers are cached for longer (kubeadm's CoreDNS: 30
# seconds).
drain:
  # Seconds during which the pod still serves clients that have its old address.
  delaySeconds: 15
  # Seconds for requests in progress to finish.
  graceSeconds: 8

# Requires a metrics server.
autoscaling:
  enabled: false
  minReplicas: 2
  maxReplicas: 6
  targetCPUUtilizationPercentage: 70

podDisruptionBudget:
  enabled: true
  # How many pods may be down while nodes are drained: a number or a percentage.
  maxUnavailable: 1

# If replicas cannot be spread over nodes and zones: ScheduleAnyway or DoNotSchedule.
topologySpread:
  nodes: ScheduleAnyway
  zones: ScheduleAnyway

# Allows only the connections this service needs: the gateway, user, backups, the database, NATS, DNS,
# spans, and the API server for its keys.
networkPolicy:
  enabled: true
  # Clients that may read metrics, as NetworkPolicyPeers. Default: all pods of this namespace.
  metricsFrom: []
  # Other clients of the internal port, as NetworkPolicyPeers: the operator and its backups.
  rpcFrom:
    - namespaceSelector: {}
      podSelector:
        matchExpressions:
          - {key: app.kubernetes.io/name, operator: In, values: [noteworks-operator, noteworks-operator-backup]}
  # Ports of the API server. Its keys verify the callers' tokens.
  apiServerPorts: [443, 6443]
  # Additional rules, as NetworkPolicyEgressRules and NetworkPolicyIngressRules.
  extraEgress: []
  extraIngress: []

serviceAccount:
  create: true
  # Default: the name of the other objects, or "default" if create is false.
  name: ""
  annotations: {}

# Standard settings of pods.
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
