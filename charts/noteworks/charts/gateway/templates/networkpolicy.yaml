{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kit.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    # Browsers, usually through a proxy.
    - ports:
        - {port: 8080, protocol: TCP}
      {{- with .Values.networkPolicy.from }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- with .Values.forwardedFrom }}
    - ports:
        - {port: 8084, protocol: TCP}
      from:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- include "kit.ingressMetrics" (list . 8083) | nindent 4 }}
    {{- with .Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
    {{- include "kit.toService" (list . .Values.upstreams.user "user" 8081) | nindent 4 }}
    {{- include "kit.toService" (list . .Values.upstreams.userRpc "user" 8082) | nindent 4 }}
    {{- include "kit.toService" (list . .Values.upstreams.note "note" 8081) | nindent 4 }}
    {{- if not .Values.forwardedFrom }}
    # The gateways of dedicated stacks.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/component: gateway
              app.kubernetes.io/part-of: noteworks
      ports:
        - {port: 8084, protocol: TCP}
    {{- end }}
    {{- include "kit.egressNATS" . | nindent 4 }}
    {{- include "kit.egressTracing" . | nindent 4 }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
