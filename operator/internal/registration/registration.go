// Package registration creates, adopts, opens and closes a workspace in its user service, as the plan says, and adds
// what the databases have shown to its record.
package registration

import (
	"cmp"
	"context"
	"time"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/workflow"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/noteworks/retention"
)

// Registration is a workspace whose user service has responded.
type Registration struct {
	// Facts get the service's response, which is a newer observation.
	*plan.Facts
	// Found is the workspace before this reconcile. Applied means that it has been registered since.
	Found   *workspacev1.Workspace
	Applied bool
	Site    site.Site
	Health  health.Health
	// Operator is the operator's service account, for messages.
	Operator string
	Now      time.Time
}

// Run carries out the plan's registration and thaw, and returns the condition Registered. That is zero if the
// facts have changed, and need another plan.
func (r Registration) Run(ctx context.Context, p plan.Plan) (_ metav1.Condition, err error) {
	if !r.Applied {
		var got *workspacev1.Workspace
		if got, err = r.apply(ctx, p.Register); err == nil && got != r.Have {
			r.Have = got
			r.announceChange(ctx, r.Found)
			return metav1.Condition{}, nil
		}
	}
	remember(*r.Facts, p)
	if err == nil && p.Thaw {
		err = r.thaw(ctx, r.Found)
	}
	if err == nil {
		return r.registered(p), nil
	}
	problem, err := r.Site.Explain(err, r.Health, r.Operator)
	if p.State.IsMissing() {
		problem = condition.False(condition.ReasonDataMissing,
			string(p.State)+", and its address could not be closed: "+problem.Message)
	}
	return problem, err
}

func (r Registration) apply(ctx context.Context, what plan.Registration) (*workspacev1.Workspace, error) {
	var options site.Options
	if what == plan.Suspend || r.Closed() {
		options.Access = site.Suspended
	}
	switch what {
	case "":
		return r.Have, nil
	case plan.MarkUnavailable:
		return r.Site.MarkUnavailable(ctx, r.Have, cmp.Or(r.Record.WorkspaceID, uuid.NewString()))
	case plan.Identify:
		options.Identity = &workspacev1.DataIdentity{Id: retention.LegacyPrefix + r.Have.GetWorkspaceId()}
	case plan.Create:
		options.Identity = &workspacev1.DataIdentity{Id: string(r.Workspace.UID)} // the same in each attempt
		// for an empty workspace, which this is
		if request := r.Workspace.Spec.Recover; request != nil {
			options.Identity.Recoveries = []string{request.RequestID}
		}
	}
	return r.Site.Apply(ctx, r.Have, options)
}

// remember adds what the databases have shown to the record.
func remember(f plan.Facts, p plan.Plan) {
	rec, identity := f.Record, f.Have.GetUserData().GetIdentity()
	switch {
	case p.State == plan.Unrecorded && len(rec.Recoveries) == 0:
		rec.Abandon(f.Workspace.Spec.Recover.RequestID)
	case rec.Recovering():
	case p.State == plan.NoPeople || p.State == plan.OtherData:
		rec.Identify(cmp.Or(rec.WorkspaceID, f.Have.GetWorkspaceId()), "")
	case f.Have != nil:
		rec.Identify(f.Have.GetWorkspaceId(), identity.GetId(), identity.GetRecoveries()...)
	}
}

func (r Registration) thaw(ctx context.Context, before *workspacev1.Workspace) error {
	if err := r.Site.Thaw(ctx, r.Have.GetWorkspaceId(), r.Now); err != nil {
		return err
	}
	if !before.GetPolicy().GetUnavailable() { // that is how each recovery ends
		report.Warning(ctx, condition.EventThawed, "The workspace was frozen without a move. It accepts writes again.")
	}
	return nil
}

func (r Registration) registered(p plan.Plan) metav1.Condition {
	switch {
	case p.Register == "" && r.Record.Recovering():
		return condition.False(condition.ReasonRecovering, "the workspace opens when the recovery has ended")
	case p.State == plan.Unlisted:
		return condition.False(condition.ReasonListingArchives, "the backup storage may have this workspace")
	case p.State.IsMissing() && r.RecoveryFailed():
		return condition.False(condition.ReasonDataMissing,
			string(p.State)+"; "+workflow.Recovered(*r.Facts, workflow.Progress{}).Message)
	case p.State.IsMissing():
		return condition.False(condition.ReasonDataMissing, string(p.State))
	case p.State == plan.Unconfirmed || r.Have.GetPolicy().GetUnavailable():
		message := "the note service has not confirmed that it has the notes" + outage.BeforeToDo +
			"if this lasts, read its log; a database that has lost its tables needs: " + r.Health.Restart
		return condition.Unknown(condition.ReasonPlatformUnavailable, cmp.Or(r.Health.About(outage.Note), message))
	}
	return condition.True(condition.ReasonRegistered, "the user service has the workspace with the values of the spec")
}

// announceChange records an event if the registration has changed for another reason than the spec.
func (r Registration) announceChange(ctx context.Context, before *workspacev1.Workspace) {
	ordinary := before.GetOwnerId() != "" && !before.GetPolicy().GetMoving() && !r.Have.GetPolicy().GetUnavailable()
	switch {
	case !ordinary:
	case before.GetClaim() != r.Have.GetClaim():
		report.Event(ctx, condition.EventAdopted,
			"Took over the data of the earlier workspace with this slug. People sign in as before.")
	case condition.Settled(r.Workspace, v1alpha1.ConditionReady) && before.GetUserData().GetIdentity() != nil:
		report.Warning(ctx, condition.EventRegisteredAgain, "The user service had other settings than the spec, "+
			"for example after a restored backup. The workspace is registered again.")
	}
}
