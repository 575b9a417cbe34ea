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
      {{- if eq .Values.mode "cloudnativepg" }}
      cnpg.io/cluster: {{ include "kit.fullname" . }}
      {{- else }}
      {{- include "kit.selectorLabels" . | nindent 6 }}
      {{- end }}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- include "kit.fromPeers" (list . (list "user" "note") 5432) | nindent 4 }}
    {{- if eq .Values.mode "cloudnativepg" }}
    # Replication between the servers, and status checks by the operator from any namespace.
    - from:
        - podSelector:
            matchLabels:
              cnpg.io/cluster: {{ include "kit.fullname" . }}
      ports:
        - {port: 5432, protocol: TCP}
        - {port: 8000, protocol: TCP}
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: cloudnative-pg
      ports:
        - {port: 5432, protocol: TCP}
        - {port: 8000, protocol: TCP}
        - {port: 9187, protocol: TCP}
    {{- include "kit.ingressMetrics" (list . 9187) | nindent 4 }}
    {{- end }}
    {{- with .Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- if eq .Values.mode "cloudnativepg" }}
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
    - to:
        - podSelector:
            matchLabels:
              cnpg.io/cluster: {{ include "kit.fullname" . }}
      ports:
        - {port: 5432, protocol: TCP}
        - {port: 8000, protocol: TCP}
    # The API server, through which the servers elect the primary.
    - ports:
        - {port: 443, protocol: TCP}
        - {port: 6443, protocol: TCP}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- else }}
  egress: {{ .Values.networkPolicy.extraEgress | toJson }}
  {{- end }}
{{- end }}
