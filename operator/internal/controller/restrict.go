package controller

import (
	"cmp"
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/stack"
)

// restrict closes what the spec closes, whatever else has kept this reconcile from registering it. It returns
// what to add to the message of Ready.
func (r *Reconciler) restrict(ctx context.Context, o *observation, done outcome) string {
	registered := o.Reached && condition.IsTrue(done.registered) && !o.deleted()
	switch {
	case !o.ownsRecord, !o.Record.Known() && o.Have == nil, stack.IsStopped(o.applied.Reason):
		return ""
	case registered && !o.Record.Moving(), o.deleted() && done.waiting.Reason != condition.ReasonDeletionBlocked:
		return ""
	case o.unanswered != nil: // the status names the outage
		return ""
	}
	in := r.Sites().In(o.Workspace, o.Record.Isolation)
	err := in.Restrict(ctx)
	if o.Record.Stage() == record.Switched { // people are in the source until the route has followed
		err = cmp.Or(err, in.Other().Restrict(ctx))
	}
	closing := strings.Join(o.Workspace.Spec.ClosingFields(), " and ")
	switch {
	case registered, closing == "":
		return ""
	case err != nil:
		return "perhaps NOT in effect: " + closing + ", because the user service has not confirmed it"
	}
	return "in effect nevertheless: " + closing
}

// staysSuspended returns a remark if a wrong spec keeps the workspace from resuming.
func (o *observation) staysSuspended(ready metav1.Condition) string {
	is := o.Have.GetPolicy()
	suspended := is.GetSuspended() && !is.GetUnavailable() && !is.GetMoving()
	if suspended && !o.Closed() && condition.IsStalled(ready.Reason) {
		return "the workspace stays suspended until this is corrected"
	}
	return ""
}

func withRemark(message, remark string) string {
	if remark == "" {
		return message
	}
	return strings.TrimRight(message, ".\n") + "; " + remark
}
