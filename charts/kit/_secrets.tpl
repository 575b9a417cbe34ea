{{/*
Secrets. Each chart describes its own as a list of {name, type, labels, annotations, data}.

Where the chart can ask the cluster (Helm, Flux, the operator), it renders them with the values that
the cluster has, or new ones. Where it cannot (helm template, Argo CD), each password is only a
reference such as ${noteworks-nats-user/password}, and a Job creates the Secrets: see the Go package
operator/hooks/secrets. So a rendering without a cluster is always the same, and contains no password.
*/}}

{{/* "true" if there is a cluster: it answers with a list even if that is empty, or the namespace is
still missing. */}}
{{- define "kit.hasCluster" -}}
{{- if not (hasKey .Values "kitHasCluster") }}{{ $_ := set .Values "kitHasCluster" (lookup "v1" "Service" .Release.Namespace "" | empty | not) }}{{ end -}}
{{- if .Values.kitHasCluster }}true{{ end -}}
{{- end -}}

{{/* kit.storedValue (list $ "login" "password"): the value in the cluster's Secret, or "". Without a
cluster, a reference to it. */}}
{{- define "kit.storedValue" -}}
{{- $ := index . 0 -}}
{{- if include "kit.hasCluster" $ -}}
{{- get (get (lookup "v1" "Secret" $.Release.Namespace (index . 1)) "data" | default dict) (index . 2) | toString | b64dec -}}
{{- else -}}
{{- printf "${%s/%s}" (index . 1) (index . 2) -}}
{{- end -}}
{{- end -}}

{{/*
kit.secretValue (list $ "noteworks-nats-user" "password"): the same for a Secret of the chart's own,
with a random value in place of "". It begins with a letter and contains only letters and digits, so
it never needs quotes. It is the same throughout one rendering.
*/}}
{{- define "kit.secretValue" -}}
{{- $ := index . 0 -}}
{{- $memo := printf "%s/%s" (index . 1) (index . 2) -}}
{{- if not (hasKey $.Values "kitSecrets") }}{{ $_ := set $.Values "kitSecrets" dict }}{{ end -}}
{{- if not (hasKey $.Values.kitSecrets $memo) -}}
{{- $_ := set $.Values.kitSecrets $memo (include "kit.storedValue" . | default (printf "n%s" (randAlphaNum 31))) -}}
{{- end -}}
{{- get $.Values.kitSecrets $memo -}}
{{- end -}}

{{/* kit.password (list $ .Values.superuser "noteworks-postgres" "password"): the value in the Secret
that existingSecret names, which is never invented, or else that of the chart's own. */}}
{{- define "kit.password" -}}
{{- $arguments := list (index . 0) (index . 2) (index . 3) -}}
{{- include (ternary "kit.secretValue" "kit.storedValue" (empty (index . 1).existingSecret)) $arguments -}}
{{- end -}}

{{/* kit.password, for a value that goes into another Secret. */}}
{{- define "kit.requiredPassword" -}}
{{- include "kit.password" . | required (printf "the Secret %s with the key %s does not exist in the namespace %s: create it first" (index . 2) (index . 3) (index . 0).Release.Namespace) -}}
{{- end -}}

{{/* kit.secrets (list $ "nats.secrets"): the Secrets that this template describes. Without a cluster,
a chart that is installed alone gets a Job for them; the umbrella has one for all. */}}
{{- define "kit.secrets" -}}
{{- $ := index . 0 -}}
{{- $secrets := include (index . 1) $ | fromYamlArray -}}
{{- if include "kit.hasCluster" $ -}}
{{- range $secrets }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- toYaml .labels | nindent 4 }}
  {{- with get . "annotations" }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
type: {{ get . "type" | default "Opaque" }}
data:
  {{- range $key, $value := .data }}
  {{ $key }}: {{ b64enc $value }}
  {{- end }}
{{- end }}
{{- else if $.Chart.IsRoot -}}
{{- $image := dict "registry" "" "repository" "noteworks/operator" "tag" "" "digest" "" "pullPolicy" "" -}}
{{- include "kit.secretsJob" (list $ (include "kit.fullname" $) $secrets $image) -}}
{{- end -}}
{{- end -}}

{{/*
kit.secretsJob (list $ "noteworks" $secrets $image): the Job that creates these Secrets, with its account
and rights. All are hooks, so they come first and go when it has succeeded. It runs the
operator's image.
*/}}
{{- define "kit.secretsJob" -}}
{{- $ := index . 0 -}}
{{- $name := printf "%s-secrets" (index . 1 | trunc 46 | trimSuffix "-") -}}
{{- $secrets := index . 2 -}}
{{- $own := list -}}
{{- range $secrets }}{{ $own = append $own .name }}{{ end -}}
{{- $read := $own -}}
{{- range regexFindAll "\\$\\{[a-z0-9.-]+/" (toJson $secrets) -1 }}{{ $read = append $read (trimAll "${/" .) }}{{ end -}}
{{- $selector := dict "app.kubernetes.io/name" (printf "%s-secrets" $.Chart.Name) "app.kubernetes.io/instance" $.Release.Name -}}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
{{- $metadata := dict "name" $name "namespace" $.Release.Namespace "labels" (include "kit.labels" $ | fromYaml) "annotations" $hook -}}
{{- if $secrets }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- toYaml $metadata | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]} # Kubernetes cannot limit this to names
  - {apiGroups: [""], resources: [secrets], verbs: [update], resourceNames: {{ toJson $own }}}
  - {apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: {{ uniq $read | toJson }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ $.Release.Namespace }}}
{{- if $.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- toYaml $selector | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        {{- range get $.Values.networkPolicy "apiServerPorts" | default (list 443 6443) }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
{{- end }}
{{- $pod := include "kit.secretsPod" (list $ $name $selector $secrets (index . 3)) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* A Job cannot be changed, and kubectl apply knows no hooks: another pod gets another name. */}}
  {{- merge (dict "name" (printf "%s-%s" $name (sha256sum $pod | trunc 8)) "annotations" (dict "helm.sh/hook-weight" "0")) (deepCopy $metadata) | toYaml | nindent 2 }}
spec:
  backoffLimit: 2
  ttlSecondsAfterFinished: 600
  template:
    {{- $pod | nindent 4 }}
{{- end }}
{{- end -}}

{{/* kit.secretsPod (list $ $account $labels $secrets $image) */}}
{{- define "kit.secretsPod" -}}
{{- $ := index . 0 -}}
{{- $image := index . 4 -}}
{{- $program := dict "Chart" (dict "AppVersion" $.Chart.Version) "Values" (dict "global" $.Values.global "image" $image) -}}
metadata:
  {{- include "kit.taskMetadata" (list $ (index . 2)) | nindent 2 }}
spec:
  restartPolicy: Never
  serviceAccountName: {{ index . 1 }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- include "kit.imagePullSecrets" $ | nindent 2 }}
  securityContext:
    {{- include "kit.podSecurity" (list $ 65532) | nindent 4 }}
  {{- include "kit.taskPlacement" $ | nindent 2 }}
  containers:
    - name: secrets
      image: {{ include "kit.image" $program }}
      imagePullPolicy: {{ include "kit.imagePullPolicy" $program }}
      args: [create-secrets]
      terminationMessagePolicy: FallbackToLogsOnError
      env:
        - {name: SECRETS_NAMESPACE, value: {{ $.Release.Namespace | quote }}}
        - name: SECRETS
          value: |
            {{- toPrettyJson (index . 3) | nindent 12 }}
      resources:
        requests: {cpu: 10m, memory: 32Mi, ephemeral-storage: 16Mi}
        limits: {cpu: "1", memory: 128Mi, ephemeral-storage: 512Mi}
      securityContext:
        {{- include "kit.containerSecurity" $ | nindent 8 }}
      volumeMounts:
        - {name: cluster, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
  volumes:
    {{- include "kit.clusterVolume" $ | nindent 4 }}
{{- end -}}
