package controller

import (
	"context"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
)

// observation is what a reconcile finds before it decides.
type observation struct {
	plan.Facts
	site site.Site // the recorded place
	// health is that of the workspace's stack.
	health, platform health.Health

	// stack is the condition StackReady.
	stack        metav1.Condition
	stackVersion string
	// unreached is the condition Registered unless Reached. unanswered is the user service's error.
	unreached  metav1.Condition
	unanswered error

	report *report.Reconcile
}

func (r *Reconciler) begin(ws *v1alpha1.NoteWorkspace) *observation {
	return &observation{
		Facts: plan.Facts{Workspace: ws}, stack: condition.Of(ws, v1alpha1.ConditionStackReady),
		report: &report.Reconcile{Workspace: ws, Began: r.Now(), Tracer: r.Tracer, Events: r.Events, Log: r.Log},
	}
}

func (o *observation) deleted() bool    { return o.Workspace.DeletionTimestamp != nil }
func (o *observation) ownsRecord() bool { return o.Record.Owner.UID == o.Workspace.UID }

// observe finds the workspace's place and asks its services. For that, it takes the record and keeps a dedicated
// stack running. It changes no data.
func (r *Reconciler) observe(ctx context.Context, o *observation) (err error) {
	maxAge := health.Interval
	if o.deleted() {
		maxAge = time.Second // somebody is waiting
	}
	if o.platform, err = r.platformHealth(ctx, maxAge); err != nil {
		return err
	}
	if o.Record, err = r.records().Get(ctx, o.Workspace.Namespace, o.Workspace.SlugOrName()); err != nil {
		return err
	}
	o.report.WorkspaceID, o.report.TraceParent = o.Record.WorkspaceID, o.Record.TraceParent()
	if o.unreached, err = r.claim(ctx, o); err != nil {
		return err
	}
	if !o.ownsRecord() {
		o.Record = &record.Record{Isolation: o.Workspace.RunsIn()} // never saved
	}
	if err := r.ensureFinalizer(ctx, o); err != nil {
		return err
	}
	o.site = r.Sites().In(o.Workspace, o.Record.Isolation)
	if err := r.observeStack(ctx, o); err != nil {
		return err
	}
	if o.unreached.Status != "" {
		return nil
	}
	return r.observeData(ctx, o)
}

// claim takes the record. It returns the condition Registered if the workspace cannot have its address.
func (r *Reconciler) claim(ctx context.Context, o *observation) (refusal metav1.Condition, err error) {
	var all v1alpha1.NoteWorkspaceList
	err = r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return refusal, wrap("list workspaces", err)
	}
	reason := claim.Conflict(o.Workspace, o.Record, all.Items, r.Config.BaseDomain)
	if reason != "" && !o.deleted() {
		refusal = condition.Taken(o.Workspace, reason)
	}
	if o.ownsRecord() || reason != "" && o.Workspace.Status.WorkspaceID == "" {
		return refusal, nil
	}
	err = r.claims().Take(ctx, o.Workspace, o.Record, o.platform)
	if errors.Is(err, claim.ErrOwned) {
		return condition.Taken(o.Workspace, condition.ReasonSlugTaken), nil
	}
	if err != nil {
		return r.Sites().In(o.Workspace, v1alpha1.IsolationShared).Explain(err, o.platform, r.Config.Operator)
	}
	return refusal, r.records().Save(ctx, o.Record)
}

// observeData asks the user service, which asks the note service.
func (r *Reconciler) observeData(ctx context.Context, o *observation) (err error) {
	needsData := o.Record.Moving() || o.Record.Recovering() ||
		o.Workspace.Spec.DeletionPolicy == v1alpha1.DeletionBackUpAndDelete && !o.Record.LastBackupDone
	if o.deleted() && o.site.Dedicated && !needsData {
		return nil
	}
	if err = o.health.UserServiceDown(); err == nil {
		o.Have, err = o.site.Get(ctx)
		o.unanswered = err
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
