apiVersion: v2
name: noteworks
description: A whole Noteworks stack, shared notes in real time for teams
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
dependencies:
  - name: user
    version: 0.9.0
  - name: note
    version: 0.9.0
  - name: gateway
    version: 0.9.0
  - name: nats
    version: 0.9.0
    condition: nats.enabled
  - name: postgres
    version: 0.9.0
    condition: postgres.enabled
  - name: jaeger
    version: 0.9.0
    condition: jaeger.enabled
