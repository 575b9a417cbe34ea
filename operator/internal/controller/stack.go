package controller

import (
	"cmp"
	"context"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
)

// observeStack checks whether the services of a dedicated stack can be asked.
func (r *Reconciler) observeStack(ctx context.Context, o *observation) (err error) {
	ws := o.Workspace
	switch {
	case !o.site.Dedicated:
		o.health = o.platform
		o.stack = condition.True(condition.ReasonSharedStack, "the workspace uses the platform's stack")
		return nil
	case o.deleted():
		return nil
	case o.unreached.Status != "":
		o.stack = o.unreached
		return nil
	case o.stackRuns:
		check := health.Check{
			Live: r.Live, Registry: r.Registry, Namespace: ws.Namespace, Release: stack.Name(ws),
			User: o.site.User, Note: o.site.Note,
		}
		if o.health, err = check.Run(ctx); err != nil {
			return err
		}
	}
	o.stack = o.health.StackReady(ws, o.applied)
	if condition.IsTrue(o.stack) || o.health.Emptied {
		return nil
	}
	o.Serving = o.health.Installed && o.health.Blocking() == ""
	o.unreached = condition.Of(ws, v1alpha1.ConditionRegistered) // only reported: the plan knows that it is not reached
	if !condition.IsTrue(o.unreached) {
		const message = "the workspace is registered as soon as its stack is ready"
		o.unreached = condition.False(condition.ReasonWaitingForStack, message)
	}
	return nil
}

// applyStack applies a dedicated stack. An object that was created as Shared has no settings for the one that it
// inherits.
func (r *Reconciler) applyStack(ctx context.Context, o *observation) (stack.State, error) {
	ws, rec := o.Workspace.DeepCopy(), o.Record
	ws.Spec.Suspended = !o.stackRuns
	if ws.Spec.Isolation != v1alpha1.IsolationDedicated {
		ws.Spec.Dedicated = cmp.Or(ws.Spec.Dedicated, rec.Dedicated)
	}
	// The API server refuses this change, too, but not in a new object or in one without a status.
	if was, wanted := rec.Dedicated.Database(), ws.Spec.Dedicated.Database(); rec.Known() && was != wanted {
		return stack.State{Reason: stack.Invalid, Message: "the data is in " + was + ", and " + wanted +
			" would be empty: undo that change, move the workspace to isolation: Shared, make the change, " +
			"and move it back"}, nil
	}
	rec.UseStack(ws.Spec.Dedicated)
	state, err := r.Stacks.Apply(ctx, ws)
	if condition.IsRefusal(err) {
		return stack.State{Reason: condition.ReasonStackRefused, Message: err.Error()}, nil
	}
	if err != nil || !state.Changed {
		return state, wrap("stack", err)
	}
	report.Log(ctx).InfoContext(report.Changing(ctx), "stack applied", "reason", state.Reason)
	wasReady := o.stackRuns && !o.deleted() && condition.Settled(ws, v1alpha1.ConditionStackReady)
	if wasReady && state.Version == ws.Status.StackVersion {
		const message = "Objects of the stack had been changed or deleted. They are restored."
		report.Event(ctx, condition.EventStackRestored, message)
	}
	return state, nil
}
