{{- /* Stops `helm uninstall` while the operator still has to delete the data of a workspace. */ -}}
{{- $own := printf "%s-uninstall" (include "kit.name" .) -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "kit.fullname" . }}-uninstall
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 120
  template:
    {{- $task := dict "name" "uninstall" "argument" "may-uninstall" "account" (include "kit.serviceAccountName" .) }}
    {{- include "operator.taskPod" (list . $task) | nindent 4 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kit.fullname" . }}-uninstall
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $own }}
      app.kubernetes.io/instance: {{ .Release.Name }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
    {{- include "kit.egressAPIServer" . | nindent 4 }}
{{- end }}
