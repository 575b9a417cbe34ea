//go:build e2e && upgrade

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	noteworks "noteworks.dev"
	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
	"noteworks.dev/test/released"
)

// It installs an operator, so it needs a cluster without another one: see e2e-upgrade in tools/make/cluster.mk.
func TestAReleaseIsUpgradedByTheManualWhilePeopleType(t *testing.T) {
	withoutIdentity := released.Of("0.4.0")
	for _, from := range []released.Release{withoutIdentity, released.Last()} {
		t.Run(from.Version, func(t *testing.T) { upgradeWhilePeopleType(t, from) })
	}
}

func upgradeWhilePeopleType(t *testing.T, from released.Release) {
	t.Helper()
	p := ownPlatform(t)
	charts := p.loadRelease(t, from)
	operator := p.namespace + "/" + operatorRelease
	p.shell(t, t.TempDir(), fmt.Sprintf(`helm install noteworks-crds %[1]s/noteworks-crds
helm install noteworks %[1]s/noteworks --wait --values %[1]s/noteworks/values-dev.yaml --set user.rpc.callers.operator=%[2]s,note.rpc.callers.operator=%[2]s
# With --wait, 0.4.0 waits for ever for its backup volume.
helm install noteworks-operator %[1]s/noteworks-operator --values %[1]s/noteworks-operator/values-dev.yaml`,
		charts, operator))
	m := p.team(t)
	shared, dedicated := sample(t, p.root, "shared.yaml", "acme"), sample(t, p.root, "dedicated.yaml", "globex")
	identities := map[string]string{}
	for _, w := range []*v1alpha1.NoteWorkspace{shared, dedicated} {
		m.apply(t, w)
		m.ready(t, w, 3*time.Minute)
		identities[w.Name] = cmp.Or(w.Status.DataID, "legacy-"+w.Status.WorkspaceID)
	}
	ann, note, _ := m.mainJob(t, shared)
	gil, _, _ := m.mainJob(t, dedicated)
	typing := p.shifts(t, 3)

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
		// Pods of 0.4.0 respond until they have drained, and know no identity.
		eventually(t, time.Minute, w.Name+" has the identity of released data", func(ctx context.Context) error {
			err := m.api.Get(ctx, ctrl.ObjectKeyFromObject(w), w)
			if err != nil || w.Status.DataID == identities[w.Name] {
				return err
			}
			return fmt.Errorf("it is %q", w.Status.DataID)
		})
	}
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
