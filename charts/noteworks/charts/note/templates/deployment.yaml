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
    {{- if and .Values.files.existingClaim (not .Values.autoscaling.enabled) (le (int .Values.replicas) 1) }}
    # A new pod on another node gets a ReadWriteOnce volume only after the old pod has stopped.
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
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
        kubectl.kubernetes.io/default-container: note
        {{- with (include "kit.pod" . | fromYaml).podAnnotations }}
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
      initContainers:
        {{- include "kit.sidecars" . | trim | nindent 8 }}
        # Migrates the schema as its owner. Pods of the previous version keep serving meanwhile.
        - name: migrate
          image: {{ include "kit.image" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          args: [migrate]
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            {{- include "kit.env" (list . (include "note.migration" . | fromYaml)) | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "kit.extraMounts" . | nindent 12 }}
            - {name: database-owner, mountPath: /var/run/noteworks/database-owner, readOnly: true}
            - {name: database, mountPath: /var/run/noteworks/database, readOnly: true}
      containers:
        - name: note
          image: {{ include "kit.image" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          ports:
            - {name: http, containerPort: 8081}
            - {name: rpc, containerPort: 8082}
            - {name: ops, containerPort: 8083}
          env:
            {{- include "kit.env" (list . (include "note.environment" . | fromYaml)) | nindent 12 }}
            {{- if .Values.files.existingSecret }}
            {{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
            - name: {{ . }}
              valueFrom:
                secretKeyRef: {name: {{ $.Values.files.existingSecret }}, key: {{ . }}}
            {{- end }}
            {{- end }}
          {{- include "kit.probes" . | nindent 10 }}
          lifecycle:
            {{- include "kit.preStop" . | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "kit.extraMounts" . | nindent 12 }}
            - {name: database, mountPath: /var/run/noteworks/database, readOnly: true}
            {{- include "kit.natsMounts" . | trim | nindent 12 }}
            - {name: cache, mountPath: /var/cache/noteworks}
            - {name: rpc-token, mountPath: /var/run/noteworks/rpc, readOnly: true}
            # The default folder of RPC_CLUSTER_TOKEN_FILE and RPC_CLUSTER_CA_FILE.
            - {name: cluster, mountPath: /var/run/noteworks/cluster, readOnly: true}
            {{- if include "note.webhooksSecret" . }}
            - {name: webhooks, mountPath: /var/run/noteworks/webhooks, readOnly: true}
            {{- end }}
            {{- if .Values.files.existingClaim }}
            - {name: files, mountPath: /var/lib/noteworks/files}
            {{- end }}
      volumes:
        {{- include "kit.extraVolumes" . | nindent 8 }}
        {{- include "kit.databaseVolumes" (list (include "note.databaseSecret" .) .Values.database) | nindent 8 }}
        {{- include "kit.natsVolumes" (list (include "note.natsSecret" .) .Values.nats) | trim | nindent 8 }}
        {{- include "kit.tokenVolume" (list .Values.user.audience) | nindent 8 }}
        {{- include "kit.clusterVolume" . | nindent 8 }}
        - name: cache
          emptyDir: {sizeLimit: 128Mi}
        {{- with include "note.webhooksSecret" . }}
        - name: webhooks
          secret:
            secretName: {{ . }}
            defaultMode: 0440
            items:
              - {key: secret, path: secret}
        {{- end }}
        {{- with .Values.files.existingClaim }}
        - name: files
          persistentVolumeClaim:
            claimName: {{ . }}
        {{- end }}
