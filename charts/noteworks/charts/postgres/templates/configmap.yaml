{{- if eq .Values.mode "single" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
data:
  postgresql.conf: |
    {{- include "postgres.settings" . | nindent 4 }}
  {{- (.Files.Glob "files/*").AsConfig | nindent 2 }}
{{- end }}
