apiVersion: v2
name: note
description: "Noteworks' note service: notes, shares, revisions, search"
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
