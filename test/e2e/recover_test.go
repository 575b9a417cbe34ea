//go:build e2e

package e2e

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/test/client"
)

func loseACluster(t *testing.T) {
	lost := ownPlatform(t)
	way, folder := guide(t, lost.root, "A single PostgreSQL server"), t.TempDir()
	lost.shell(t, folder, "echo 'noteworks: {user: {replicas: 2}, note: {replicas: 2}}' >values.yaml")
	lost.shell(t, folder, "helm install noteworks $CHART --wait --values values.yaml")
	both := lost.pair(t)
	lost.shell(t, folder, way.keys+way.save)
	must(t, lost.remove())

	s := ownPlatform(t).stack
	s.shell(t, folder, way.restore)
	s.shell(t, folder, "kubectl wait deploy/noteworks-note --for jsonpath='{.status.readyReplicas}'=2 --timeout 2m")
	both.continues(t, s)
}

// A recovered cluster has the workspace's rows, but neither its old object nor the operator's record of it.
func TestANewObjectTakesOverTheWorkspaceOfALostOne(t *testing.T) {
	m := thePlatform(t).team(t)
	lost := sample(t, m.root, "shared.yaml", newSlug("lost"))
	m.apply(t, lost)
	m.ready(t, lost, 20*time.Second)
	ann, note, _ := m.mainJob(t, lost)
	var records corev1.ConfigMapList
	must(t, m.api.List(t.Context(), &records, ctrl.InNamespace(m.namespace), ctrl.HasLabels{"noteworks.dev/record"}))
	i := slices.IndexFunc(records.Items, func(c corev1.ConfigMap) bool {
		return strings.Contains(c.Data["record"], string(lost.UID))
	})
	if i < 0 {
		t.Fatal("the workspace has no record")
	}
	must(t, m.api.Delete(t.Context(), &records.Items[i]))
	m.gone(t, lost, 30*time.Second)

	next := sample(t, m.root, "shared.yaml", lost.Spec.Slug)
	m.apply(t, next)
	m.ready(t, next, 20*time.Second)
	if got, err := ann.Note(t.Context(), note.ID); err != nil || got.Body != note.Body || next.Status.WorkspaceID != lost.Status.WorkspaceID {
		t.Errorf("the workspace is %s and was %s; the note is %q: %v", next.Status.WorkspaceID, lost.Status.WorkspaceID, got.Body, err)
	}
}

// pair is two people who share a note.
type pair struct {
	ann, bob *client.Client
	note     client.Note
}

// findEachOther is how long services may need for that after their pods are ready: DNS is cached.
const findEachOther = 30 * time.Second

func (s *stack) pair(t *testing.T) *pair {
	t.Helper()
	p := &pair{ann: s.person(t, "ann"), bob: s.person(t, "bob")}
	eventually(t, findEachOther, "Ann shares a note", func(ctx context.Context) (err error) {
		if p.note, err = p.ann.Create(ctx, "Hello", "hello, Bob"); err != nil {
			return err
		}
		return p.ann.Share(ctx, p.note.ID, p.bob.User().ID, "viewer")
	})
	return p
}

// continues requires that both can sign in to the recovered stack, and that changes of the note
// arrive live.
func (p *pair) continues(t *testing.T, s *stack) {
	t.Helper()
	eventually(t, 2*time.Minute, "all pods are ready", s.runs("user", "note", "gateway"))
	ann, bob := client.New(s.gateway(t), nil), client.New(s.gateway(t), nil)
	eventually(t, findEachOther, "Ann signs in", func(ctx context.Context) error { return ann.Login(ctx, p.ann.User().Email, password) })
	eventually(t, findEachOther, "Ann reads her note", func(ctx context.Context) error {
		_, err := ann.Note(ctx, p.note.ID)
		return err
	})
	must(t, bob.Login(t.Context(), p.bob.User().Email, password))
	live, err := bob.Watch(t.Context(), "")
	must(t, err)
	defer live.Close()
	_, err = ann.Change(t.Context(), p.note.ID, p.note.Version, "hello again, Bob")
	must(t, err)
	if seen := waitFor(t, live, "note.v1.NoteChanged", p.note.ID); seen.Body != "hello again, Bob" {
		t.Errorf("Bob saw %+v", seen)
	}
}

// recovery contains the commands of the guide: those that keep the signing keys and the databases
// before the loss, and those for the new cluster.
type recovery struct{ keys, save, restore string }

// guide returns one of the guide's ways to recover.
func guide(t *testing.T, root, way string) recovery {
	t.Helper()
	return recovery{
		keys:    subsection(t, root, "docs/operate/backup.md", "Encryption keys"),
		save:    subsection(t, root, "docs/operate/backup.md", way),
		restore: subsection(t, root, "docs/operate/recovery.md", way),
	}
}
