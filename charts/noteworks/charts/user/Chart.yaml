apiVersion: v2
name: user
description: "Noteworks' user service: workspaces, people, credentials, sessions, tokens"
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
