# What config/default needs. It is apart from that, because deleting it deletes all workspaces and their data.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [namespace.yaml, ../crd]
labels:
  - pairs: {app.kubernetes.io/part-of: noteworks}
