package controller

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/stack"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// observation is what a reconcile finds before it decides.
type observation struct {
	plan.Facts
	// ownsRecord means that this reconcile saves the record.
	ownsRecord bool
	// refusal is zero if the operator may work in the workspace's namespace.
	refusal metav1.Condition
	// observed means that the stack has been asked, and registered that it has got the spec since.
	observed, registered bool
	site                 site.Site              // the recorded place
	found                *workspacev1.Workspace // Have, before this reconcile has changed it
	survey               backup.Survey
	// health is that of the workspace's stack.
	health, platform health.Health

	// stack is the condition StackReady.
	stack metav1.Condition
	// applied is the result of applying a dedicated stack, which has pods if stackRuns.
	applied   stack.State
	stackRuns bool
	// unreached is the condition Registered unless Reached. unanswered is the user service's error.
	unreached  metav1.Condition
	unanswered error

	report *report.Reconcile
}

func (r *Reconciler) begin(ws *v1alpha1.NoteWorkspace) *observation {
	return &observation{
		Facts:  plan.Facts{Workspace: ws, Rehearsal: r.Config.Rehearsal},
		stack:  condition.Of(ws, v1alpha1.ConditionStackReady),
		report: &report.Reconcile{Workspace: ws, Began: r.Now(), Tracer: r.Tracer, Events: r.Events, Log: r.Log},
	}
}

func (o *observation) deleted() bool { return o.Workspace.DeletionTimestamp != nil }

// observeRecord reads the record, and finds out whether the workspace can have its address.
func (r *Reconciler) observeRecord(ctx context.Context, o *observation) (err error) {
	ws, maxAge := o.Workspace, health.Interval
	if o.deleted() {
		maxAge = time.Second // somebody is waiting
	}
	if o.platform, err = r.platformHealth(ctx, maxAge); err != nil {
		return err
	}
	if o.Record, err = r.records().Get(ctx, ws.Namespace, ws.SlugOrName()); err != nil {
		return err
	}
	o.report.WorkspaceID, o.report.TraceParent = o.Record.WorkspaceID, o.Record.TraceParent()
	if o.refusal, err = r.refusal(ctx, ws.Namespace); err != nil {
		return err
	}
	var all v1alpha1.NoteWorkspaceList
	err = r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return wrap("list workspaces", err)
	}
	reason := claim.Conflict(ws, o.Record, r.Config.competitors(all.Items), r.Config.BaseDomain)
	if reason != "" && !o.deleted() {
		o.unreached = condition.Taken(ws, reason)
	}
	o.ownsRecord = o.Record.Owner.UID == ws.UID
	o.Unclaimed = !o.ownsRecord && !o.isRefused() && (reason == "" || ws.Status.WorkspaceID != "")
	o.Unprepared = true
	return nil
}

// observe reads what can be known by now, and each part once. It changes nothing.
func (r *Reconciler) observe(ctx context.Context, o *observation) (err error) {
	if o.Unclaimed || o.observed {
		return nil
	}
	if !o.ownsRecord {
		o.Record = &record.Record{Isolation: o.Workspace.RunsIn()} // never saved
	}
	o.site = r.Sites().In(o.Workspace, o.Record.Isolation)
	if o.Unprepared {
		return nil
	}
	o.observed = true
	if err := r.observeStack(ctx, o); err != nil || o.unreached.Status != "" {
		return err
	}
	if err := r.observeData(ctx, o); err != nil || !o.Reached {
		return err
	}
	if exists := o.Have != nil || o.Record.Known(); exists && !o.Restoring() {
		return nil
	}
	o.survey, err = r.storage().Survey(ctx)
	o.MayHaveArchives = o.survey.Covers(o.Workspace)
	return wrap("read the survey of the backup storage", err)
}

// observeData asks the user service, which asks the note service.
func (r *Reconciler) observeData(ctx context.Context, o *observation) (err error) {
	needsData := o.Record.Moving() || o.Record.Recovering() || o.NeedsLastBackup()
	if o.deleted() && o.site.Dedicated && !needsData {
		return nil
	}
	if err = o.health.UserServiceDown(); err == nil {
		o.Have, err = o.site.Get(ctx)
		o.found, o.unanswered = o.Have, err
	}
	switch {
	case err == nil:
		o.Reached = true
	case o.health.Emptied:
		o.unreached = condition.False(condition.ReasonDataMissing, "the database has lost all its tables"+
			outage.BeforeToDo+"bring the database back, or restart the services, and this message names the newest "+
			"archive: "+o.health.Restart)
	default:
		o.unreached, err = o.site.Explain(err, o.health, r.Config.Operator)
		return err
	}
	return nil
}

// platformHealth returns the last check of the platform, or makes a new one if that is older than maxAge.
func (r *Reconciler) platformHealth(ctx context.Context, maxAge time.Duration) (health.Health, error) {
	c := &r.Config
	check := health.Check{
		Live: r.Live, Registry: r.Registry, Namespace: c.PlatformNamespace, Release: c.PlatformRelease,
		User: c.Platform, Note: c.PlatformNotes,
	}
	return r.platform.Get(ctx, check, r.Now, maxAge)
}
