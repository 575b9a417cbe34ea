{{- /* templates/upgrade.yaml of the chart user looks this up. */ -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-platform-chart
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" (get .Subcharts "noteworks-operator") | nindent 4 }}
data:
  purpose: Marks this release as one of the chart noteworks-platform. Without it, that chart refuses upgrades.
