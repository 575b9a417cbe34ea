# The images of other projects that the charts install. Nothing builds this file: Dependabot proposes newer tags
# here, and a test of the charts fails until their appVersion follows.
FROM postgres:18.7
FROM nats:2.15.4
FROM jaegertracing/jaeger:2.23.0
