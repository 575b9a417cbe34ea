apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  revisionHistoryLimit: 5
  strategy:
    {{- include "kit.rollout" . | nindent 4 }}
  selector:
    matchLabels:
      {{- include "kit.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kit.podLabels" . | nindent 8 }}
      {{- with (include "kit.pod" . | fromYaml).podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "kit.serviceAccountName" . }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ include "kit.terminationGracePeriodSeconds" . }}
      {{- include "kit.imagePullSecrets" . | nindent 6 }}
      securityContext:
        {{- include "kit.podSecurity" (list . 65532) | nindent 8 }}
      {{- include "kit.scheduling" (list . "pod-template-hash") | nindent 6 }}
      {{- if .Values.sidecars }}
      initContainers:
        {{- include "kit.sidecars" . | trim | nindent 8 }}
      {{- end }}
      containers:
        - name: gateway
          image: {{ include "kit.image" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: ops, containerPort: 8083}
            {{- if .Values.forwardedFrom }}
            - {name: forwarded, containerPort: 8084}
            {{- end }}
          env:
            {{- include "kit.env" (list . (include "gateway.environment" . | fromYaml)) | nindent 12 }}
          {{- include "kit.probes" . | nindent 10 }}
          lifecycle:
            {{- include "kit.preStop" . | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "kit.extraMounts" . | nindent 12 }}
            {{- include "kit.natsMounts" . | trim | nindent 12 }}
      volumes:
        {{- include "kit.extraVolumes" . | nindent 8 }}
        {{- include "kit.natsVolumes" (list (include "gateway.natsSecret" .) .Values.nats) | trim | nindent 8 }}
