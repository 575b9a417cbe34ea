{{- if and (eq .Values.route.kind "httproute") (empty .Values.route.parentRefs) }}
{{- fail "route.parentRefs is empty: set it to the Gateway for the HTTPRoutes, such as [{name: public, namespace: infra}]" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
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
      # Work in progress ends within 30 seconds.
      terminationGracePeriodSeconds: 40
      {{- include "kit.imagePullSecrets" . | nindent 6 }}
      securityContext:
        {{- include "kit.podSecurity" (list . 65532) | nindent 8 }}
      {{- include "kit.scheduling" (list . "pod-template-hash") | nindent 6 }}
      {{- if .Values.sidecars }}
      initContainers:
        {{- include "kit.sidecars" . | trim | nindent 8 }}
      {{- end }}
      containers:
        - name: operator
          image: {{ include "kit.image" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          ports:
            - {name: ops, containerPort: 8083}
          env:
            {{- include "kit.env" (list . (include "operator.environment" . | fromYaml)) | nindent 12 }}
          {{- include "kit.probes" . | nindent 10 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "kit.extraMounts" . | nindent 12 }}
            - {name: cluster, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
        {{- include "kit.extraVolumes" . | nindent 8 }}
        {{- include "kit.clusterVolume" . | nindent 8 }}
