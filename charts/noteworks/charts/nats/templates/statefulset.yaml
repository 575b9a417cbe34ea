apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  replicas: {{ include "kit.streamReplicas" . }}
  revisionHistoryLimit: 5
  serviceName: {{ include "nats.headless" . }}
  # Starts all servers together, because they need each other to become ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "kit.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kit.podLabels" . | nindent 8 }}
      annotations:
        # A server reads its configuration and passwords only at its start.
        checksum/config: {{ include "nats.config" . | sha256sum }}
        checksum/passwords: {{ include "nats.passwords" . | sha256sum }}
        {{- with (include "kit.pod" . | fromYaml).podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "kit.serviceAccountName" . }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- include "kit.imagePullSecrets" . | nindent 6 }}
      securityContext:
        {{- include "kit.podSecurity" (list . 65532) | nindent 8 }}
      {{- include "kit.scheduling" (list . "controller-revision-hash") | nindent 6 }}
      containers:
        - name: nats
          image: {{ include "kit.foreignImage" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          args: [--config, /etc/nats/nats.conf]
          ports:
            - {name: nats, containerPort: 4222}
            - {name: cluster, containerPort: 6222}
            - {name: monitor, containerPort: 8222}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            {{- with include "kit.goMemoryLimit" . }}
            - name: GOMEMLIMIT
              value: {{ . | quote }}
            {{- end }}
            {{- range $user, $_ := .Values.users }}
            - name: {{ upper $user }}_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ include "nats.userSecret" (list $ $user) }}
                  key: password
            - name: {{ upper $user }}_PASSWORD_QUOTED
              value: {{ include "nats.quoted" (printf "%s_PASSWORD" (upper $user)) | quote }}
            {{- end }}
          # Liveness: the server responds. Readiness: JetStream works. Plain /healthz also waits for
          # the streams. A single server never passes it with the streams of an earlier cluster.
          startupProbe:
            {{- if and (include "nats.clustered" .) .Values.waitForStreams }}
            httpGet: {path: /healthz, port: monitor}
            {{- else }}
            httpGet: {path: "/healthz?js-server-only=true", port: monitor}
            {{- end }}
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 900
          readinessProbe:
            httpGet: {path: "/healthz?js-server-only=true", port: monitor}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 3
          livenessProbe:
            httpGet: {path: "/healthz?js-enabled-only=true", port: monitor}
            periodSeconds: 15
            timeoutSeconds: 5
            failureThreshold: 4
          {{- if include "nats.clustered" . }}
          lifecycle:
            preStop:
              exec:
                command: [/nats-server, --signal, ldm=/var/run/nats/nats.pid]
          {{- end }}
          resources:
            {{- include "kit.resourcesWithData" . | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/nats, readOnly: true}
            {{- if include "nats.clustered" . }}
            - {name: cluster, mountPath: /etc/nats/cluster, readOnly: true}
            - {name: run, mountPath: /var/run/nats}
            {{- end }}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap:
            name: {{ include "kit.fullname" . }}
        {{- if include "nats.clustered" . }}
        - name: cluster
          secret:
            secretName: {{ include "kit.fullname" . }}-cluster
            defaultMode: 0440
            items:
              - {key: cluster.conf, path: cluster.conf}
        - name: run
          emptyDir: {sizeLimit: 1Mi}
        {{- end }}
        {{- if not .Values.persistence.enabled }}
        - name: data
          emptyDir: {sizeLimit: {{ .Values.persistence.size }}}
        {{- end }}
  {{- if .Values.persistence.enabled }}
  {{- include "kit.checkVolumeSize" . }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "kit.selectorLabels" . | nindent 10 }}
      spec:
        accessModes: {{ .Values.persistence.accessModes | toJson }}
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
