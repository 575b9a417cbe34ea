apiVersion: v2
name: noteworks-platform
description: "All of Noteworks in one release: the custom resources, the operator, and the stack for shared workspaces"
type: application
version: 0.6.0
appVersion: "0.6.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
# Helm follows the symbolic links in charts/. Flux leaves those out, and follows the repositories.
dependencies:
  - name: noteworks-crds
    version: 0.6.0
    repository: file://../noteworks-crds
  - name: noteworks
    version: 0.6.0
    repository: file://../noteworks
  - name: noteworks-operator
    version: 0.6.0
    repository: file://../noteworks-operator
