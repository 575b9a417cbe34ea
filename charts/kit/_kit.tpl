{{/*
Names.

kit.fullname is <release>-<chart>. It is only the release's name if that equals the chart's name or
ends with it as a separate word. (With Helm's usual "contains", a release called noteworks would
match the chart note.) It has at most 52 characters, because Kubernetes appends to it and labels are
limited; the release's part is truncated.
*/}}
{{- define "kit.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 52 | trimSuffix "-" -}}
{{- else if and (get .Values.global "oneRelease") (eq .Chart.Name "noteworks-operator") -}}
{{- include "kit.peer" (list . "operator") -}}
{{- else -}}
{{- include "kit.peer" (list . (include "kit.name" .)) -}}
{{- end -}}
{{- end -}}

{{- define "kit.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/* kit.peer (list $ "note"): the name of another chart's objects in this release, unless it is
overridden there. */}}
{{- define "kit.peer" -}}
{{- $release := (index . 0).Release.Name -}}
{{- $name := index . 1 -}}
{{- if or (eq $release $name) (hasSuffix (printf "-%s" $name) $release) -}}
{{- $release | trunc 52 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" ($release | trunc (int (sub 51 (len $name))) | trimSuffix "-") $name -}}
{{- end -}}
{{- end -}}

{{- define "kit.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- .Values.serviceAccount.name | default (include "kit.fullname" .) -}}
{{- else -}}
{{- .Values.serviceAccount.name | default "default" -}}
{{- end -}}
{{- end -}}

{{/* The account that may administer workspaces in a service, as namespace/name, or "". */}}
{{- define "kit.operatorAccount" -}}
{{- if .Values.rpc.callers.operator -}}
{{- .Values.rpc.callers.operator -}}
{{- else if get .Values.global "oneRelease" -}}
{{- .Release.Namespace }}/{{ include "kit.peer" (list . "operator") -}}
{{- end -}}
{{- end -}}

{{/*
Labels. Selector labels must never change for an existing object.
*/}}
{{- define "kit.selectorLabels" -}}
app.kubernetes.io/name: {{ include "kit.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "kit.labels" -}}
{{ include "kit.selectorLabels" . }}
app.kubernetes.io/component: {{ .Chart.Name }}
app.kubernetes.io/part-of: noteworks
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name (.Chart.Version | replace "+" "_") }}
{{- end -}}

{{- define "kit.monitoringLabels" -}}
{{- merge (include "kit.labels" . | fromYaml) (dig "monitoring" "labels" dict .Values.global) | toYaml -}}
{{- end -}}

{{/* Labels of pods. They omit the version, so that an upgrade without changes restarts no pods. */}}
{{- define "kit.podLabels" -}}
{{ include "kit.selectorLabels" . }}
app.kubernetes.io/component: {{ .Chart.Name }}
app.kubernetes.io/part-of: noteworks
{{- with (include "kit.pod" . | fromYaml).podLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* What the cluster demands of this chart's pods: the global values, with the chart's own on top. */}}
{{- define "kit.pod" -}}
{{- $own := .Values -}}
{{- $global := .Values.global -}}
{{- $pod := dict "priorityClassName" ($own.priorityClassName | default (get $global "priorityClassName")) -}}
{{- $_ := set $pod "tolerations" (concat (get $global "tolerations" | default list) ($own.tolerations | default list) | uniq) -}}
{{- range $key := list "podLabels" "podAnnotations" "nodeSelector" "affinity" -}}
{{- $merged := deepCopy (get $global $key | default dict) -}}
{{- range $name, $value := get $own $key | default dict }}{{ $_ := set $merged $name $value }}{{ end -}}
{{- $_ := set $pod $key $merged -}}
{{- end -}}
{{- toYaml $pod -}}
{{- end -}}

{{/* kit.taskMetadata (list $ $selector): that of a pod that runs once. */}}
{{- define "kit.taskMetadata" -}}
{{- $ := index . 0 -}}
labels:
{{ merge (dict) (index . 1) (include "kit.podLabels" $ | fromYaml) | toYaml | indent 2 }}
{{- with (include "kit.pod" $ | fromYaml).podAnnotations }}
annotations:
{{ toYaml . | indent 2 }}
{{- end }}
{{- end -}}

{{/* Where a pod runs that runs once. The chart's own affinity to other pods is meant for its replicas. */}}
{{- define "kit.taskPlacement" -}}
{{- $pod := include "kit.pod" . | fromYaml -}}
{{- $_ := set $pod "affinity" (merge (pick $pod.affinity "nodeAffinity") (get .Values.global "affinity" | default dict)) -}}
{{- include "kit.placement" $pod -}}
{{- end -}}

{{/* kit.placement $pod, for a result of kit.pod. */}}
{{- define "kit.placement" -}}
{{- range $key, $value := pick . "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
{{- if $value }}
{{ dict $key $value | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{/* kit.peerLabels (list $ "note"): labels that select the pods of another chart of this release. */}}
{{- define "kit.peerLabels" -}}
app.kubernetes.io/name: {{ index . 1 }}
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
{{- end -}}

{{/*
Images. kit.image is for Noteworks' own images and uses global.imageRegistry and global.imageTag.
kit.foreignImage is for all others, and uses global.imageMirror in place of their default registry.
*/}}
{{- define "kit.image" -}}
{{- $global := .Values.global | default dict -}}
{{- $registry := .Values.image.registry | default $global.imageRegistry -}}
{{- $name := ternary (printf "%s/%s" (trimSuffix "/" (toString $registry)) .Values.image.repository) .Values.image.repository (not (empty $registry)) -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" $name .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" $name (.Values.image.tag | default $global.imageTag | default .Chart.AppVersion) -}}
{{- end -}}
{{- end -}}

{{- define "kit.foreignImage" -}}
{{- $registry := .Values.image.registry -}}
{{- if eq $registry "docker.io" }}{{ $registry = get .Values.global "imageMirror" | default $registry }}{{ end -}}
{{- $name := list (trimSuffix "/" ($registry | default "")) .Values.image.repository | compact | join "/" -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" $name .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" $name (.Values.image.tag | default .Chart.AppVersion) -}}
{{- end -}}
{{- end -}}

{{/* "true" if a node would look for this chart's image in docker.io/noteworks, which is not ours. */}}
{{- define "kit.lacksRegistry" -}}
{{- if contains "noteworks/" .Values.image.repository -}}
{{- if regexMatch "^(([a-z0-9-]+\\.)?docker\\.io/)?noteworks/" (include "kit.image" .) }}true{{ end -}}
{{- end -}}
{{- end -}}

{{/* An image of ours without a registry is never pulled, whatever the values say. */}}
{{- define "kit.imagePullPolicy" -}}
{{- ternary "Never" (include "kit.chosenPullPolicy" .) (eq (include "kit.lacksRegistry" .) "true") -}}
{{- end -}}

{{- define "kit.chosenPullPolicy" -}}
{{- $global := .Values.global | default dict -}}
{{- $loaded := and (get $global "loadedImages") (hasPrefix "noteworks/" .Values.image.repository) -}}
{{- .Values.image.pullPolicy | default (and $loaded "Never") | default $global.imagePullPolicy | default "IfNotPresent" -}}
{{- end -}}

{{/* A warning if the values expect a pull that cannot happen, otherwise "". */}}
{{- define "kit.registryWarning" -}}
{{- if and (include "kit.lacksRegistry" .) (ne (include "kit.chosenPullPolicy" .) "Never") -}}
The image {{ include "kit.image" . }} is never pulled, because docker.io/noteworks does not belong to this project.
Set global.imageRegistry to where you have pushed the images (make images PUSH=…), or set
global.loadedImages=true if you have loaded them into the nodes (make images-load).
{{- end -}}
{{- end -}}

{{- define "kit.imagePullSecrets" -}}
{{- $global := .Values.global | default dict -}}
{{- with .Values.imagePullSecrets | default $global.imagePullSecrets }}
imagePullSecrets:
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/*
Security settings of all pods: the restricted Pod Security Standard and a read-only root file
system. kit.podSecurity (list $ 65532): the user, the group and the group of the volumes, unless the
cluster assigns them.
*/}}
{{- define "kit.podSecurity" -}}
runAsNonRoot: true
{{- if not (index . 0).Values.global.assignedIDs }}
runAsUser: {{ index . 1 }}
runAsGroup: {{ index . 1 }}
fsGroup: {{ index . 1 }}
{{- end }}
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end -}}

{{- define "kit.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
runAsNonRoot: true
capabilities:
  drop: [ALL]
{{- end -}}

{{/*
Scheduling, with replicas spread over nodes and zones: (list $ "pod-template-hash") names the label
that differs between revisions.

The scheduler ignores all soft constraints on a node that lacks the label of one. Many nodes have no
zone, so beside a soft constraint for nodes, an anti-affinity prefers different zones.

A Deployment does not count tainted nodes, such as the control plane: they stay empty, and would limit
each other node to one pod. A StatefulSet does, so that a drain does not put a quorum on one node.
*/}}
{{- define "kit.scheduling" -}}
{{- $revision := index . 1 -}}
{{- with index . 0 -}}
{{- $pod := include "kit.pod" . | fromYaml }}
{{- $selector := dict "matchLabels" (include "kit.selectorLabels" . | fromYaml) }}
{{- $zone := "topology.kubernetes.io/zone" }}
{{- $spread := dict $zone .Values.topologySpread.zones "kubernetes.io/hostname" .Values.topologySpread.nodes }}
{{- $affinity := $pod.affinity }}
{{- if not (has "DoNotSchedule" (values $spread)) }}
{{- $spread = omit $spread $zone }}
{{- $term := dict "weight" 1 "podAffinityTerm" (dict "topologyKey" $zone "labelSelector" $selector) }}
{{- $preferred := "preferredDuringSchedulingIgnoredDuringExecution" }}
{{- $terms := append (dig "podAntiAffinity" $preferred list $affinity) $term }}
{{- $affinity = mergeOverwrite $affinity (dict "podAntiAffinity" (dict $preferred $terms)) }}
{{- end }}
{{- include "kit.placement" (set $pod "affinity" $affinity) }}
topologySpreadConstraints:
{{- range $key, $whenUnsatisfiable := $spread }}
  - topologyKey: {{ $key }}
    maxSkew: 1
    whenUnsatisfiable: {{ $whenUnsatisfiable }}
    nodeTaintsPolicy: {{ ternary "Honor" "Ignore" (eq $revision "pod-template-hash") }}
    matchLabelKeys: [{{ $revision }}]
    labelSelector:
{{ toYaml $selector | indent 6 }}
{{- end }}
{{- end -}}
{{- end -}}

{{/* kit.bytes "64Mi": converts a Kubernetes quantity to a number of bytes. */}}
{{- define "kit.bytes" -}}
{{- $quantity := toString . -}}
{{- $number := regexFind "^[0-9]+" $quantity | int64 -}}
{{- $unit := regexFind "[A-Za-z]*$" $quantity -}}
{{- $factors := dict "" 1 "k" 1000 "K" 1000 "Ki" 1024 "M" 1000000 "Mi" 1048576 "G" 1000000000 "Gi" 1073741824 -}}
{{- $factors = merge $factors (dict "T" 1000000000000 "Ti" 1099511627776) -}}
{{- if or (not (hasKey $factors $unit)) (not (regexMatch "^[0-9]+[A-Za-z]*$" $quantity)) -}}
{{- fail (printf "%s is not a whole number of bytes, Ki, Mi or Gi" $quantity) -}}
{{- end -}}
{{- mul $number (get $factors $unit) -}}
{{- end -}}

{{/* Sets Go's memory limit to 90 % of the container's, so that garbage collection works harder before
the container is killed. The note service leaves 448 MiB to the process that reads files, if 256 MiB remain. */}}
{{- define "kit.goMemoryLimit" -}}
{{- with .Values.resources.limits }}{{ with .memory }}
{{- $bytes := include "kit.bytes" . | int64 }}
{{- if and (eq $.Chart.Name "note") (ge $bytes (mul 704 1048576)) }}{{ $bytes = sub $bytes (mul 448 1048576) }}{{ end }}
{{- div (mul $bytes 9) 10 }}
{{- end }}{{ end -}}
{{- end -}}

{{/* What a rehearsal sets, whatever other values say. None of these settings deletes anything. */}}
{{- define "kit.rehearsalSettings" -}}
{{- if get .Values.global "rehearsal" -}}
user: {SMTP_HOST: "", PUSH_SERVICES: none}
note: {WEBHOOKS_PAUSED: "true"}
noteworks-operator: {REHEARSAL: "true"}
{{- end -}}
{{- end -}}

{{/*
Environment variables of a service: (list $ $own), where $own are those the chart sets.
.Values.settings overrides them, and .Values.extraEnv both. A dict prevents duplicate names.
*/}}
{{- define "kit.env" -}}
{{- $ := index . 0 -}}
{{- $env := merge (dict) $.Values.settings (index . 1) (include "kit.telemetry" $ | fromYaml) -}}
{{- if $.Values.global.trustedCAs }}{{ $env = merge $env (dict "SSL_CERT_DIR" (include "kit.trustedCAsFolder" $)) }}{{ end -}}
{{- with include "kit.goMemoryLimit" $ }}{{ $env = merge $env (dict "GOMEMLIMIT" .) }}{{ end -}}
{{- range $.Values.extraEnv }}{{ $env = omit $env .name (printf "%s_FILE" .name) }}{{ end -}}
{{- $forced := include "kit.rehearsalSettings" $ | fromYaml | dig $.Chart.Name dict -}}
{{- range $name, $value := $forced }}{{ $env = set (omit $env (printf "%s_FILE" $name)) $name $value }}{{ end -}}
{{- $extra := list -}}
{{- range $.Values.extraEnv -}}
{{- if not (hasKey $forced (trimSuffix "_FILE" .name)) }}{{ $extra = append $extra . }}{{ end -}}
{{- end -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- with $extra }}
{{ toYaml . }}
{{- end }}
{{- range $name, $value := $env }}
{{- if kindIs "float64" $value }}{{ if eq $value (floor $value) }}{{ $value = int64 $value }}{{ end }}{{ end }}
{{- if ne (toString $value) "" }}
- name: {{ $name }}
  value: {{ $value | toString | quote }}
{{- end }}
{{- end }}
{{- end -}}

{{/*
The variables for global.outboundProxy. Only HTTPS uses it, so the services' plain calls to each other never do. The
collector is reached directly, as by the programs without a proxy.
*/}}
{{- define "kit.proxy" -}}
{{- $proxy := get .Values.global "outboundProxy" | default dict -}}
{{- with get $proxy "url" -}}
{{- $collector := include "kit.tracingEndpoint" $ | urlParse -}}
{{- $direct := list ".svc" ".cluster.local" $collector.host -}}
HTTPS_PROXY: {{ quote . }}
NO_PROXY: {{ concat $direct (get $proxy "except" | default list) | join "," | quote }}
{{- end -}}
{{- end -}}

{{- define "kit.egressProxy" -}}
{{- with dig "outboundProxy" "url" "" .Values.global }}{{ include "kit.toURL" . }}{{ end -}}
{{- end -}}

{{/* kit.egressBucket "s3://notes?endpoint=…": any address, at the port of the S3 server. */}}
{{- define "kit.egressBucket" -}}
{{- $encoded := regexFind "[?&]endpoint=[^&]+" . | regexFind "http.+" -}}
{{- /* urlParse decodes a path. */ -}}
{{- include "kit.toURL" ((urlParse (print "/" $encoded)).path | trimPrefix "/" | default "https://s3.amazonaws.com") -}}
{{- end -}}

{{- define "kit.telemetry" -}}
{{- $global := .Values.global | default dict -}}
{{- $tracing := $global.tracing | default dict -}}
{{- if $tracing.enabled }}
OTEL_EXPORTER_OTLP_ENDPOINT: {{ include "kit.tracingEndpoint" . | quote }}
OTEL_TRACES_SAMPLER: parentbased_traceidratio
OTEL_TRACES_SAMPLER_ARG: {{ $tracing.sampleRatio | toString | quote }}
{{- else }}
OTEL_TRACES_EXPORTER: none
{{- end }}
OTEL_RESOURCE_ATTRIBUTES: {{ printf "k8s.namespace.name=%s,k8s.deployment.name=%s,k8s.pod.name=$(POD_NAME),service.instance.id=$(POD_NAME)" .Release.Namespace (include "kit.fullname" .) | quote }}
{{- end -}}

{{- define "kit.tracingEndpoint" -}}
{{- $global := .Values.global | default dict -}}
{{- $tracing := $global.tracing | default dict -}}
{{- $tracing.endpoint | default (printf "http://%s:4318" (include "kit.peer" (list . "jaeger"))) -}}
{{- end -}}

{{- define "kit.natsURL" -}}
{{- $global := .Values.global | default dict -}}
{{- $nats := $global.nats | default dict -}}
{{- $nats.url | default (printf "nats://%s:4222" (include "kit.peer" (list . "nats"))) -}}
{{- end -}}

{{- define "kit.baseDomain" -}}
{{- $global := .Values.global | default dict -}}
{{- $global.baseDomain | default "localhost" -}}
{{- end -}}

{{/* Probes of a service. Startup and liveness check only the process; readiness also checks its
dependencies. */}}
{{- define "kit.probes" -}}
startupProbe:
  httpGet: {path: /livez, port: ops}
  periodSeconds: 1
  timeoutSeconds: 2
  failureThreshold: 60
readinessProbe:
  httpGet: {path: /readyz, port: ops}
  periodSeconds: 2
  timeoutSeconds: 3
  failureThreshold: 3
livenessProbe:
  httpGet: {path: /livez, port: ops}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
{{- end -}}

{{/*
At a stop, the pod first sleeps and keeps serving until no client has its address. Then it receives
SIGTERM and drains.
*/}}
{{- define "kit.preStop" -}}
preStop:
  sleep:
    seconds: {{ .Values.drain.delaySeconds }}
{{- end -}}

{{- define "kit.terminationGracePeriodSeconds" -}}
{{- add .Values.drain.delaySeconds .Values.drain.graceSeconds 7 -}}
{{- end -}}

{{/* Starts a new pod before it stops an old one. */}}
{{- define "kit.rollout" -}}
type: RollingUpdate
rollingUpdate:
  maxSurge: 1
  maxUnavailable: 0
{{- end -}}

{{/* kit.tokenVolume (list "noteworks-note"): a token of the pod's service account for this audience
only. The kubelet renews it. */}}
{{- define "kit.tokenVolume" -}}
- name: rpc-token
  projected:
    defaultMode: 0440
    sources:
      - serviceAccountToken:
          audience: {{ index . 0 }}
          expirationSeconds: 600
          path: token
{{- end -}}

{{/* The certificates of global.trustedCAs. Go trusts those in SSL_CERT_DIR besides the image's public
ones. */}}
{{- define "kit.trustedCAsFolder" -}}/etc/noteworks/trusted-cas{{- end -}}

{{- define "kit.trustedCAsMount" -}}
{{- if .Values.global.trustedCAs -}}
- {name: trusted-cas, mountPath: {{ include "kit.trustedCAsFolder" . }}, readOnly: true}
{{- end -}}
{{- end -}}

{{- define "kit.trustedCAsVolume" -}}
{{- with .Values.global.trustedCAs -}}
- name: trusted-cas
  configMap: {name: {{ . }}}
{{- end -}}
{{- end -}}

{{/* The mounts and volumes that values add to the pods of a program. */}}
{{- define "kit.extraMounts" -}}
{{- include "kit.trustedCAsMount" . }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "kit.extraVolumes" -}}
{{- include "kit.trustedCAsVolume" . }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* Sidecars, as the first init containers: they start before the migration, and stop last. */}}
{{- define "kit.sidecars" -}}
{{- $defaults := dict "restartPolicy" "Always" "securityContext" (include "kit.containerSecurity" . | fromYaml) -}}
{{- range .Values.sidecars }}
- {{ mergeOverwrite (deepCopy $defaults) . | toJson }}
{{- end }}
{{- end -}}

{{/* A token for the API server and its CA certificate, to read the keys that verify callers' tokens. */}}
{{- define "kit.clusterVolume" -}}
- name: cluster
  projected:
    defaultMode: 0440
    sources:
      - serviceAccountToken:
          expirationSeconds: 3600
          path: token
      - configMap:
          name: kube-root-ca.crt
          items:
            - key: ca.crt
              path: ca.crt
{{- end -}}

{{/*
Rules of NetworkPolicies. DNS is allowed to any address, because the server may run on the node or
in any namespace. Policies see the port of its pods, which is 5353 on OpenShift.
*/}}
{{- define "kit.egressDNS" -}}
- ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
    - {port: 5353, protocol: UDP}
    - {port: 5353, protocol: TCP}
{{- end -}}

{{/* kit.toPeer (list $ "note" 8081 8082) and kit.fromPeers (list $ (list "user" "note") 4222) */}}
{{- define "kit.toPeer" -}}
- to:
    - podSelector:
        matchLabels:
{{ include "kit.peerLabels" (list (index . 0) (index . 1)) | indent 10 }}
  ports:
{{- range slice . 2 }}
    - {port: {{ . }}, protocol: TCP}
{{- end }}
{{- end -}}

{{- define "kit.fromPeers" -}}
{{- $ := index . 0 -}}
- from:
{{- range index . 1 }}
    - podSelector:
        matchLabels:
{{ include "kit.peerLabels" (list $ .) | indent 10 }}
{{- end }}
  ports:
{{- range slice . 2 }}
    - {port: {{ . }}, protocol: TCP}
{{- end }}
{{- end -}}

{{/* kit.toURL "http://other.example.org:8082": any address, at this port. */}}
{{- define "kit.toURL" -}}
{{- $url := urlParse . -}}
{{- $port := regexFind ":[0-9]+$" $url.host | trimPrefix ":" -}}
- ports:
    - {port: {{ $port | default (get (dict "http" 80 "https" 443 "nats" 4222 "tls" 4222) $url.scheme) }}, protocol: TCP}
{{- end -}}

{{/* kit.toService (list $ .Values.note.rpcUrl "note" 8082): the pods of another chart of this release,
or any address if a URL is set. */}}
{{- define "kit.toService" -}}
{{- include "kit.toPeer" (list (index . 0) (index . 2) (index . 3)) -}}
{{- with index . 1 }}
{{ include "kit.toURL" . }}
{{- end -}}
{{- end -}}

{{/* Where a service sends events and spans: to this release's own pods, or to any address if another
server is set. */}}
{{- define "kit.egressNATS" -}}
{{- $global := .Values.global | default dict -}}
{{- $nats := $global.nats | default dict -}}
{{- if $nats.url }}
{{- range splitList "," $nats.url }}
{{ include "kit.toURL" . }}
{{- end }}
{{- else }}
{{ include "kit.toPeer" (list . "nats" 4222) }}
{{- end }}
{{- end -}}

{{- define "kit.egressTracing" -}}
{{- $global := .Values.global | default dict -}}
{{- $tracing := $global.tracing | default dict -}}
{{- if and $tracing.enabled $tracing.endpoint }}
{{ include "kit.toURL" $tracing.endpoint }}
{{- else if $tracing.enabled }}
{{ include "kit.toPeer" (list . "jaeger" 4318) }}
{{- end }}
{{- end -}}

{{/* Clients that may read metrics at port 8083 in (list $ 8083): networkPolicy.metricsFrom, or all pods
of this namespace. */}}
{{- define "kit.ingressMetrics" -}}
- from:
{{- with (index . 0).Values.networkPolicy.metricsFrom }}
{{ toYaml . | indent 4 }}
{{- else }}
    - podSelector: {}
{{- end }}
  ports:
    - {port: {{ index . 1 }}, protocol: TCP}
{{- end -}}

{{/*
Objects that are the same in every chart.
*/}}
{{- define "kit.serviceAccount" -}}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "kit.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
{{ include "kit.labels" . | indent 4 }}
{{- with .Values.serviceAccount.annotations }}
  annotations:
{{ toYaml . | indent 4 }}
{{- end }}
automountServiceAccountToken: false
{{- end }}
{{- end -}}

{{- define "kit.podDisruptionBudget" -}}
{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
{{ include "kit.labels" . | indent 4 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
{{ include "kit.selectorLabels" . | indent 6 }}
{{- end }}
{{- end -}}

{{- define "kit.horizontalPodAutoscaler" -}}
{{- if .Values.autoscaling.enabled }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
{{ include "kit.labels" . | indent 4 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "kit.fullname" . }}
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ .Values.autoscaling.targetCPUUtilizationPercentage }}
  behavior:
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
{{- end }}
{{- end -}}

{{/* The number of NATS servers that keep each stream. */}}
{{- define "kit.streamReplicas" -}}
{{- $global := .Values.global | default dict -}}
{{- $nats := $global.nats | default dict -}}
{{- $nats.replicas | default 1 -}}
{{- end -}}

{{/* The maximum size of each stream, in bytes. */}}
{{- define "kit.streamBytes" -}}
{{- $global := .Values.global | default dict -}}
{{- $nats := $global.nats | default dict -}}
{{- include "kit.bytes" ($nats.streamSize | default "1Gi") -}}
{{- end -}}

{{/* kit.databaseVolumes (list "noteworks-postgres-user" .Values.database): the URL for requests, and
separately the owner's URL for migrations. */}}
{{- define "kit.databaseVolumes" -}}
{{- $database := index . 1 -}}
- name: database
  secret:
    secretName: {{ index . 0 }}
    defaultMode: 0440
    items:
      - {key: {{ $database.urlKey }}, path: url}
- name: database-owner
  secret:
    secretName: {{ index . 0 }}
    defaultMode: 0440
    items:
      - {key: {{ $database.migrateUrlKey }}, path: url}
{{- end -}}

{{/*
The name with which a stack marks its streams. The stack's own NATS gets a name without the namespace,
so that its volume can be restored in another. Charts that are installed one by one share no name.
*/}}
{{- define "kit.natsInstallation" -}}
{{- $nats := .Values.global.nats -}}
{{- if $nats.installation -}}
{{- $nats.installation -}}
{{- else if not .Chart.IsRoot -}}
{{- if $nats.url }}{{ .Release.Namespace }}/{{ end }}{{ .Release.Name -}}
{{- end -}}
{{- end -}}

{{/* kit.natsLogin .Values.nats: "creds", "password", or "" if a client certificate alone signs in. */}}
{{- define "kit.natsLogin" -}}
{{- if .credsKey }}creds{{ else if or .existingSecret (not .tls.existingSecret) }}password{{ end -}}
{{- end -}}

{{- define "kit.natsEnvironment" -}}
{{- $login := include "kit.natsLogin" .Values.nats -}}
NATS_URL: {{ include "kit.natsURL" . | quote }}
NATS_INSTALLATION: {{ include "kit.natsInstallation" . | quote }}
{{- if eq $login "creds" }}
NATS_CREDS_FILE: /var/run/noteworks/nats/creds
{{- else if eq $login "password" }}
NATS_USER: {{ .Values.nats.user | quote }}
NATS_PASSWORD_FILE: /var/run/noteworks/nats/password
{{- end }}
{{- if .Values.nats.tls.existingSecret }}
NATS_TLS_CERT_FILE: /var/run/noteworks/nats-tls/tls.crt
NATS_TLS_KEY_FILE: /var/run/noteworks/nats-tls/tls.key
{{- end }}
{{- end -}}

{{- define "kit.natsMounts" -}}
{{- if include "kit.natsLogin" .Values.nats }}
- {name: nats, mountPath: /var/run/noteworks/nats, readOnly: true}
{{- end }}
{{- if .Values.nats.tls.existingSecret }}
- {name: nats-tls, mountPath: /var/run/noteworks/nats-tls, readOnly: true}
{{- end }}
{{- end -}}

{{/* kit.natsVolumes (list "noteworks-nats-user" .Values.nats) */}}
{{- define "kit.natsVolumes" -}}
{{- $nats := index . 1 -}}
{{- with include "kit.natsLogin" $nats }}
- name: nats
  secret:
    secretName: {{ index $ 0 }}
    defaultMode: 0440
    items:
      - {key: {{ $nats.credsKey | default $nats.passwordKey }}, path: {{ . }}}
{{- end }}
{{- with $nats.tls.existingSecret }}
- name: nats-tls
  secret:
    secretName: {{ . }}
    defaultMode: 0440
    items:
      - {key: {{ $nats.tls.certKey }}, path: tls.crt}
      - {key: {{ $nats.tls.keyKey }}, path: tls.key}
{{- end }}
{{- end -}}

{{/* The release's own database (one server or a CloudNativePG cluster), or any address if you use your
own Secret. */}}
{{- define "kit.egressDatabase" -}}
- ports:
    - {port: {{ .Values.database.port }}, protocol: TCP}
{{- if not .Values.database.existingSecret }}
  to:
    - podSelector:
        matchLabels:
{{ include "kit.peerLabels" (list . "postgres") | indent 10 }}
    - podSelector:
        matchLabels:
          cnpg.io/cluster: {{ include "kit.peer" (list . "postgres") }}
{{- end }}
{{- end -}}

{{/* The API server has no pods to select, so any address is allowed at its ports. */}}
{{- define "kit.egressAPIServer" -}}
- ports:
{{- range .Values.networkPolicy.apiServerPorts }}
    - {port: {{ . }}, protocol: TCP}
{{- end }}
{{- end -}}

{{/*
kit.podMonitor (list $ "ops"): the Prometheus Operator collects metrics from this port of the
chart's pods. The label job is the chart and stack the release; alerts and the dashboard use both
and the namespace.
*/}}
{{- define "kit.podMonitor" -}}
{{- $port := index . 1 -}}
{{- with index . 0 -}}
{{- $global := .Values.global | default dict -}}
{{- $monitoring := $global.monitoring | default dict -}}
{{- if $monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
{{ include "kit.monitoringLabels" . | indent 4 }}
spec:
  jobLabel: app.kubernetes.io/component
  selector:
    matchLabels:
{{ include "kit.selectorLabels" . | indent 6 }}
  podMetricsEndpoints:
    - port: {{ $port }}
      path: /metrics
      interval: 15s
      scrapeTimeout: 10s
      relabelings:
        - {action: replace, targetLabel: stack, replacement: {{ .Release.Name | quote }}}
{{- end }}
{{- end -}}
{{- end -}}
