package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/robfig/cron/v3"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
)

const (
	// labelScheduled marks the NoteWorkspaceBackups that the operator created. Their names have timeInName.
	// Its value is Nightly or "true".
	labelScheduled = "noteworks.dev/scheduled"
	timeInName     = "20060102-1504"
	// overdueAfter is how long after its time a backup that is not complete counts as missing.
	overdueAfter = 6 * time.Hour
	// retryAfter is the longest time until a failed backup is repeated.
	retryAfter = time.Hour
)

// Schedule is the schedule of one workspace at one time.
type Schedule struct {
	Client    client.Client
	Workspace *v1alpha1.NoteWorkspace
	Setting
	Now time.Time
	// ScheduledAt is when the schedule last began a backup; zero if that is not recorded.
	ScheduledAt time.Time
	// Paused means that no backup may begin.
	Paused bool
}

// Result is for the workspace's status. BackedUp is zero without a schedule.
type Result struct {
	BackedUp metav1.Condition
	Last     v1alpha1.LastBackup
}

// Run creates a NoteWorkspaceBackup if one is due, deletes old ones, and reports the newest.
func (s Schedule) Run(ctx context.Context) (r Result, err error) {
	all, err := backupsOf(ctx, s.Client, s.Workspace)
	if err != nil {
		return r, err
	}
	r.Last = s.last(all)
	if err := s.prune(ctx, all); err != nil || s.Cron == "" {
		return r, err
	}
	times, invalid := ParseSchedule(s.Cron)
	if invalid == nil && times.Next(s.Now).IsZero() {
		invalid = errors.New("this day never comes")
	}
	if invalid != nil {
		r.BackedUp = condition.False(condition.ReasonInvalidSchedule, fmt.Sprintf("spec.backup.schedule: %v", invalid))
		return r, nil
	}
	if waiting := s.awaitFirstNight(times); r.Last.ScheduledAt == nil && waiting.Status != "" {
		r.BackedUp = waiting
		return r, nil
	}
	var newest *v1alpha1.NoteWorkspaceBackup
	if len(all) > 0 {
		newest = all[0]
	}
	before := condition.Of(s.Workspace, v1alpha1.ConditionBackedUp)
	if r.Last.ScheduledAt == nil || before.Reason == condition.ReasonInvalidSchedule { // it was about another schedule
		before = metav1.Condition{}
	}
	if s.isDue(times, newest, r.Last.ScheduledAt) {
		newest, err = s.create(ctx)
		if condition.IsRefusal(err) {
			r.BackedUp = condition.False(condition.ReasonBackupBlocked, err.Error())
			return r, nil
		}
		if err != nil {
			return r, fmt.Errorf("create a backup: %w", err)
		}
		r.Last.ScheduledAt = new(metav1.NewTime(s.Now).Rfc3339Copy())
	}
	r.BackedUp = s.withAge(s.conditionOf(newest, before), times, r.Last.Time)
	return r, nil
}

// backupsOf returns the workspace's backups, the newest first.
func backupsOf(
	ctx context.Context, c client.Reader, ws *v1alpha1.NoteWorkspace,
) (all []*v1alpha1.NoteWorkspaceBackup, _ error) {
	var list v1alpha1.NoteWorkspaceBackupList
	if err := c.List(ctx, &list, client.InNamespace(ws.Namespace)); err != nil {
		return nil, fmt.Errorf("list backups: %w", err)
	}
	for i := range list.Items {
		if list.Items[i].Spec.Workspace == ws.Name {
			all = append(all, &list.Items[i])
		}
	}
	slices.SortFunc(all, func(a, b *v1alpha1.NoteWorkspaceBackup) int {
		return cmp.Or(timeOf(b).Compare(timeOf(a).Time), cmp.Compare(b.Name, a.Name))
	})
	return all, nil
}

// timeOf returns when b ran, or else when it was created. Waiting backups do not run in their order.
func timeOf(b *v1alpha1.NoteWorkspaceBackup) metav1.Time {
	if b.Status.Time != nil {
		return *b.Status.Time
	}
	return b.CreationTimestamp
}

// last returns status.backup.
func (s Schedule) last(all []*v1alpha1.NoteWorkspaceBackup) (last v1alpha1.LastBackup) {
	if s.Workspace.Status.Backup != nil {
		last = *s.Workspace.Status.Backup
	}
	last.ScheduledAt = nil
	bySetSchedule := func(b *v1alpha1.NoteWorkspaceBackup) bool { return isScheduled(b) && !isNightly(b) }
	if !s.ScheduledAt.IsZero() {
		last.ScheduledAt = new(metav1.NewTime(s.ScheduledAt))
	} else if i := slices.IndexFunc(all, bySetSchedule); i >= 0 && !s.Nightly { // records of release 0.5.0 lack it
		last.ScheduledAt = new(timeOf(all[i]))
	}
	if i := slices.IndexFunc(all, (*v1alpha1.NoteWorkspaceBackup).Complete); i >= 0 {
		last.Archive, last.Bytes, last.Time = all[i].Status.Archive, all[i].Status.Bytes, all[i].Status.Time
	}
	return last
}

func isScheduled(b *v1alpha1.NoteWorkspaceBackup) bool { return b.Labels[labelScheduled] != "" }

// isDue reports whether the schedule asks for a backup now. Those that were missed count as one.
func (s Schedule) isDue(times cron.Schedule, newest *v1alpha1.NoteWorkspaceBackup, last *metav1.Time) bool {
	switch {
	case s.Paused, newest != nil && !newest.Complete() && !newest.Failed():
		return false
	case last == nil, newest != nil && newest.Failed() && s.Now.Sub(last.Time) >= retryAfter:
		return true
	}
	return !times.Next(last.UTC()).After(s.Now)
}

// create names the backup by the time, so that it exists once if the status could not be written.
func (s Schedule) create(ctx context.Context) (*v1alpha1.NoteWorkspaceBackup, error) {
	b := &v1alpha1.NoteWorkspaceBackup{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: s.Workspace.Namespace, Name: s.Workspace.Name + "-" + s.Now.UTC().Format(timeInName),
			Labels: map[string]string{labelScheduled: "true", stack.ManagedByLabel: stack.FieldOwner},
		},
		Spec: v1alpha1.NoteWorkspaceBackupSpec{Workspace: s.Workspace.Name},
	}
	if s.Nightly {
		b.Name += "-" + Nightly
		b.Labels[labelScheduled] = Nightly
	}
	err := s.Client.Create(report.Changing(ctx), b)
	if apierrors.IsAlreadyExists(err) {
		err = s.Client.Get(ctx, client.ObjectKeyFromObject(b), b)
	}
	return b, err
}

// prune deletes the objects beyond keep, and scheduled ones that failed before another. It touches no archive.
// An object whose name somebody has chosen stays: it may be in Git, and the next sync would run it again.
func (s Schedule) prune(ctx context.Context, all []*v1alpha1.NoteWorkspaceBackup) error {
	complete := map[bool]int32{} // nightly backups are counted apart
	for i, b := range all {
		if b.Complete() {
			complete[isNightly(b)]++
		}
		isOurs := isScheduled(b) || b.GenerateName != ""
		old := isOurs && b.Complete() && complete[isNightly(b)] > keepOf(s.Workspace, b)
		if !old && (i == 0 || !b.Failed() || !isScheduled(b)) {
			continue
		}
		err := s.Client.Delete(report.Changing(ctx), b, client.Preconditions{UID: &b.UID})
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete an old backup: %w", err)
		}
	}
	return nil
}

// conditionOf reports the newest backup, which may be nil. One that runs leaves the last condition until it takes too
// long.
func (s Schedule) conditionOf(b *v1alpha1.NoteWorkspaceBackup, last metav1.Condition) metav1.Condition {
	if b == nil {
		const message = "the first backup begins as soon as the workspace is ready"
		return cmp.Or(last, condition.Unknown(condition.ReasonBackupRunning, message))
	}
	c := cmp.Or(meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ConditionComplete), &metav1.Condition{})
	switch {
	case c.Reason == v1alpha1.BackupBlocked:
		return condition.False(condition.ReasonBackupBlocked, c.Message)
	case b.Complete():
		return condition.True(condition.ReasonBackedUp, fmt.Sprintf("the archive %s has everything until %s",
			b.Status.Archive, b.Status.Time.UTC().Format(time.RFC3339)))
	case b.Failed():
		return condition.False(condition.ReasonBackupFailed, b.Name+" has failed: "+c.Message)
	case s.Now.Sub(b.CreationTimestamp.Time) > overdueAfter:
		return condition.False(condition.ReasonBackupOverdue,
			fmt.Sprintf("%s has not ended after %s: %s", b.Name, overdueAfter, c.Message))
	case last.Status == "" || last.Status == metav1.ConditionUnknown:
		return condition.Unknown(condition.ReasonBackupRunning, "the first backup runs: "+b.Name)
	}
	last.ObservedGeneration = s.Workspace.Generation
	return last
}

// withAge reports a last good backup that is too old, whatever keeps the next one from coming. Nothing
// changes in a suspended workspace.
func (s Schedule) withAge(c metav1.Condition, times cron.Schedule, last *metav1.Time) metav1.Condition {
	if last == nil || s.Workspace.Spec.Suspended || c.Status == metav1.ConditionFalse {
		return c
	}
	due := times.Next(last.UTC())
	if s.Now.Sub(due) <= overdueAfter {
		return c
	}
	return condition.False(condition.ReasonBackupOverdue, fmt.Sprintf(
		"the last backup is of %s, and the next one was due at %s",
		last.UTC().Format(time.RFC3339), due.Format(time.RFC3339)))
}

// WorkspaceOf lets a workspace look at its backups when one changes.
func WorkspaceOf(_ context.Context, o client.Object) []reconcile.Request {
	b, ok := o.(*v1alpha1.NoteWorkspaceBackup)
	if !ok {
		return nil
	}
	return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.Workspace}}}
}
