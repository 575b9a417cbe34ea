{{- if .Values.global.monitoring.prometheusRules }}
{{- $this := printf "namespace=%q,stack=%q" .Release.Namespace .Release.Name }}
{{- $runbook := printf "%s/docs/operate/alerts.md#" .Chart.Home }}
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
            description: {{ `"No replica of {{ $labels.job }} in {{ $labels.namespace }} has been ready for a minute, or none can be measured. What goes through it answers 503."` }}
            runbook_url: {{ $runbook }}noteworksserviceaway
        - alert: NoteworksReplicaNotReady
          expr: noteworks_ready{ {{- $this -}} } == 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.pod }} is not ready"` }}
            description: {{ `"{{ $labels.pod }} runs and has not been ready for five minutes. Its log says what it waits for."` }}
            runbook_url: {{ $runbook }}noteworksreplicanotready
        - alert: NoteworksRequestsFail
          expr: |-
            sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} ,http_response_status_code=~"5.."}[5m]))
              / sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} }[5m])) > 0.05
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: {{ `"{{ $labels.job }} fails {{ $value | humanizePercentage }} of its requests"` }}
            description: {{ `"For five minutes, {{ $labels.job }} has answered {{ $value | humanizePercentage }} of its requests with 5xx."` }}
            runbook_url: {{ $runbook }}noteworksrequestsfail
        - alert: NoteworksRequestsSlow
          expr: |-
            histogram_quantile(0.99, sum by (namespace, stack, job, le) (
              rate(http_server_request_duration_seconds_bucket{ {{- $this -}} ,job="gateway",http_response_status_code!="101"}[5m]))) > 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: {{ `"one request in a hundred takes {{ $value | humanizeDuration }}"` }}
            description: {{ `"For ten minutes the slowest hundredth of the requests at the gateway took {{ $value | humanizeDuration }} or more."` }}
            runbook_url: {{ $runbook }}noteworksrequestsslow
        - alert: NoteworksRequestsShed
          expr: |-
            sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} ,job="gateway",http_response_status_code="503"}[5m]))
              / sum by (namespace, stack, job) (rate(http_server_request_duration_seconds_count{ {{- $this -}} ,job="gateway"}[5m])) > 0.01
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $value | humanizePercentage }} of the requests are turned away"` }}
            description: {{ `"For ten minutes {{ $value | humanizePercentage }} of the requests have been answered 503, with the wish to come again: a part protects itself from more than it can do."` }}
            runbook_url: {{ $runbook }}noteworksrequestsshed
        - alert: NoteworksWorkspaceLimited
          expr: sum by (namespace, stack, job) (rate(noteworks_requests_limited_total{ {{- $this -}} }[10m])) > 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: a workspace has used up what it may send
            description: {{ `"For ten minutes the gateway has answered {{ $value | humanize }} requests a second 429, because their workspace sends more than its policy allows."` }}
            runbook_url: {{ $runbook }}noteworksworkspacelimited
        - alert: NoteworksBreakerOpen
          expr: max by (namespace, stack, job, upstream) (max_over_time(noteworks_breaker_state{ {{- $this -}} }[1m])) > 0
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.job }} has given up on {{ $labels.upstream }}"` }}
            description: {{ `"For two minutes the circuit breaker of {{ $labels.job }} towards {{ $labels.upstream }} has not stayed closed: half of the calls failed."` }}
            runbook_url: {{ $runbook }}noteworksbreakeropen
        - alert: NoteworksDatabasePoolExhausted
          expr: |-
            sum by (namespace, stack, job, db_client_connection_pool_name) (rate(pgxpool_canceled_acquires_total{ {{- $this -}} }[5m])) > 0.2
              and on (namespace, stack, job, db_client_connection_pool_name)
            max by (namespace, stack, job, db_client_connection_pool_name) (
              max_over_time(pgxpool_acquired_connections{ {{- $this -}} }[5m]) / pgxpool_max_connections{ {{- $this -}} }) > 0.9
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.job }} waits in vain for connections to its database"` }}
            description: {{ `"All connections of {{ $labels.job }} to {{ $labels.db_client_connection_pool_name }} are in use, and {{ $value | humanize }} requests a second get none in time. They answer 503."` }}
            runbook_url: {{ $runbook }}noteworksdatabasepoolexhausted
    - name: {{ .Release.Name }}-events
      rules:
        - alert: NoteworksOutboxStuck
          expr: max by (namespace, stack, job, stream) (outbox_oldest_unpublished_seconds{ {{- $this -}} }) > 60
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: {{ `"changes in {{ $labels.stream }} are not published"` }}
            description: {{ `"The oldest event of {{ $labels.job }} has waited {{ $value | humanizeDuration }} for NATS. Nothing is lost; nobody sees changes live until it is published."` }}
            runbook_url: {{ $runbook }}noteworksoutboxstuck
        - alert: NoteworksOutboxWithoutRelay
          expr: sum by (namespace, stack, job, stream) (relay_leader{ {{- $this -}} }) == 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: {{ `"no replica of {{ $labels.job }} relays its outbox"` }}
            description: {{ `"For two minutes no replica of {{ $labels.job }} has led the relay of {{ $labels.stream }}, so events stay in the database."` }}
            runbook_url: {{ $runbook }}noteworksoutboxwithoutrelay
        - alert: NoteworksRelayRestarts
          expr: sum by (namespace, stack, job, stream) (increase(outbox_relay_failures_total{ {{- $this -}} }[15m])) > 5
          labels: {severity: warning}
          annotations:
            summary: {{ `"the relay of {{ $labels.stream }} begins again and again"` }}
            description: {{ `"{{ $labels.job }} had to begin again {{ $value | humanize }} times in 15 minutes to publish what stands in its outbox."` }}
            runbook_url: {{ $runbook }}noteworksrelayrestarts
        - alert: NoteworksStreamRebuilt
          expr: sum by (namespace, stack, job, stream) (increase(outbox_stream_rebuilt_total{ {{- $this -}} }[15m])) > 0
          labels: {severity: warning}
          annotations:
            summary: {{ `"NATS had lost messages of {{ $labels.stream }}"` }}
            description: {{ `"{{ $labels.job }} found its stream incomplete and filled it again from its outbox. Nothing is missing; NATS's storage wants a look."` }}
            runbook_url: {{ $runbook }}noteworksstreamrebuilt
        - alert: NoteworksEventsParked
          expr: sum by (namespace, stack, job, consumer, event_type) (increase(inbox_parked_total{ {{- $this -}} }[15m])) > 0
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.consumer }} gave events of {{ $labels.event_type }} up"` }}
            description: {{ `"{{ $value | humanize }} events went to the dead letters in 15 minutes. What they say has not taken effect; the log has the reasons, as \"event parked\"."` }}
            runbook_url: {{ $runbook }}noteworkseventsparked
        - alert: NoteworksDeadLettersLeft
          expr: max by (namespace, stack, job, consumer) (inbox_dead_letters{ {{- $this -}} }) > 0
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $value | humanize }} dead letters of {{ $labels.consumer }} wait for somebody"` }}
            description: {{ `"For half an hour, {{ $value | humanize }} events that {{ $labels.consumer }} gave up have been neither replayed nor discarded. A week after they were parked they are gone."` }}
            runbook_url: {{ $runbook }}noteworksdeadlettersleft
        - alert: NoteworksJobFails
          expr: max by (namespace, stack, job, kind) (noteworks_jobs_failing{ {{- $this -}} }) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: {{ `"jobs of the kind {{ $labels.kind }} keep failing"` }}
            description: {{ `"For 15 minutes, {{ $labels.job }} has had {{ $value | humanize }} jobs of the kind {{ $labels.kind }} that failed and wait for another attempt. Other jobs go on."` }}
            runbook_url: {{ $runbook }}noteworksjobfails
        - alert: NoteworksConsumerLags
          expr: max by (namespace, stack, job, consumer) (inbox_pending{ {{- $this -}} }) > 1000
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.consumer }} is {{ $value | humanize }} events behind"` }}
            description: {{ `"For five minutes {{ $labels.consumer }} has had more than 1000 events before it. What it feeds, such as search and people's names, is old by as much."` }}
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
            summary: {{ `"{{ $labels.consumer }} stands still"` }}
            description: {{ `"{{ $value | humanize }} events wait for {{ $labels.consumer }}. For five minutes none has taken effect, or some have kept failing."` }}
            runbook_url: {{ $runbook }}noteworksconsumerstuck
        - alert: NoteworksWithoutNATS
          expr: min by (namespace, stack, job, pod) (nats_connected{ {{- $this -}} }) == 0
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.pod }} has no connection to NATS"` }}
            description: {{ `"For two minutes {{ $labels.pod }} has not reached NATS. Writing goes on, and events wait in the outbox."` }}
            runbook_url: {{ $runbook }}noteworkswithoutnats
    - name: {{ .Release.Name }}-live
      rules:
        - alert: NoteworksLiveDegraded
          expr: max by (namespace, stack, job, pod) (noteworks_live_degraded{ {{- $this -}} }) == 1
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $labels.pod }} shows changes late"` }}
            description: {{ `"For two minutes the browsers at {{ $labels.pod }} have not been shown changes as they happen."` }}
            runbook_url: {{ $runbook }}noteworkslivedegraded
        - alert: NoteworksLiveClientsCut
          expr: |-
            sum by (namespace, stack, job) (increase(noteworks_live_cut_total{ {{- $this -}} }[10m]))
              > 10 + 0.1 * sum by (namespace, stack, job) (noteworks_live_sockets{ {{- $this -}} })
          labels: {severity: warning}
          annotations:
            summary: {{ `"the gateway cuts off many browsers"` }}
            description: {{ `"{{ $value | humanize }} sockets were cut off in ten minutes because they did not read as fast as changes came, more than one in ten."` }}
            runbook_url: {{ $runbook }}noteworksliveclientscut
        - alert: NoteworksLiveGaps
          expr: sum by (namespace, stack, job) (increase(noteworks_live_events_gaps_total{ {{- $this -}} }[15m])) > 3
          labels: {severity: warning}
          annotations:
            summary: {{ `"events are missing on their way to the browsers"` }}
            description: {{ `"The gateway found events missing {{ $value | humanize }} times in 15 minutes and told browsers to load everything anew."` }}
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
            description: {{ `"For ten minutes Jaeger has refused {{ $value | humanize }} spans a second, mostly for want of memory. Traces have holes; requests are not affected."` }}
            runbook_url: {{ $runbook }}noteworksspansrefused
    {{- end }}
{{- end }}
