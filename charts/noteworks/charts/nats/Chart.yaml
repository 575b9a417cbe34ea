apiVersion: v2
name: nats
description: NATS with JetStream for Noteworks, one server or a cluster, with a user of least rights for each service
type: application
version: 0.9.0
appVersion: "2.15.4"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
