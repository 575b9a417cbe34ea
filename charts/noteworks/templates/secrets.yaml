{{- $job := .Values.secretsJob | default dict }}
{{- if dig "enabled" true $job }}
{{- $image := dict "registry" "" "repository" "noteworks/operator" "tag" "" "digest" "" "pullPolicy" "" }}
{{- include "stack.secretsJob" (list . (get $job "image" | default $image)) }}
{{- end }}
