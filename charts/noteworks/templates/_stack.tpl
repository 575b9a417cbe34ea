{{/* stack.secretsJob (list $ $image): without a cluster, one Job creates the Secrets of all charts. See _secrets.tpl. */}}
{{- define "stack.secretsJob" -}}
{{- $ := index . 0 -}}
{{- if not (include "kit.hasCluster" $.Subcharts.user) }}
{{- $secrets := list }}
{{- range $chart := list "user" "note" "nats" "postgres" }}
{{- with get $.Subcharts $chart }}
{{- $secrets = concat $secrets (include (printf "%s.secrets" $chart) . | fromYamlArray) }}
{{- end }}
{{- end }}
{{- include "kit.secretsJob" (list $.Subcharts.user $.Release.Name $secrets (index . 1)) }}
{{- end }}
{{- end -}}

{{/* Values that install, but probably are mistakes. */}}
{{- define "stack.warnings" -}}
{{- include "kit.stackWarnings" (list (toYaml .Values | fromYaml) (.Files.Get "files/keys.json" | fromJson) "") -}}
{{- end -}}
