//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"
	"time"
)

const demandALabel = `
kubectl apply --filename - <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: cost-centre}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations: [{expression: "has(object.metadata.labels) && 'cost-centre' in object.metadata.labels"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: cost-centre}
spec:
  policyName: cost-centre
  validationActions: [Deny]
  matchResources:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
YAML
`

const aPodWithoutItIsRefused = `
(kubectl create --dry-run=server --filename - 2>&1 || true) <<'YAML' | grep cost-centre
apiVersion: v1
kind: Pod
metadata: {name: plain}
spec:
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
    - {name: plain, image: none, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
YAML
`

const closeWithAWrongSpec = `
kubectl patch nw acme --type merge --patch '{"spec": {"suspended": true, "signIn": {"oidc":
  {"issuer": "https://login.example.org", "clientID": "notes", "clientSecretRef": {"name": "absent"}}}}}'
kubectl wait nw/acme --for jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=Suspended --timeout 2m
kubectl patch nw acme --type merge --patch '{"spec": {"suspended": false, "publicLinks": "Forbidden"}}'
kubectl wait nw/acme --for jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=SecretMissing --timeout 3m
kubectl get nw acme --output json | grep 'in effect nevertheless: spec.publicLinks'
kubectl patch nw acme --type merge --patch '{"spec": {"signIn": null}}'
kubectl wait nw/acme --for condition=Ready --timeout 2m
`

func TestOneValueSatisfiesAPolicyForAllPods(t *testing.T) {
	r := ownPlatform(t).reader(t, t.TempDir())
	r.run(t, fmt.Sprintf(demandALabel, r.namespace))
	t.Cleanup(func() {
		r.run(t, "kubectl delete validatingadmissionpolicy,validatingadmissionpolicybinding cost-centre")
	})
	eventually(t, time.Minute, "the policy refuses a pod", func(ctx context.Context) error {
		return r.command(ctx, t, r.folder, aPodWithoutItIsRefused).Run()
	})

	r.run(t, `helm install noteworks $CHART --wait --set-string global.podLabels.cost-centre=42
helm test noteworks
sed s/globex/acme/ `+r.root+`/config/samples/dedicated.yaml | kubectl apply --filename -
kubectl wait nw/acme --for condition=Ready --timeout 5m`)
	r.follow(t, "backup.md", "Back up a workspace")
	r.run(t, "kubectl wait nwb --all --for condition=Complete --timeout 3m")
	r.follow(t, "recovery.md", "Recover from an archive")
	r.run(t, closeWithAWrongSpec)
	r.logbook.expectOperatorUninstall()
	r.run(t, "kubectl delete nw acme --wait; helm uninstall noteworks --wait")
}
