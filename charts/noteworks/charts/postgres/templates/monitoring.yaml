{{- if and (eq .Values.mode "cloudnativepg") .Values.global.monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "kit.fullname" . }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.monitoringLabels" . | nindent 4 }}
spec:
  selector:
    matchLabels:
      cnpg.io/cluster: {{ include "kit.fullname" . }}
  podMetricsEndpoints:
    - port: metrics
{{- end }}
