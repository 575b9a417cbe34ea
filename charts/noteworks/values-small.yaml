# For a team: two pods of each service, so that one node can fail, and one NATS server and one
# PostgreSQL, each with a volume. When one of these two restarts, there is a short pause.
global:
  tracing:
    # Set endpoint to send spans to your own collector.
    enabled: false
user:
  replicas: 2
note:
  replicas: 2
gateway:
  replicas: 2
jaeger:
  enabled: false
