package controller

import (
	"context"

	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
)

// restrict closes what the spec closes, whatever else has kept this reconcile from registering it. It returns
// a sentence about that for the status, or "".
func (r *Reconciler) restrict(ctx context.Context, o *observation) string {
	spec := &o.Workspace.Spec
	stopped := o.applied.Reason == stack.Suspended || o.applied.Reason == stack.Suspending
	if !spec.Suspended && !spec.ForbidsPublicLinks() || !o.ownsRecord || o.deleted() || stopped {
		return ""
	}
	in := r.Sites().In(o.Workspace, o.Record.Isolation)
	have, err := o.Have, o.unanswered
	if !o.Reached && err == nil && o.Record.Known() {
		have, err = in.Get(ctx)
	}
	if have != nil {
		err = in.Restrict(ctx, have)
	}
	field := "spec.publicLinks: Forbidden"
	if spec.Suspended {
		field = "spec.suspended"
	}
	switch {
	case registry.IsUnimplemented(err):
		return field + " is NOT in effect, because a user service before 0.8.0 accepts only the whole spec: " +
			"correct this problem, or upgrade the service"
	case err != nil && have != nil:
		return field + " is NOT in effect yet: " + err.Error()
	case have == nil: // the status names the outage, or there is nothing to close
		return ""
	}
	return field + " is in effect nevertheless"
}
