//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

// mayNotReach fails if the operator can read Secrets or change Deployments in $elsewhere.
const mayNotReach = `
for what in 'get secrets' 'create secrets' 'create deployments' 'patch deployments'; do
  [[ $(kubectl auth can-i $what --namespace $elsewhere --as system:serviceaccount:$home:noteworks-operator) == no ]]
done`

func TestTheOperatorIsConfinedToListedNamespaces(t *testing.T) {
	p := ownPlatform(t)
	sales, legal, elsewhere := p.team(t), p.team(t), p.team(t)
	p.shell(t, p.root, fmt.Sprintf("helm install noteworks %s --wait --set 'noteworks-operator.namespaces={%s,%s}'",
		platformChart("dev", "kind"), sales.ns, legal.ns))
	p.shell(t, p.root, fmt.Sprintf("home=%s elsewhere=%s%s", p.namespace, elsewhere.ns, mayNotReach))

	refused := sample(t, p.root, "shared.yaml", "acme")
	elsewhere.apply(t, refused)
	elsewhere.becomes(t, refused, time.Minute, v1alpha1.ConditionReady, metav1.ConditionFalse, "NamespaceNotAllowed")

	shared, dedicated := sample(t, p.root, "shared.yaml", "acme"), sample(t, p.root, "dedicated.yaml", "globex")
	sales.apply(t, shared)
	legal.apply(t, dedicated)
	sales.ready(t, shared, time.Minute)
	legal.ready(t, dedicated, 3*time.Minute)
	ann, note, _ := sales.mainJob(t, shared)
	_, kept, _ := legal.mainJob(t, dedicated)

	legal.change(t, dedicated, fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, v1alpha1.PausedAnnotation))
	legal.becomes(t, dedicated, time.Minute, v1alpha1.ConditionPaused, metav1.ConditionTrue, "Paused")
	for m, w := range map[*team]*v1alpha1.NoteWorkspace{sales: shared, legal: dedicated} {
		m.change(t, w, `{"spec":{"backup":{"schedule":"@daily"}}}`)
		m.backedUp(t, w)
	}

	p.shell(t, p.root, "kubectl delete namespace "+sales.ns+" --timeout 3m")
	eventually(t, time.Minute, "the workspace of the deleted namespace is closed", func(ctx context.Context) error {
		if _, err := ann.Note(ctx, note.ID); err == nil {
			return errors.New("its owner reads a note")
		}
		return nil
	})

	p.shell(t, p.root, "kubectl rollout restart deploy/noteworks-operator")
	p.shell(t, p.root, "kubectl rollout status deploy/noteworks-operator")
	legal.change(t, dedicated, `{"metadata":{"annotations":null},"spec":{"title":"After the restart"}}`)
	legal.ready(t, dedicated, 2*time.Minute)
	legal.requireNote(t, dedicated, kept)
	p.shell(t, p.root, "helm upgrade noteworks "+platformChart("dev", "kind")+" --wait --reuse-values")
}
