package workflow

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/transfer"
)

// The target of a move is frozen from its creation, and the source from Pausing on. One write of the record changes
// its isolation: before it, only the source is ever thawed, and after it, only the target.

// moveStep is a step of a move, with its words for the condition Ready.
type moveStep struct {
	name    v1alpha1.MoveStep
	run     func(Workflow, context.Context) error
	message string
}

// moveSteps returns the steps of a move that succeeds, in their order.
func moveSteps() []moveStep {
	return []moveStep{
		{v1alpha1.MovePreparing, Workflow.prepareTarget, "starting the target; people work as usual"},
		{v1alpha1.MoveChecking, Workflow.checkMove, "checking both stacks and the storage; people work as usual"},
		{v1alpha1.MovePausing, Workflow.pauseSource, "pausing writes"},
		{v1alpha1.MoveCopying, Workflow.copySource, "copying and comparing; writes are paused"},
		{v1alpha1.MoveSwitching, Workflow.openTarget, "opening the target"},
		{v1alpha1.MoveCleaningUp, Workflow.removeSource, "removing the source; people work as usual"},
	}
}

// moveIndex returns the position of a running move in moveSteps, or -1 while it is being cancelled.
func moveIndex(m *record.Move) int {
	return slices.IndexFunc(moveSteps(), func(s moveStep) bool { return s.name == m.Step })
}

func (w Workflow) beginMove(ctx context.Context) Progress {
	ws, used := w.Workspace, w.Have.GetUsage()
	retained, err := w.Stacks.Exists(ctx, ws)
	if err != nil {
		return Progress{Detail: err.Error()}
	}
	m := &record.Move{
		Move: v1alpha1.Move{
			To: ws.Spec.Isolation, StartedAt: metav1.NewTime(w.Now).Rfc3339Copy(), WorkspaceID: uuid.NewString(),
			TraceParent: report.TraceParent(ctx),
		},
		Archive: transfer.ArchiveName(ws, w.Now),
		Usage:   v1alpha1.Usage{Notes: used.GetNotes(), Bytes: used.GetBytes()},
	}
	w.Record.Move = m
	if w.Site.Dedicated {
		return w.moveTo(v1alpha1.MovePreparing)
	}
	if retained { // a cancelled move would delete it
		m.FailedGeneration = ws.Generation
		m.Failure = "the namespace has the retained stack of an earlier workspace with this slug: " +
			"delete its volumes, Secrets and ConfigMap"
		return w.moveTo(v1alpha1.MoveFailed)
	}
	w.Record.Dedicated = ws.Spec.Dedicated
	return w.moveTo(v1alpha1.MovePreparing)
}

func (w Workflow) continueMove(ctx context.Context) Progress {
	m, steps := w.Record.Move, moveSteps()
	i := moveIndex(m)
	if i < 0 {
		return w.cancelMove(ctx)
	}
	err := steps[i].run(w, ctx)
	if f, failed := errors.AsType[failure](err); failed {
		m.Failure, m.FailedGeneration = string(f), w.Workspace.Generation
		return w.moveTo(v1alpha1.MoveCancelling)
	}
	if err != nil {
		return Progress{Detail: err.Error()}
	}
	if i+1 < len(steps) {
		return w.moveTo(steps[i+1].name)
	}
	message := fmt.Sprintf("The workspace is %s now. The archive %s has it as it was before.", m.To, m.Archive)
	if !w.Site.Dedicated {
		message += ExternalData(w.Record.Dedicated)
	}
	report.Event(ctx, condition.EventMoved, message)
	w.Record.Move = nil
	return Progress{Advanced: true}
}

// ExternalData returns a sentence about the data of a removed stack that the operator does not delete, or "".
func ExternalData(d *v1alpha1.Dedicated) string {
	if d == nil || d.Postgres == nil && d.NATS == nil {
		return ""
	}
	return " Delete the data in your own PostgreSQL or NATS yourself."
}

func (w Workflow) cancelMove(ctx context.Context) Progress {
	if err := w.reopenSource(ctx); err != nil {
		return Progress{Detail: err.Error()}
	}
	if w.Record.Move.Failure != "" {
		return w.moveTo(v1alpha1.MoveFailed)
	}
	report.Event(ctx, condition.EventMoveCancelled, "The workspace stays where it was.")
	w.Record.Move = nil
	return Progress{Advanced: true}
}

// moveTo records a step. The next reconcile runs it.
func (w Workflow) moveTo(step v1alpha1.MoveStep) Progress {
	m := w.Record.Move
	m.Step = step
	m.StepStartedAt = metav1.NewMicroTime(w.after(m.StepStartedAt.Time))
	switch step {
	case v1alpha1.MovePausing:
		m.PausedAt = new(metav1.NewTime(w.Now).Rfc3339Copy())
	case v1alpha1.MoveSwitching:
		w.Record.Isolation, w.Record.WorkspaceID = m.To, m.WorkspaceID
	}
	return Progress{Advanced: true}
}

// Moved returns the condition Ready while the workspace is not settled where its spec says, and otherwise the zero
// value.
func Moved(f plan.Facts, detail string) metav1.Condition {
	m, spec := f.Record.Move, &f.Workspace.Spec
	switch {
	case f.MoveFailed():
		return condition.False(condition.ReasonMoveFailed, fmt.Sprintf(
			"the workspace is still %s and accepts writes, because its move has failed: %s; "+
				"set spec.isolation back, and change it again to retry", f.Record.Isolation, m.Failure))
	case f.Record.Moving() && moveIndex(m) < 0:
		message := "undoing the move to " + string(m.To)
		return condition.False(condition.ReasonMoveCancelling, joined(message, joined(m.Failure, detail)))
	case f.Record.Moving():
		i, steps := moveIndex(m), moveSteps()
		message := fmt.Sprintf("moving %d notes and %d MB to %s, step %d of %d: %s",
			m.Usage.Notes, m.Usage.Bytes>>20, m.To, i+1, len(steps), steps[i].message)
		return condition.False("Move"+string(m.Step), joined(message, detail))
	case spec.Isolation != f.Record.Isolation && !spec.Suspended:
		return condition.False(condition.ReasonMovePreparing, joined("a move is about to begin", detail))
	}
	return metav1.Condition{}
}
