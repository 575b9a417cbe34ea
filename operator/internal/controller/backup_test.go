package controller_test

import (
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/metrics"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/transfer"
)

// backups returns the backups of the team's namespace.
func (w *world) backups() []v1alpha1.NoteWorkspaceBackup {
	w.Helper()
	var all v1alpha1.NoteWorkspaceBackupList
	w.must(w.Client.List(w.Context(), &all, client.InNamespace(w.namespace)))
	return all.Items
}

// backUp reconciles all backups, and then the workspace.
func (w *world) backUp(ws *v1alpha1.NoteWorkspace) {
	w.Helper()
	r := &backup.Reconciler{
		Client: w.Client, Tasks: w.transfers, Sites: w.reconciler.Sites(), Events: w.events,
		Log: w.reconciler.Log, Now: w.reconciler.Now,
	}
	for _, b := range w.backups() {
		_, err := r.Reconcile(w.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&b)})
		w.must(err)
	}
	w.reconcile(ws)
}

func nightly(ws *v1alpha1.NoteWorkspace) {
	two := int32(2)
	ws.Spec.Backup = &v1alpha1.Backup{Schedule: "0 3 * * *", Keep: &two}
}

func TestAWorkspaceIsBackedUpAtOnceAndThenOnSchedule(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", nightly)
	w.reconcile(ws)
	w.ready(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionUnknown, condition.ReasonBackupRunning)
	w.reconcile(ws)
	if n := len(w.backups()); n != 1 {
		t.Fatalf("%d backups", n)
	}
	w.transfers.set(complete())
	w.backUp(ws)
	c := w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionTrue, condition.ReasonBackedUp)
	last := w.get(ws).Status.Backup
	if last.Bytes != 1200 || !strings.HasPrefix(last.Archive, "acme/") || !strings.Contains(c.Message, last.Archive) {
		t.Errorf("the status names %+v: %s", last, c.Message)
	}
	if task := w.transfers.asked(); task.Keep != 2 || task.Archive != last.Archive || task.User.URL != w.platform.URL {
		t.Errorf("the task was %+v", task)
	}
	w.reconcile(ws)
	w.faults.written()
	w.reconcile(ws)
	if wrote := w.faults.written(); len(wrote) > 0 {
		t.Errorf("wrote without a reason: %v", wrote)
	}
	for day := range 3 {
		w.ahead.Store(int64(time.Duration(day+1) * 24 * time.Hour))
		w.reconcile(ws)
		w.backUp(ws)
	}
	w.reconcile(ws)
	if n := len(w.backups()); n != 2 {
		t.Errorf("%d backups are left of 4", n)
	}
}

func TestAFailedBackupIsReportedAndRepeated(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", nightly)
	w.reconcile(ws)
	w.transfers.set(transfer.State{Blocked: true, Message: "there is no Secret"})
	w.backUp(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionFalse, condition.ReasonBackupBlocked)
	w.transfers.set(transfer.State{Done: true, Failed: true, Message: "the bucket is full"})
	w.backUp(ws)
	c := w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionFalse, condition.ReasonBackupFailed)
	if !strings.Contains(c.Message, "the bucket is full") {
		t.Errorf("it says %s", c.Message)
	}
	w.ready(ws) // people can go on
	w.transfers.set(complete())
	w.ahead.Store(int64(61 * time.Minute))
	w.reconcile(ws)
	w.backUp(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionTrue, condition.ReasonBackedUp)
	w.reconcile(ws)
	if n := len(w.backups()); n != 1 {
		t.Errorf("%d backups: the failed one stays", n)
	}
}

// alarming returns the reasons for which the alert NoteworksBackupsMissing fires.
func (w *world) alarming() (reasons string) {
	w.Helper()
	registry := prometheus.NewRegistry()
	w.must(registry.Register(metrics.New(client.NewNamespacedClient(w.Client, w.namespace))))
	families, err := registry.Gather()
	w.must(err)
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if labels := m.GetLabel(); family.GetName() == "noteworks_operator_backups" && labels[0].GetValue() == "False" {
				reasons += labels[1].GetValue()
			}
		}
	}
	return reasons
}

func TestABackupThatDoesNotEndIsOverdue(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", nightly)
	w.reconcile(ws)
	w.transfers.set(transfer.State{Message: "the pod cannot start"})
	w.ahead.Store(int64(5 * time.Hour))
	w.backUp(ws)
	if reasons := w.alarming(); reasons != "" {
		t.Errorf("after five hours, the alert fires for %s", reasons)
	}
	w.ahead.Store(int64(7 * time.Hour))
	w.backUp(ws)
	c := w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionFalse, condition.ReasonBackupOverdue)
	reasons := w.alarming()
	if reasons != condition.ReasonBackupOverdue || !strings.Contains(c.Message, "the pod cannot start") {
		t.Errorf("the alert fires for %q, and the condition says %s", reasons, c.Message)
	}
}

func TestALastBackupThatIsTooOldIsOverdueAlsoIfNoOtherBegins(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Backup = &v1alpha1.Backup{Schedule: "0 * * * *"} })
	w.reconcile(ws)
	w.transfers.set(complete())
	w.backUp(ws)
	w.platform.Down.Store(true)
	for _, c := range []struct {
		after time.Duration
		want  string
	}{{5 * time.Hour, ""}, {8 * time.Hour, condition.ReasonBackupOverdue}} {
		w.ahead.Store(int64(c.after))
		w.reconcile(ws)
		if reasons := w.alarming(); reasons != c.want || len(w.backups()) != 1 {
			t.Errorf("after %v, the alert fires for %q, and there are %d backups", c.after, reasons, len(w.backups()))
		}
	}

	w.platform.Down.Store(false)
	w.reconcile(ws)
	now := complete()
	now.Result.CreatedAt = w.reconciler.Now()
	w.transfers.set(now)
	w.backUp(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionTrue, condition.ReasonBackedUp)

	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = true })
	w.ahead.Store(int64(48 * time.Hour))
	w.reconcile(ws)
	if reasons := w.alarming(); reasons != "" {
		t.Errorf("while nothing can change, the alert fires for %s", reasons)
	}
}

func TestAScheduleThatNeverComesIsWrong(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Backup = &v1alpha1.Backup{Schedule: "0 3 30 2 *"} })
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionFalse, condition.ReasonInvalidSchedule)
}

func TestABackupIsTakenOnRequest(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	w.reconcile(ws)
	for _, of := range []string{"acme", "other"} {
		w.must(w.Client.Create(t.Context(), &v1alpha1.NoteWorkspaceBackup{
			ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: of}, Spec: v1alpha1.NoteWorkspaceBackupSpec{Workspace: of},
		}))
	}
	w.transfers.set(complete())
	w.backUp(ws)
	for _, b := range w.backups() {
		if b.Complete() != (b.Name == "acme") || b.Failed() != (b.Name == "other") {
			t.Errorf("%s: %+v", b.Name, b.Status)
		}
	}
	if last := w.get(ws).Status.Backup; last == nil || last.Archive == "" {
		t.Errorf("the workspace does not know it: %+v", last)
	}
	out, err := w.Kubectl(t, "get", "nwb", "-n", w.namespace)
	if err != nil || !strings.Contains(out, "Complete") || !strings.Contains(out, "1200") {
		t.Errorf("kubectl shows %s, %v", out, err)
	}
}

func TestAWrongScheduleIsNamed(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Backup = &v1alpha1.Backup{Schedule: "0 99 * * *"} })
	w.reconcile(ws)
	w.ready(ws)
	c := w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionFalse, condition.ReasonInvalidSchedule)
	if !strings.Contains(c.Message, "99") {
		t.Errorf("it says %s", c.Message)
	}
}

func restored(ws *v1alpha1.NoteWorkspace) {
	ws.Spec.RestoreFrom = &v1alpha1.RestoreFrom{Archive: "old/20261224T030000Z.zip"}
}

// suspended reports whether the user service keeps people out.
func (w *world) suspended() (is bool) {
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		for _, r := range rows {
			is = r.GetPolicy().GetSuspended()
		}
	})
	return is
}

func TestANewWorkspaceIsFilledBeforePeopleEnter(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", restored, nightly)
	w.reconcile(ws)
	w.notReady(ws, condition.ReasonRestoring)
	if !w.suspended() || len(w.backups()) != 0 {
		t.Error("it is open, or backed up, before it is filled")
	}
	w.transfers.set(transfer.State{Done: true, Failed: true, Message: "there is no such archive"})
	w.reconcile(ws)
	w.notReady(ws, condition.ReasonRestoreFailed)
	w.transfers.set(complete())
	w.reconcile(ws)
	w.ready(ws)
	if task := w.transfers.asked(); task.Kind != transfer.Restore || task.Archive != "old/20261224T030000Z.zip" {
		t.Errorf("the task was %+v", task)
	}
	if w.suspended() || w.secret("acme-owner") != nil || w.get(ws).Status.OwnerSecret != "" {
		t.Error("it is still closed, or names a password that is of no use")
	}
	w.transfers.set(transfer.State{Done: true, Failed: true})
	w.reconcile(ws)
	w.ready(ws) // and is not filled again
}

func TestASecondCopyWithTheSameNameDoesNotOpenTheFirst(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	w.transfers.set(complete())
	var ws *v1alpha1.NoteWorkspace
	applyCopy := func(id string) {
		if ws != nil {
			w.must(w.Client.Delete(t.Context(), ws))
		}
		ws = w.apply("drill", restored, func(ws *v1alpha1.NoteWorkspace) {
			metav1.SetMetaDataAnnotation(&ws.ObjectMeta, record.CopyAnnotation, id)
		})
		w.reconcile(ws)
	}
	applyCopy("first")
	w.ready(ws)

	applyCopy("second")
	c := w.notReady(ws, condition.ReasonRestoreFailed)
	if !strings.Contains(c.Message, "retained data") || !w.suspended() {
		t.Errorf("it is closed: %v, and says %s", w.suspended(), c.Message)
	}

	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.DeletionPolicy = v1alpha1.DeletionDelete })
	w.reconcile(ws)
	w.must(w.Client.Delete(t.Context(), ws))
	w.reconcile(ws)
	if !w.gone(ws) || w.records() != 1 {
		t.Fatalf("after the deletion of the refused copy, there are %d records", w.records())
	}

	ws = nil
	applyCopy("first") // the same object, such as from a backup of the cluster
	w.ready(ws)
}

func TestAWorkspaceWithDataIsNotFilled(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", restored)
	w.transfers.set(transfer.State{Done: true})
	w.reconcile(ws)
	w.ready(ws)
	w.condition(ws, v1alpha1.ConditionRestored, metav1.ConditionTrue, condition.ReasonNotRestored)
	if w.secret("acme-owner") == nil {
		t.Error("the owner's password is gone")
	}
}

func TestAWorkspaceStaysClosedIfItsRestoreWentWrong(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", restored)
	w.transfers.set(transfer.State{Done: true, Failed: true, Message: "the restored workspace differs"})
	w.reconcile(ws)
	w.transfers.set(transfer.State{Done: true}) // the next attempt finds other data
	w.reconcile(ws)
	c := w.notReady(ws, condition.ReasonRestoreFailed)
	if !strings.Contains(c.Message, "remove spec.restoreFrom") || !w.suspended() {
		t.Errorf("it says %s", c.Message)
	}
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.RestoreFrom = nil })
	w.reconcile(ws)
	w.ready(ws)
	if w.suspended() {
		t.Error("it is still closed")
	}
}

func TestDataIsDeletedOnlyAfterALastBackup(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.DeletionPolicy = v1alpha1.DeletionBackUpAndDelete })
	w.reconcile(ws)
	w.ready(ws)
	w.must(w.Client.Delete(t.Context(), ws))
	w.transfers.set(transfer.State{Done: true, Failed: true, Message: "the volume is full"})
	w.ahead.Store(int64(time.Hour)) // longer than a deletion that keeps the data waits
	w.reconcile(ws)
	if c := w.notReady(ws, condition.ReasonDeletionBlocked); !strings.Contains(c.Message, "the volume is full") {
		t.Errorf("it says %s", c.Message)
	}
	if !w.suspended() {
		t.Error("people can still write what the backup would miss")
	}
	w.transfers.set(complete())
	w.reconcile(ws)
	w.transfers.set(transfer.State{Done: true, Failed: true, Message: "the Job is gone"})
	w.reconcile(ws)
	if !w.gone(ws) || !w.heard(condition.ReasonLastBackup) {
		t.Error("it is still there, or nobody was told about the archive")
	}
	if archive := w.transfers.asked().Archive; !strings.HasSuffix(archive, "Z-last.zip") {
		t.Errorf("the backups of a later workspace with this name would delete %s", archive)
	}
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		if len(rows) > 0 {
			t.Error("its data is still there")
		}
	})
}

func TestRestoredBackupObjectsDoNotRunAgain(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	now := time.Now()
	m.reconciler.Now = func() time.Time { return now }
	if first, second := m.backUpNow(), m.backUpNow(); first == second {
		t.Errorf("two backups of one second are both %s", first)
	}
	released := v1alpha1.NoteWorkspaceBackup{Spec: v1alpha1.NoteWorkspaceBackupSpec{Workspace: "acme"}}
	released.Namespace, released.Name = m.namespace, "acme-20260101-0300"
	released.Labels = map[string]string{"noteworks.dev/scheduled": "true"}
	for _, b := range append(m.backups(), released) {
		m.must(client.IgnoreNotFound(m.Client.Delete(t.Context(), &b)))
		b.ResourceVersion, b.UID = "", ""
		m.must(m.Client.Create(t.Context(), &b))
	}
	m.backUp(m.ws)
	for _, b := range m.backups() {
		if b.Name != released.Name && (!b.Complete() || m.storage.index(b.Status.Archive) < 0) {
			t.Errorf("%s has %+v", b.Name, b.Status)
		}
	}
	if len(m.storage.archives) != 2 {
		t.Errorf("the archives are %v", m.storage.archives)
	}
}

func TestAnEventSaysThatAnArchiveIsHeld(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.backUpNow()
	m.storage.archives[0].Notes = 10
	m.backUpNow()
	if list := m.get(m.ws).Status.Archives.Items; list[1].HeldUntil == nil || !m.heard(condition.EventArchiveHeld) {
		t.Errorf("there is no event, or the status has %+v", list)
	}
}

func TestAnAnnotationCannotSendABackupToAnotherFolder(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", nightly)
	w.reconcile(ws)
	b := w.backups()[0]
	b.Annotations = map[string]string{"noteworks.dev/run": `{"status":{"archive":"../x/acme/20261224T030000Z.zip"}}`}
	w.must(w.Client.Update(t.Context(), &b))
	w.backUp(ws)
	if archive := w.transfers.asked().Archive; !strings.HasPrefix(archive, "acme/2") {
		t.Errorf("it goes to %s", archive)
	}
}
