{{- define "operator.platformRelease" -}}
{{- if .Values.global.oneRelease }}{{ .Release.Name }}{{ else }}{{ .Values.platform.release }}{{ end -}}
{{- end -}}

{{- define "operator.platformNamespace" -}}
{{- .Values.platform.namespace | default .Release.Namespace -}}
{{- end -}}

{{/* The operator's environment variables. .Values.settings can override them. */}}
{{- define "operator.environment" -}}
{{- $global := .Values.global | default dict -}}
{{- $tracing := $global.tracing | default dict -}}
OPERATOR_NAMESPACE: {{ .Release.Namespace }}
OPERATOR_SERVICE_ACCOUNT: {{ include "kit.serviceAccountName" . }}
{{- with .Values.namespaces }}
NAMESPACES: {{ join "," . | quote }}
{{- end }}
PLATFORM_RELEASE: {{ include "operator.platformRelease" . }}
PLATFORM_NAMESPACE: {{ include "operator.platformNamespace" . }}
PLATFORM_RPC_AUDIENCE: {{ .Values.platform.audience | quote }}
PLATFORM_NOTE_RPC_AUDIENCE: {{ .Values.platform.noteAudience | quote }}
BASE_DOMAIN: {{ include "kit.baseDomain" . }}
{{- $isLocal := or (eq (include "kit.baseDomain" .) "localhost") (and .Values.public.local (not $global.trustedProxies)) }}
{{- if and (not .Values.public.scheme) $isLocal }}
PUBLIC_SCHEME: http
PUBLIC_PORT: {{ .Values.public.port | default "8080" | quote }}
{{- else }}
PUBLIC_SCHEME: {{ .Values.public.scheme | default "https" }}
PUBLIC_PORT: {{ .Values.public.port | quote }}
{{- end }}
ROUTE_KIND: {{ .Values.route.kind }}
ROUTE_PARENT_REFS: {{ ternary "" (toJson .Values.route.parentRefs) (empty .Values.route.parentRefs) | quote }}
ROUTE_TIMEOUTS: {{ .Values.route.timeouts | quote }}
ROUTE_INGRESS_CLASS: {{ .Values.route.ingressClass | quote }}
ROUTE_TLS_SECRET: {{ .Values.route.tlsSecret | quote }}
ROUTE_ANNOTATIONS: {{ ternary "" (toJson .Values.route.annotations) (empty .Values.route.annotations) | quote }}
IMAGE_REGISTRY: {{ $global.imageRegistry | quote }}
IMAGE_TAG: {{ $global.imageTag | quote }}
IMAGE_PULL_POLICY: {{ $global.imagePullPolicy | quote }}
IMAGE_PULL_SECRETS: {{ include "operator.pullSecrets" . | quote }}
STACK_VALUES: {{ include "operator.stackValues" . | quote }}
UPGRADE_AT_ONCE: {{ .Values.stacks.upgrade.atOnce }}
UPGRADE_TIMEOUT: {{ .Values.stacks.upgrade.timeout }}
BACKUP_TEMPLATE: {{ include "operator.backupTemplate" . }}
BACKUP_STORE: {{ ternary "file:///backups" .Values.backup.bucket.url (or .Values.backup.volume.size .Values.backup.volume.existingClaim | empty | not) | quote }}
BACKUP_AT_ONCE: {{ .Values.backup.atOnce }}
DEFAULT_SIGN_UP: {{ (.Values.defaults).signUp | default "" | quote }}
DEFAULT_BACKUP_SCHEDULE: {{ include "operator.defaultSchedule" . | default "none" | quote }}
USAGE_INTERVAL: {{ .Values.usageInterval }}
RESYNC: {{ .Values.resync }}
WORKERS: {{ .Values.workers }}
METRICS_ADDR: ":8083"
LEADER_ELECTION: "true"
{{- if $tracing.enabled }}
OTEL_EXPORTER_OTLP_ENDPOINT: {{ include "operator.tracingEndpoint" . | quote }}
{{- end }}
{{- end -}}

{{/* Only an explicit empty schedule switches the backups off. */}}
{{- define "operator.defaultSchedule" -}}
{{- dig "backup" "schedule" "nightly" (.Values.defaults | default dict) -}}
{{- end -}}

{{/* The name of the CronJob, which may have 52 characters. */}}
{{- define "operator.backupTemplate" -}}
{{- include "kit.fullname" . | trunc 45 | trimSuffix "-" }}-backup
{{- end -}}

{{/* stacks.values, and what holds for all pods of this cluster. */}}
{{- define "operator.stackValues" -}}
{{- $values := deepCopy .Values.stacks.values -}}
{{- $shared := pick .Values.global "trustedCAs" "assignedIDs" "trustedProxies" "loadedImages" "imageMirror" -}}
{{- $pods := pick .Values.global "podLabels" "podAnnotations" "nodeSelector" "tolerations" "affinity" "priorityClassName" -}}
{{- if (.Values.global.outboundProxy).url }}{{ $_ := set $shared "outboundProxy" .Values.global.outboundProxy }}{{ end -}}
{{- range $name, $value := merge $shared $pods | deepCopy -}}
{{- if $value }}{{ $values = mergeOverwrite (dict "global" (dict $name $value)) $values }}{{ end -}}
{{- end -}}
{{- if and .Values.global.oneRelease .Values.global.tracing.enabled -}}
{{- $tracing := set (deepCopy .Values.global.tracing) "endpoint" (include "operator.tracingEndpoint" .) -}}
{{- $values = mergeOverwrite (dict "global" (dict "tracing" $tracing)) $values -}}
{{- end -}}
{{- /* The operator's own copy of the charts does not know the release's address. */ -}}
{{- if contains "prometheusRules: true" (toYaml $values) -}}
{{- $runbooks := (.Values.global.monitoring).runbooks | default .Chart.Home -}}
{{- $values = mergeOverwrite (dict "global" (dict "monitoring" (dict "runbooks" $runbooks))) $values -}}
{{- end -}}
{{- with $values }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{/* Names of the image pull Secrets for pods of dedicated stacks. */}}
{{- define "operator.pullSecrets" -}}
{{- $names := list -}}
{{- range (.Values.global | default dict).imagePullSecrets }}{{ $names = append $names .name }}{{ end -}}
{{- $names | join "," -}}
{{- end -}}

{{- define "operator.tracingEndpoint" -}}
{{- $tracing := (.Values.global | default dict).tracing | default dict -}}
{{- $release := include "operator.platformRelease" . -}}
{{- $tracing.endpoint | default (printf "http://%s-jaeger.%s:4318" $release (include "operator.platformNamespace" .)) -}}
{{- end -}}

{{/* What a confined operator may do in all namespaces. Its cache reads all of them, because it would never fill if
one namespace refused it. */}}
{{- define "operator.confinedRules" -}}
{{- $rules := list -}}
{{- range include "operator.clusterRules" . | fromYamlArray -}}
{{- if or (has "noteworks.dev" .apiGroups) (has "events" .resources) (has "namespaces" .resources) -}}
{{- $rules = append $rules . -}}
{{- else if has "watch" .verbs -}}
{{- $rules = append $rules (set . "verbs" (list "get" "list" "watch")) -}}
{{- end -}}
{{- end -}}
{{- toYaml $rules -}}
{{- end -}}

{{/* The listed namespaces that do not exist, so that Helm cannot bind in them. Without a cluster, it knows of none. */}}
{{- define "operator.absentNamespaces" -}}
{{- if and .Values.namespaces (lookup "v1" "Namespace" "" "kube-system") -}}
{{- range without .Values.namespaces .Release.Namespace -}}
{{- $found := lookup "v1" "Namespace" "" . -}}
{{- if or (not $found) (dig "metadata" "deletionTimestamp" "" $found) }} {{ . }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Subjects of the role bindings. */}}
{{- define "operator.subjects" -}}
- kind: ServiceAccount
  name: {{ include "kit.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
{{- end -}}

{{/* Values that install, but probably are mistakes. */}}
{{- define "operator.warnings" -}}
{{- $keys := .Files.Get "files/keys.json" | fromJson -}}
{{- include "kit.unknownKeys" (list .Values.settings $keys.settings "the operator's settings.") -}}
{{- include "kit.stackWarnings" (list .Values.stacks.values $keys.stack "stacks.values.") -}}
{{- with include "operator.absentNamespaces" . }}
WARNING: the operator's value namespaces lists some that do not exist:{{ . }}. Once they do, run helm upgrade again.
{{- end -}}
{{- $schedule := ((.Values.defaults).backup).schedule | default "" -}}
{{- range $i, $field := splitList " " $schedule -}}
{{- $least := index (list 0 0 1 1 0) $i -}}
{{- $most := index (list 59 23 31 12 7) $i -}}
{{- range splitList "," $field -}}
{{- $numbers := regexFindAll "[0-9]+" (regexReplaceAll "/.*" . "") -1 | default (list (toString $least)) -}}
{{- $from := first $numbers | atoi -}}
{{- $to := last $numbers | atoi -}}
{{- if or (lt $from $least) (gt $to $most) (gt $from $to) (regexMatch "/0*$" .) }}
WARNING: defaults.backup.schedule has {{ . }} where {{ $least }} to {{ $most }} are possible. The operator does not start with it.
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
