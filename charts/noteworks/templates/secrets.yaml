{{- /* Without a cluster, one Job creates the Secrets of all charts: see _secrets.tpl. */}}
{{- if not (include "kit.hasCluster" .Subcharts.user) }}
{{- $secrets := list }}
{{- range $chart := list "user" "note" "nats" "postgres" }}
{{- with get $.Subcharts $chart }}{{ $secrets = concat $secrets (include (printf "%s.secrets" $chart) . | fromYamlArray) }}{{ end }}
{{- end }}
{{- include "kit.secretsJob" (list .Subcharts.user .Release.Name $secrets) }}
{{- end }}
