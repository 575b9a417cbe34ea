# High availability: a second pod takes over within seconds. Requires two nodes.
replicas: 2
topologySpread: {nodes: DoNotSchedule}
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {memory: 512Mi}
