# For clients. With a protocol other than tcp, Istio waits for the client's first bytes, but the
# server speaks first.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "kit.selectorLabels" . | nindent 4 }}
  ports:
    - {name: nats, port: 4222, targetPort: nats, appProtocol: tcp}
---
# For the servers: they find each other by these names before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "nats.headless" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "kit.selectorLabels" . | nindent 4 }}
  ports:
    - {name: nats, port: 4222, targetPort: nats, appProtocol: tcp}
    - {name: cluster, port: 6222, targetPort: cluster, appProtocol: tcp}
    - {name: monitor, port: 8222, targetPort: monitor, appProtocol: http}
