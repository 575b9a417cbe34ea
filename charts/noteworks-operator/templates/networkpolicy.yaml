{{- if .Values.networkPolicy.enabled }}
{{- $tracing := (.Values.global | default dict).tracing | default dict }}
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
    {{- include "kit.ingressMetrics" (list . 8083) | nindent 4 }}
    {{- with .Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
    {{- include "kit.egressAPIServer" . | nindent 4 }}
    # The services of the platform and of each dedicated stack.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [user, note]}
            matchLabels:
              app.kubernetes.io/part-of: noteworks
      ports:
        - {port: 8082, protocol: TCP}
    {{- if and $tracing.enabled $tracing.endpoint }}
    {{- include "kit.toURL" $tracing.endpoint | nindent 4 }}
    {{- else if $tracing.enabled }}
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ include "operator.platformNamespace" . }}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: jaeger
              app.kubernetes.io/instance: {{ include "operator.platformRelease" . }}
      ports:
        - {port: 4318, protocol: TCP}
    {{- end }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
