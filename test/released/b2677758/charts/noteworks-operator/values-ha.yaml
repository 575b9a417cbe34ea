# High availability: a second pod takes over within seconds. Requires two nodes.
#   helm install noteworks-operator charts/noteworks-operator -f charts/noteworks-operator/values-ha.yaml --set global.baseDomain=notes.example.org
replicas: 2
topologySpread: {nodes: DoNotSchedule}
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {memory: 512Mi}
