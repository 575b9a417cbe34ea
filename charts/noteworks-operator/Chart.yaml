apiVersion: v2
name: noteworks-operator
description: "Noteworks' operator: kubectl apply gives a team its workspace"
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
