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
    # Number of servers, and of copies of each stream: 1, 3 or 5.
    replicas: 1
    # Maximum size of each of the three streams on each server.
    streamSize: 1Gi
  monitoring:
    serviceMonitor: false
    prometheusRules: false
    grafanaDashboard: false

# false: the umbrella chart omits this chart, and you use your own NATS (global.nats.url).
enabled: true

# Replaces <release>-nats in the names of all objects; nameOverride replaces only "nats". Leave both
# empty in a stack, because its charts find each other by name.
fullnameOverride: ""
nameOverride: ""

image:
  # global.imageRegistry does not apply here; it is for Noteworks' own images.
  registry: docker.io
  # Name of the image in the registry.
  repository: library/nats
  # Default: the chart's appVersion.
  tag: ""
  # For example sha256:…; replaces the tag.
  digest: ""
  # Always, IfNotPresent or Never. Default: global.imagePullPolicy.
  pullPolicy: ""
# Names of image pull Secrets, as [{name: …}]. Default: global.imagePullSecrets.
imagePullSecrets: []

# Secrets with the services' passwords, in the key password. Default: <release>-nats-<service>,
# which the chart creates and keeps. A password must not contain a single quote.
# A changed one takes effect with the next helm upgrade.
users:
  user: {existingSecret: ""}
  note: {existingSecret: ""}
  gateway: {existingSecret: ""}
# The same for the password between several servers. Default: <release>-nats-cluster.
cluster: {existingSecret: ""}

jetstream:
  # How often NATS flushes writes to the disk. A crash may lose the last writes; the services'
  # outboxes publish them again.
  syncInterval: 2s
  # Memory for consumers that are kept in memory.
  maxMemory: 64Mi

persistence:
  # false: the files are lost with the pod, and the outboxes fill the streams again.
  enabled: true
  # Default: the cluster's default StorageClass.
  storageClass: ""
  # More than three times global.nats.streamSize.
  size: 4Gi
  accessModes: [ReadWriteOnce]

resources:
  requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 16Mi}
  limits: {cpu: "2", memory: 256Mi, ephemeral-storage: 512Mi}

# true: a server of a cluster has started only when its streams have caught up, so a rollout never
# pauses events. It must be false in an upgrade from one server to several: a new cluster needs all
# its servers, and Kubernetes restarts the old one only after the new ones have started.
waitForStreams: false

# How long a server may take to stop. In a cluster it first moves its clients to the other servers,
# which takes 30 seconds.
terminationGracePeriodSeconds: 60

podDisruptionBudget:
  enabled: true
  # How many servers may be down while nodes are drained. JetStream stops if more than one of three
  # is missing.
  maxUnavailable: 1

# If servers cannot be spread over nodes and zones: ScheduleAnyway or DoNotSchedule.
topologySpread:
  nodes: ScheduleAnyway
  zones: ScheduleAnyway

# Allows only connections from the services, between the servers, and to DNS.
networkPolicy:
  enabled: true
  # Clients that may read metrics, as NetworkPolicyPeers. Default: all pods of this namespace.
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
