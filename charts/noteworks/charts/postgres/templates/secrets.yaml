{{- /* They are kept after an uninstall, like the volume. */}}
{{- define "postgres.secrets" }}
{{- $labels := include "kit.labels" . | fromYaml }}
{{- $name := include "kit.fullname" . }}
{{- if and (eq .Values.mode "single") (not .Values.superuser.existingSecret) }}
- name: {{ $name }}
  labels: {{ toJson $labels }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: Prune=false}
  data:
    password: {{ include "kit.secretValue" (list . $name "password") | quote }}
{{- end }}
{{- range $service, $of := .Values.services }}
{{- $secret := include "postgres.serviceSecret" (list $ $service) }}
{{- if not $of.existingSecret }}
{{- $app := include "kit.secretValue" (list $ $secret "password") }}
{{- $owner := include "kit.secretValue" (list $ $secret "owner-password") }}
- name: {{ $secret }}
  labels: {{ toJson $labels }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: Prune=false}
  data:
    password: {{ quote $app }}
    owner-password: {{ quote $owner }}
    url: {{ include "postgres.url" (list $ $service (printf "%s_app" $service) $app) | quote }}
    migrate-url: {{ include "postgres.url" (list $ $service (printf "%s_owner" $service) $owner) | quote }}
{{- end }}
{{- if eq $.Values.mode "cloudnativepg" }}
{{- /* Each role's password once more, in the format of CloudNativePG. */}}
{{- range $role, $key := dict "app" "password" "owner" "owner-password" }}
- name: {{ $name }}-{{ $service }}-{{ $role }}
  type: kubernetes.io/basic-auth
  labels: {{ merge (dict "cnpg.io/reload" "true") $labels | toJson }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: Prune=false}
  data:
    username: {{ $service }}_{{ $role }}
    password: {{ include "kit.requiredPassword" (list $ $of $secret $key) | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- include "kit.secrets" (list . "postgres.secrets") }}
