# Shared by all charts of a stack; the umbrella chart's values.yaml describes them.
global:
  imageRegistry: ""
  imageTag: ""
  imagePullPolicy: IfNotPresent
  imagePullSecrets: []
  baseDomain: localhost
  trustedProxies: []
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

# false: the umbrella chart omits this chart, and you use your own PostgreSQL (user.database and
# note.database).
enabled: true

# single: one server with a volume. cloudnativepg: a Cluster object, which requires the
# CloudNativePG operator.
mode: single

# Replaces <release>-postgres in the names of all objects; nameOverride replaces only "postgres".
# Leave both empty in a stack, because its charts find each other by name.
fullnameOverride: ""
nameOverride: ""

# The official image, or one with the same entrypoint. For cloudnativepg, use
# cloudnativepg.imageName.
image:
  # global.imageRegistry does not apply here; it is for Noteworks' own images.
  registry: docker.io
  # Name of the image in the registry.
  repository: library/postgres
  # Default: the chart's appVersion.
  tag: ""
  # For example sha256:…; replaces the tag.
  digest: ""
  # Always, IfNotPresent or Never. Default: global.imagePullPolicy.
  pullPolicy: ""
# The major version of a single server's data. The chart refuses a tag of another one.
majorVersion: 18
# Names of image pull Secrets, as [{name: …}]. Default: global.imagePullSecrets.
imagePullSecrets: []

# Secrets with passwords. By default the chart creates <release>-postgres (for the superuser),
# <release>-postgres-user and <release>-postgres-note once, and keeps them, like the volume, after
# an uninstall.
#
# Your own Secret for the superuser has the key password. One for a service has the keys password
# (of <service>_app, for requests), owner-password (of <service>_owner, which owns the tables and
# migrates them), and url and migrate-url, which contain these passwords. Use only letters and
# digits. A changed password takes effect with the next helm upgrade.
superuser: {existingSecret: ""}
services:
  user: {existingSecret: ""}
  note: {existingSecret: ""}

# Settings of the server, such as work_mem: 8MB.
settings:
  # DATABASE_MAX_CONNS (16), one for the relay, two for jobs and one probe, for each pod of user and
  # note. During an upgrade each has one more pod.
  max_connections: "150"
  # With cloudnativepg, the chart sets checkpoint_completion_target to 0.1, so that a new replica waits for at most 30
  # seconds. If you raise shared_buffers to gigabytes, raise that target, too.
  shared_buffers: 64MB

persistence:
  # false: the data is lost with the pod. Only for trials.
  enabled: true
  # Default: the cluster's default StorageClass.
  storageClass: ""
  size: 8Gi
  accessModes: [ReadWriteOnce]

resources:
  requests: {cpu: 100m, memory: 128Mi, ephemeral-storage: 32Mi}
  limits: {cpu: "2", memory: 512Mi, ephemeral-storage: 512Mi}

# How long a stop may take. The server closes all connections at once and writes its memory to the
# disk.
terminationGracePeriodSeconds: 60

# Needs CloudNativePG 1.30 or later. 1.28 and 1.29 can hang when the backup plugin is added to a running cluster (its
# issue 10981), and older versions refuse the setting failoverQuorum.
cloudnativepg:
  # Number of servers: one primary, and replicas. From 3, a commit waits for a replica.
  instances: 3
  # Default: the image of the running Cluster, or else CloudNativePG's image of the chart's appVersion.
  # CloudNativePG refuses a new image together with new settings, so change them in two upgrades.
  imageName: ""
  # Additional fields of the Cluster's spec, such as backups. They override the chart's own. With
  # postgresql.synchronous, minSyncReplicas or maxSyncReplicas, the chart adds no synchronous settings.
  spec: {}

podDisruptionBudget:
  # Only for a single server: the budget allows draining its node. CloudNativePG creates its own
  # budget.
  enabled: true
  maxUnavailable: 1

# If servers cannot be spread over nodes and zones: ScheduleAnyway or DoNotSchedule.
topologySpread:
  nodes: ScheduleAnyway
  zones: ScheduleAnyway

# Allows only connections from user and note and, with cloudnativepg, from its operator and between
# its servers.
networkPolicy:
  enabled: true
  # Clients that may read CloudNativePG's metrics, as NetworkPolicyPeers. Default: all pods of this namespace.
  metricsFrom: []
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
