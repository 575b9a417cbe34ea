{{- /* Checks values of several charts together. */}}
{{- range $chart := list "user" "note" "gateway" "nats" "postgres" "jaeger" }}
{{- range $key := list "nameOverride" "fullnameOverride" }}
{{- if get (get $.Values $chart) $key }}
{{- fail (printf "%s.%s is set, but the other charts of the release find this one by its name: leave it empty, or change the name of the release instead" $chart $key) }}
{{- end }}
{{- end }}
{{- end }}
{{- $tracing := .Values.global.tracing }}
{{- if and $tracing.enabled (not .Values.jaeger.enabled) (not $tracing.endpoint) }}
{{- fail "global.tracing.enabled is true, but there is no collector for the spans: set jaeger.enabled to true, or global.tracing.endpoint to a collector such as http://collector.observability:4318, or global.tracing.enabled to false" }}
{{- end }}
{{- if and (not .Values.nats.enabled) (not .Values.global.nats.url) }}
{{- fail "nats.enabled is false, but global.nats.url is empty: set it to your own NATS, such as nats://nats.infra:4222, and set user.nats, note.nats and gateway.nats to its users" }}
{{- end }}
{{- if not .Values.nats.enabled }}
{{- range $service := list "user" "note" "gateway" }}
{{- $nats := (get $.Values $service).nats }}
{{- if and (include "kit.natsLogin" $nats) (not $nats.existingSecret) }}
{{- fail (printf "nats.enabled is false, so the release creates no passwords for NATS: set %s.nats.existingSecret to a Secret with the key password" $service) }}
{{- end }}
{{- end }}
{{- end }}
{{- if not .Values.postgres.enabled }}
{{- range $service := list "user" "note" }}
{{- if not (get $.Values $service).database.existingSecret }}
{{- fail (printf "postgres.enabled is false, but %s.database.existingSecret is empty: set it to a Secret with the keys url and migrate-url of your own PostgreSQL" $service) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* The same Secret must be set twice: for the server and for the service. */}}
{{- if .Values.nats.enabled }}
{{- range $service, $of := .Values.nats.users }}
{{- if and $of.existingSecret (ne $of.existingSecret (get $.Values $service).nats.existingSecret) }}
{{- fail (printf "nats.users.%s.existingSecret and %s.nats.existingSecret differ: the server and the service need the same password" $service $service) }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.postgres.enabled }}
{{- range $service, $of := .Values.postgres.services }}
{{- if and $of.existingSecret (ne $of.existingSecret (get $.Values $service).database.existingSecret) }}
{{- fail (printf "postgres.services.%s.existingSecret and %s.database.existingSecret differ: the server and the service need the same password" $service $service) }}
{{- end }}
{{- end }}
{{- end }}
