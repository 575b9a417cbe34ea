apiVersion: v1
kind: Service
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "kit.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      appProtocol: http
      {{- if and (eq .Values.service.type "NodePort") .Values.service.nodePort }}
      nodePort: {{ .Values.service.nodePort }}
      {{- end }}
{{- if .Values.forwardedFrom }}
---
# A Service of its own, so that service.type never publishes this port.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kit.fullname" . | trunc 53 | trimSuffix "-" }}-forwarded
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "kit.selectorLabels" . | nindent 4 }}
  ports:
    - {name: forwarded, port: 8084, targetPort: forwarded, appProtocol: http}
{{- end }}
