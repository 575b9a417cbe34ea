# A complete stack. In the chart noteworks-platform, all values except global are below noteworks.
# The values below user, note, gateway, nats, postgres and jaeger belong to the charts with these
# names; charts/<name>/values.yaml describes them. Profiles: values-dev.yaml, values-small.yaml,
# values-ha.yaml.

# Shared by all charts.
global:
  # Registry and path of Noteworks' own images, such as registry.example.org/team. A published
  # chart has its own registry here. From a checkout, set this or loadedImages.
  # Without either, the images are never pulled, because docker.io/noteworks does not belong to this project.
  imageRegistry: ""
  # Registry and path of the images of PostgreSQL, NATS and Jaeger, such as mirror.example.org/hub.
  imageMirror: ""
  # true: Noteworks' own images are loaded into the nodes (make images-load), and are never pulled.
  loadedImages: false
  # The chart noteworks-platform sets this: the operator is in the same release, as <release>-operator.
  oneRelease: false
  # true: this is a copy that rehearses a recovery (docs/operate/recovery.md). It sends no mail, push messages or
  # webhooks, and refuses external databases and NATS, WAL archiving and FILES_URL. The operator writes no backups.
  rehearsal: false
  # Tag of Noteworks' own images. Default: each chart's appVersion.
  imageTag: ""
  # Always, IfNotPresent or Never, for all images.
  imagePullPolicy: IfNotPresent
  # Names of image pull Secrets, as [{name: …}].
  imagePullSecrets: []
  # A workspace's address is http(s)://<slug>.<baseDomain>. The workspace "default" is also at the
  # base domain itself.
  baseDomain: localhost
  # Networks of the proxies in front of the gateway (Ingress or Gateway pods), whose X-Forwarded-*
  # headers are trusted. Without them, all people behind a proxy count as one address and share its
  # sign-in limit.
  trustedProxies: []
  # Your ConfigMap with certificate authorities, as PEM under any keys. The services trust them besides
  # the public ones: for the identity provider, mail, buckets, the database, NATS and the collector.
  # Pods read it when they start.
  trustedCAs: ""
  # true: pods name no user and group ids, because the cluster assigns them, as OpenShift does.
  assignedIDs: false
  # For all pods, also those of hooks and Jobs. A component's values with these names add to them.
  # A component's priority class and each kind of its affinity replace the global one.
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  # The proxy for HTTPS to buckets, identity providers and push services. Webhooks never use it.
  # Neither do plain HTTP, the documents of OAuth clients, or calls to other services and the collector.
  outboundProxy:
    # Such as http://proxy.example.org:3128.
    # It cannot have a password, because teams can read it in their stacks. For such a proxy, put HTTPS_PROXY into
    # extraEnv and into the Secret of the operator's backup.bucket, and allow its port in the network policies.
    url: ""
    # Hosts, domains and networks that are reached directly, besides .svc and .cluster.local.
    except: []
  tracing:
    # Whether the services send spans.
    enabled: true
    # URL of the collector, for OTLP over HTTP. Default: this release's Jaeger,
    # http://<release>-jaeger:4318.
    endpoint: ""
    # Share of the traces that begin in these services and are recorded, from 0 to 1.
    sampleRatio: 1
    # The address at which a browser reaches Jaeger's pages, such as https://jaeger.example.org. With it,
    # owners get "Show trace" in the app. jaeger.route leads it to this release's Jaeger.
    jaegerUrl: ""
  nats:
    # Your own NATS with JetStream, such as nats://nats.infra:4222 (docs/operate/nats.md). Default:
    # this release's.
    url: ""
    # Marks the streams as this stack's, so that others leave them alone. Do not change it later.
    # Default: <namespace>/<release> on your own NATS, else <release>.
    installation: ""
    # Number of NATS servers, and of copies of each stream: 1, 3 or 5.
    replicas: 1
    # Maximum size of each of the three streams on each server. nats.persistence.size must be more
    # than three times as large. Processed events are trimmed from half of it on. It fills up only
    # while a consumer is stuck; new events, of about 1 kB each, then wait in the outboxes.
    # If NATS refuses a new size or number of replicas, the service logs that, and applies it when NATS allows it.
    streamSize: 1Gi
  # Objects for the Prometheus Operator and Grafana's sidecar, which must be installed.
  monitoring:
    # A ServiceMonitor or PodMonitor for each component.
    serviceMonitor: false
    # Alerts.
    prometheusRules: false
    # The address above docs/operate/alerts.md in the links of alerts. Default: the chart's home, which a release
    # sets to its tag.
    runbooks: ""
    # A ConfigMap with the dashboard.
    grafanaDashboard: false
    # Labels of the monitors and alerts. kube-prometheus-stack needs {release: <its release>}.
    labels: {}

# The Job that creates the Secrets if the chart is rendered without a cluster. It runs the operator's image.
# It creates the missing ones, and never replaces one. Its service account may create Secrets in the namespace, and
# read and change only those of the release. There is no Job if you provide all Secrets, unless CloudNativePG or
# several NATS servers need copies in their formats.
secretsJob:
  # false in the chart noteworks-platform, which renders the Job itself, with noteworks-operator.image.
  enabled: true
  image: {registry: "", repository: noteworks/operator, tag: "", digest: "", pullPolicy: ""}

# Workspaces, people, sessions: charts/user/values.yaml
user: {}

# Notes, shares, revisions, search: charts/note/values.yaml
note: {}

# The public service: charts/gateway/values.yaml
gateway: {}

# charts/nats/values.yaml
nats:
  # false: use your own NATS at global.nats.url.
  enabled: true

# charts/postgres/values.yaml
postgres:
  # false: use your own PostgreSQL, from user.database.existingSecret and
  # note.database.existingSecret.
  enabled: true

# charts/jaeger/values.yaml
jaeger:
  # false: spans go to global.tracing.endpoint, if it is set.
  enabled: true
