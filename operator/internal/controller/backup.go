package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/robfig/cron/v3"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/transfer"
)

const (
	// labelScheduled marks the NoteWorkspaceBackups that the operator created.
	labelScheduled = "noteworks.dev/scheduled"
	// backupTimeout is how long after its time a backup that is not complete counts as missing.
	backupTimeout = 6 * time.Hour
	// backupRetry is the longest time until a failed backup is repeated.
	backupRetry = time.Hour
)

// backup creates a NoteWorkspaceBackup when the schedule says so, reports the newest one, and deletes
// those whose archives are gone.
func (r *Reconciler) backup(ctx context.Context, w *work) error {
	if !r.Config.Backups {
		if w.ws.Spec.Backup != nil {
			w.backedUp = w.no(ReasonBackupBlocked, "the cluster has no NoteWorkspaceBackup: install the chart noteworks-crds of this version, and restart the operator")
		}
		return nil
	}
	all, err := r.backupsOf(ctx, w)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(all, (*v1alpha1.NoteWorkspaceBackup).Complete); i >= 0 {
		last := v1alpha1.LastBackup{}
		if w.found.Backup != nil {
			last = *w.found.Backup
		}
		last.Archive, last.Bytes, last.Time = all[i].Status.Archive, all[i].Status.Bytes, all[i].Status.Time
		w.found.Backup = &last
	}
	if err := r.prune(ctx, w, all); err != nil || w.ws.Spec.Backup == nil {
		return err
	}
	schedule, err := cron.ParseStandard(w.ws.Spec.Backup.Schedule)
	if err == nil && schedule.Next(r.Now()).IsZero() {
		err = errors.New("this day never comes")
	}
	if err != nil {
		w.backedUp = w.no(ReasonInvalidSchedule, fmt.Sprintf("spec.backup.schedule: %v", err))
		return nil
	}
	if r.isDue(w, schedule, all) {
		made, err := r.schedule(ctx, w)
		if refusal(err) {
			w.backedUp = w.no(ReasonBackupBlocked, err.Error())
			return nil
		}
		if err != nil {
			return err
		}
		all = append([]*v1alpha1.NoteWorkspaceBackup{made}, all...)
	}
	r.judge(w, all)
	r.judgeAge(w, schedule)
	return nil
}

// backupsOf returns the workspace's backups, the newest first.
func (r *Reconciler) backupsOf(ctx context.Context, w *work) ([]*v1alpha1.NoteWorkspaceBackup, error) {
	var list v1alpha1.NoteWorkspaceBackupList
	if err := r.Client.List(ctx, &list, client.InNamespace(w.ws.Namespace)); err != nil {
		return nil, wrap("list backups", err)
	}
	var all []*v1alpha1.NoteWorkspaceBackup
	for i := range list.Items {
		if list.Items[i].Spec.Workspace == w.ws.Name {
			all = append(all, &list.Items[i])
		}
	}
	slices.SortFunc(all, func(a, b *v1alpha1.NoteWorkspaceBackup) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(b.Name, a.Name))
	})
	return all, nil
}

// isDue reports whether the schedule asks for a backup now. Those that were missed count as one.
func (r *Reconciler) isDue(w *work, schedule cron.Schedule, all []*v1alpha1.NoteWorkspaceBackup) bool {
	if !w.registered.is() || w.isFilling() || w.ws.Spec.Suspended || w.found.Move.IsRunning() {
		return false // nothing can be read, nothing changes, or the move writes an archive
	}
	if len(all) > 0 && !all[0].Complete() && !all[0].Failed() {
		return false
	}
	if w.found.Backup == nil || w.found.Backup.ScheduledAt == nil {
		return true
	}
	last := w.found.Backup.ScheduledAt.Time
	next := schedule.Next(last.UTC())
	if again := last.Add(backupRetry); len(all) > 0 && all[0].Failed() && again.Before(next) {
		next = again
	}
	return !next.After(r.Now())
}

// schedule creates a backup. Its name tells the time, so that it exists once if the status could not be
// written.
func (r *Reconciler) schedule(ctx context.Context, w *work) (*v1alpha1.NoteWorkspaceBackup, error) {
	now := metav1.NewTime(r.Now()).Rfc3339Copy()
	b := &v1alpha1.NoteWorkspaceBackup{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: w.ws.Namespace, Name: w.ws.Name + "-" + now.UTC().Format("20060102-1504"),
			Labels: map[string]string{labelScheduled: "true", labelManagedBy: managedBy},
		},
		Spec: v1alpha1.NoteWorkspaceBackupSpec{Workspace: w.ws.Name},
	}
	if err := r.Client.Create(w.changing(ctx), b); err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, wrap("create a backup", err)
	}
	if w.found.Backup == nil {
		w.found.Backup = &v1alpha1.LastBackup{}
	}
	w.found.Backup.ScheduledAt = &now
	return b, nil
}

// prune deletes the backups whose archives the last one has replaced, and scheduled ones that failed
// before another.
func (r *Reconciler) prune(ctx context.Context, w *work, all []*v1alpha1.NoteWorkspaceBackup) error {
	complete := int32(0)
	for i, b := range all {
		if b.Complete() {
			complete++
		}
		old := b.Complete() && complete > w.ws.Spec.Backup.KeepOrDefault()
		if !old && (i == 0 || !b.Failed() || b.Labels[labelScheduled] == "") {
			continue
		}
		if err := r.Client.Delete(w.changing(ctx), b, client.Preconditions{UID: &b.UID}); client.IgnoreNotFound(err) != nil {
			return wrap("delete an old backup", err)
		}
	}
	return nil
}

// judge reports the newest backup. One that is not complete yet changes nothing until it takes too long.
func (r *Reconciler) judge(w *work, all []*v1alpha1.NoteWorkspaceBackup) {
	if len(all) == 0 {
		if w.backedUp.status == "" {
			w.backedUp = w.unknown(ReasonBackupRunning, "the first backup begins as soon as the workspace is ready")
		}
		return
	}
	b := all[0]
	said := ""
	if c := meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ConditionComplete); c != nil {
		said = c.Message
		if c.Reason == v1alpha1.BackupBlocked {
			w.backedUp = w.no(ReasonBackupBlocked, said)
			return
		}
	}
	switch {
	case b.Complete():
		w.backedUp = w.yes(ReasonBackedUp, fmt.Sprintf("the archive %s has everything until %s", b.Status.Archive, b.Status.Time.UTC().Format(time.RFC3339)))
	case b.Failed():
		w.backedUp = w.no(ReasonBackupFailed, fmt.Sprintf("%s has failed: %s", b.Name, said))
	case r.Now().Sub(b.CreationTimestamp.Time) > backupTimeout:
		w.backedUp = w.no(ReasonBackupOverdue, fmt.Sprintf("%s has not ended after %s: %s", b.Name, backupTimeout, said))
	case w.backedUp.status == "" || w.backedUp.status == metav1.ConditionUnknown:
		w.backedUp = w.unknown(ReasonBackupRunning, "the first backup runs: "+b.Name)
	}
	w.backedUp.generation = w.ws.Generation
}

// judgeAge reports a last good backup that is too old, whatever keeps the next one from coming. Nothing
// changes in a suspended workspace.
func (r *Reconciler) judgeAge(w *work, schedule cron.Schedule) {
	last := w.found.Backup
	if last == nil || last.Time == nil || w.ws.Spec.Suspended || w.backedUp.status == metav1.ConditionFalse {
		return
	}
	if due := schedule.Next(last.Time.UTC()); r.Now().Sub(due) > backupTimeout {
		w.backedUp = w.no(ReasonBackupOverdue, fmt.Sprintf("the last backup is of %s, and the next one was due at %s",
			last.Time.UTC().Format(time.RFC3339), due.Format(time.RFC3339)))
	}
}

// workspaceOfBackup lets a workspace look at its backups when one changes.
func workspaceOfBackup(_ context.Context, o client.Object) []reconcile.Request {
	b, ok := o.(*v1alpha1.NoteWorkspaceBackup)
	if !ok {
		return nil
	}
	return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.Workspace}}}
}

// backUpLast backs the workspace up before its data is deleted. Nobody can enter it meanwhile.
func (r *Reconciler) backUpLast(ctx context.Context, w *work) error {
	if w.ws.Spec.DeletionPolicy != v1alpha1.DeletionBackUpAndDelete || w.found.WorkspaceID == "" || w.backedUp.reason == ReasonLastBackup {
		return nil
	}
	held := &blocked{reason: ReasonDeletionBlocked, left: "all data, because there is no last backup: kubectl get pvc, and the platform's databases"}
	if err := r.register(ctx, w); err != nil {
		return err
	}
	if !w.registered.is() {
		held.by = "the last backup needs the workspace's services: " + w.registered.message
		return held
	}
	task := r.taskFor(w, "last")
	task.Archive, task.Bucket = transfer.LastArchiveName(w.ws), w.ws.Spec.Backup.BucketOrNil()
	state, err := r.Transfers.Run(ctx, task)
	switch {
	case err != nil:
		return wrap("the last backup", err)
	case state.Blocked || state.Failed:
		held.by = "there is no last backup: " + state.Message
		return held
	case !state.Done:
		held.reason, held.by = ReasonDeleting, "the last backup is being written: "+state.Message
		return held
	}
	w.backedUp = w.yes(ReasonLastBackup, fmt.Sprintf("the archive %s has everything", task.Archive))
	r.event(w, corev1.EventTypeNormal, ReasonLastBackup, fmt.Sprintf("The archive %s has everything. A new NoteWorkspace in this namespace can restore it.", task.Archive))
	// The status has to remember it, because the Job is deleted some minutes later.
	held.reason, held.by = ReasonDeleting, "the last backup is complete"
	return held
}
