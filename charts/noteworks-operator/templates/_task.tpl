{{/*
operator.taskPod (list $ $task): the metadata and spec of a pod that runs the operator's program once.
$task has name and argument, and either an account with which it calls the API server, or a claim
that it mounts. It may have env.
*/}}
{{- define "operator.taskPod" -}}
{{- $task := index . 1 -}}
{{- with index . 0 -}}
metadata:
  {{- $selector := dict "app.kubernetes.io/name" (printf "%s-%s" (include "kit.name" .) $task.name) }}
  {{- include "kit.taskMetadata" (list . $selector) | nindent 2 }}
spec:
  restartPolicy: Never
  serviceAccountName: {{ get $task "account" | default "default" }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- include "kit.imagePullSecrets" . | nindent 2 }}
  securityContext:
    {{- include "kit.podSecurity" (list . 65532) | nindent 4 }}
  {{- include "kit.taskPlacement" . | nindent 2 }}
  containers:
    - name: {{ $task.name }}
      image: {{ include "kit.image" . }}
      imagePullPolicy: {{ include "kit.imagePullPolicy" . }}
      args: [{{ $task.argument }}]
      {{- with get $task "env" }}
      env:
        {{- range $name, $value := . }}
        - {name: {{ $name }}, value: {{ quote $value }}}
        {{- end }}
      {{- end }}
      resources:
        {{- toYaml .Values.resources | nindent 8 }}
      securityContext:
        {{- include "kit.containerSecurity" . | nindent 8 }}
  {{- with get $task "claim" }}
      volumeMounts:
        - {name: backups, mountPath: /backups}
  volumes:
    - name: backups
      persistentVolumeClaim: {claimName: {{ . }}}
  {{- else }}
      volumeMounts:
        - {name: cluster, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
  volumes:
    {{- include "kit.clusterVolume" . | nindent 4 }}
  {{- end }}
{{- end -}}
{{- end -}}
