# Shared by all charts of a stack; the umbrella chart's values.yaml describes them.
global:
  imagePullPolicy: IfNotPresent
  imagePullSecrets: []
  assignedIDs: false
  tracing:
    enabled: false
    jaegerUrl: ""
  monitoring:
    serviceMonitor: false

# false: the umbrella chart omits this chart. Spans then go to global.tracing.endpoint, if it is
# set.
enabled: true

# Replaces <release>-jaeger in the names of all objects; nameOverride replaces only "jaeger".
fullnameOverride: ""
nameOverride: ""

image:
  # global.imageRegistry does not apply here; it is for Noteworks' own images.
  registry: docker.io
  repository: jaegertracing/jaeger
  # Default: the chart's appVersion.
  tag: ""
  # For example sha256:…; replaces the tag.
  digest: ""
  # Always, IfNotPresent or Never. Default: global.imagePullPolicy.
  pullPolicy: ""
# Names of image pull Secrets, as [{name: …}]. Default: global.imagePullSecrets.
imagePullSecrets: []

storage:
  # memory: the latest traces, until the pod ends. badger: on a volume. For larger installations,
  # configure another storage in config.
  type: memory
  memory:
    # When there are more, the oldest are deleted. 2,000 traces of a shared note (about 25 spans
    # each) take about 100 MB.
    maxTraces: 2000
  # The trace of a share takes 28 kB, so 5 GiB hold about 180,000 changes. That was measured by sending one such trace
  # 5,000 times to Jaeger 2.20, which then needed 290 MiB of memory: raise resources as in values-production.yaml.
  badger:
    # Size of the volume. Badger frees space some time after ttl.
    size: 5Gi
    # Default: the cluster's default StorageClass.
    storageClassName: ""
    # How long spans are kept.
    ttl: 72h
    # An existing PersistentVolumeClaim instead of a new one.
    existingClaim: ""

# Decides after a trace has ended whether to keep it: all traces with errors, slow ones, and a share
# of the rest. All spans must arrive here, so there is only one replica, and
# global.tracing.sampleRatio should be 1.
tailSampling:
  enabled: false
  # How long to wait for a trace's spans after the first one.
  decisionWait: 10s
  # How many traces can wait at the same time; each takes about 50 kB.
  maxWaiting: 2000
  # Traces that take longer are slow.
  slowMilliseconds: 500
  # Share of the traces that neither failed nor were slow.
  keepPercent: 10

# Above this share of resources.limits.memory Jaeger rejects spans, and the services drop them.
memoryLimitPercent: 80

# error, warn, info or debug.
logLevel: info

# Merged over the generated configuration, in the format of the OpenTelemetry Collector and Jaeger:
# another storage, more exporters, … For Elasticsearch, also allow the connection:
#   config:
#     extensions:
#       jaeger_storage:
#         backends:
#           traces: {memory: null, elasticsearch: {server_urls: [https://search.infra:9200]}}
#   networkPolicy:
#     extraEgress: [{ports: [{port: 9200, protocol: TCP}, {port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]
config: {}

# An HTTPRoute (Gateway API) from global.tracing.jaegerUrl to Jaeger's pages. They have no sign-in, so
# choose a Gateway that has one, or that only your own network reaches.
route:
  enabled: false
  # The Gateways, as ParentReferences. Name their pods in networkPolicy.queryFrom.
  parentRefs: []

# Memory: for storage and tailSampling as above, plus 60 MB. Go's garbage collection works harder
# above 90 % of the limit.
resources:
  requests: {cpu: 20m, memory: 96Mi, ephemeral-storage: 16Mi}
  limits: {cpu: "1", memory: 320Mi, ephemeral-storage: 512Mi}

# If replicas cannot be spread over nodes and zones: ScheduleAnyway or DoNotSchedule.
topologySpread:
  nodes: ScheduleAnyway
  zones: ScheduleAnyway

# Allows only spans from the services of this release and from the operator.
networkPolicy:
  enabled: true
  # Other clients that may send spans to ports 4317 (gRPC) and 4318 (HTTP), as NetworkPolicyPeers.
  spansFrom: []
  # Clients that may use the web pages and the API at port 16686, as NetworkPolicyPeers. kubectl
  # port-forward needs no entry.
  queryFrom: []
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
