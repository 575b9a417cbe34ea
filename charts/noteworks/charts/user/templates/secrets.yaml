{{- /* They are kept after an uninstall, like the data that they open. */}}
{{- define "user.secrets" }}
{{- $labels := include "kit.labels" . | fromYaml | toJson }}
{{- range .Values.workspaces }}
{{- if not .owner.existingSecret }}
{{- $name := include "user.ownerSecret" (list $ .) }}
- name: {{ $name }}
  labels: {{ $labels }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: Prune=false}
  data:
    email: {{ .owner.email | quote }}
    password: {{ include "kit.secretValue" (list $ $name "password") | quote }}
{{- end }}
{{- end }}
{{- $name := include "user.signingKeysSecret" . }}
{{- if not .Values.signingKeys.existingSecret }}
- name: {{ $name }}
  labels: {{ $labels }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: Prune=false}
  data:
    secret: {{ include "kit.secretValue" (list . $name "secret") | quote }}
{{- end }}
{{- end }}
{{- include "kit.secrets" (list . "user.secrets") }}
