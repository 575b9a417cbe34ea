# Lets the profile ha run on one small node. Only spreading and requests differ.
noteworks: &stack
  user: &part
    topologySpread: {nodes: ScheduleAnyway}
    resources:
      requests: {cpu: 20m, memory: 64Mi}
  note: *part
  gateway: *part
  nats: *part
  jaeger: *part
  postgres:
    topologySpread: {nodes: ScheduleAnyway}
    resources:
      requests: {cpu: 50m, memory: 512Mi} # CloudNativePG wants at least shared_buffers
noteworks-operator:
  <<: *part
  stacks:
    values: *stack
