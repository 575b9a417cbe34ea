# The operator as the chart noteworks-operator installs it with its default values, beside a platform of the release noteworks:
#   kubectl apply --server-side -k config/prerequisites
#   kubectl apply --server-side -k config/default
# Settings are variables of the Deployment, by their names in docs/reference/settings.md: patch them in an overlay of your own.
# The image names no registry, so it is never pulled. Load it into the nodes, or let your overlay set the image, the
# imagePullPolicy of the Deployment and the CronJob, and the variable IMAGE_REGISTRY.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../rbac, ../manager]
labels:
  - pairs: {app.kubernetes.io/part-of: noteworks}
