{{/* The service's environment variables. .Values.settings can override them. */}}
{{- define "note.environment" -}}
HTTP_ADDR: ":8081"
RPC_ADDR: ":8082"
OPS_ADDR: ":8083"
CACHE_DIR: /var/cache/noteworks
DATABASE_URL_FILE: /var/run/noteworks/database/url
{{ include "kit.natsEnvironment" . }}
{{ include "kit.proxy" . }}
NATS_STREAM_REPLICAS: {{ include "kit.streamReplicas" . | quote }}
NATS_STREAM_MAX_BYTES: {{ include "kit.streamBytes" . | quote }}
RPC_SERVICE_ACCOUNTS: {{ include "note.callers" . | quote }}
RPC_TOKEN_AUDIENCE: {{ .Values.rpc.audience | quote }}
USER_RPC_URL: {{ .Values.user.rpcUrl | default (printf "http://%s:8082" (include "kit.peer" (list . "user"))) | quote }}
USER_RPC_TOKEN_FILE: /var/run/noteworks/rpc/token
SHUTDOWN_GRACE: {{ printf "%ds" (int .Values.drain.graceSeconds) }}
{{- $webhooks := .Values.webhooks | default dict }}
WEBHOOKS_DISABLED: {{ not $webhooks.enabled | quote }}
{{- if include "note.webhooksSecret" . }}
WEBHOOKS_SECRET_FILE: /var/run/noteworks/webhooks/secret
{{- end }}
{{- with $webhooks.privateNetworks }}
OUTBOUND_PRIVATE_NETWORKS: {{ join "," . | quote }}
{{- end }}
FILES_URL: {{ .Values.files.url | default (ternary "" "file:///var/lib/noteworks/files" (eq "" .Values.files.existingClaim)) | quote }}
{{- end -}}

{{- define "note.callers" -}}
user={{ .Values.rpc.callers.user | default (printf "%s/%s" .Release.Namespace (include "kit.peer" (list . "user"))) }}
{{- with include "kit.operatorAccount" . }},operator={{ . }}{{ end }}
{{- with .Values.rpc.callers.admin }},admin={{ . }}{{ end }}
{{- range list "oncall" "backup" }},{{ . }}={{ $.Release.Namespace }}/{{ $.Release.Name }}-kubectl-{{ . }}{{ end }}
{{- end -}}

{{/* The init container's environment variables. */}}
{{- define "note.migration" -}}
DATABASE_URL_FILE: /var/run/noteworks/database/url
MIGRATE_DATABASE_URL_FILE: /var/run/noteworks/database-owner/url
{{- end -}}

{{- define "note.databaseSecret" -}}
{{- .Values.database.existingSecret | default (printf "%s-note" (include "kit.peer" (list . "postgres"))) -}}
{{- end -}}

{{/* The Secret that encrypts webhooks, or "". */}}
{{- define "note.webhooksSecret" -}}
{{- $webhooks := .Values.webhooks | default dict -}}
{{- if get $webhooks "existingSecret" -}}
{{- $webhooks.existingSecret -}}
{{- else if $webhooks.enabled -}}
{{- include "kit.fullname" . }}-webhooks
{{- end -}}
{{- end -}}

{{- define "note.natsSecret" -}}
{{- .Values.nats.existingSecret | default (printf "%s-note" (include "kit.peer" (list . "nats"))) -}}
{{- end -}}
