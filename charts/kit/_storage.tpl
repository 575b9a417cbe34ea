{{/* The resources of a server with data. Without a volume, the data counts as ephemeral storage. */}}
{{- define "kit.resourcesWithData" -}}
{{- $resources := deepCopy .Values.resources -}}
{{- $limit := dig "limits" "ephemeral-storage" "" $resources -}}
{{- if and $limit (not .Values.persistence.enabled) -}}
{{- $sum := add (include "kit.bytes" $limit) (include "kit.bytes" .Values.persistence.size) -}}
{{- $_ := set $resources.limits "ephemeral-storage" (printf "%dKi" (div $sum 1024)) -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}

{{/* Kubernetes refuses another size in a StatefulSet. This stops such an upgrade before it has changed
anything, and prints the commands that grow the volumes. */}}
{{- define "kit.checkVolumeSize" -}}
{{- if .Release.IsUpgrade -}}
{{- $name := include "kit.fullname" . -}}
{{- $size := .Values.persistence.size -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- range dig "spec" "volumeClaimTemplates" list $set -}}
{{- $was := .spec.resources.requests.storage -}}
{{- $growth := sub (include "kit.bytes" $size) (include "kit.bytes" $was) -}}
{{- if lt $growth 0 -}}
{{- fail (printf "%s.persistence.size is %s, but a volume cannot shrink: set it to %s" $.Chart.Name $size $was) -}}
{{- else if gt $growth 0 -}}
{{- $kubectl := printf "\n    kubectl --namespace %s" $.Release.Namespace -}}
{{- $patch := dict "spec" (dict "resources" (dict "requests" (dict "storage" $size))) | toJson -}}
{{- $text := printf "Helm cannot grow the volumes of %s. Run this, and upgrade again. No pod stops.\n" $name -}}
{{- range until (int (max 1 $set.spec.replicas)) -}}
{{- $text = printf "%s%s patch pvc data-%s-%d --patch '%s'" $text $kubectl $name . $patch -}}
{{- end -}}
{{- fail (printf "%s%s delete statefulset %s --cascade=orphan\n" $text $kubectl $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
