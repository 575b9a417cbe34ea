{{/* The gateway's environment variables. .Values.settings can override them. */}}
{{- define "gateway.environment" -}}
HTTP_ADDR: ":8080"
{{- if .Values.forwardedFrom }}
FORWARDED_ADDR: ":8084"
{{- end }}
OPS_ADDR: ":8083"
WEB_DIR: /web
USER_HTTP_URL: {{ .Values.upstreams.user | default (printf "http://%s:8081" (include "kit.peer" (list . "user"))) | quote }}
USER_RPC_URL: {{ .Values.upstreams.userRpc | default (printf "http://%s:8082" (include "kit.peer" (list . "user"))) | quote }}
NOTE_HTTP_URL: {{ .Values.upstreams.note | default (printf "http://%s:8081" (include "kit.peer" (list . "note"))) | quote }}
TRUSTED_PROXIES: {{ .Values.trustedProxies | default (.Values.global).trustedProxies | default list | join "," | quote }}
{{ include "kit.natsEnvironment" . }}
SHUTDOWN_GRACE: {{ printf "%ds" (int .Values.drain.graceSeconds) }}
{{- end -}}

{{- define "gateway.natsSecret" -}}
{{- .Values.nats.existingSecret | default (printf "%s-gateway" (include "kit.peer" (list . "nats"))) -}}
{{- end -}}

{{/* gateway.hosts (list $ .Values.route.hostnames): these host names, or the base domain and *. below
it. As JSON. */}}
{{- define "gateway.hosts" -}}
{{- $domain := include "kit.baseDomain" (index . 0) -}}
{{- index . 1 | default (list $domain (printf "*.%s" $domain)) | toJson -}}
{{- end -}}
