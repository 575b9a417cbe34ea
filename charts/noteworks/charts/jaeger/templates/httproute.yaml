{{- if .Values.route.enabled }}
{{- $url := urlParse .Values.global.tracing.jaegerUrl }}
{{- if or (not $url.hostname) (trimSuffix "/" $url.path) }}{{ fail "jaeger.route needs global.tracing.jaegerUrl, without a path: set it to an address such as https://jaeger.example.org" }}{{ end }}
{{- if not .Values.route.parentRefs }}{{ fail "jaeger.route.parentRefs is empty: set it to the Gateway for the route, such as [{name: internal, namespace: infra}]" }}{{ end }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.queryFrom) }}{{ fail "jaeger.networkPolicy.queryFrom is empty, so the Gateway could not reach Jaeger: set it to the Gateway's pods" }}{{ end }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  {{- /* The API server's defaults are written out, or Argo CD would show a difference for good. */}}
  parentRefs:
    {{- range .Values.route.parentRefs }}
    - {{ merge (deepCopy .) (dict "group" "gateway.networking.k8s.io" "kind" "Gateway") | toJson }}
    {{- end }}
  hostnames: [{{ quote $url.hostname }}]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - {group: "", kind: Service, name: {{ include "kit.fullname" . }}, port: 16686, weight: 1}
{{- end }}
