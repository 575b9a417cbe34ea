package controller

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/workflow"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/noteworks/retention"
)

// register carries out the plan's registration and thaw, and returns the condition Registered. The user service's
// response is a newer observation, so it also returns the plan for that.
func (r *Reconciler) register(ctx context.Context, o *observation, p plan.Plan) (plan.Plan, metav1.Condition, error) {
	if !o.Reached {
		return p, o.unreached, nil
	}
	before := o.Have
	got, err := apply(ctx, o, p.Register)
	if err == nil && got != before {
		o.Have = got
		announceChange(ctx, o, before)
		p = plan.Decide(o.Facts)
	}
	remember(o.Facts, p)
	if err == nil && p.Thaw {
		err = r.thaw(ctx, o, before)
	}
	if err == nil {
		return p, registered(o, p), nil
	}
	problem, err := o.site.Explain(err, o.health, r.Config.Operator)
	if p.State.IsMissing() {
		problem = condition.False(condition.ReasonDataMissing,
			string(p.State)+", and its address could not be closed: "+problem.Message)
	}
	return p, problem, err
}

func apply(ctx context.Context, o *observation, what plan.Registration) (*workspacev1.Workspace, error) {
	var options site.Options
	if what == plan.Suspend || o.Closed() {
		options.Access = site.Suspended
	}
	switch what {
	case "":
		return o.Have, nil
	case plan.MarkUnavailable:
		return o.site.MarkUnavailable(ctx, o.Have, o.Record.WorkspaceID)
	case plan.Identify:
		options.Identity = &workspacev1.DataIdentity{Id: retention.LegacyPrefix + o.Have.GetWorkspaceId()}
	case plan.Create:
		options.Identity = &workspacev1.DataIdentity{Id: string(o.Workspace.UID)} // the same in each attempt
		// for an empty workspace, which this is
		if request := o.Workspace.Spec.Recover; request != nil {
			options.Identity.Recoveries = []string{request.RequestID}
		}
	}
	return o.site.Apply(ctx, o.Have, options)
}

// remember adds what the databases have shown to the record. It never replaces an identity.
func remember(f plan.Facts, p plan.Plan) {
	rec, identity := f.Record, f.Have.GetUserData().GetIdentity()
	switch {
	case p.State == plan.Unrecorded && len(rec.Recoveries) == 0:
		rec.AddRecoveries(f.Workspace.Spec.Recover.RequestID)
	case rec.Recovering():
	case p.State == plan.NoPeople || p.State == plan.OtherData:
		rec.WorkspaceID = cmp.Or(rec.WorkspaceID, f.Have.GetWorkspaceId())
	case f.Have != nil:
		rec.WorkspaceID = f.Have.GetWorkspaceId()
		rec.DataID = cmp.Or(rec.DataID, identity.GetId())
		rec.AddRecoveries(identity.GetRecoveries()...)
	}
}

func (r *Reconciler) thaw(ctx context.Context, o *observation, before *workspacev1.Workspace) error {
	if err := o.site.Thaw(ctx, o.Have.GetWorkspaceId(), r.Now()); err != nil {
		return err
	}
	if !before.GetPolicy().GetUnavailable() { // that is how each recovery ends
		report.Warning(ctx, condition.EventThawed, "The workspace was frozen without a move. It accepts writes again.")
	}
	return nil
}

func registered(o *observation, p plan.Plan) metav1.Condition {
	switch {
	case p.Register == "" && o.Record.Recovering():
		return condition.False(condition.ReasonRecovering, "the workspace opens when the recovery has ended")
	case p.State.IsMissing() && o.RecoveryFailed():
		return condition.False(condition.ReasonDataMissing,
			string(p.State)+"; "+workflow.Recovered(o.Facts, "").Message)
	case p.State.IsMissing():
		return condition.False(condition.ReasonDataMissing, string(p.State))
	case p.State == plan.Unconfirmed || o.Have.GetPolicy().GetUnavailable():
		message := "the note service has not confirmed that it has the notes" + outage.BeforeToDo +
			"if this lasts, read its log; a database that has lost its tables needs: " + o.health.Restart
		return condition.Unknown(condition.ReasonPlatformUnavailable, cmp.Or(o.health.About(outage.Note), message))
	}
	return condition.True(condition.ReasonRegistered, "the user service has the workspace with the values of the spec")
}

// announceChange records an event if the registration has changed for another reason than the spec.
func announceChange(ctx context.Context, o *observation, before *workspacev1.Workspace) {
	ordinary := before.GetOwnerId() != "" && !before.GetPolicy().GetMoving() && !o.Have.GetPolicy().GetUnavailable()
	switch {
	case !ordinary:
	case before.GetClaim() != o.Have.GetClaim():
		report.Event(ctx, condition.EventAdopted,
			"Took over the data of the earlier workspace with this slug. People sign in as before.")
	case condition.Settled(o.Workspace, v1alpha1.ConditionReady) && before.GetUserData().GetIdentity() != nil:
		report.Warning(ctx, condition.EventRegisteredAgain, "The user service had other settings than the spec, "+
			"for example after a restored backup. The workspace is registered again.")
	}
}
