{{- /* `helm test`: see the Go package operator/hooks/smoke. */ -}}
{{- $operator := get .Subcharts "noteworks-operator" }}
{{- $gateway := .Subcharts.noteworks.Subcharts.gateway }}
{{- $name := printf "%s-helm-test" .Release.Name }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $labels := include "kit.labels" $operator | fromYaml }}
{{- $metadata := dict "name" $name "namespace" .Release.Namespace "labels" $labels "annotations" $hook }}
{{- $url := printf "http://%s:%v" (include "kit.fullname" $gateway) $gateway.Values.service.port }}
{{- $env := dict "TEST_NAMESPACE" .Release.Namespace "TEST_WORKSPACE" $name "TEST_GATEWAY_URL" $url }}
{{- $task := dict "name" "test" "argument" "smoke-test" "account" $name "env" $env }}
{{- $pod := include "operator.taskPod" (list $operator $task) | fromYaml }}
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
  - {apiGroups: [noteworks.dev], resources: [noteworkspaces], verbs: [create]}
  - {apiGroups: [noteworks.dev], resources: [noteworkspaces], verbs: [get, delete], resourceNames: [{{ $name }}]}
  - {apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: [{{ $name }}-owner]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }}}
{{- if $operator.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- toYaml $pod.metadata.labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "kit.egressDNS" . | nindent 4 }}
    {{- include "kit.egressAPIServer" $operator | nindent 4 }}
    {{- include "kit.toPeer" (list . "gateway" 8080) | nindent 4 }}
{{- end }}
{{- if and $gateway.Values.networkPolicy.enabled $gateway.Values.networkPolicy.from }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- set (deepCopy $metadata) "name" (print $name "-gateway") | toYaml | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kit.selectorLabels" $gateway | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- include "kit.fromPeers" (list . (list (get $pod.metadata.labels "app.kubernetes.io/name")) 8080) | nindent 4 }}
{{- end }}
---
{{- $last := dict "helm.sh/hook-weight" "1" "helm.sh/hook-output-log-policy" "hook-failed" }}
apiVersion: v1
kind: Pod
metadata:
  {{- merge (dict "annotations" $last) $pod.metadata $metadata | toYaml | nindent 2 }}
spec:
  {{- toYaml $pod.spec | nindent 2 }}
