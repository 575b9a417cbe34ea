{{- /* The pod of a backup or restore. The CronJob never runs: the operator creates Jobs from it, and adds the
arguments and credentials. */ -}}
{{- $own := printf "%s-backup" (include "kit.name" .) }}
{{- $volume := .Values.backup.volume }}
{{- $claim := $volume.existingClaim | default (ternary (printf "%s-backups" (include "kit.fullname" .)) "" (ne $volume.size "")) }}
{{- if and $claim .Values.backup.bucket.url }}
{{- fail "backup.volume and backup.bucket are both set: choose one place. For the bucket, set backup.volume.size to \"\"" }}
{{- end }}
{{- $env := include "kit.proxy" . | fromYaml }}
{{- if .Values.global.trustedCAs }}{{ $_ := set $env "SSL_CERT_DIR" (include "kit.trustedCAsFolder" .) }}{{ end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "operator.backupTemplate" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  schedule: "0 0 1 1 *"
  suspend: true
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 60
  jobTemplate:
    metadata:
      labels:
        {{- include "kit.labels" . | nindent 8 }}
    spec:
      backoffLimit: 2
      # A day is enough for any workspace. The operator reads the result within seconds.
      activeDeadlineSeconds: 86400
      ttlSecondsAfterFinished: 600
      template:
        metadata:
          {{- include "kit.taskMetadata" (list . (dict "app.kubernetes.io/name" $own)) | nindent 10 }}
        spec:
          restartPolicy: Never
          serviceAccountName: {{ .Values.backup.serviceAccount | default "default" }}
          automountServiceAccountToken: false
          enableServiceLinks: false
          {{- include "kit.imagePullSecrets" . | nindent 10 }}
          securityContext:
            {{- include "kit.podSecurity" (list . 65532) | nindent 12 }}
          {{- include "kit.taskPlacement" . | nindent 10 }}
          containers:
            - name: backup
              image: {{ include "kit.image" . }}
              imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
              terminationMessagePolicy: FallbackToLogsOnError
              {{- with $env }}
              env:
                {{- range $name, $value := . }}
                - {name: {{ $name }}, value: {{ quote $value }}}
                {{- end }}
              {{- end }}
              {{- with .Values.backup.bucket.existingSecret }}
              envFrom:
                - secretRef: {name: {{ . }}}
              {{- end }}
              resources:
                {{- toYaml .Values.backup.resources | nindent 16 }}
              securityContext:
                {{- include "kit.containerSecurity" . | nindent 16 }}
              volumeMounts:
                {{- include "kit.trustedCAsMount" . | nindent 16 }}
                - {name: access, mountPath: /var/run/noteworks, readOnly: true}
                {{- if $claim }}
                - {name: backups, mountPath: /backups}
                {{- end }}
          volumes:
            {{- include "kit.trustedCAsVolume" . | nindent 12 }}
            - name: access # the operator puts a Secret here
              emptyDir: {sizeLimit: 1Mi}
            {{- if $claim }}
            - name: backups
              persistentVolumeClaim: {claimName: {{ $claim }}}
            {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kit.fullname" . }}-backup
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $own }}
      app.kubernetes.io/instance: {{ .Release.Name }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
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
    # Buckets.
    - ports:
        {{- range .Values.backup.bucketPorts }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
    {{- with .Values.backup.bucket.url }}
    {{- include "kit.egressBucket" . | nindent 4 }}
    {{- end }}
    {{- include "kit.egressProxy" . | nindent 4 }}
    {{- with .Values.backup.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
