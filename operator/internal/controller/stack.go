package controller

import (
	"cmp"
	"context"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
)

// observeStack applies a dedicated stack, and checks whether its services can be asked.
func (r *Reconciler) observeStack(ctx context.Context, o *observation) (err error) {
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
	}
	ws := stackSpec(o.Facts)
	state, err := r.applyStack(ctx, ws, o.Record)
	if err != nil {
		return err
	}
	if !ws.Spec.Suspended {
		check := health.Check{
			Live: r.Live, Registry: r.Registry, Namespace: ws.Namespace, Release: stack.Name(ws),
			User: o.site.User, Note: o.site.Note,
		}
		if o.health, err = check.Run(ctx); err != nil {
			return err
		}
	}
	o.stack, o.stackVersion = o.health.StackReady(ws, state), state.Version
	if condition.IsTrue(o.stack) || o.health.Emptied {
		return nil
	}
	o.unreached = condition.Of(ws, v1alpha1.ConditionRegistered)
	if !condition.IsTrue(o.unreached) {
		const message = "the workspace is registered as soon as its stack is ready"
		o.unreached = condition.False(condition.ReasonWaitingForStack, message)
	}
	return nil
}

// stackSpec returns the workspace as its stack has to be. A move and a recovery need the pods, and an object that
// was created as Shared has no settings for the stack that it inherits.
func stackSpec(f plan.Facts) *v1alpha1.NoteWorkspace {
	ws := f.Workspace.DeepCopy()
	ws.Spec.Suspended = ws.Spec.Suspended && !f.Record.Moving() && !f.Record.Recovering()
	if ws.Spec.Isolation != v1alpha1.IsolationDedicated {
		ws.Spec.Dedicated = cmp.Or(ws.Spec.Dedicated, f.Record.Dedicated)
	}
	return ws
}

func (r *Reconciler) applyStack(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, rec *record.Record,
) (stack.State, error) {
	// The API server refuses this change, too, but not in a new object or in one without a status.
	if was, wanted := rec.Dedicated.Database(), ws.Spec.Dedicated.Database(); rec.Known() && was != wanted {
		return stack.State{Reason: stack.Invalid, Message: "the data is in " + was + ", and " + wanted +
			" would be empty: undo that change, move the workspace to isolation: Shared, make the change, " +
			"and move it back"}, nil
	}
	rec.Dedicated = ws.Spec.Dedicated
	state, err := r.Stacks.Apply(ctx, ws)
	if condition.IsRefusal(err) {
		return stack.State{Reason: condition.ReasonStackRefused, Message: err.Error()}, nil
	}
	if err != nil || !state.Changed {
		return state, wrap("stack", err)
	}
	report.Log(ctx).InfoContext(report.Changing(ctx), "stack applied", "reason", state.Reason)
	if condition.Settled(ws, v1alpha1.ConditionStackReady) && state.Version == ws.Status.StackVersion {
		const message = "Objects of the stack had been changed or deleted. They are restored."
		report.Event(ctx, condition.EventStackRestored, message)
	}
	return state, nil
}
