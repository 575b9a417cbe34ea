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
    # The gateway forwards requests, and reads the keys that verify access tokens.
    {{- include "kit.fromPeers" (list . (list "gateway") 8081 8082) | nindent 4 }}
    # The note service reads the directory of people.
    {{- include "kit.fromPeers" (list . (list "note") 8082) | nindent 4 }}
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
    # The workspaces' usage.
    {{- include "kit.toService" (list . .Values.note.rpcUrl "note" 8082) | nindent 4 }}
    {{- include "kit.egressTracing" . | nindent 4 }}
    {{- include "kit.egressAPIServer" . | nindent 4 }}
    {{- if .Values.smtp.host }}
    # The mail server.
    - ports:
        - {port: {{ .Values.smtp.port }}, protocol: TCP}
    {{- with (.Values.smtp.oauth).tokenUrl }}
    {{- include "kit.toURL" . | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- if or .Values.webPush.enabled (.Values.oauth).clientDocuments }}
    # The push services of browsers, and the documents of OAuth clients.
    - ports:
        - {port: 443, protocol: TCP}
    {{- end }}
    {{- with .Values.signIn.oidc.issuer }}
    {{- include "kit.toURL" . | nindent 4 }}
    {{- end }}
    {{- include "kit.egressProxy" . | nindent 4 }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
