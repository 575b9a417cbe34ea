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
    # The gateway forwards requests.
    {{- include "kit.fromPeers" (list . (list "gateway") 8081) | nindent 4 }}
    # The user service reads the workspaces' usage.
    {{- include "kit.fromPeers" (list . (list "user") 8082) | nindent 4 }}
    {{- with .Values.networkPolicy.rpcFrom }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - {port: 8082, protocol: TCP}
    {{- end }}
    {{- include "kit.ingressMetrics" (list . 8083) | nindent 4 }}
    {{- with .Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
    {{- include "kit.egressDatabase" . | nindent 4 }}
    {{- include "kit.egressNATS" . | nindent 4 }}
    # The directory of people, and the keys that verify access tokens.
    {{- include "kit.toService" (list . .Values.user.rpcUrl "user" 8082) | nindent 4 }}
    {{- include "kit.egressTracing" . | nindent 4 }}
    {{- include "kit.egressAPIServer" . | nindent 4 }}
    {{- if or .Values.files.url .Values.files.existingSecret }}
    # The bucket.
    {{- include "kit.egressBucket" .Values.files.url | nindent 4 }}
    {{- end }}
    {{- include "kit.egressProxy" . | nindent 4 }}
    {{- if (.Values.webhooks).enabled }}
    # The receivers of webhooks.
    - ports:
        - {port: 443, protocol: TCP}
    {{- range .Values.webhooks.privateNetworks }}
    - to:
        - ipBlock: {cidr: {{ . | quote }}}
    {{- end }}
    {{- end }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
