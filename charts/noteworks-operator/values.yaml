# The same values as in the chart noteworks. Dedicated stacks use these images.
global:
  imageRegistry: ""
  loadedImages: false
  oneRelease: false
  rehearsal: false
  imageTag: ""
  imagePullPolicy: IfNotPresent
  # The namespace of a dedicated stack gets a copy of each, unless it has a Secret with that name.
  imagePullSecrets: []
  baseDomain: localhost
  # The ConfigMap must also exist in the namespace of each dedicated stack.
  trustedCAs: ""
  assignedIDs: false
  # The networks of the proxies in front of dedicated stacks.
  trustedProxies: []
  # For all pods, also those of backups and of dedicated stacks.
  imageMirror: ""
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  outboundProxy: {url: "", except: []}
  tracing:
    # Set it to false if the platform has no Jaeger, and no endpoint is set.
    enabled: true
    # Default: the Jaeger of the platform's release.
    endpoint: ""
    sampleRatio: 1
  monitoring:
    serviceMonitor: false
    prometheusRules: false
    runbooks: ""
    labels: {}

# Replaces <release>-noteworks-operator in the names of all objects; nameOverride replaces only the
# last part.
fullnameOverride: ""
nameOverride: ""

image:
  # Default: global.imageRegistry, and without one the image is never pulled.
  registry: ""
  repository: noteworks/operator
  # Default: global.imageTag, or the chart's appVersion.
  tag: ""
  # For example sha256:…; replaces the tag.
  digest: ""
  # Always, IfNotPresent or Never. Default: global.imagePullPolicy.
  pullPolicy: ""
# Names of image pull Secrets, as [{name: …}]. Default: global.imagePullSecrets.
imagePullSecrets: []

# Number of pods. One works, the others stand by.
replicas: 1

# Confines the operator: workspaces may be only in these namespaces, in its own and in the platform's. Elsewhere it
# reads no Secrets, and changes only Noteworks' own kinds and events. Default: all namespaces.
# A workspace in another namespace takes no slug or host. One whose namespace is taken off the list is closed; it
# keeps its slug, its host and its pods, and opens when the namespace is listed again. Take a deleted namespace off
# the list.
namespaces: []

# The stack for shared workspaces: a release of the chart noteworks in which user.rpc.callers.operator
# and note.rpc.callers.operator are <namespace>/<service account> of this one. With global.oneRelease,
# it is this release.
platform:
  # Name of the release.
  release: noteworks
  # Namespace of the release. Default: this release's own.
  namespace: ""
  # Audience of tokens for its user service: the platform's value user.rpc.audience.
  audience: noteworks-user
  # The same for its note service: note.rpc.audience. Only backups need it.
  noteAudience: noteworks-note

# Public URLs of workspaces: <scheme>://<slug>.<global.baseDomain>.
public:
  # http or https. If it is empty: https, but http and port 8080 for the domain localhost.
  scheme: https
  # For example 8443. Default: the scheme's own port.
  port: ""
  # true: without a scheme and without global.trustedProxies, every domain is treated as localhost is.
  local: false

# A route for each workspace. none: a route for *.<global.baseDomain> exists already, for example
# that of the chart noteworks.
route:
  # none, httproute (Gateway API) or ingress.
  kind: none
  # For httproute: the Gateways, as ParentReferences.
  parentRefs: []
  # For httproute: switches the Gateway's request timeout off.
  # Set it to false if the Gateway refuses that field, as GKE's does.
  timeouts: true
  # For ingress: the Ingress class. Default: the cluster's default class.
  ingressClass: ""
  # For ingress: the Secret with the certificate for *.<global.baseDomain>. It must exist in the
  # namespace of the platform and of each dedicated stack.
  tlsSecret: ""
  annotations: {}

# Settings of dedicated stacks.
stacks:
  # Values of the chart noteworks. They override those of the operator and the workspace.
  values: {}
  upgrade:
    # How many stacks are upgraded at the same time.
    # The operator does not revert changes to a stack that waits. The ConfigMap <slug>-nw-stack lists its objects.
    atOnce: 3
    # An upgrade that takes longer has failed, and the other upgrades wait.
    timeout: 10m

# For workspaces whose objects say nothing.
defaults:
  # Who can join without spec.access: Open, Invite or Closed. It is enforced as a ceiling: the owner can choose
  # something stricter, and it never opens a workspace further than its owner chose. Default: the owner chooses, and
  # it begins by invitation.
  signUp: ""
  backup:
    # For those without spec.backup: nightly, a schedule in UTC such as "0 3 * * *", or "" for no backups.
    # nightly needs backup storage, keeps three archives, and leaves half of a volume's room.
    schedule: nightly

# Backups of workspaces (docs/operate/backup.md).
backup:
  # The place for archives of workspaces that name no bucket: a volume in this namespace, or a bucket.
  # Default: none.
  volume:
    # For example 50Gi. helm uninstall keeps the volume.
    size: ""
    # Default: the cluster's default class.
    storageClass: ""
    # With ReadWriteOnce, backups on other nodes wait for each other.
    accessModes: [ReadWriteOnce]
    # Your PersistentVolumeClaim instead.
    existingClaim: ""
  bucket:
    # For example s3://backups/notes?region=eu-central-1.
    url: ""
    # Your Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: the permissions of
    # serviceAccount.
    existingSecret: ""
  # Your service account for the pods of backups. Default: default. They get no token of it.
  serviceAccount: ""
  # How many workspaces are backed up or restored at the same time.
  atOnce: 2
  # Ports of the workspaces' own buckets. Only the NetworkPolicy uses them; it also allows that of bucket.url.
  bucketPorts: [443, 9000]
  # More that their pods may connect to, as NetworkPolicyEgressRules.
  extraEgress: []
  # Memory: 2 kB for each note.
  resources:
    requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 16Mi}
    limits: {cpu: "1", memory: 1Gi, ephemeral-storage: 512Mi}

# How often status.usage is updated.
usageInterval: 1m
# How often all workspaces are reconciled without a change.
resync: 10h
# How many workspaces are reconciled at the same time.
workers: 8

# Other settings of the operator by their names, such as LOG_LEVEL: DEBUG.
settings: {}
# Settings from Secrets, as EnvVars. They override all others.
extraEnv: []
# More Volumes of the pods, and VolumeMounts of Noteworks' containers.
extraVolumes: []
extraVolumeMounts: []
# More Containers, such as a proxy. They start first and stop last.
sidecars: []

# Memory: 40 kB for each workspace. The Go runtime's memory limit is 90 % of the container's.
resources:
  requests: {cpu: 20m, memory: 64Mi, ephemeral-storage: 16Mi}
  limits: {cpu: "1", memory: 256Mi, ephemeral-storage: 512Mi}

podDisruptionBudget:
  enabled: true
  # How many pods may be down while nodes are drained: a number or a percentage.
  maxUnavailable: 1

# If replicas cannot be spread over nodes and zones: ScheduleAnyway or DoNotSchedule.
topologySpread:
  nodes: ScheduleAnyway
  zones: ScheduleAnyway

# Allows only the connections the operator needs: the API server, the user services of all stacks,
# DNS, spans.
networkPolicy:
  enabled: true
  # Clients that may read metrics, as NetworkPolicyPeers. Default: all pods of this namespace.
  metricsFrom: []
  # Ports of the API server.
  apiServerPorts: [443, 6443]
  # Additional rules, as NetworkPolicyEgressRules and NetworkPolicyIngressRules.
  extraEgress: []
  extraIngress: []

serviceAccount:
  create: true
  # Default: the name of the other objects, or "default" if create is false.
  name: ""
  annotations: {}

rbac:
  # Whether users who may view, edit or administer a namespace may do the same with its workspaces.
  aggregate: true

# Standard settings of pods.
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
