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
    jaegerUrl: ""
  nats:
    url: ""
    installation: ""
    replicas: 1
    streamSize: 1Gi
  monitoring:
    serviceMonitor: false
    prometheusRules: false
    grafanaDashboard: false

# Replaces <release>-user in the names of all objects; nameOverride replaces only "user". Leave both
# empty in a stack, because its charts find each other by name.
fullnameOverride: ""
nameOverride: ""

image:
  # Default: global.imageRegistry, and without one the image is never pulled.
  registry: ""
  repository: noteworks/user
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

# Workspaces that each start creates if they are missing; it also updates their titles and who can
# join. Removing one from the list does not delete it. The first owner's password is generated once into the Secret
# <release>-owner-<slug> (keys email and password), unless you name a Secret.
workspaces:
  - # First label of the host name: <slug>.<global.baseDomain>. The workspace "default" is also at the base domain itself.
    slug: default
    # The workspace's name in the app.
    title: Noteworks
    # Who can join. Open: anybody. Invite: invited people. Closed: nobody. If this and emailDomains are
    # empty, the owner chooses in the app, and people need an invitation until then.
    signUp: ""
    # Verified addresses at these domains need no invitation.
    emailDomains: []
    owner:
      email: owner@noteworks.example
      name: Owner
      # Name of your own Secret with the key password (at least 12 characters).
      existingSecret: ""

database:
  # Secret with the database's URLs. Default: <release>-postgres-user, which the postgres chart of
  # this release creates.
  existingSecret: ""
  # Key with the URL for requests; its role owns no tables.
  urlKey: url
  # Key with the URL for migrations; its role owns the tables.
  migrateUrlKey: migrate-url
  # The database's port; only the NetworkPolicy uses it.
  port: 5432

# Encrypts the keys that sign access tokens, in the database.
signingKeys:
  # Your own Secret. Default: <release>-user-signing-keys, which the chart creates once and keeps.
  # Save it with the database's backups.
  existingSecret: ""
  # Its key with 32 characters or more. To replace them, put the new ones and a comma before the old ones,
  # upgrade, and remove the old ones a day later.
  key: secret

# Sends invitations, and links for forgotten passwords, by e-mail. Without a host, none is sent.
smtp:
  # Name of your mail server.
  host: ""
  port: 587
  # starttls, implicit (usually with port 465) or none.
  tls: starttls
  # The sender's address; required with host.
  from: ""
  # User name. Default: no authentication.
  user: ""
  # Your own Secret with the user's password.
  existingSecret: ""
  passwordKey: password
  # OAuth in place of a password, as for Microsoft 365. The Secret then has the client's secret.
  oauth:
    # For example https://login.microsoftonline.com/<tenant>/oauth2/v2.0/token.
    tokenUrl: ""
    clientId: ""
    scope: https://outlook.office365.com/.default

# Tells people's browsers of new notifications, if they allow it.
webPush:
  # Allows connections to port 443 of any address: the push services of the browsers' makers.
  enabled: false

# Assistants that connect by OAuth (docs/use/assistants.md).
oauth:
  # Lets them name a metadata document in place of registering. Allows connections to port 443 of any
  # address; the service itself refuses private ones.
  clientDocuments: false

# The audit log of each workspace (docs/administer/audit.md).
audit:
  # Days after which an entry is deleted, at least 30.
  retentionDays: 365
  # Write each entry also to standard output.
  log: true

# How people sign in to all workspaces; a NoteWorkspace can differ (docs/operate/sign-in.md).
signIn:
  # Enabled or Disabled. Disabled leaves only the identity provider, also for owners.
  password: Enabled
  # Your identity provider (OpenID Connect).
  oidc:
    # Its issuer, such as https://login.example.org/realms/staff. Default: no provider.
    issuer: ""
    clientId: ""
    # Your Secret with the client's secret, and its key.
    existingSecret: ""
    secretKey: client-secret
    # Its name on the sign-in page. Default: the issuer's host name.
    name: ""
    # Domains of the e-mail addresses that may sign in. Default: all.
    allowedDomains: []
    # Accept addresses of which the provider does not say whether they are verified, as Microsoft Entra.
    trustEmail: false
    # Also those of which it says that they are not, as Authentik.
    acceptUnverifiedEmail: false
    # Scopes to ask for besides openid. Default: email, profile, and offline_access and groups if it lists them.
    scopes: []
    # Send prompt=consent, without which some providers issue no refresh token.
    askConsent: false

nats:
  # User name for NATS.
  user: user
  # Secret with the password. Default: <release>-nats-user, which the nats chart of this release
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

# The internal port accepts only tokens that Kubernetes issued for this audience and one of these
# service accounts.
rpc:
  audience: noteworks-user
  callers:
    # The note service's account, as namespace/name. Default: that of this release.
    note: ""
    # The operator's account, as namespace/name. Default: with global.oneRelease that of this release;
    # otherwise nobody may administer workspaces.
    operator: ""
    # An account for on-call commands and backups, as namespace/name. Default: only those of
    # `kubectl noteworks` (docs/operate/plugin.md).
    admin: ""

# The note service provides the workspaces' usage.
note:
  # URL of its internal port. Default: that of this release.
  rpcUrl: ""
  # Audience of the token for it.
  audience: noteworks-note

# Networks whose X-Forwarded-For is trusted: the usual networks of pods, and those in
# global.trustedProxies. The NetworkPolicy allows only the gateway's pods.
trustedProxies: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, "fc00::/7", 127.0.0.0/8]

# Other settings by their names in docs/reference/settings.md, such as LOG_LEVEL: DEBUG or
# RATE_LIMIT_ADDRESS_PER_MINUTE: 600.
settings: {}
# Settings from Secrets, as EnvVars. They override all others.
extraEnv: []
# More Volumes of the pods, and VolumeMounts of Noteworks' containers.
extraVolumes: []
extraVolumeMounts: []
# More Containers, such as a proxy. They start first and stop last.
sidecars: []

# Memory: 19 MiB for each password that is being hashed, at most one for each processor. The Go
# runtime's memory limit is 90 % of the container's.
resources:
  requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 16Mi}
  limits: {cpu: "2", memory: 256Mi, ephemeral-storage: 512Mi}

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

# Allows only the connections this service needs: the gateway, note, the operator, the database,
# NATS, DNS, spans, and the API server for its keys.
networkPolicy:
  enabled: true
  # Clients that may read metrics, as NetworkPolicyPeers. Default: all pods of this namespace.
  metricsFrom: []
  # Other clients of the internal port, as NetworkPolicyPeers: the operator's pods and its backups.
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
