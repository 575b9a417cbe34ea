package workflow

import (
	"context"
	"fmt"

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

// move returns the recorded move.
func (w Workflow) move() procedure[v1alpha1.MoveStep] {
	m := w.Record.Move
	return procedure[v1alpha1.MoveStep]{
		steps: []step[v1alpha1.MoveStep]{
			{v1alpha1.MovePreparing, Workflow.prepareTarget, "starting the target; people work as usual"},
			{v1alpha1.MoveChecking, Workflow.checkMove, "checking both stacks and the storage; people work as usual"},
			{v1alpha1.MovePausing, Workflow.pauseSource, "pausing writes"},
			{v1alpha1.MoveCopying, Workflow.copySource, "copying and comparing; writes are paused"},
			{v1alpha1.MoveSwitching, Workflow.openTarget, "opening the target"},
			{v1alpha1.MoveCleaningUp, Workflow.finishMove, "removing the source; people work as usual"},
		},
		undo: step[v1alpha1.MoveStep]{
			v1alpha1.MoveCancelling, Workflow.undoMove, "undoing the move to " + string(m.To),
		},
		at: m.Step, since: m.StepStartedAt.Time, advance: w.Record.AdvanceMove,
		fail: func(why string) { w.Record.FailMove(why, w.Workspace.Generation) },
	}
}

func (w Workflow) beginMove(ctx context.Context) Progress {
	ws, used := w.Workspace, w.Have.GetUsage()
	retained, err := w.Stacks.Exists(ctx, ws)
	if err != nil {
		return Progress{Detail: err.Error()}
	}
	w.Record.BeginMove(&record.Move{
		Move: v1alpha1.Move{
			To: ws.Spec.Isolation, StartedAt: metav1.NewTime(w.Now).Rfc3339Copy(), WorkspaceID: uuid.NewString(),
			TraceParent: report.TraceParent(ctx),
		},
		Archive: transfer.ArchiveName(ws, w.Now),
		Usage:   v1alpha1.Usage{Notes: used.GetNotes(), Bytes: used.GetBytes()},
	}, w.Now)
	switch {
	case w.ReadOnly:
		w.Record.FailMove(transfer.ReadOnlyMessage, ws.Generation)
		w.Record.AdvanceMove(v1alpha1.MoveFailed, w.Now)
	case w.Site.Dedicated:
	case retained: // a cancelled move would delete it
		w.Record.FailMove("the namespace has the retained stack of an earlier workspace with this slug: "+
			"delete its volumes, Secrets and ConfigMap", ws.Generation)
		w.Record.AdvanceMove(v1alpha1.MoveFailed, w.Now)
	default:
		w.Record.UseStack(ws.Spec.Dedicated)
	}
	return Progress{Advanced: true}
}

func (w Workflow) finishMove(ctx context.Context) error {
	if err := w.removeSource(ctx); err != nil {
		return err
	}
	m := w.Record.Move
	message := fmt.Sprintf("The workspace is %s now. The archive %s has it as it was before.", m.To, m.Archive)
	if !w.Site.Dedicated {
		message += ExternalData(w.Record.Dedicated)
	}
	report.Event(ctx, condition.EventMoved, message)
	w.Record.EndMove()
	return nil
}

// ExternalData returns a sentence about the data of a removed stack that the operator does not delete, or "".
func ExternalData(d *v1alpha1.Dedicated) string {
	if d == nil || d.Postgres == nil && d.NATS == nil {
		return ""
	}
	return " Delete the data in your own PostgreSQL or NATS yourself."
}

func (w Workflow) undoMove(ctx context.Context) error {
	if err := w.reopenSource(ctx); err != nil {
		return err
	}
	if w.Record.Move.Failure != "" {
		w.Record.AdvanceMove(v1alpha1.MoveFailed, w.Now)
		return nil
	}
	report.Event(ctx, condition.EventMoveCancelled, "The workspace stays where it was.")
	w.Record.EndMove()
	return nil
}

// Moved returns the condition Ready while the workspace is not settled where its spec says, and otherwise the zero
// value.
func Moved(f plan.Facts, progress Progress) metav1.Condition {
	m, spec := f.Record.Move, &f.Workspace.Spec
	switch {
	case f.MoveFailed():
		return condition.False(condition.ReasonMoveFailed, fmt.Sprintf(
			"the workspace is still %s and accepts writes, because its move has failed: %s; "+
				"set spec.isolation back, and change it again to retry", f.Record.Isolation, m.Failure))
	case f.Record.Moving():
		message := Workflow{Facts: f}.move().describe(m.Failure)
		if m.Step != v1alpha1.MoveCancelling {
			message = fmt.Sprintf("moving %d notes and %d MB to %s, %s",
				m.Usage.Notes, m.Usage.Bytes>>20, m.To, message)
		}
		const giveUp = "before step 5, set spec.isolation back"
		return progress.condition("Move"+string(m.Step), message, condition.ReasonMoveStalled, giveUp)
	case spec.Isolation != f.Record.Isolation && !spec.Suspended && !f.Paused():
		return condition.False(condition.ReasonMovePreparing, joined("a move is about to begin", progress.Detail))
	}
	return metav1.Condition{}
}
