{{- if eq .Values.mode "cloudnativepg" }}
{{- $name := include "kit.fullname" . }}
{{- range $service, $_ := .Values.services }}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: {{ $name }}-{{ $service }}s
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "kit.labels" $ | nindent 4 }}
spec:
  name: {{ $service }}s
  owner: {{ $service }}_owner
  cluster:
    name: {{ $name }}
  # Text sorts by code point, so that no update of the image invalidates an index, and letters outside
  # ASCII are letters. The template allows a locale of its own.
  template: template0
  encoding: UTF8
  localeCollate: C
  localeCType: C.UTF-8
  # Deleting this object keeps the database.
  databaseReclaimPolicy: retain
{{- end }}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  annotations:
    # Deleting the Cluster would delete its volumes.
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
spec:
  {{- include "postgres.cluster" . | nindent 2 }}
{{- end }}
