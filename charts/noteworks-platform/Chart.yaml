apiVersion: v2
name: noteworks-platform
description: "All of Noteworks in one release: the custom resources, the operator, and the stack for shared workspaces"
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
keywords: [notes, wiki, markdown, collaboration, self-hosted, multi-tenant, operator]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Full Lifecycle
  artifacthub.io/crds: |
    - {kind: NoteWorkspace, version: v1, name: noteworkspaces.noteworks.dev, displayName: Workspace, description: A team's workspace for notes.}
    - {kind: NoteWorkspaceBackup, version: v1, name: noteworkspacebackups.noteworks.dev, displayName: Backup, description: One backup of a workspace.}
  artifacthub.io/crdsExamples: |
    - apiVersion: noteworks.dev/v1
      kind: NoteWorkspace
      metadata: {name: acme}
      spec:
        owner: {email: owner@acme.example}
        access: {signUp: Invite}
# Helm follows the symbolic links in charts/. Flux leaves those out, and follows the repositories.
dependencies:
  - name: noteworks-crds
    version: 0.9.0
    repository: file://../noteworks-crds
  - name: noteworks
    version: 0.9.0
    repository: file://../noteworks
  - name: noteworks-operator
    version: 0.9.0
    repository: file://../noteworks-operator
