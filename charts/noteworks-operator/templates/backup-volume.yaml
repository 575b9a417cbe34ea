{{- $volume := .Values.backup.volume }}
{{- if and $volume.size (not $volume.existingClaim) }}
{{- $claim := printf "%s-backups" (include "kit.fullname" .) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
spec:
  accessModes: {{ $volume.accessModes | toJson }}
  {{- with $volume.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ $volume.size }}
{{- /* Most storage classes bind a claim when its first pod is scheduled, and Helm, Flux and Argo CD wait for
that. This Job is that pod. A Job cannot be changed, so another pod gets another name. */}}
{{- if ne (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim | dig "status" "phase" "") "Bound" }}
{{- $pod := include "operator.taskPod" (list . (dict "name" "bind" "argument" "version" "claim" $claim)) }}
{{- $name := printf "%s-bind" (include "kit.fullname" . | trunc 49 | trimSuffix "-") }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  template:
    {{- $pod | nindent 4 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- toYaml (fromYaml $pod).metadata.labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
{{- end }}
{{- end }}
{{- end }}
