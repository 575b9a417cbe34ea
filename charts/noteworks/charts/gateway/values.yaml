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

# Replaces <release>-gateway in the names of all objects; nameOverride replaces only "gateway".
# Leave both empty in a stack, because its charts find each other by name.
fullnameOverride: ""
nameOverride: ""

image:
  # Default: global.imageRegistry, and without one the image is never pulled.
  registry: ""
  repository: noteworks/gateway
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

nats:
  # User name for NATS.
  user: gateway
  # Secret with the password. Default: <release>-nats-gateway, which the nats chart of this release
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

# URLs of the services. Default: those of this release. If a name has several addresses, requests
# are balanced over them.
upstreams:
  user: ""
  userRpc: ""
  note: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  port: 8080
  # For type NodePort: a fixed port of the nodes; 0 chooses a free one.
  nodePort: 0
  annotations: {}

# A route of the Gateway API. Default host names: global.baseDomain and *. below it.
route:
  enabled: false
  # The Gateways, as ParentReferences.
  parentRefs: []
  # Switches the Gateway's request timeout off. Set it to false if the Gateway refuses that field, as GKE's does.
  timeouts: true
  hostnames: []
  annotations: {}

# An Ingress, for controllers without the Gateway API. Default host names as above.
ingress:
  enabled: false
  className: ""
  hosts: []
  # For example [{secretName: noteworks-tls, hosts: [notes.example.org, "*.notes.example.org"]}].
  tls: []
  # Each browser keeps one WebSocket open. If the controller closes idle connections within 30
  # seconds, raise its timeout here.
  annotations: {}

# Networks of the proxies in front, whose X-Forwarded-* headers are trusted. Default:
# global.trustedProxies.
trustedProxies: []

# Gateways of other stacks that forward requests to this one, as NetworkPolicyPeers. They use the
# Service <release>-gateway-forwarded, which trusts the client addresses that they report. The operator
# sets this for dedicated stacks.
forwardedFrom: []

# Other settings by their names in docs/reference/settings.md, such as LOG_LEVEL: DEBUG or ALLOWED_ORIGINS:
# https://app.example.org.
settings: {}
# Settings from Secrets, as EnvVars. They override all others.
extraEnv: []
# More Volumes of the pods, and VolumeMounts of Noteworks' containers.
extraVolumes: []
extraVolumeMounts: []
# More Containers, such as a proxy. They start first and stop last.
sidecars: []

# Memory: 10 kB for each live socket, and a buffer of recent events. The Go runtime's memory limit
# is 90 % of the container's.
resources:
  requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 16Mi}
  limits: {cpu: "2", memory: 256Mi, ephemeral-storage: 512Mi}

# How a pod stops. Raise delaySeconds if DNS answers are cached for longer (kubeadm's CoreDNS: 30
# seconds).
drain:
  # Seconds during which the pod still serves clients that have its old address.
  delaySeconds: 15
  # Seconds for requests in progress to finish, and for browsers to reconnect to other pods one
  # after the other.
  graceSeconds: 15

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

# Allows only the connections the gateway needs: browsers, the two services, the gateways of
# dedicated stacks, NATS, DNS, spans.
networkPolicy:
  enabled: true
  # Clients that may reach the public port, as NetworkPolicyPeers. Default: all.
  from: []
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
