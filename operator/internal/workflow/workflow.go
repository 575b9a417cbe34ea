// Package workflow runs the work on a workspace's data that takes several reconciles: a move, a recovery, a restore
// and the last backup.
//
// Each call runs one step and advances the record, which the caller saves. A step acts only after the record has
// it, and can be repeated, so any operator can continue.
//
// A recovery's request id is stored with the data, so each request runs once. If an object names an archive, but has
// neither data nor a record, the request may be an old one, and the workspace stays DataMissing until it gets a new
// id. A suspended workspace stays closed during a recovery, but its dedicated stack runs. A restore into a name with
// retained data is refused, and that data stays. Deleting the object during a move cancels or finishes the move, and
// then applies the deletion policy.
package workflow

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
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
	// ReadOnly ends work at its start that Tasks would refuse half-way.
	ReadOnly bool
}

// Do runs an action of a move or a recovery, and nothing for the others.
func (w Workflow) Do(ctx context.Context, action plan.Action) Progress {
	switch action {
	case plan.BeginMove:
		return w.beginMove(ctx)
	case plan.ContinueMove:
		return w.move().run(ctx, w)
	case plan.CancelMove:
		w.Record.AdvanceMove(v1alpha1.MoveCancelling, w.Now)
	case plan.BeginRecovery:
		w.beginRecovery(ctx)
	case plan.ContinueRecovery:
		return w.continueRecovery(ctx)
	case plan.BackUpRecovered:
		return w.backUpRecovered(ctx)
	case plan.CancelRecovery:
		w.Record.AdvanceRecovery(record.Cancelling, w.Now)
	default:
		return Progress{}
	}
	return Progress{Advanced: true}
}
