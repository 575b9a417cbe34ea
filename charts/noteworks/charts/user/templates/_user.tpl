{{/* The service's environment variables. .Values.settings can override them. */}}
{{- define "user.environment" -}}
HTTP_ADDR: ":8081"
RPC_ADDR: ":8082"
OPS_ADDR: ":8083"
BASE_DOMAIN: {{ include "kit.baseDomain" . | quote }}
{{- $proxies := concat (.Values.trustedProxies | default list) ((.Values.global).trustedProxies | default list) }}
TRUSTED_PROXIES: {{ $proxies | uniq | join "," | quote }}
DATABASE_URL_FILE: /var/run/noteworks/database/url
{{ include "kit.natsEnvironment" . }}
{{ include "kit.proxy" . }}
NATS_STREAM_REPLICAS: {{ include "kit.streamReplicas" . | quote }}
NATS_STREAM_MAX_BYTES: {{ include "kit.streamBytes" . | quote }}
RPC_SERVICE_ACCOUNTS: {{ include "user.callers" . | quote }}
RPC_TOKEN_AUDIENCE: {{ .Values.rpc.audience | quote }}
NOTE_RPC_URL: {{ .Values.note.rpcUrl | default (printf "http://%s:8082" (include "kit.peer" (list . "note"))) | quote }}
NOTE_RPC_TOKEN_FILE: /var/run/noteworks/rpc/token
SIGNING_KEYS_SECRET_FILE: /var/run/noteworks/signing-keys/secret
{{- with .Values.smtp }}
{{- if .host }}
SMTP_HOST: {{ .host | quote }}
SMTP_PORT: {{ .port | quote }}
SMTP_TLS: {{ .tls | quote }}
SMTP_FROM: {{ .from | quote }}
{{- if .existingSecret }}
{{- if eq .tls "none" }}{{ fail "smtp.user needs smtp.tls starttls or implicit, because the password is sent only inside TLS" }}{{ end }}
SMTP_USER: {{ .user | quote }}
SMTP_PASSWORD_FILE: /var/run/noteworks/smtp/password
{{- if (.oauth).tokenUrl }}
SMTP_OAUTH_TOKEN_URL: {{ .oauth.tokenUrl | quote }}
SMTP_OAUTH_CLIENT_ID: {{ .oauth.clientId | quote }}
SMTP_OAUTH_SCOPE: {{ .oauth.scope | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
JAEGER_URL: {{ .Values.global.tracing.jaegerUrl | default "" | quote }}
OAUTH_CLIENT_DOCUMENTS: {{ (.Values.oauth).clientDocuments | default false | quote }}
{{- if not .Values.webPush.enabled }}
PUSH_SERVICES: none
{{- end }}
{{ include "user.signIn" . }}
AUDIT_RETENTION: {{ printf "%dh" (mul 24 .Values.audit.retentionDays) }}
AUDIT_LOG: {{ .Values.audit.log | quote }}
SHUTDOWN_GRACE: {{ printf "%ds" (int .Values.drain.graceSeconds) }}
{{- end -}}

{{- define "user.signIn" -}}
{{- $oidc := .Values.signIn.oidc -}}
PASSWORD_SIGN_IN: {{ .Values.signIn.password | quote }}
{{- if $oidc.issuer }}
{{- if not (and $oidc.clientId $oidc.existingSecret) }}{{ fail "signIn.oidc.issuer needs signIn.oidc.clientId, and signIn.oidc.existingSecret with the client's secret" }}{{ end }}
OIDC_ISSUER: {{ $oidc.issuer | quote }}
OIDC_CLIENT_ID: {{ $oidc.clientId | quote }}
OIDC_CLIENT_SECRET_FILE: /var/run/noteworks/oidc/secret
OIDC_NAME: {{ $oidc.name | quote }}
OIDC_ALLOWED_DOMAINS: {{ join "," $oidc.allowedDomains | quote }}
OIDC_TRUST_EMAIL: {{ $oidc.trustEmail | quote }}
OIDC_ACCEPT_UNVERIFIED_EMAIL: {{ $oidc.acceptUnverifiedEmail | default false | quote }}
OIDC_SCOPES: {{ join "," $oidc.scopes | quote }}
OIDC_ASK_CONSENT: {{ $oidc.askConsent | default false | quote }}
{{- else if eq .Values.signIn.password "Disabled" }}
{{- fail "signIn.password is Disabled without signIn.oidc.issuer, so nobody could sign in" }}
{{- end }}
{{- end -}}

{{- define "user.callers" -}}
note={{ .Values.rpc.callers.note | default (printf "%s/%s" .Release.Namespace (include "kit.peer" (list . "note"))) }}
{{- with include "kit.operatorAccount" . }},operator={{ . }}{{ end }}
{{- with .Values.rpc.callers.admin }},admin={{ . }}{{ end }}
{{- range list "oncall" "backup" }},{{ . }}={{ $.Release.Namespace }}/{{ $.Release.Name }}-kubectl-{{ . }}{{ end }}
{{- end -}}

{{- define "user.databaseSecret" -}}
{{- .Values.database.existingSecret | default (printf "%s-user" (include "kit.peer" (list . "postgres"))) -}}
{{- end -}}

{{- define "user.natsSecret" -}}
{{- .Values.nats.existingSecret | default (printf "%s-user" (include "kit.peer" (list . "nats"))) -}}
{{- end -}}

{{/* The Secret that encrypts the signing keys. */}}
{{- define "user.signingKeysSecret" -}}
{{- .Values.signingKeys.existingSecret | default (printf "%s-signing-keys" (include "kit.fullname" .)) -}}
{{- end -}}

{{/* user.ownerSecret (list $ $workspace): the Secret with the first owner's password. */}}
{{- define "user.ownerSecret" -}}
{{- (index . 1).owner.existingSecret | default (printf "%s-owner-%s" ((index . 0).Release.Name | trunc 53) (index . 1).slug) -}}
{{- end -}}

{{/* The list of workspaces in the program's format. It reads the passwords from files. */}}
{{- define "user.workspaces" -}}
{{- $all := list -}}
{{- range .Values.workspaces -}}
{{- $one := dict "slug" .slug "title" (.title | default "") "owner" (dict "email" .owner.email "name" (.owner.name | default "Owner")) -}}
{{- with .signUp }}{{ $_ := set $one "signUp" . }}{{ end -}}
{{- with .emailDomains }}{{ $_ := set $one "emailDomains" . }}{{ end -}}
{{- $all = append $all $one -}}
{{- end -}}
{{- $all | toJson -}}
{{- end -}}

{{/* The init containers' environment variables. */}}
{{- define "user.migration" -}}
DATABASE_URL_FILE: /var/run/noteworks/database/url
MIGRATE_DATABASE_URL_FILE: /var/run/noteworks/database-owner/url
{{- end -}}

{{- define "user.application" -}}
DATABASE_URL_FILE: /var/run/noteworks/database/url
BASE_DOMAIN: {{ include "kit.baseDomain" . | quote }}
WORKSPACES: {{ include "user.workspaces" . | quote }}
WORKSPACE_PASSWORDS_DIR: /var/run/noteworks/owners
AUDIT_LOG: {{ .Values.audit.log | quote }}
{{- end -}}
