# Start from values-production.yaml, values-ingress.yaml, values-gateway.yaml or values-kind.yaml. For more pods
# than one of each, add values-small.yaml or values-ha.yaml. See docs/operate/install.md.

# Shared by the stack, the operator and dedicated stacks. charts/noteworks/values.yaml has all of them.
global:
  # Registry and path of Noteworks' own images. A published chart has its own registry here.
  imageRegistry: ""
  # true: these images are loaded into the nodes (make images-load), and are never pulled.
  loadedImages: false
  # A workspace is at https://<slug>.<baseDomain>; for localhost, at http://<slug>.localhost:8080.
  baseDomain: localhost
  # The stack and the operator derive each other's names. It must stay true.
  oneRelease: true

# The stack for shared workspaces: charts/noteworks/values.yaml
noteworks:
  secretsJob: {enabled: false} # templates/secrets.yaml has it
  user:
    workspaces: []
  jaeger:
    networkPolicy:
      # The pods of dedicated stacks.
      spansFrom:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {app.kubernetes.io/part-of: noteworks}

# charts/noteworks-operator/values.yaml
noteworks-operator:
  public:
    scheme: ""
  backup:
    # For backups and moves. To use backup.bucket instead, set the size to "".
    volume: {size: 20Gi}

# charts/noteworks-crds/values.yaml
noteworks-crds: {}
