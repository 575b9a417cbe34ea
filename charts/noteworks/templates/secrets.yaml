{{- /* The chart noteworks-platform renders this with the image of its operator. */}}
{{- if not .Values.global.oneRelease }}
{{- include "stack.secretsJob" (list . .Values.secretsJob.image) }}
{{- end }}
