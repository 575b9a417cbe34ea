{{- if .Values.route.enabled }}
{{- if not .Values.route.parentRefs }}{{ fail "gateway.route.parentRefs is empty: set it to the Gateway for the route, such as [{name: public, namespace: infra}]" }}{{ end }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
  {{- with .Values.route.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- /* The API server's defaults are written out, or Argo CD would show a difference for good. */}}
  parentRefs:
    {{- range .Values.route.parentRefs }}
    - {{ merge (deepCopy .) (dict "group" "gateway.networking.k8s.io" "kind" "Gateway") | toJson }}
    {{- end }}
  hostnames:
    {{- include "gateway.hosts" (list . .Values.route.hostnames) | fromJsonArray | toYaml | nindent 4 }}
  rules:
    # No timeout: the live socket stays open as long as the browser, and downloads take minutes. The
    # gateway limits all other requests itself.
    - matches:
        - path: {type: PathPrefix, value: /}
      {{- if .Values.route.timeouts }}
      timeouts: {request: 0s}
      {{- end }}
      backendRefs:
        - {group: "", kind: Service, name: {{ include "kit.fullname" . }}, port: {{ .Values.service.port }}, weight: 1}
{{- end }}
