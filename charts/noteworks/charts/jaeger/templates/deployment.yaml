apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  # Only one replica: traces in memory, the volume and sampling decisions cannot be shared.
  replicas: 1
  revisionHistoryLimit: 5
  strategy:
    {{- if eq .Values.storage.type "badger" }}
    type: Recreate
    {{- else }}
    {{- include "kit.rollout" . | nindent 4 }}
    {{- end }}
  selector:
    matchLabels:
      {{- include "kit.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kit.podLabels" . | nindent 8 }}
      annotations:
        # Jaeger reads its configuration only at its start.
        noteworks.dev/config: {{ include "jaeger.mergedConfig" . | sha256sum }}
        {{- with (include "kit.pod" . | fromYaml).podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "kit.serviceAccountName" . }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- include "kit.imagePullSecrets" . | nindent 6 }}
      securityContext:
        {{- include "kit.podSecurity" (list . 10001) | nindent 8 }}
      {{- include "kit.scheduling" (list . "pod-template-hash") | nindent 6 }}
      containers:
        - name: jaeger
          image: {{ include "kit.foreignImage" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          args: [--config=/etc/jaeger/jaeger.yaml]
          ports:
            - {name: otlp-grpc, containerPort: 4317}
            - {name: otlp-http, containerPort: 4318}
            - {name: query, containerPort: 16686}
            - {name: metrics, containerPort: 8888}
            - {name: health, containerPort: 13133}
          env:
            {{- with include "kit.goMemoryLimit" . }}
            - {name: GOMEMLIMIT, value: {{ . | quote }}}
            {{- end }}
          # After an unclean stop, Jaeger first checks the whole volume.
          startupProbe:
            httpGet: {path: /status, port: health}
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 120
          readinessProbe:
            httpGet: {path: /status, port: health}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 3
          livenessProbe:
            tcpSocket: {port: health}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/jaeger, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if eq .Values.storage.type "badger" }}
            - {name: data, mountPath: /var/lib/jaeger}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ include "kit.fullname" . }}
            defaultMode: 0444
        - name: tmp
          emptyDir: {sizeLimit: 32Mi}
        {{- if eq .Values.storage.type "badger" }}
        - name: data
          persistentVolumeClaim:
            claimName: {{ include "jaeger.claim" . }}
        {{- end }}
