package controller_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/noteworks/retention"
)

func (m *mover) write(text string) bool { return m.in[shared].Write(text) || m.in[own].Write(text) }

// serves waits for Ready, and requires these notes.
func (m *mover) serves(want string) {
	m.Helper()
	m.until(condition.ReasonReady)
	where := m.get(m.ws).Spec.Isolation
	m.runsIn(where)
	if _, got := m.in[where].Only(); got != want || !m.write("") {
		m.Fatalf("the notes are %q, want %q; people can write: %t", got, want, m.write(""))
	}
}

// backUpNow requests a backup, and returns its archive if it succeeds.
func (m *mover) backUpNow() string {
	m.Helper()
	b := &v1alpha1.NoteWorkspaceBackup{Spec: v1alpha1.NoteWorkspaceBackupSpec{Workspace: "acme"}}
	b.Namespace, b.Name = m.namespace, fmt.Sprint("manual-", time.Now().UnixNano())
	m.must(m.Client.Create(m.Context(), b))
	m.backUp(m.ws)
	m.must(m.Client.Get(m.Context(), client.ObjectKeyFromObject(b), b))
	if !b.Complete() {
		return ""
	}
	return b.Status.Archive
}

// recover starts empty without an archive.
func (m *mover) recover(id, archive string) {
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
		ws.Spec.Recover = &v1alpha1.Recover{RequestID: id, Archive: archive, Empty: archive == ""}
	})
}

// replace creates the object anew, behind the operator's back.
func (m *mover) replace(change ...func(*v1alpha1.NoteWorkspace)) {
	m.Helper()
	spec := m.get(m.ws).Spec
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Finalizers = nil })
	m.must(client.IgnoreNotFound(m.Client.Delete(m.Context(), m.ws)))
	m.ws = m.apply("acme", slices.Insert(change, 0, func(ws *v1alpha1.NoteWorkspace) { ws.Spec = spec })...)
}

func (m *mover) loseRecords() {
	m.must(m.Client.DeleteAllOf(m.Context(), &corev1.ConfigMap{}, client.InNamespace(m.releasedIn)))
}

func TestALostDatabaseIsAnOutageUntilItIsBackOrRecovered(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(*platformtest.Platform) func(){
		"users": (*platformtest.Platform).LoseUsers, "notes": (*platformtest.Platform).LoseNotes,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := startMover(t, route.None, shared)
			m.write("ab")
			archive := m.backUpNow()
			m.write("c")

			back := lose(m.platform)
			m.reconcile(m.ws)
			message := m.condition(m.ws, v1alpha1.ConditionStalled, "True", condition.ReasonDataMissing).Message
			for _, want := range []string{"the database " + name, archive, "kubectl noteworks recover acme"} {
				if !strings.Contains(message, want) {
					t.Errorf("%q is missing in: %s", want, message)
				}
			}
			if have, _ := m.platform.Only(); !have.GetPolicy().GetUnavailable() {
				t.Error("its address does not say that it is unavailable")
			}
			m.faults.written()
			m.reconcile(m.ws)
			if written := m.faults.written(); len(written) > 0 {
				t.Errorf("writes without a change: %v", written)
			}
			back()
			m.serves("abc")

			lose(m.platform)
			m.recover("first", archive)
			m.serves("ab")
			saved := slices.Contains(slices.Collect(maps.Values(m.storage.texts)), "abc")
			if name == "users" && !saved {
				t.Error("the notes that were left are in no archive")
			}
		})
	}
}

func TestARollbackBacksUpThePresentAndRunsOnce(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, own)
	m.write("a")
	archive := m.backUpNow()
	m.write("b")
	m.recover("first", archive)
	m.serves("a")
	if saved := m.get(m.ws).Status.Archives.Items[1].Name; m.storage.texts[saved] != "ab" || retention.Applies(saved) {
		t.Errorf("the archive from before is %s, with %q", saved, m.storage.texts[saved])
	}
	m.recover("second", "")
	m.serves("")
	m.write("c")

	m.recover("first", archive) // as by a revert in Git
	m.replace()
	m.loseRecords()
	m.serves("c")
	m.in[own].Erase()
	for range 3 {
		m.reconcile(m.ws)
		m.notReady(m.ws, condition.ReasonDataMissing)
	}

	m.in[own].Erase() // a new cluster, with the same Git repository
	m.replace()
	m.loseRecords()
	for range 3 {
		m.reconcile(m.ws)
		m.notReady(m.ws, condition.ReasonDataMissing)
	}
	m.recover("third", archive)
	m.serves("a")
}

func TestARecoveryThatFailsLosesNothing(t *testing.T) {
	t.Parallel()
	for _, step := range []string{"step 1", "step 3", "step 5"} {
		t.Run(step, func(t *testing.T) {
			t.Parallel()
			m := startMover(t, route.None, shared)
			archive := m.backUpNow()
			m.write("a")
			m.recover("first", archive)
			for !strings.HasPrefix(condition.Of(m.get(m.ws), v1alpha1.ConditionReady).Message, step) {
				m.until(condition.ReasonRecovering)
			}
			m.transfers.set(transfer.State{Done: true, Failed: true, Message: "the bucket is gone"})
			if step == "step 5" {
				m.until(condition.ReasonDataMissing)
				m.transfers.set(complete())
				m.recover("second", m.get(m.ws).Status.Archives.Items[0].Name)
			} else {
				m.until(condition.ReasonRecoveryFailed)
				if !m.write("") {
					t.Error("people cannot write")
				}
				m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Recover = nil })
			}
			m.serves("a")
		})
	}
}

func TestNotesThatComeBackDuringARecoveryAreBackedUp(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	back := m.platform.LoseNotes()
	m.recover("first", "")
	for !strings.HasPrefix(condition.Of(m.get(m.ws), v1alpha1.ConditionReady).Message, "step 4") {
		m.until(condition.ReasonRecovering)
	}
	back()
	m.serves("")
	if texts := slices.Sorted(maps.Values(m.storage.texts)); !slices.Equal(texts, []string{"", "a"}) {
		t.Errorf("the archives have %q", texts)
	}
}

func TestRetainedDataIsFoundAndMovedWithAndWithoutItsRecord(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.Ingress, shared)
	m.write("a")
	for i, to := range []v1alpha1.Isolation{own, shared, own, shared} {
		m.must(m.Client.Delete(t.Context(), m.ws))
		m.reconcile(m.ws)
		if i >= 2 { // as after an earlier release
			m.loseRecords()
		}
		m.ws = m.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Isolation = to })
		m.serves("a")
	}
}

func TestAWorkspaceThatNoMoveOwnsIsThawed(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, own)
	m.write("a")
	m.wants(shared)
	m.until(condition.ReasonMoveCopying)
	m.replace(dedicated)
	m.loseRecords()
	m.until(condition.ReasonReady)
	if !m.in[own].Write("b") || !m.heard(condition.EventThawed) {
		t.Error("people cannot write, or there is no event")
	}
	m.wants(shared) // past the forgotten target
	m.serves("ab")
}

func TestOnlyAMoveChangesTheKindOfDatabase(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, own)
	applied := m.stacks.applied
	ha := func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Dedicated = &v1alpha1.Dedicated{Profile: v1alpha1.ProfileHA} }
	m.write("a")
	m.replace(ha)
	m.reconcile(m.ws)
	if c := m.notReady(m.ws, stack.Invalid); m.stacks.applied != applied || !strings.Contains(c.Message, "Shared") {
		t.Errorf("the stack was changed, or Ready says %s", c.Message)
	}
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Dedicated = nil })
	m.serves("a")

	m.wants(shared)
	m.serves("a")
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
		dedicated(ws)
		ha(ws)
	})
	m.serves("a")
}

func TestAnEmptiedPlatformGivesNoSlugToAnotherNamespace(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.platform.Erase()
	rival := m.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Namespace = m.Namespace(t) })
	m.reconcile(rival)
	m.notReady(rival, condition.ReasonSlugTaken)
}

func TestAWorkspaceIsNotReadyWhileTheNoteServiceCannotConfirmItsNotes(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.platform.NotesDown.Store(true)
	m.reconcile(m.ws)
	m.condition(m.ws, v1alpha1.ConditionReady, metav1.ConditionUnknown, condition.ReasonPlatformUnavailable)
	if m.suspended() {
		t.Error("an outage has closed it")
	}
}

func TestARecoveryGivesItsTargetTheRulesOfTheReplacedData(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	archive := m.backUpNow()
	m.platform.Rows(func(rows map[string]*platformtest.Row) {
		rows[string(m.ws.UID)].OwnerRules = &workspacev1.OwnerRules{SignUp: "closed", SecondFactor: true}
	})
	m.recover("first", archive)
	m.serves("a")
	id := m.get(m.ws).Status.WorkspaceID
	m.platform.Rows(func(rows map[string]*platformtest.Row) {
		got := rows[id].GetOwnerRules()
		if id == string(m.ws.UID) || got.GetSignUp() != "closed" || !got.GetSecondFactor() {
			t.Errorf("the workspace %s has the rules %v", id, got)
		}
	})
}
