{{- if eq .Values.mode "single" }}
{{- include "postgres.checkMajorVersion" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kit.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kit.labels" . | nindent 4 }}
spec:
  replicas: 1
  revisionHistoryLimit: 5
  serviceName: {{ include "kit.fullname" . }}-headless
  selector:
    matchLabels:
      {{- include "kit.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kit.podLabels" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: postgres
        # The server creates and updates roles at its start.
        checksum/scripts: {{ (.Files.Glob "files/*").AsConfig | sha256sum }}
        checksum/settings: {{ include "postgres.settings" . | sha256sum }}
        checksum/passwords: {{ include "postgres.passwords" . | sha256sum }}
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
        {{- include "kit.podSecurity" (list . 999) | nindent 8 }}
      {{- include "kit.scheduling" (list . "controller-revision-hash") | nindent 6 }}
      initContainers:
        - name: roles
          image: {{ include "kit.foreignImage" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          command: [sh, /etc/noteworks/correct.sh]
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: PGDATA, value: /var/lib/postgresql/18/docker}
          resources:
            {{- include "kit.resourcesWithData" . | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts: &mounts
            - {name: data, mountPath: /var/lib/postgresql}
            - {name: run, mountPath: /var/run/postgresql}
            - {name: tmp, mountPath: /tmp}
            - {name: scripts, mountPath: /docker-entrypoint-initdb.d/roles.sh, subPath: roles.sh, readOnly: true}
            - {name: scripts, mountPath: /etc/noteworks/correct.sh, subPath: correct.sh, readOnly: true}
            - {name: scripts, mountPath: /etc/noteworks/pg_hba.conf, subPath: pg_hba.conf, readOnly: true}
            - {name: scripts, mountPath: /etc/noteworks/settings, readOnly: true} # a subPath would get no updates
            - {name: user, mountPath: /etc/noteworks/user, readOnly: true}
            - {name: note, mountPath: /etc/noteworks/note, readOnly: true}
            - {name: superuser, mountPath: /etc/noteworks/superuser, readOnly: true}
      containers:
        - name: postgres
          image: {{ include "kit.foreignImage" . }}
          imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
          args:
            - postgres
            - -c
            - hba_file=/etc/noteworks/pg_hba.conf
            - -c
            - config_file=/etc/noteworks/settings/postgresql.conf
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - {name: postgres, containerPort: 5432}
          env:
            - {name: PGDATA, value: /var/lib/postgresql/18/docker}
            - {name: POSTGRES_PASSWORD_FILE, value: /etc/noteworks/superuser/password}
            # For a new server. This locale is PostgreSQL's own: no update of the image invalidates an index.
            - {name: POSTGRES_INITDB_ARGS, value: --encoding=UTF8 --locale=C.UTF-8 --locale-provider=builtin --builtin-locale=C.UTF-8}
          # At the start, a database may have to be created or recovered. A server without free
          # connections is alive but not ready.
          startupProbe:
            exec:
              command: [pg_isready, --quiet, --host, 127.0.0.1, --username, postgres]
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 600
          readinessProbe:
            exec:
              command: [psql, --no-psqlrc, --quiet, --host, /var/run/postgresql, --username, postgres, --command, select 1]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          livenessProbe:
            tcpSocket: {port: postgres}
            periodSeconds: 15
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # With SIGTERM, PostgreSQL would wait until all clients have disconnected.
            preStop:
              exec:
                command: [pg_ctl, --pgdata, /var/lib/postgresql/18/docker, --mode, fast, --wait, stop]
          resources:
            {{- include "kit.resourcesWithData" . | nindent 12 }}
          securityContext:
            {{- include "kit.containerSecurity" . | nindent 12 }}
          volumeMounts: *mounts
      volumes:
        - name: scripts
          configMap:
            name: {{ include "kit.fullname" . }}
        - name: superuser
          secret:
            secretName: {{ include "postgres.superuserSecret" . }}
            defaultMode: 0440
            items: [{key: password, path: password}]
        {{- range $service, $_ := .Values.services }}
        - name: {{ $service }}
          secret:
            secretName: {{ include "postgres.serviceSecret" (list $ $service) }}
            defaultMode: 0440
            items:
              - {key: password, path: password}
              - {key: owner-password, path: owner-password}
        {{- end }}
        - name: run
          emptyDir: {sizeLimit: 1Mi}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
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
{{- end }}
