{{- /* It is kept after an uninstall, like the data that it opens. */}}
{{- define "note.secrets" }}
{{- $name := include "note.webhooksSecret" . }}
{{- if and $name (not (get .Values.webhooks "existingSecret")) }}
- name: {{ $name }}
  labels: {{ include "kit.labels" . | fromYaml | toJson }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: Prune=false}
  data:
    secret: {{ include "kit.secretValue" (list . $name "secret") | quote }}
{{- end }}
{{- end }}
{{- include "kit.secrets" (list . "note.secrets") }}
