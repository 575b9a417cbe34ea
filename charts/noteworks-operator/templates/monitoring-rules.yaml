{{- if .Values.global.monitoring.prometheusRules }}
{{- $this := printf "namespace=%q,stack=%q" .Release.Namespace .Release.Name }}
{{- $runbook := printf "%s/docs/operate/alerts.md#" .Chart.Home }}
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
        # Not ready="False", because a workspace stays Unknown if the operator cannot write its
        # status.
        - alert: NoteworksWorkspacesNotReady
          expr: sum by (namespace, stack, job, reason) (noteworks_operator_workspaces{ {{- $this -}} ,ready!="True",reason!="Suspended"}) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $value | humanize }} workspaces are not ready: {{ $labels.reason }}"` }}
            description: {{ `"For 15 minutes, {{ $value | humanize }} workspaces have not been ready, for the reason {{ $labels.reason }}. Their status says what to do."` }}
            runbook_url: {{ $runbook }}noteworksworkspacesnotready
        - alert: NoteworksDataMissing
          expr: sum by (namespace, stack, job) (noteworks_operator_workspaces{ {{- $this -}} ,reason="DataMissing"}) > 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: {{ `"The data of {{ $value | humanize }} workspaces is missing"` }}
            description: {{ `"A database does not have the data of {{ $value | humanize }} workspaces, so they are closed. Their status names the newest archive and the next command."` }}
            runbook_url: {{ $runbook }}noteworksdatamissing
        - alert: NoteworksBackupsMissing
          expr: sum by (namespace, stack, job, reason) (noteworks_operator_backups{ {{- $this -}} ,backed_up="False"}) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: {{ `"{{ $value | humanize }} workspaces have no recent backup: {{ $labels.reason }}"` }}
            description: {{ `"The last backup of {{ $value | humanize }} workspaces is older than their schedule allows, for the reason {{ $labels.reason }}. Their condition BackedUp says what to do."` }}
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
