//go:build e2e && upgrade

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	noteworks "noteworks.dev"
	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
	"noteworks.dev/test/released"
)

// It installs an operator, so it needs a cluster without another one: see e2e-upgrade in tools/make/cluster.mk.
func TestAReleaseIsUpgradedByTheManualWhilePeopleType(t *testing.T) {
	p := ownPlatform(t)
	p.shell(t, t.TempDir(), fmt.Sprintf("make -C %q load-release RELEASE=%s", p.root, released.Last().Commit))
	charts := "dist/released/" + released.Last().Commit + "/charts"
	operator := p.namespace + "/" + operatorRelease
	p.shell(t, t.TempDir(), fmt.Sprintf(`helm install noteworks-crds %[1]s/noteworks-crds
helm install noteworks %[1]s/noteworks --wait --values %[1]s/noteworks/values-dev.yaml --set user.rpc.callers.operator=%[2]s,note.rpc.callers.operator=%[2]s
helm install noteworks-operator %[1]s/noteworks-operator --values %[1]s/noteworks-operator/values-dev.yaml`,
		charts, operator))
	m := p.team(t)
	shared, dedicated := sample(t, p.root, "shared.yaml", "acme"), sample(t, p.root, "dedicated.yaml", "globex")
	identities := map[string]string{}
	for _, w := range []*v1alpha1.NoteWorkspace{shared, dedicated} {
		m.apply(t, w)
		m.ready(t, w, 3*time.Minute)
		identities[w.Name] = w.Status.DataID
	}
	ann, note, _ := m.mainJob(t, shared)
	gil, _, _ := m.mainJob(t, dedicated)
	typing := p.shifts(t, 3)
	database := func() string {
		var pod corev1.Pod
		must(t, m.api.Get(t.Context(), ctrl.ObjectKey{Namespace: m.ns, Name: "globex-nw-postgres-0"}, &pod))
		return fmt.Sprint(pod.UID, " with ", pod.Status.ContainerStatuses[0].RestartCount, " restarts")
	}
	before := database()

	p.shell(t, t.TempDir(), documented(t, p.root, "docs/operate/upgrade.md", "Three releases"))

	p.requireRolledOut(t, "user", "note", "gateway", "operator")
	for _, chart := range []string{"user", "note", "gateway", operatorRelease} {
		p.requireTag(t, chart, noteworks.Version(), true)
	}
	typing.end(t)
	eventually(t, 5*time.Minute, "the operator has upgraded the dedicated stack", func(ctx context.Context) error {
		if err := m.api.Get(ctx, ctrl.ObjectKeyFromObject(dedicated), dedicated); err != nil || dedicated.Status.StackVersion == noteworks.Version() {
			return err
		}
		return fmt.Errorf("its version is %s", dedicated.Status.StackVersion)
	})
	for _, w := range []*v1alpha1.NoteWorkspace{shared, dedicated} {
		m.ready(t, w, time.Minute)
		if w.Status.DataID != identities[w.Name] {
			t.Errorf("the identity of %s was %q, and is %q", w.Name, identities[w.Name], w.Status.DataID)
		}
	}
	if after := database(); after != before {
		t.Errorf("the dedicated PostgreSQL was the pod %s, and is %s", before, after)
	}
	p.shell(t, t.TempDir(),
		`kubectl get crd noteworkspaces.noteworks.dev -o jsonpath='{.status.storedVersions}' | grep '"v1"'`)
	if got, err := ann.Note(t.Context(), note.ID); err != nil || got.Body != note.Body {
		t.Errorf("after the upgrade, the note is %+v: %v", got, err)
	}
	// The platform's gateway now serves the dedicated workspace, too.
	forwarded := client.New(strings.Replace(p.gateway(t), "localhost", "globex.localhost", 1), nil).WithToken(gil.Token())
	for _, owner := range []*client.Client{ann, forwarded} {
		eventually(t, time.Minute, owner.Base()+" reports the version", func(ctx context.Context) error {
			var me struct{ Version string }
			if _, err := owner.Do(ctx, http.MethodGet, "/api/v1/me", nil, nil, &me); err != nil || me.Version == noteworks.Version() {
				return err
			}
			return fmt.Errorf("it is %q", me.Version)
		})
	}
}
