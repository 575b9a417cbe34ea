package controller_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/route"
)

func TestANewWorkspaceIsBackedUpWithoutASchedule(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	w.reconciler.Config.DefaultSchedule = backup.Nightly
	off := w.apply("off", func(ws *v1alpha1.NoteWorkspace) {
		ws.Spec.Slug, ws.Spec.Backup = ws.Spec.Slug+"-off", &v1alpha1.Backup{}
	})
	ws := w.apply("acme")
	for day := range 5 {
		w.ahead.Store(int64(time.Duration(day) * 24 * time.Hour))
		written := complete()
		written.Result.CreatedAt = w.reconciler.Now()
		w.transfers.set(written)
		w.reconcile(off)
		w.ready(off)
		w.reconcile(ws)
		w.backUp(ws)
		w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionTrue, condition.ReasonBackedUp)
	}
	if task := w.transfers.asked(); task.Keep != 3 || !strings.HasSuffix(task.Archive, "Z-nightly.zip") {
		t.Errorf("the task was %+v", task)
	}
	all := w.backups()
	if len(all) != 3 || w.get(off).Status.Backup != nil {
		t.Errorf("%d backups are left, and an empty schedule has %+v", len(all), w.get(off).Status.Backup)
	}
}

func TestAFirstBackupThatIsSeenBeforeTheWorkspacesStatusIsNotBlocked(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", nightly)
	w.reconcile(ws)
	unwritten := w.get(ws)
	unwritten.Status = v1alpha1.NoteWorkspaceStatus{}
	w.must(w.Client.Status().Update(w.Context(), unwritten))
	w.backUp(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionUnknown, condition.ReasonBackupRunning)
}

func TestAScheduleThatReplacesTheNightlyBackupBeginsAtOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	w.reconciler.Config.DefaultSchedule = backup.Nightly
	ws := w.apply("acme")
	w.reconcile(ws)
	w.transfers.set(complete())
	w.backUp(ws)
	w.change(ws, nightly)
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionUnknown, condition.ReasonBackupRunning)
	w.backUp(ws)
	if task := w.transfers.asked(); task.Keep != 2 || len(w.backups()) != 2 {
		t.Errorf("there are %d backups after the task %+v", len(w.backups()), task)
	}
}

func TestAnExistingWorkspaceGetsItsFirstNightlyBackupAtItsTime(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	w.reconcile(ws)
	w.reconciler.Config.DefaultSchedule = backup.Nightly
	times, err := backup.ParseSchedule(backup.SettingOf(ws, backup.Nightly).Cron)
	w.must(err)
	night := times.Next(time.Now().UTC().Add(24 * time.Hour))
	for _, early := range []time.Duration{12 * time.Hour, time.Hour} {
		w.ahead.Store(int64(time.Until(night) - early))
		w.reconcile(ws)
		c := w.condition(ws, v1alpha1.ConditionBackedUp, metav1.ConditionUnknown, condition.ReasonBackupRunning)
		if len(w.backups()) > 0 || !strings.Contains(c.Message, night.Format(time.RFC3339)) {
			t.Fatalf("%s before its time, it has %d backups: %s", early, len(w.backups()), c.Message)
		}
	}
	w.ahead.Store(int64(time.Until(night) + 9*time.Hour)) // the cluster was off at night
	w.reconcile(ws)
	if n := len(w.backups()); n != 1 {
		t.Errorf("after its time, it has %d backups", n)
	}
}
