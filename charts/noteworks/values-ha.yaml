# High availability: several of each component. Requires three nodes, a metrics server, and the
# CloudNativePG operator (or set postgres.enabled to false and use your own database:
# docs/operate/high-availability.md).
global:
  tracing:
    enabled: true
    sampleRatio: 1
  nats:
    replicas: 3
    streamSize: 6Gi
user:
  replicas: 3
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 6}
  topologySpread: {nodes: DoNotSchedule}
  drain: {delaySeconds: 35}
  resources:
    requests: {cpu: 250m, memory: 128Mi}
    limits: {memory: 512Mi}
note:
  replicas: 3
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 10}
  topologySpread: {nodes: DoNotSchedule}
  drain: {delaySeconds: 35}
  resources:
    requests: {cpu: 250m, memory: 128Mi}
    limits: {memory: 960Mi}
gateway:
  replicas: 3
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 10}
  topologySpread: {nodes: DoNotSchedule}
  resources:
    requests: {cpu: 250m, memory: 128Mi}
    limits: {memory: 1Gi}
nats:
  topologySpread: {nodes: DoNotSchedule}
  jetstream: {maxMemory: 128Mi}
  persistence: {size: 20Gi}
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 1Gi}
postgres:
  mode: cloudnativepg
  topologySpread: {nodes: DoNotSchedule}
  settings:
    # 16 for each pod of user and note, one for its relay, two for its jobs and one probe: at most
    # (6+1+10+1) * 20, and some for the operator.
    max_connections: "380"
    shared_buffers: 512MB
  persistence: {size: 50Gi}
  resources:
    requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 64Mi}
    limits: {cpu: "4", memory: 2Gi, ephemeral-storage: 1Gi}
jaeger:
  storage:
    type: badger
    badger: {size: 50Gi, ttl: 168h}
  tailSampling: {enabled: false, maxWaiting: 10000} # the gateways limit frequent traces; rare ones are all kept
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {cpu: "2", memory: 1536Mi}
