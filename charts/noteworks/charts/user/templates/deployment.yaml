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
      annotations:
        kubectl.kubernetes.io/default-container: user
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
            {{- include "kit.env" (list . (include "user.migration" . | fromYaml)) | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "kit.extraMounts" . | nindent 12 }}
            - {name: database-owner, mountPath: /var/run/noteworks/database-owner, readOnly: true}
            - {name: database, mountPath: /var/run/noteworks/database, readOnly: true}
        {{- if .Values.workspaces }}
        # An init container, because a Job cannot be changed and not every installer waits for
        # hooks. Applying the same list again changes nothing.
        - name: workspaces
          image: {{ include "kit.image" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          args: [apply-workspaces]
          env:
            {{- include "kit.env" (list . (include "user.application" . | fromYaml)) | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "kit.extraMounts" . | nindent 12 }}
            - {name: database, mountPath: /var/run/noteworks/database, readOnly: true}
            - {name: owners, mountPath: /var/run/noteworks/owners, readOnly: true}
        {{- end }}
      containers:
        - name: user
          image: {{ include "kit.image" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          ports:
            - {name: http, containerPort: 8081}
            - {name: rpc, containerPort: 8082}
            - {name: ops, containerPort: 8083}
          env:
            {{- include "kit.env" (list . (include "user.environment" . | fromYaml)) | nindent 12 }}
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
            - {name: rpc-token, mountPath: /var/run/noteworks/rpc, readOnly: true}
            - {name: signing-keys, mountPath: /var/run/noteworks/signing-keys, readOnly: true}
            {{- if and .Values.smtp.host .Values.smtp.existingSecret }}
            - {name: smtp, mountPath: /var/run/noteworks/smtp, readOnly: true}
            {{- end }}
            {{- if .Values.signIn.oidc.issuer }}
            - {name: oidc, mountPath: /var/run/noteworks/oidc, readOnly: true}
            {{- end }}
            # The default folder of RPC_CLUSTER_TOKEN_FILE and RPC_CLUSTER_CA_FILE.
            - {name: cluster, mountPath: /var/run/noteworks/cluster, readOnly: true}
      volumes:
        {{- include "kit.extraVolumes" . | nindent 8 }}
        {{- include "kit.databaseVolumes" (list (include "user.databaseSecret" .) .Values.database) | nindent 8 }}
        {{- include "kit.natsVolumes" (list (include "user.natsSecret" .) .Values.nats) | trim | nindent 8 }}
        {{- include "kit.tokenVolume" (list .Values.note.audience) | nindent 8 }}
        {{- include "kit.clusterVolume" . | nindent 8 }}
        - name: signing-keys
          secret:
            secretName: {{ include "user.signingKeysSecret" . }}
            defaultMode: 0440
            items:
              - {key: {{ ternary $.Values.signingKeys.key "secret" (ne "" $.Values.signingKeys.existingSecret) }}, path: secret}
        {{- if and .Values.smtp.host .Values.smtp.existingSecret }}
        - name: smtp
          secret:
            secretName: {{ .Values.smtp.existingSecret }}
            defaultMode: 0440
            items:
              - {key: {{ .Values.smtp.passwordKey }}, path: password}
        {{- end }}
        {{- if .Values.signIn.oidc.issuer }}
        - name: oidc
          secret:
            secretName: {{ .Values.signIn.oidc.existingSecret }}
            defaultMode: 0440
            items:
              - {key: {{ .Values.signIn.oidc.secretKey }}, path: secret}
        {{- end }}
        {{- if .Values.workspaces }}
        - name: owners
          projected:
            defaultMode: 0440
            sources:
              {{- range .Values.workspaces }}
              - secret:
                  name: {{ include "user.ownerSecret" (list $ .) }}
                  items:
                    - {key: password, path: {{ .slug }}}
              {{- end }}
        {{- end }}
