# For development on one node: one pod of each component, all traces, high sign-in limits, fast
# stops.
global:
  nats:
    streamSize: 256Mi
user:
  # Clients cache DNS answers for 5 seconds and resolve every 2. Until then they may know only the
  # pod that stops.
  drain: {delaySeconds: 8}
  resources:
    requests: {cpu: 10m, memory: 32Mi, ephemeral-storage: 16Mi}
  settings:
    # There is no other replica to try, so on a busy machine waiting is better than a 503.
    DATABASE_ACQUIRE_TIMEOUT: 3s
    DATABASE_LOCK_TIMEOUT: 3s
    # Anybody can sign up, while global.baseDomain is localhost.
    LOCAL_ONLY: true
    RATE_LIMIT_ADDRESS_PER_MINUTE: 6000
    RATE_LIMIT_ADDRESS_BURST: 1000
    RATE_LIMIT_ACCOUNT_PER_MINUTE: 120
    RATE_LIMIT_ACCOUNT_BURST: 60
note:
  drain: {delaySeconds: 8}
  settings:
    DATABASE_ACQUIRE_TIMEOUT: 3s
    DATABASE_LOCK_TIMEOUT: 3s
  resources:
    requests: {cpu: 10m, memory: 32Mi, ephemeral-storage: 16Mi}
gateway:
  drain: {delaySeconds: 3}
  resources:
    requests: {cpu: 10m, memory: 32Mi, ephemeral-storage: 16Mi}
nats:
  persistence: {size: 1Gi}
  resources:
    requests: {cpu: 10m, memory: 32Mi, ephemeral-storage: 16Mi}
postgres:
  persistence: {size: 1Gi}
  resources:
    requests: {cpu: 10m, memory: 64Mi, ephemeral-storage: 32Mi}
jaeger:
  resources:
    requests: {cpu: 10m, memory: 64Mi, ephemeral-storage: 16Mi}
