# For a Kustomization of Flux 2.5 or later that contains suspended workspaces. Without it, Flux waits
# for them, because they are not Ready:
#   kubectl --namespace flux-system patch kustomization NAME --type merge --patch-file config/gitops/flux.yaml
spec:
  healthCheckExprs:
    - apiVersion: noteworks.dev/v1
      kind: NoteWorkspace
      inProgress: status.observedGeneration != metadata.generation
      failed: status.conditions.exists(c, c.type == 'Stalled')
      current: status.conditions.exists(c, c.type == 'Ready' && (c.status == 'True' || c.reason == 'Suspended'))
