# For development on one node, together with values-dev.yaml of the chart noteworks.
public:
  scheme: ""
  local: true
# Updates status.usage quickly.
usageInterval: 5s
backup:
  volume: {size: 1Gi}
resources:
  requests: {cpu: 10m, memory: 32Mi, ephemeral-storage: 16Mi}
settings:
  LOG_LEVEL: DEBUG
