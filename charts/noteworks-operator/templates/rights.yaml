{{- /* The operator's own rights, from operator/internal/controller/rbac.go. */ -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "kit.fullname" . }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
rules:
{{- if .Values.namespaces }}
{{ include "operator.confinedRules" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "kit.fullname" . }}-workspaces
  labels:
    {{- include "kit.labels" . | nindent 4 }}
rules:
{{- end }}
{{ include "operator.clusterRules" . }}
{{- if .Values.namespaces }}
{{- $absent := include "operator.absentNamespaces" . | splitList " " }}
{{- range concat .Values.namespaces (list .Release.Namespace (include "operator.platformNamespace" .)) | uniq }}
{{- if not (has . $absent) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "kit.fullname" $ }}-workspaces
  namespace: {{ . | quote }}
  labels:
    {{- include "kit.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "kit.fullname" $ }}-workspaces
subjects:
  {{- include "operator.subjects" $ | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "kit.fullname" . }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "kit.fullname" . }}
subjects:
  {{- include "operator.subjects" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
rules:
{{ include "operator.namespaceRules" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "kit.fullname" . }}
subjects:
  {{- include "operator.subjects" . | nindent 2 }}
