{{- $stack := .Subcharts.noteworks }}
{{- $operator := get .Subcharts "noteworks-operator" }}

{{- range $key, $_ := omit .Values "global" "noteworks" "noteworks-operator" "noteworks-crds" }}
{{- range $name, $chart := $.Subcharts }}
{{- if hasKey $chart.Values $key }}
{{- fail (printf "%s is a value of the chart %s: here, it is %s.%s" $key $name $name $key) }}
{{- end }}
{{- end }}
{{- fail (printf "%s is unknown: values are below global, noteworks, noteworks-operator or noteworks-crds" $key) }}
{{- end }}

{{- /* Dedicated stacks know only the global values. */}}
{{- $image := dict "registry" "" "repository" "noteworks/user" "tag" "" "digest" "" "pullPolicy" "" }}
{{- with include "kit.registryWarning" (dict "Chart" .Chart "Values" (dict "global" $stack.Values.global "image" $image)) }}
{{- fail . }}
{{- end }}

{{- /* The operator finds the parts as <release>-<part>. */}}
{{- range list "user" "note" "gateway" "nats" "postgres" "jaeger" }}
{{- if ne (include "kit.peer" (list $ .)) (printf "%s-%s" $.Release.Name .) }}
{{- fail (printf "choose a name for the release that has at most 43 characters and does not end with %q" .) }}
{{- end }}
{{- end }}

{{- $account := printf "%s/%s" .Release.Namespace (include "kit.serviceAccountName" $operator) }}
{{- range list "user" "note" }}
{{- if ne (include "kit.operatorAccount" (get $stack.Subcharts .)) $account }}
{{- fail (printf "the operator runs as %s: set noteworks.%s.rpc.callers.operator to that" $account .) }}
{{- end }}
{{- end }}
