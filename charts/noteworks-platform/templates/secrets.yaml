{{- include "stack.secretsJob" (list .Subcharts.noteworks (get .Subcharts "noteworks-operator").Values.image) }}
