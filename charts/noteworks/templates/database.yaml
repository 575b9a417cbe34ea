{{- /*
Stops a change of the kind of database, after which the services would start with an empty one. A kept Secret
remembers the kind, because the operator lets charts look up nothing else. Releases before 0.5.0 lack it, and only
show it in the URL that they kept. A rendering without a cluster cannot check.
*/}}
{{- if include "kit.hasCluster" . }}
{{- $name := printf "%s-database" .Release.Name }}
{{- $kind := ternary (get .Values.postgres "mode") "external" .Values.postgres.enabled }}
{{- $was := include "kit.storedValue" (list . $name "kind") }}
{{- if and (not $was) .Values.postgres.enabled (not .Values.user.database.existingSecret) }}
{{- with include "kit.storedValue" (list . (printf "%s-postgres-user" .Release.Name) "url") }}
{{- $was = ternary "cloudnativepg" "single" (contains "-postgres-rw:" .) }}
{{- end }}
{{- end }}
{{- $allowed := lookup "v1" "Secret" .Release.Namespace $name | dig "metadata" "annotations" "noteworks.dev/change-to" "" }}
{{- if and $was (ne $was $kind) (not (has $allowed (list $kind "any"))) }}
{{- fail (printf "the data is in a PostgreSQL of the kind %s, and these values would replace it by an empty one of the kind %s: keep postgres.mode and postgres.enabled as they were, or follow \"Change the kind of database\" in docs/operate/backup.md" $was $kind) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
type: Opaque
data:
  kind: {{ b64enc $kind }}
{{- end }}
