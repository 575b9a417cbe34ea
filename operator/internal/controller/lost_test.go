package controller_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/transfer"
)

// loseCluster leaves only the archives, and the object as Git has it.
func (m *mover) loseCluster() {
	m.Helper()
	m.in[shared].Erase()
	m.in[own].Erase()
	m.stacks.exists = false
	m.replace()
	m.loseRecords()
	m.must(m.Client.DeleteAllOf(m.Context(), &v1alpha1.NoteWorkspaceBackup{}, client.InNamespace(m.namespace)))
	m.must(m.Client.DeleteAllOf(m.Context(), &corev1.Secret{}, client.InNamespace(m.namespace)))
	clear(m.storage.ended)
	m.restart()
	m.reconciler.Config.BackupStore = "s3://backups"
}

func TestAWorkspaceOfALostClusterIsMissingUntilItIsRecovered(t *testing.T) {
	t.Parallel()
	for _, isolation := range []v1alpha1.Isolation{shared, own} {
		t.Run(string(isolation), func(t *testing.T) {
			t.Parallel()
			m := startMover(t, route.None, isolation)
			m.write("ab")
			archive := m.backUpNow()

			m.loseCluster()
			for range 3 {
				m.reconcile(m.ws)
				c := m.notReady(m.ws, condition.ReasonDataMissing)
				if !strings.Contains(c.Message, archive) || m.write("c") {
					t.Fatalf("people can write, or the archive is not in: %s", c.Message)
				}
			}
			m.recover("first", m.folder().Archive.Name)
			m.serves("ab")
		})
	}
}

func (m *mover) folder() plan.Folder {
	status := m.get(m.ws).Status
	return plan.FolderOf(status.Archives, status.DataID)
}

func (m *mover) listAgain() {
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
		metav1.SetMetaDataAnnotation(&ws.ObjectMeta, backup.ListAgain, m.reconciler.Now().String())
	})
}

func TestUnreadableArchivesKeepAWorkspaceClosedUntilTheyAreListedAgain(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	m.backUpNow()
	m.storage.lockAll()
	m.listAgain()
	m.serves("a")

	m.loseCluster()
	m.reconcile(m.ws)
	if c := m.notReady(m.ws, condition.ReasonDataMissing); !strings.Contains(c.Message, "access denied") {
		t.Errorf("it says: %s", c.Message)
	}
	m.storage.locked = nil
	m.listAgain()
	m.reconcile(m.ws)
	m.recover("first", m.folder().Archive.Name)
	m.serves("a")
}

func TestANamedArchiveAndEmptyWorkWhileTheFolderCannotBeListed(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	for archive, want := range map[string]string{m.backUpNow(): "a", "": ""} {
		m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Recover = nil })
		m.loseCluster()
		m.transfers.folderFault = "access denied"
		m.until(condition.ReasonStorageUnreadable)
		m.recover("first", archive)
		m.serves(want)
	}
}

func TestARollbackOutlivesItsClusterOrAsksAPerson(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	archive := m.backUpNow()
	rollBackAndLose := func(id string) plan.Folder {
		m.write("!")
		m.recover(id, archive)
		m.serves("a")
		m.loseCluster()
		m.until(condition.ReasonDataMissing)
		return m.folder()
	}
	m.recover("second", rollBackAndLose("first").Archive.Name)
	m.serves("a")

	m.storage.full = true
	if folder := rollBackAndLose("third"); folder.Meaning != plan.Unknown || !m.heard(condition.ReasonBackupFailed) {
		t.Errorf("there is no warning, or the folder means %+v", folder)
	}
}

func TestARehearsalRefusesARollbackAndAMoveAtTheirStart(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	m.reconciler.Config.Rehearsal = true
	m.recover("first", "")
	m.until(condition.ReasonRecoveryFailed)
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Recover, ws.Spec.Isolation = nil, own })
	m.until(condition.ReasonMoveFailed)
	if task := m.transfers.asked(); task.Kind != "" || m.stacks.applied > 0 {
		t.Errorf("it has started a stack, or the task %q", task.Kind)
	}
	m.wants(shared)
	m.serves("a")
}

// beginWithTheWrongStore lets another workspace survey it, and then corrects the setting.
func (m *mover) beginWithTheWrongStore() {
	m.Helper()
	right := m.reconciler.Config.BackupStore
	m.reconciler.Config.BackupStore = wrongStore
	first := m.apply("first", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Slug += "-first" })
	m.reconcile(first)
	m.ready(first)
	m.must(m.Client.Delete(m.Context(), first))
	m.platform.Erase()
	m.reconciler.Config.BackupStore = right
}

func TestARestoreThatBeganWithTheWrongStorageYieldsToTheWorkspacesOwnArchives(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	archive := m.backUpNow()
	m.replace(func(ws *v1alpha1.NoteWorkspace) { ws.Spec.RestoreFrom = &v1alpha1.RestoreFrom{Archive: "old.zip"} })
	m.loseCluster()
	m.reconciler.Config.BackupStore = wrongStore
	m.transfers.set(transfer.State{Done: true, Failed: true, Message: "file does not exist"})
	m.until(condition.ReasonRestoreFailed)

	m.reconciler.Config.BackupStore = "s3://backups"
	m.transfers.set(complete())
	m.reconcile(m.ws)
	if c := m.notReady(m.ws, condition.ReasonRestoreFailed); !strings.Contains(c.Message, archive) {
		t.Errorf("it says: %s", c.Message)
	}
	m.recover("first", archive)
	m.serves("a")
}

func TestAWorkspaceThatOpenedEmptyNamesItsEarlierArchiveUntilSomebodyDecides(t *testing.T) {
	t.Parallel()
	for name, decide := range map[string]func(m *mover, archive string){
		"by a recovery": func(m *mover, archive string) {
			m.recover("first", archive)
			m.serves("a")
		},
		"by the annotation": func(m *mover, _ string) {
			m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
				metav1.SetMetaDataAnnotation(&ws.ObjectMeta, plan.IgnoreEarlierArchives, "true")
			})
			m.reconcile(m.ws)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := startMover(t, route.None, shared)
			m.write("a")
			archive := m.backUpNow()
			m.loseCluster()
			m.reconciler.Config.BackupStore = wrongStore
			m.until(condition.ReasonReady)
			m.reconciler.Config.BackupStore = "s3://backups"
			m.backUpNow()
			m.listAgain()
			message := func() string { return condition.Of(m.get(m.ws), v1alpha1.ConditionReady).Message }
			if m.folder().Archive.Name == archive || !strings.Contains(message(), archive) {
				t.Errorf("after a backup of the new data, it says: %s", message())
			}
			decide(m, archive)
			if strings.Contains(message(), "earlier archive") {
				t.Errorf("after the decision, it says: %s", message())
			}
		})
	}
}

func TestACorrectedStorageIsSurveyedAgain(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.backUpNow()
	m.loseCluster()
	m.beginWithTheWrongStore()
	m.reconcile(m.ws)
	m.notReady(m.ws, condition.ReasonDataMissing)
}

func TestAWorkspaceThatWasDeletedOnPurposeBeginsAnewInAnotherCluster(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	m.backUpNow()
	m.change(m.ws, deleting)
	m.reconcile(m.ws)
	m.must(m.Client.Delete(t.Context(), m.ws))
	m.until("")

	m.ws = m.apply("acme")
	m.loseCluster()
	m.serves("")
}

func TestTheStorageIsListedOnceAndAnUnreadableOneSaysHowToGoOn(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.loseCluster()
	m.transfers.folderFault = "the bucket does not exist"
	m.reconcile(m.ws)
	message := m.condition(m.ws, v1alpha1.ConditionStalled, "True", condition.ReasonStorageUnreadable).Message
	for _, want := range []string{"the bucket does not exist", "kubectl delete configmap noteworks-archives"} {
		if !strings.Contains(message, want) || m.write("") {
			t.Errorf("the workspace exists, or %q is missing in: %s", want, message)
		}
	}
	m.transfers.folderFault = ""
	m.serves("")

	m.transfers.folderFault = "the bucket is gone again"
	later := m.apply("later", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Slug += "-later" })
	m.reconcile(later)
	m.ready(later)

	m.must(m.Client.Delete(t.Context(), later))
	m.loseCluster()
	m.until(condition.ReasonStorageUnreadable)
	survey := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: m.releasedIn, Name: "noteworks-archives"}}
	m.must(m.Client.Delete(t.Context(), survey))
	m.serves("")
}

func TestTheOperatorsDefaultsAreForObjectsThatSayNothing(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	effective := func() string {
		m.reconcile(m.ws)
		status := m.get(m.ws).Status
		return string(status.SignUp) + " " + status.BackupSchedule
	}
	if got := effective(); got != "Open " {
		t.Errorf("without defaults: %q", got)
	}
	m.reconciler.Config.DefaultSignUp, m.reconciler.Config.DefaultSchedule = v1alpha1.SignUpInvite, "@daily"
	got, spec := effective(), m.get(m.ws).Spec
	if got != "Invite @daily" || spec.Backup != nil || spec.Access.SignUp != "" {
		t.Errorf("with defaults: %q, and the spec is %+v", got, spec)
	}
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
		ws.Spec.Access.SignUp, ws.Spec.Backup = v1alpha1.SignUpOpen, &v1alpha1.Backup{Schedule: "@weekly"}
	})
	if got := effective(); got != "Open @weekly" {
		t.Errorf("with its own settings: %q", got)
	}
}

func TestARecoveryThatWasCancelledNeverRunsAgain(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.write("a")
	archive := m.backUpNow()
	m.transfers.set(transfer.State{Running: true})
	m.recover("r1", archive)
	m.until(condition.ReasonRecovering)
	m.transfers.set(complete())
	m.recover("r2", archive)
	m.serves("a")
	m.write("b")

	m.recover("r1", archive) // as by a revert in Git
	m.serves("ab")
	m.condition(m.ws, v1alpha1.ConditionRecovered, metav1.ConditionTrue, condition.ReasonNotRecovered)
}

func TestAMoveWhoseTargetCannotStartIsStalledAndBackupsGoOn(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.stacks.set(unschedulable())
	m.wants(own)
	m.until(condition.ReasonMovePreparing)
	m.change(m.ws, nightly)
	m.ahead.Add(int64(11 * time.Minute))
	m.reconcile(m.ws)
	message := m.condition(m.ws, v1alpha1.ConditionStalled, "True", condition.ReasonMoveStalled).Message
	if !strings.Contains(message, "Insufficient cpu") || !strings.Contains(message, "set spec.isolation back") {
		t.Errorf("it says: %s", message)
	}
	m.write("a")
	m.backUp(m.ws)
	if len(m.storage.archives) != 1 {
		t.Errorf("the archives are %v", m.storage.archives)
	}
	m.stacks.set(readyStack())
	m.serves("a")
}

func TestASuspendedStackStartsForARecoveryAndForItsLastBackup(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, own)
	m.write("a")
	archive := m.backUpNow()
	m.write("b")
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
		ws.Spec.Suspended, ws.Spec.DeletionPolicy = true, v1alpha1.DeletionBackUpAndDelete
	})
	m.until(condition.ReasonSuspended)

	m.recover("first", archive)
	m.until(condition.ReasonRecovering)
	m.until(condition.ReasonSuspended)
	m.reconcile(m.ws)
	if _, text := m.in[own].Only(); text != "a" || m.write("") || !m.stacks.suspended {
		t.Errorf("the notes are %q; the stack is suspended: %t", text, m.stacks.suspended)
	}

	m.must(m.Client.Delete(t.Context(), m.ws))
	m.until("")
	if last := m.storage.archives[0].Name; !strings.Contains(last, "last") || m.storage.texts["acme/"+last] != "a" {
		t.Errorf("the newest archive is %s", last)
	}
}

func TestKeepDeletesNoBackupObjectThatSomebodyHasNamed(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) {
		ws.Spec.Backup = &v1alpha1.Backup{Schedule: "@monthly", Keep: new(int32(1))}
	})
	m.backUpNow()
	m.backUpNow()
	m.reconcile(m.ws)
	if left := m.backups(); len(left) != 2 {
		t.Errorf("%d objects are left", len(left))
	}
}
