package controller

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/workflow"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// describe fills the status from the record and the user service's workspace. One that is not registered keeps the
// URL of its last registration, because the one that its spec asks for can belong to another.
func (r *Reconciler) describe(ctx context.Context, o *observation, done *outcome) (err error) {
	status := &done.status
	status.BackupSchedule = backup.SettingOf(o.Workspace, r.Config.DefaultSchedule).Cron
	status.BackupsInCluster = strings.HasPrefix(r.Config.BackupStore, "file:") &&
		o.Workspace.Spec.Backup.BucketOrNil() == nil
	if o.Reached {
		status.WorkspaceID, status.DataID = o.Record.WorkspaceID, o.Record.DataID
		status.RecoveredFrom = o.Record.RecoveredFrom
	}
	status.StackVersion = cmp.Or(o.applied.Version, status.StackVersion)
	if !o.Record.IsDedicated() {
		status.StackVersion = ""
	}
	if !o.Reached || !condition.IsTrue(done.registered) {
		return nil
	}
	status.URL = r.Config.url(o.Workspace)
	status.OwnerEmail = o.Have.GetOwnerEmail()
	status.SignUp = site.SignUpOf(o.Have.GetPolicy())
	status.Usage = usageOf(o.Have.GetUsage(), status.Usage)
	if !condition.IsTrue(condition.Of(o.Workspace, v1alpha1.ConditionReady)) {
		status.OwnerSecret, err = o.site.OwnerSecret(ctx)
	}
	return err
}

// usageOf converts the usage. While the user service has no numbers about notes, it keeps the last
// ones.
func usageOf(u *workspacev1.Usage, before *v1alpha1.Usage) *v1alpha1.Usage {
	now := &v1alpha1.Usage{Members: u.GetMembers(), Notes: u.GetNotes(), Bytes: u.GetBytes()}
	if u.GetAsOf() == nil && before != nil {
		now.Notes, now.Bytes = before.Notes, before.Bytes
	}
	return now
}

// ready is the one place that decides the condition Ready: an outage, or else the first part that is not true.
func (o *observation) ready(done outcome, now time.Time) metav1.Condition {
	if o.Workspace.Spec.Suspended && !o.Record.Recovering() && o.Reached && condition.IsTrue(done.registered) {
		return condition.False(condition.ReasonSuspended,
			"the workspace is closed and its data is kept; set spec.suspended to false to resume")
	}
	recovered, moved := workflow.Recovered(o.Facts, done.progress), workflow.Moved(o.Facts, done.progress)
	parts := []metav1.Condition{o.stack, done.registered, recovered, done.restored, moved, done.routed}
	stalled := func(c metav1.Condition) bool { return condition.IsStalled(c.Reason) && c.Reason != stack.PodsFailing }
	switch {
	case o.Reached && o.Record.Recovering() && o.Have != nil:
		return recovered
	case done.dataMissing():
		return done.registered
	case !slices.ContainsFunc(parts, stalled): // an outage is the cause of all that waits
		parts = slices.Insert(parts, 0, o.outage(done.routed, now))
	}
	for _, c := range parts {
		if c.Status != "" && !condition.IsTrue(c) {
			return c
		}
	}
	if done.frozen {
		return condition.False(condition.ReasonMoveCancelling, "writes resume in a moment")
	}
	message := "people can use the workspace at " + done.status.URL
	if done.routed.Reason == condition.ReasonRouteByHand {
		message += "; but " + done.routed.Message
	}
	for _, why := range o.unapplied(done) {
		message += "; " + why
	}
	if earlier := plan.EarlierArchive(o.Workspace, done.status.Archives, o.Record.DataID); earlier != nil {
		message += "; but " + backup.EarlierArchiveAdvice(o.Workspace, earlier)
	}
	if paused := o.health.LiveUpdatesPaused(); paused != "" {
		message += "; but " + paused
	}
	return condition.True(condition.ReasonReady, message)
}

// outage returns the condition Ready during an outage that keeps people out, or the zero value.
func (o *observation) outage(routed metav1.Condition, now time.Time) metav1.Condition {
	if down := o.health.Blocking(); down != "" && !o.site.Dedicated {
		return condition.False(condition.ReasonPlatformUnavailable, down)
	}
	var forwarding metav1.Condition
	if down := o.platform.About(outage.Gateway); down != "" && routed.Reason == condition.ReasonRoutedByPlatform {
		forwarding = condition.False(condition.ReasonPlatformUnavailable,
			"in the platform, which forwards to this workspace, "+down)
	}
	return cmp.Or(o.health.StackOutage(o.Workspace, o.stack, now), forwarding)
}

// writeStatus writes the status if it has changed.
func (r *Reconciler) writeStatus(ctx context.Context, o *observation, done outcome, ready metav1.Condition) error {
	ws := o.Workspace
	next := ws.DeepCopy()
	next.Status = done.status
	next.Status.ObservedGeneration = ws.Generation
	next.Status.Isolation = o.Record.Isolation
	next.Status.Rehearsal = r.Config.Rehearsal
	if r.Config.Rehearsal && condition.IsTrue(ready) {
		ready.Message = "this is a rehearsal, without new backups, mail, push messages or webhooks; " + ready.Message
	}
	next.Status.Move = nil
	if m := o.Record.Move; m != nil {
		next.Status.Move = &m.Move
	}
	o.setConditions(&next.Status.Conditions, done, ready, r.Now())
	same := equality.Semantic.DeepEqual(ws.Status, next.Status)
	if id := o.report.TraceID(); id != "" && (!same || condition.IsTrue(done.registered)) {
		next.Status.LastTraceID = id // but the same rejection as before is no change
	}
	if same && next.Status.LastTraceID == ws.Status.LastTraceID {
		return nil
	}
	if err := r.Client.Status().Patch(ctx, next, lockedTo(ws)); err != nil {
		return wrap("write the status", vanished(err))
	}
	announce(ctx, condition.Of(ws, v1alpha1.ConditionReady), ready)
	return nil
}

func (o *observation) setConditions(all *[]metav1.Condition, done outcome, ready metav1.Condition, now time.Time) {
	set := func(conditionType string, c metav1.Condition) {
		if c.Status == "" {
			meta.RemoveStatusCondition(all, conditionType)
			return
		}
		c.Type = conditionType
		c.ObservedGeneration = cmp.Or(c.ObservedGeneration, o.Workspace.Generation)
		c.LastTransitionTime = metav1.NewTime(now).Rfc3339Copy() // only if the status changes
		meta.SetStatusCondition(all, c)
	}
	var degraded, stalled, reconciling, onHold metav1.Condition
	if o.Paused() {
		onHold = condition.True(condition.ReasonPaused, pausedMessage)
	}
	if paused := o.health.LiveUpdatesPaused(); paused != "" && !o.deleted() {
		degraded = condition.True(condition.ReasonLiveUpdatesPaused, paused)
	}
	if condition.IsStalled(ready.Reason) {
		stalled = condition.True(ready.Reason, ready.Message)
	} else if !condition.IsTrue(ready) && ready.Reason != condition.ReasonSuspended {
		reconciling = condition.True(ready.Reason, ready.Message)
	}
	unchecked := condition.Unknown(condition.ReasonDeleting, "not checked before the deletion")
	ready.ObservedGeneration = o.Workspace.Generation
	set(v1alpha1.ConditionReady, ready)
	set(v1alpha1.ConditionStackReady, cmp.Or(o.stack, unchecked))
	set(v1alpha1.ConditionRegistered, cmp.Or(done.registered, unchecked))
	set(v1alpha1.ConditionRouted, cmp.Or(done.routed, unchecked))
	set(v1alpha1.ConditionRestored, done.restored)
	set(v1alpha1.ConditionRecovered, workflow.Recovered(o.Facts, done.progress))
	set(v1alpha1.ConditionBackedUp, done.backedUp)
	set(v1alpha1.ConditionDegraded, degraded)
	set(v1alpha1.ConditionPaused, onHold)
	set(v1alpha1.ConditionStalled, stalled)
	set(v1alpha1.ConditionReconciling, reconciling)
}

// announce records an event and a log line when Ready has changed.
func announce(ctx context.Context, was, ready metav1.Condition) {
	if was.Status == ready.Status && was.Reason == ready.Reason {
		return
	}
	if condition.IsExpected(ready.Reason) {
		report.Event(ctx, ready.Reason, ready.Message)
	} else {
		report.Warning(ctx, ready.Reason, ready.Message)
	}
	report.Log(ctx).InfoContext(report.Changing(ctx), "workspace is "+ready.Reason, "message", ready.Message)
}

// lockedTo returns a patch of the changes to from. The API server rejects it if the object has
// changed since it was read.
func lockedTo(from client.Object) client.Patch {
	return client.MergeFromWithOptions(from, client.MergeFromWithOptimisticLock{})
}
