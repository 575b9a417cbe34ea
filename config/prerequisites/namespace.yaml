# Also the namespace of the platform (the chart noteworks). The restricted Pod Security Standard
# applies to both.
apiVersion: v1
kind: Namespace
metadata:
  name: noteworks
  labels:
    pod-security.kubernetes.io/enforce: restricted
