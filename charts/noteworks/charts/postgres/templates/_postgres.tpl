{{- define "postgres.superuserSecret" -}}
{{- .Values.superuser.existingSecret | default (include "kit.fullname" .) -}}
{{- end -}}

{{/* postgres.serviceSecret (list $ "note") */}}
{{- define "postgres.serviceSecret" -}}
{{- (get (index . 0).Values.services (index . 1)).existingSecret | default (printf "%s-%s" (include "kit.fullname" (index . 0)) (index . 1)) -}}
{{- end -}}

{{/* The host that the services connect to. */}}
{{- define "postgres.host" -}}
{{- include "kit.fullname" . }}{{ if eq .Values.mode "cloudnativepg" }}-rw{{ end -}}
{{- end -}}

{{/* postgres.url (list $ "note" "note_app" "password") */}}
{{- define "postgres.url" -}}
{{- $ := index . 0 -}}
{{- printf "postgres://%s:%s@%s:5432/%ss?sslmode=%s" (index . 2) (index . 3) (include "postgres.host" $) (index . 1) (ternary "require" "disable" (eq $.Values.mode "cloudnativepg")) -}}
{{- end -}}

{{/* All passwords, for a checksum that restarts the server when one of them changes. */}}
{{- define "postgres.passwords" -}}
{{- include "kit.password" (list . .Values.superuser (include "postgres.superuserSecret" .) "password") }} {{ range $service, $of := .Values.services -}}
{{- $secret := include "postgres.serviceSecret" (list $ $service) -}}
{{- include "kit.password" (list $ $of $secret "password") }} {{ include "kit.password" (list $ $of $secret "owner-password") }} {{ end -}}
{{- end -}}

{{/* A setting's value as text. toString alone would write 1000000 as 1e+06. */}}
{{- define "postgres.value" -}}
{{- ternary . (toJson .) (kindIs "string" .) -}}
{{- end -}}

{{/* The single server's configuration. It is a file, so that a correction reaches a pod that cannot
start: a StatefulSet replaces only pods that are ready. */}}
{{- define "postgres.settings" -}}
include '/var/lib/postgresql/18/docker/postgresql.conf'
{{- range $name, $value := .Values.settings }}
{{ $name }} = '{{ include "postgres.value" $value | replace "\\" "\\\\" | replace "'" "''" | replace "\n" "\\n" }}'
{{- end }}
{{- end -}}

{{/* Refuses a server that cannot open the data. It needs no cluster, which Argo CD and dedicated stacks do not show. */}}
{{- define "postgres.checkMajorVersion" -}}
{{- $named := .Values.image.tag | default .Chart.AppVersion | toString | regexFind "^[0-9]+" -}}
{{- $major := .Values.majorVersion | default 18 | toString -}}
{{- if and $named (not .Values.image.digest) (ne $named $major) -}}
{{- fail (printf "postgres.image.tag names PostgreSQL %s, which cannot open the data of %s: keep that version, or set postgres.majorVersion if the data is of %s" $named $major $named) -}}
{{- end -}}
{{- end -}}

{{/* CloudNativePG's own default follows PostgreSQL's latest major version. A Cluster keeps its image: another major
version would upgrade its data, and CloudNativePG refuses a new image together with new settings. */}}
{{- define "postgres.clusterImage" -}}
{{- $running := dict -}}
{{- if .Capabilities.APIVersions.Has "postgresql.cnpg.io/v1" -}}
{{- $running = lookup "postgresql.cnpg.io/v1" "Cluster" .Release.Namespace (include "kit.fullname" .) -}}
{{- end -}}
{{- $default := printf "ghcr.io/cloudnative-pg/postgresql:%s-system-trixie" .Chart.AppVersion -}}
{{- .Values.cloudnativepg.imageName | default (dig "spec" "imageName" "" $running) | default $default -}}
{{- end -}}

{{/* The Cluster's spec. cloudnativepg.spec can override it. */}}
{{- define "postgres.cluster" -}}
{{- $roles := list -}}
{{- range $service, $_ := .Values.services -}}
{{- range $role := list "owner" "app" -}}
{{- $roles = append $roles (dict "name" (printf "%s_%s" $service $role) "ensure" "present" "login" true "superuser" false "createdb" false "createrole" false "bypassrls" false "passwordSecret" (dict "name" (printf "%s-%s-%s" (include "kit.fullname" $) $service $role))) -}}
{{- end -}}
{{- end -}}
{{- $storage := dict "size" .Values.persistence.size -}}
{{- with .Values.persistence.storageClass }}{{ $_ := set $storage "storageClass" . }}{{ end -}}
{{- /* A new replica waits for a checkpoint. By default that takes up to 270 s, and helm --wait ends after 300. */ -}}
{{- $settings := dict "checkpoint_completion_target" "0.1" -}}
{{- range $name, $value := .Values.settings }}
{{- $_ := set $settings $name (include "postgres.value" $value) -}}
{{- end -}}
{{- $spec := dict
  "instances" .Values.cloudnativepg.instances
  "storage" $storage
  "resources" .Values.resources
  "postgresql" (dict "parameters" $settings)
  "managed" (dict "roles" $roles)
  "bootstrap" (dict "initdb" (dict "dataChecksums" true))
  "affinity" (dict "enablePodAntiAffinity" true "topologyKey" "kubernetes.io/hostname" "podAntiAffinityType" (ternary "required" "preferred" (eq .Values.topologySpread.nodes "DoNotSchedule")))
  "inheritedMetadata" (dict "labels" (dict "app.kubernetes.io/part-of" "noteworks"))
  "primaryUpdateStrategy" "unsupervised"
  "enablePDB" .Values.podDisruptionBudget.enabled
  "smartShutdownTimeout" 1
-}}
{{- /* CloudNativePG replaces its pods for ever if these are present and empty. */ -}}
{{- $pod := include "kit.pod" . | fromYaml -}}
{{- with $pod.nodeSelector }}{{ $_ := set $spec.affinity "nodeSelector" . }}{{ end -}}
{{- with $pod.tolerations }}{{ $_ := set $spec.affinity "tolerations" . }}{{ end -}}
{{- with get $pod.affinity "nodeAffinity" }}{{ $_ := set $spec.affinity "nodeAffinity" . }}{{ end -}}
{{- with get $pod.affinity "podAffinity" }}{{ $_ := set $spec.affinity "additionalPodAffinity" . }}{{ end -}}
{{- with get $pod.affinity "podAntiAffinity" }}{{ $_ := set $spec.affinity "additionalPodAntiAffinity" . }}{{ end -}}
{{- with $pod.podLabels }}{{ $_ := merge $spec.inheritedMetadata.labels . }}{{ end -}}
{{- with $pod.podAnnotations }}{{ $_ := set $spec.inheritedMetadata "annotations" . }}{{ end -}}
{{- if not (hasKey .Values.cloudnativepg.spec "imageCatalogRef") }}{{ $_ := set $spec "imageName" (include "postgres.clusterImage" .) }}{{ end -}}
{{- with $pod.priorityClassName }}{{ $_ := set $spec "priorityClassName" . }}{{ end -}}
{{- with .Values.imagePullSecrets | default (dig "imagePullSecrets" list (.Values.global | default dict)) }}{{ $_ := set $spec "imagePullSecrets" . }}{{ end -}}
{{- $own := .Values.cloudnativepg.spec -}}
{{- $instances := get $own "instances" | default .Values.cloudnativepg.instances | int -}}
{{- if ge $instances 2 }}{{ $_ := set $spec "primaryUpdateMethod" "switchover" }}{{ end -}}
{{- /* With two instances, each restart of the replica would stop all writes. CloudNativePG refuses these
settings beside its older ones. */ -}}
{{- $chosen := or (pick $own "minSyncReplicas" "maxSyncReplicas") (dig "postgresql" "synchronous" nil $own) -}}
{{- if and (ge $instances 3) (not $chosen) -}}
{{- $synchronous := dict "method" "any" "number" (div (sub $instances 1) 2) "dataDurability" "required" -}}
{{- $_ := set $spec.postgresql "synchronous" (set $synchronous "failoverQuorum" true) -}}
{{- end -}}
{{- /* A Cluster has one way to begin. */ -}}
{{- with get .Values.cloudnativepg.spec "bootstrap" }}{{ if not (kindIs "map" (get . "initdb")) }}{{ $_ := unset $spec "bootstrap" }}{{ end }}{{ end -}}
{{- merge (dict) .Values.cloudnativepg.spec $spec | toYaml -}}
{{- end -}}
