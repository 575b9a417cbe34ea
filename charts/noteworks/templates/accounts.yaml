{{- /* No pod has these accounts. `kubectl noteworks` calls the services with their tokens, so the right
to create one is the right to use its commands (docs/operate/plugin.md). */}}
{{- range list "oncall" "backup" }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $.Release.Name }}-kubectl-{{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ $.Chart.Name }}
    app.kubernetes.io/instance: {{ $.Release.Name }}
    app.kubernetes.io/component: {{ . }}
    app.kubernetes.io/part-of: noteworks
    app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
    app.kubernetes.io/managed-by: {{ $.Release.Service }}
    helm.sh/chart: {{ printf "%s-%s" $.Chart.Name ($.Chart.Version | replace "+" "_") }}
automountServiceAccountToken: false
{{- end }}
