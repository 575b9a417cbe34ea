// Package workflow runs the work on a workspace's data that takes several reconciles: a move, a recovery, a restore
// and the last backup.
//
// Each call runs one step and advances the record, which the caller saves. A step acts only after the record has
// it, and can be repeated, so any operator can continue.
package workflow

import (
	"context"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
)

// Stacks creates and removes the stacks of dedicated workspaces. *stack.Engine implements it.
type Stacks interface {
	Apply(ctx context.Context, ws *v1alpha1.NoteWorkspace) (stack.State, error)
	Remove(ctx context.Context, ws *v1alpha1.NoteWorkspace, keepData bool) (stack.State, error)
	Exists(ctx context.Context, ws *v1alpha1.NoteWorkspace) (bool, error)
}

// Workflow has what one reconcile has observed, and the means to act.
type Workflow struct {
	plan.Facts
	// Site is the recorded place, and Routed says whether the address leads there.
	Site   site.Site
	Routed metav1.Condition

	Stacks Stacks
	Tasks  transfer.Runner
	Router route.Router
	Live   client.Reader
	Now    time.Time
}

// Progress is the result of a step.
type Progress struct {
	// Advanced means that the record has a new step, or the work has ended.
	Advanced bool
	// Detail says what the step waits for.
	Detail string
}

// A step returns nil when it is done, and a failure to end the whole work. Any other error, such as a stack that is
// down, says what the step waits for.
type failure string

func (f failure) Error() string { return string(f) }

// failIfRefused makes a failure of each response that a second call would get again.
func failIfRefused(err error) error {
	f, is := errors.AsType[*registry.Failure](err)
	if is && f.Kind != registry.Unavailable && f.Kind != registry.Absent {
		return failure(f.Detail)
	}
	return err
}

// Do runs an action of a move or a recovery, and nothing for the others.
func (w Workflow) Do(ctx context.Context, action plan.Action) Progress {
	switch action {
	case plan.BeginMove:
		return w.beginMove(ctx)
	case plan.ContinueMove:
		return w.continueMove(ctx)
	case plan.CancelMove:
		return w.moveTo(v1alpha1.MoveCancelling)
	case plan.BeginRecovery:
		return w.beginRecovery(ctx)
	case plan.ContinueRecovery:
		return w.continueRecovery(ctx)
	case plan.CancelRecovery:
		return w.recoveryTo(record.Cancelling)
	}
	return Progress{}
}

// after returns the start of the step after one that began at last. These times order the calls that freeze and thaw.
func (w Workflow) after(last time.Time) time.Time {
	if now := w.Now.Truncate(time.Microsecond); now.After(last) {
		return now.UTC()
	}
	return last.Add(time.Microsecond)
}

func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + "; " + b
}
