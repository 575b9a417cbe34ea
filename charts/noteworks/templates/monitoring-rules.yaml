{{- if .Values.global.monitoring.prometheusRules }}
{{- $this := printf "namespace=%q,stack=%q" .Release.Namespace .Release.Name }}
{{- $runbook := printf "%s/docs/operate/alerts.md#" (.Values.global.monitoring.runbooks | default .Chart.Home | trimSuffix "/") }}
# docs/operate/alerts.md explains each alert and what to do; docs/reference/metrics.md lists the metrics.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}-alerts
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ .Chart.Name }}
    app.kubernetes.io/instance: {{ .Release.Name }}
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/part-of: noteworks
    app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    helm.sh/chart: {{ printf "%s-%s" .Chart.Name (.Chart.Version | replace "+" "_") }}
    {{- with .Values.global.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    - name: {{ .Release.Name }}-requests
      rules:
        - alert: NoteworksServiceAway
          expr: |-
            sum by (namespace, stack, job) (noteworks_ready{ {{- $this -}} }) == 0
              or absent(noteworks_ready{ {{- $this -}} ,job="gateway"})
              or absent(noteworks_ready{ {{- $this -}} ,job="note"})
              or absent(noteworks_ready{ {{- $this -}} ,job="user"})
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: {{ `"{{ $labels.job }} has no ready replica"` }}
            description: {{ `"No replica of {{ $labels.job }} in {{ $labels.namespace }} has been ready for a minute, or none can be scraped. Requests that need it get 503."` }}
            runbook_url: {{ $runbook }}noteworksserviceaway
        - alert: NoteworksReplicaNotReady
          expr: noteworks_ready{ {{- $this -}} } == 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.pod }} is not ready"` }}
            description: {{ `"{{ $labels.pod }} is running, but has not been ready for five minutes. Its log says what it waits for."` }}
            runbook_url: {{ $runbook }}noteworksreplicanotready
        - alert: NoteworksRequestsFail
          expr: |-
            sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} ,http_response_status_code=~"5.."}[5m]))
              / sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} }[5m])) > 0.05
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: {{ `"{{ $labels.job }} fails {{ $value | humanizePercentage }} of its requests"` }}
            description: {{ `"For five minutes, {{ $labels.job }} has responded to {{ $value | humanizePercentage }} of its requests with 5xx."` }}
            runbook_url: {{ $runbook }}noteworksrequestsfail
        - alert: NoteworksRequestsSlow
          expr: |-
            histogram_quantile(0.99, sum by (namespace, stack, job, le) (
              rate(http_server_request_duration_seconds_bucket{ {{- $this -}} ,job="gateway",http_response_status_code!="101"}[5m]))) > 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: {{ `"The p99 latency of requests is {{ $value | humanizeDuration }}"` }}
            description: {{ `"For ten minutes, the slowest 1 % of the requests at the gateway have taken more than a second, now {{ $value | humanizeDuration }} or more."` }}
            runbook_url: {{ $runbook }}noteworksrequestsslow
        - alert: NoteworksPageFaults
          expr: sum by (namespace, stack, kind) (increase(noteworks_page_faults_total{ {{- $this -}} }[15m])) > 6
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: {{ `"Pages report faults of the kind {{ $labels.kind }}"` }}
            description: {{ `"Browsers have reported {{ $value | humanize }} such faults in 15 minutes."` }}
            runbook_url: {{ $runbook }}noteworkspagefaults
        - alert: NoteworksRequestsShed
          expr: |-
            sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} ,job="gateway",http_response_status_code="503"}[5m]))
              / sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} ,job="gateway"}[5m])) > 0.01
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $value | humanizePercentage }} of the requests are rejected with 503"` }}
            description: {{ `"For ten minutes, {{ $value | humanizePercentage }} of the requests have been rejected with 503 and Retry-After. A service is overloaded, or needs one that is down."` }}
            runbook_url: {{ $runbook }}noteworksrequestsshed
        - alert: NoteworksWorkspaceLimited
          expr: sum by (namespace, stack, job) (rate(noteworks_requests_limited_total{ {{- $this -}} }[10m])) > 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: A workspace exceeds its request limit
            description: {{ `"For ten minutes, the gateway has rejected {{ $value | humanize }} requests a second with 429, because their workspace exceeds its requestsPerMinute."` }}
            runbook_url: {{ $runbook }}noteworksworkspacelimited
        - alert: NoteworksBreakerOpen
          expr: max by (namespace, stack, job, upstream) (max_over_time(noteworks_breaker_state{ {{- $this -}} }[1m])) > 0
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"The circuit breaker from {{ $labels.job }} to {{ $labels.upstream }} is open"` }}
            description: {{ `"For two minutes, at least half of the calls from {{ $labels.job }} to {{ $labels.upstream }} have failed."` }}
            runbook_url: {{ $runbook }}noteworksbreakeropen
        - alert: NoteworksDatabasePoolExhausted
          expr: |-
            sum by (namespace, stack, job, db_client_connection_pool_name) (rate(pgxpool_canceled_acquires_total{ {{- $this -}} }[5m])) > 0.2
              and on (namespace, stack, job, db_client_connection_pool_name)
            max by (namespace, stack, job, db_client_connection_pool_name) (
              max_over_time(pgxpool_acquired_connections{ {{- $this -}} }[5m]) / pgxpool_max_connections{ {{- $this -}} }) > 0.9
              or on (namespace, stack, job)
            max by (namespace, stack, job) (noteworks_database_share_utilization{ {{- $this -}} }) >= 1
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.job }} has no free database connection"` }}
            description: {{ `"All database connections that requests of {{ $labels.job }} may use are taken. Requests that wait too long get 503."` }}
            runbook_url: {{ $runbook }}noteworksdatabasepoolexhausted
    - name: {{ .Release.Name }}-events
      rules:
        - alert: NoteworksOutboxStuck
          expr: max by (namespace, stack, job, stream) (outbox_oldest_unpublished_seconds{ {{- $this -}} }) > 60
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: {{ `"Events of {{ $labels.stream }} are not published"` }}
            description: {{ `"The oldest event of {{ $labels.job }} has waited {{ $value | humanizeDuration }} for NATS. Nothing is lost; nobody sees changes live until it is published."` }}
            runbook_url: {{ $runbook }}noteworksoutboxstuck
        - alert: NoteworksOutboxWithoutRelay
          expr: sum by (namespace, stack, job, stream) (relay_leader{ {{- $this -}} }) == 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: {{ `"No replica of {{ $labels.job }} relays its outbox"` }}
            description: {{ `"For two minutes, no replica of {{ $labels.job }} has held the lock of the relay for {{ $labels.stream }}, so events stay in the database."` }}
            runbook_url: {{ $runbook }}noteworksoutboxwithoutrelay
        - alert: NoteworksRelayRestarts
          expr: sum by (namespace, stack, job, stream) (increase(outbox_relay_failures_total{ {{- $this -}} }[15m])) > 5
          labels: {severity: warning}
          annotations:
            summary: {{ `"The relay for {{ $labels.stream }} restarts repeatedly"` }}
            description: {{ `"The outbox relay of {{ $labels.job }} failed and restarted {{ $value | humanize }} times in 15 minutes."` }}
            runbook_url: {{ $runbook }}noteworksrelayrestarts
        - alert: NoteworksStreamRebuilt
          expr: sum by (namespace, stack, job, stream) (increase(outbox_stream_rebuilt_total{ {{- $this -}} }[15m])) > 0
          labels: {severity: warning}
          annotations:
            summary: {{ `"NATS lost messages of {{ $labels.stream }}"` }}
            description: {{ `"{{ $labels.job }} found its stream incomplete and rebuilt it from its outbox. Nothing is missing. Check the storage of NATS."` }}
            runbook_url: {{ $runbook }}noteworksstreamrebuilt
        - alert: NoteworksEventsParked
          expr: sum by (namespace, stack, job, consumer, event_type) (increase(inbox_parked_total{ {{- $this -}} }[15m])) > 0
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.consumer }} could not process events of {{ $labels.event_type }}"` }}
            description: {{ `"{{ $value | humanize }} events were moved to the dead-letter stream in 15 minutes. The log lines \"event parked\" have the reasons."` }}
            runbook_url: {{ $runbook }}noteworkseventsparked
        - alert: NoteworksDeadLettersLeft
          expr: max by (namespace, stack, job, consumer) (inbox_dead_letters{ {{- $this -}} }) > 0
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.consumer }} has {{ $value | humanize }} events in the dead-letter stream"` }}
            description: {{ `"For half an hour, {{ $value | humanize }} failed events of {{ $labels.consumer }} have been neither replayed nor discarded. They are deleted after a week."` }}
            runbook_url: {{ $runbook }}noteworksdeadlettersleft
        - alert: NoteworksJobFails
          expr: max by (namespace, stack, job, kind) (noteworks_jobs_failing{ {{- $this -}} }) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: {{ `"Jobs of the kind {{ $labels.kind }} keep failing"` }}
            description: {{ `"For 15 minutes, {{ $labels.job }} has had {{ $value | humanize }} jobs of the kind {{ $labels.kind }} that failed and wait for a retry. Other jobs still run."` }}
            runbook_url: {{ $runbook }}noteworksjobfails
        - alert: NoteworksIndexingFails
          expr: max by (namespace, stack, job) (noteworks_search_failing{ {{- $this -}} }) > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Notes cannot be indexed
            description: {{ `"For ten minutes, indexing has failed. Searches miss {{ $value | humanize }} changes."` }}
            runbook_url: {{ $runbook }}noteworksindexingfails
        - alert: NoteworksConsumerLags
          expr: max by (namespace, stack, job, consumer) (inbox_pending{ {{- $this -}} }) > 1000
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.consumer }} is {{ $value | humanize }} events behind"` }}
            description: {{ `"For five minutes, {{ $labels.consumer }} has had more than 1,000 pending events. Its data, such as the search index or people's names, is out of date."` }}
            runbook_url: {{ $runbook }}noteworksconsumerlags
        - alert: NoteworksConsumerStuck
          expr: |-
            min by (namespace, stack, job, consumer) (min_over_time(inbox_pending{ {{- $this -}} }[5m])) > 0
              and on (namespace, stack, job, consumer)
            sum by (namespace, stack, job, consumer) (
              rate(inbox_processed_total{ {{- $this -}} }[5m]) or rate(inbox_duplicates_total{ {{- $this -}} }[5m])) == 0
              or
            min by (namespace, stack, job, consumer) (inbox_unacknowledged{ {{- $this -}} }) > 0
              and on (namespace, stack, job, consumer)
            sum by (namespace, stack, job, consumer) (rate(inbox_retried_total{ {{- $this -}} }[2m])) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: {{ `"{{ $labels.consumer }} is stuck"` }}
            description: {{ `"{{ $value | humanize }} events are pending for {{ $labels.consumer }}. For five minutes, none has been processed, or some have kept failing."` }}
            runbook_url: {{ $runbook }}noteworksconsumerstuck
        - alert: NoteworksWithoutNATS
          expr: min by (namespace, stack, job, pod) (nats_connected{ {{- $this -}} }) == 0
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.pod }} has no connection to NATS"` }}
            description: {{ `"For two minutes, {{ $labels.pod }} has not reached NATS. Changes are still saved, and events wait in the outbox."` }}
            runbook_url: {{ $runbook }}noteworkswithoutnats
    - name: {{ .Release.Name }}-storage
      rules:
        # The relay trims processed events from half of the limit on.
        - alert: NoteworksStreamFilling
          expr: |-
            max by (namespace, stack, stream) (
              nats_stream_bytes{ {{- $this -}} } / nats_stream_limit_bytes{ {{- $this -}} }) > 0.7
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"The stream {{ $labels.stream }} is {{ $value | humanizePercentage }} full"` }}
            description: {{ `"For two minutes, the stream {{ $labels.stream }} has held more than 70 % of its limit. When it is full, it refuses new events."` }}
            runbook_url: {{ $runbook }}noteworksstreamfilling
        {{- $claims := printf "(data-)?%s-(postgres|nats|jaeger)(-[0-9]+)?(-wal)?" .Release.Name }}
        {{- range compact (list .Values.note.files.existingClaim (dig "storage" "badger" "existingClaim" "" .Values.jaeger)) }}
        {{- $claims = printf "%s|%s" $claims . }}
        {{- end }}
        {{- $volumes := printf "namespace=%q,persistentvolumeclaim=~%q" .Release.Namespace $claims }}
        - alert: NoteworksVolumeFilling
          expr: |-
            min by (namespace, persistentvolumeclaim) (
              kubelet_volume_stats_available_bytes{ {{- $volumes -}} }
                / kubelet_volume_stats_capacity_bytes{ {{- $volumes -}} }) < 0.2
          for: 5m
          labels: {severity: warning, stack: {{ .Release.Name | quote }}}
          annotations:
            summary: {{ `"The volume {{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} free"` }}
            description: {{ `"For five minutes, less than 20 % of {{ $labels.persistentvolumeclaim }} in {{ $labels.namespace }} has been free. Enlarge it before it is full."` }}
            runbook_url: {{ $runbook }}noteworksvolumefilling
    - name: {{ .Release.Name }}-live
      rules:
        - alert: NoteworksLiveDegraded
          expr: max by (namespace, stack, job, pod) (noteworks_live_degraded{ {{- $this -}} }) == 1
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"Live updates at {{ $labels.pod }} are delayed"` }}
            description: {{ `"For two minutes, the browsers connected to {{ $labels.pod }} have not received changes in real time."` }}
            runbook_url: {{ $runbook }}noteworkslivedegraded
        - alert: NoteworksLiveClientsCut
          expr: |-
            sum by (namespace, stack, job) (increase(noteworks_live_cut_total{ {{- $this -}} }[10m]))
              > 10 + 0.1 * sum by (namespace, stack, job) (noteworks_live_sockets{ {{- $this -}} })
          labels: {severity: warning}
          annotations:
            summary: {{ `"The gateway disconnects many slow browsers"` }}
            description: {{ `"{{ $value | humanize }} WebSockets, more than 10 %, were closed in ten minutes because their clients read too slowly."` }}
            runbook_url: {{ $runbook }}noteworksliveclientscut
        - alert: NoteworksLiveGaps
          expr: sum by (namespace, stack, job) (increase(noteworks_live_events_gaps_total{ {{- $this -}} }[15m])) > 3
          labels: {severity: warning}
          annotations:
            summary: {{ `"The gateway misses events"` }}
            description: {{ `"The gateway found events missing {{ $value | humanize }} times in 15 minutes and made browsers reload everything."` }}
            runbook_url: {{ $runbook }}noteworkslivegaps
    {{- if and .Values.jaeger.enabled .Values.global.tracing.enabled }}
    - name: {{ .Release.Name }}-traces
      rules:
        - alert: NoteworksSpansRefused
          expr: sum by (namespace, stack, job) (rate(otelcol_receiver_refused_spans_total{ {{- $this -}} }[5m])) > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Jaeger refuses spans
            description: {{ `"For ten minutes, Jaeger has refused {{ $value | humanize }} spans a second, usually for lack of memory. Traces are incomplete; requests are not affected."` }}
            runbook_url: {{ $runbook }}noteworksspansrefused
    {{- end }}
{{- end }}
