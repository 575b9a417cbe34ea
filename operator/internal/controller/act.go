package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/registration"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/workflow"
)

// outcome is what a reconcile has done. Conditions that do not apply are zero.
type outcome struct {
	// status is the new one, without its conditions.
	status                                 v1alpha1.NoteWorkspaceStatus
	registered, restored, routed, backedUp metav1.Condition
	// waiting is the condition Ready of a deletion that has not ended.
	waiting  metav1.Condition
	progress workflow.Progress
	// frozen means that a database refuses writes, and listing that a Job lists the archives.
	frozen, listing bool
}

func (done *outcome) dataMissing() bool { return done.registered.Reason == condition.ReasonDataMissing }

// unchanged returns the outcome of the last reconcile.
func unchanged(o *observation) outcome {
	ws := o.Workspace
	return outcome{
		status: *ws.Status.DeepCopy(), restored: workflow.Restored(o.Facts),
		registered: cmp.Or(o.unreached, condition.Of(ws, v1alpha1.ConditionRegistered)),
		routed:     condition.Of(ws, v1alpha1.ConditionRouted), backedUp: condition.Of(ws, v1alpha1.ConditionBackedUp),
	}
}

// act carries the plan out. again means that it has changed the facts, and that the rest needs another plan.
func (r *Reconciler) act(ctx context.Context, o *observation, p plan.Plan, done *outcome) (again bool, err error) {
	switch {
	case p.Claim:
		return true, r.claim(ctx, o)
	case p.Prepare != nil:
		return true, r.prepare(ctx, o, p.Prepare)
	case o.deleted():
		return r.remove(ctx, o, p, done)
	}
	if again, err = r.register(ctx, o, p, done); again || err != nil {
		return again, err
	}
	done.frozen = o.Frozen() && !p.Thaw
	if done.routed, err = r.route(ctx, o, *done); err != nil {
		return false, err
	}
	if again, err = r.runAction(ctx, o, p.Action, done); again || err != nil {
		return again, err
	}
	if err := r.describe(ctx, o, done); err != nil {
		return false, err
	}
	if err := r.listArchives(ctx, o, p.State, done); err != nil {
		return false, err
	}
	return false, r.scheduleBackups(ctx, o, p.Backups, done)
}

// claim takes the record. Before the operator's first one, it orders a survey of the backup storage.
func (r *Reconciler) claim(ctx context.Context, o *observation) error {
	o.Unclaimed = false
	err := r.claims().Take(ctx, o.Workspace, o.Record, o.platform)
	if errors.Is(err, claim.ErrOwned) {
		o.unreached = condition.Taken(o.Workspace, condition.ReasonSlugTaken)
		return nil
	}
	if err != nil {
		shared := r.Sites().In(o.Workspace, v1alpha1.IsolationShared)
		o.unreached, err = shared.Explain(err, o.platform, r.Config.Operator)
		return err
	}
	o.ownsRecord = true
	isFirst, err := r.records().IsEmpty(ctx)
	if err == nil && isFirst {
		err = r.storage().SaveSurvey(ctx, backup.Survey{Began: r.Now()})
	}
	return wrap("order a survey of the backup storage", err)
}

func (r *Reconciler) prepare(ctx context.Context, o *observation, p *plan.Preparation) (err error) {
	o.Unprepared, o.stackRuns = false, p.RunStack
	o.Record.SeeRequest(o.Workspace.Spec.Recover)
	if !o.deleted() { // objects without it, and their namespaces, can be deleted without an operator
		err = r.setFinalizer(ctx, o.Workspace, p.Finalizer)
	}
	if err != nil || !p.ApplyStack || o.unreached.Status != "" {
		return err
	}
	if !p.RunStack && o.Record.Known() && !stack.IsStopped(o.stack.Reason) {
		_ = o.site.Restrict(ctx) // so that it starts closed; stopping it must not wait for that
	}
	o.applied, err = r.applyStack(ctx, o)
	return err
}

func (r *Reconciler) register(ctx context.Context, o *observation, p plan.Plan, done *outcome) (again bool, err error) {
	if !o.Reached {
		done.registered = o.unreached
		return false, nil
	}
	done.registered, err = registration.Registration{
		Facts: &o.Facts, Found: o.found, Applied: o.registered, Site: o.site, Health: o.health,
		Operator: r.Config.Operator, Now: r.Now(),
	}.Run(ctx, p)
	again = err == nil && done.registered.Status == ""
	o.registered = o.registered || again
	return again, err
}

func (r *Reconciler) workflow(o *observation) workflow.Workflow {
	return workflow.Workflow{
		Facts: o.Facts, Site: o.site, Stacks: r.Stacks, Tasks: r.Transfers, Router: r.router(), Live: r.Live,
		Now: r.Now(), ReadOnly: r.Config.Rehearsal,
	}
}

func (r *Reconciler) runAction(
	ctx context.Context, o *observation, action plan.Action, done *outcome,
) (again bool, err error) {
	w := r.workflow(o)
	w.Routed = done.routed
	if !o.Record.Moving() && !o.MoveFailed() {
		o.Record.EndMove()
	}
	switch {
	case (action == plan.Restore || action == plan.BeginMove) && !condition.IsTrue(done.registered):
	case action == plan.FindArchives:
		o.Record.AwaitStorage()
		done.status.Archives, done.registered, err = r.storage().Find(ctx, o.survey, o.Workspace)
		done.listing = done.status.Archives == nil
		if done.registered.Status == "" {
			again, o.Archives = true, done.status.Archives
		}
	case action == plan.SkipRestore:
		done.restored = w.SkipRestore(ctx)
	case action == plan.Restore:
		done.restored, err = r.restore(ctx, o)
		again, o.registered = condition.IsTrue(done.restored), false // to open it
	default:
		done.progress = w.Do(ctx, action)
	}
	if o.Record.IsDedicated() != o.site.Dedicated {
		done.routed = condition.Unknown(condition.ReasonRoutePending, "the route follows the workspace")
	}
	return again, err
}

// restore looks into the folder again, because the storage may have been corrected since the workspace was created.
func (r *Reconciler) restore(ctx context.Context, o *observation) (metav1.Condition, error) {
	if o.MayHaveArchives {
		list, waiting, err := r.storage().Find(ctx, o.survey, o.Workspace)
		if err != nil || waiting.Status != "" {
			return waiting, err
		}
		if folder := plan.FolderOf(list, ""); folder.ShowsEarlierData() {
			const message = "the workspace has archives of its own, so recover from one by its name: "
			return condition.False(condition.ReasonRestoreFailed, message+folder.Message), nil
		}
	}
	return r.workflow(o).Restore(ctx)
}

// route returns the condition Routed. Only hosts that the user service has accepted get a route.
func (r *Reconciler) route(ctx context.Context, o *observation, done outcome) (metav1.Condition, error) {
	keepsAddress := o.Have.GetPolicy().GetUnavailable() && o.Have.GetHost() == o.Workspace.Spec.Host
	if !o.Reached || !condition.IsTrue(done.registered) && !keepsAddress {
		const message = "the route is created as soon as the workspace is registered"
		return cmp.Or(done.routed, condition.False(condition.ReasonWaitingForRegistration, message)), nil
	}
	routed, err := r.router().Ensure(ctx, o.Workspace, o.site.Dedicated, o.platform)
	if o.site.Dedicated && routed.Reason == condition.ReasonRouteByHand && !o.Record.Moving() {
		// A platform that was restored to a time before the move has an open copy, and refuses to forward.
		_ = r.workflow(o).CloseOther(ctx) // the condition has the platform's error
	}
	return routed, err
}

// listArchives lists them when the workspace is new, has moved or was recovered, and when its data is missing.
func (r *Reconciler) listArchives(ctx context.Context, o *observation, state plan.State, done *outcome) error {
	ws, rec, missing := o.Workspace, o.Record, state.IsMissing() && done.dataMissing()
	occasion := rec.WorkspaceID
	switch {
	case missing && rec.DataID == "", o.Restoring() && o.MayHaveArchives: // it has written no archive since Find
		occasion = ""
	case missing:
		occasion = fmt.Sprint(o.Have.GetWorkspaceId(), " ", o.Have.GetCreatedAt().AsTime(), o.Have.GetVersion())
	case state != plan.Present || rec.Moving() || rec.Recovering() || rec.AfterRecovery != "":
		return nil
	}
	list, _, err := r.storage().List(ctx, ws, occasion, missing)
	done.listing = list == nil
	if err != nil || done.listing && !missing { // an earlier list is good enough to show, but not to recover by
		return err
	}
	done.status.Archives = list
	folder := plan.FolderOf(list, rec.DataID)
	isOther := func(a v1alpha1.Archive) bool { return a.Error == "" && a.DataID != rec.DataID }
	hasEarlier := folder.Archive == nil && list != nil && slices.ContainsFunc(list.Items, isOther) ||
		plan.EarlierArchive(ws, list, rec.DataID) != nil
	if missing {
		done.registered.Message += "; " + backup.Advice(ws, folder)
	} else if list != ws.Status.Archives && hasEarlier {
		report.Warning(ctx, condition.EventEarlierArchives, "The backup storage has archives of an earlier workspace "+
			"with this name: kubectl noteworks backups "+ws.Name+" --namespace "+ws.Namespace)
	}
	return nil
}

func (r *Reconciler) scheduleBackups(ctx context.Context, o *observation, allowed bool, done *outcome) error {
	setting := backup.SettingOf(o.Workspace, r.Config.DefaultSchedule)
	if !r.Config.Backups {
		done.backedUp = metav1.Condition{}
		if setting.Cron != "" {
			done.backedUp = condition.False(condition.ReasonBackupBlocked, "the cluster has no NoteWorkspaceBackup: "+
				"install the chart noteworks-crds of this version, and restart the operator")
		}
		return nil
	}
	last := o.Record.ScheduledAt
	if setting.Nightly {
		last = o.Record.NightlyAt
	}
	result, err := backup.Schedule{
		Client: r.Client, Workspace: o.Workspace, Setting: setting, Now: r.Now(), ScheduledAt: last, Paused: !allowed,
	}.Run(ctx)
	if at := result.Last.ScheduledAt; at != nil {
		o.Record.ScheduleBackup(at.UTC(), setting.Nightly)
	}
	done.backedUp = result.BackedUp
	if result.Last != (v1alpha1.LastBackup{}) {
		done.status.Backup = &result.Last
	}
	return err
}
