{{- if .Values.global.monitoring.prometheusRules }}
{{- $this := printf "namespace=%q,stack=%q" .Release.Namespace .Release.Name }}
{{- $runbook := printf "%s/docs/operate/alerts.md#" (.Values.global.monitoring.runbooks | default .Chart.Home | trimSuffix "/") }}
# docs/operate/alerts.md explains each alert and what to do.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kit.fullname" . }}-alerts
  namespace: {{ .Release.Namespace }}
  labels:
{{ include "kit.monitoringLabels" . | indent 4 }}
spec:
  groups:
    - name: {{ include "kit.fullname" . }}
      rules:
        - alert: NoteworksReconcileFails
          expr: sum by (namespace, stack, job, controller) (increase(controller_runtime_reconcile_errors_total{ {{- $this -}} }[15m])) > 10
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: {{ `"The operator fails to reconcile"` }}
            description: {{ `"The controller {{ $labels.controller }} failed {{ $value | humanize }} times in 15 minutes. Recent changes of workspaces may not have been applied. The operator's log has the errors."` }}
            runbook_url: {{ $runbook }}noteworksreconcilefails
        {{- $each := "namespace, stack, job, workspace_namespace, workspace" }}
        {{- $workspace := "{{ $labels.workspace_namespace }}/{{ $labels.workspace }}" }}
        - alert: NoteworksWorkspacesNotReady
          expr: min by ({{ $each }}, reason) (noteworks_operator_workspace_ready{ {{- $this -}} ,reason!="Suspended"}) == 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "The workspace {{ $workspace }} is not ready: {{ `{{ $labels.reason }}` }}"
            description: "For 15 minutes, {{ $workspace }} has not been ready. Its status says what to do."
            runbook_url: {{ $runbook }}noteworksworkspacesnotready
        - alert: NoteworksDataMissing
          expr: min by ({{ $each }}) (noteworks_operator_workspace_ready{ {{- $this -}} ,reason="DataMissing"}) == 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "The data of the workspace {{ $workspace }} is missing"
            description: "A database does not have the data of {{ $workspace }}, so it is closed. Its status names the newest archive and the next command."
            runbook_url: {{ $runbook }}noteworksdatamissing
        - alert: NoteworksBackupsMissing
          expr: min by ({{ $each }}, reason) (noteworks_operator_workspace_backed_up{ {{- $this -}} }) == 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "The workspace {{ $workspace }} has no recent backup: {{ `{{ $labels.reason }}` }}"
            description: "The last backup of {{ $workspace }} is older than its schedule allows. Its condition BackedUp says what to do."
            runbook_url: {{ $runbook }}noteworksbackupsmissing
        # The kubelet measures a volume only while a Job has mounted it.
        {{- $claim := .Values.backup.volume.existingClaim | default (printf "%s-backups" (include "kit.fullname" .)) }}
        {{- $volume := printf "namespace=%q,persistentvolumeclaim=%q" .Release.Namespace $claim }}
        - alert: NoteworksBackupVolumeFilling
          expr: |-
            min by (namespace, persistentvolumeclaim) (
              last_over_time(kubelet_volume_stats_available_bytes{ {{- $volume -}} }[26h])
                / last_over_time(kubelet_volume_stats_capacity_bytes{ {{- $volume -}} }[26h])) < 0.2
          labels: {severity: warning, stack: {{ .Release.Name | quote }}}
          annotations:
            summary: {{ `"The volume for backups has {{ $value | humanizePercentage }} free"` }}
            description: {{ `"During a recent backup, less than 20 % of {{ $labels.persistentvolumeclaim }} was free. When it is full, backups fail."` }}
            runbook_url: {{ $runbook }}noteworksbackupvolumefilling
{{- end }}
