apiVersion: v2
name: gateway
description: "Noteworks' gateway: the web app, REST routing, live updates; the one public door"
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
