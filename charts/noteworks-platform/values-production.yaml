# Meets the checklist in docs/operate/production.md. Replace the examples. For high availability, add values-ha.yaml.
global:
  baseDomain: notes.example.org
  trustedProxies: [10.42.0.0/16] # the network of the ingress controller's pods
  monitoring:
    serviceMonitor: true
    prometheusRules: true
    grafanaDashboard: true
    labels: &labels {release: kube-prometheus-stack} # the name of that chart's release
noteworks:
  gateway:
    replicas: 2
    ingress:
      enabled: true
      className: traefik
      tls: [{secretName: noteworks-tls, hosts: [notes.example.org, "*.notes.example.org"]}]
    networkPolicy: &prometheus
      metricsFrom:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
  user:
    replicas: 2
    smtp: {host: smtp.example.org, from: notes@example.org, user: noteworks, existingSecret: smtp}
    networkPolicy: *prometheus
  note:
    replicas: 2
    networkPolicy: *prometheus
  postgres:
    networkPolicy: *prometheus
  jaeger:
    storage: {type: badger} # traces outlive a restart, and are kept by age
    resources: # Badger needs more than the default; as in values-ha.yaml
      requests: {memory: 512Mi}
      limits: {memory: 1536Mi}
    networkPolicy: *prometheus
noteworks-operator:
  # For workspaces whose objects do not set these.
  defaults:
    signUp: Invite # enforced; an owner can choose something stricter
    backup: {schedule: "0 3 * * *"}
  backup:
    volume: {size: ""}
    bucket: {url: "s3://backups/notes?region=eu-central-1", existingSecret: bucket}
  networkPolicy: *prometheus
  stacks:
    # Dedicated workspaces inherit neither monitoring nor mail. The platform's dashboard shows them, too.
    # They need a separate mail account: see "Dedicated workspaces" in the checklist.
    values:
      global:
        monitoring: {serviceMonitor: true, prometheusRules: true, labels: *labels}
      gateway:
        networkPolicy: *prometheus
      user:
        networkPolicy: *prometheus
      note:
        networkPolicy: *prometheus
      postgres:
        networkPolicy: *prometheus
