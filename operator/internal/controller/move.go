package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

// A workspace moves when spec.isolation differs from status.isolation. This file decides which step runs, and
// movestep.go has the steps.
//
// A step acts only after the status has recorded it, and can be repeated, so any operator can continue. The
// target is frozen from its creation, and the source from Pausing on. One write of the status changes
// status.isolation: before it, only the source is ever thawed, and after it, only the target.

// moveSteps returns the steps of a move that succeeds, in their order.
func moveSteps() []v1alpha1.MoveStep {
	return []v1alpha1.MoveStep{
		v1alpha1.MovePreparing, v1alpha1.MoveChecking, v1alpha1.MovePausing, v1alpha1.MoveCopying, v1alpha1.MoveSwitching, v1alpha1.MoveCleaningUp,
	}
}

// A step returns nil when it is done, a waitingFor while it is not, and a moveFailure to end the move.
type (
	waitingFor  string
	moveFailure string
)

func (w waitingFor) Error() string  { return string(w) }
func (f moveFailure) Error() string { return string(f) }

// move begins a move, or runs its present step.
func (r *Reconciler) move(ctx context.Context, w *work) error {
	m := w.found.Move
	if !m.IsRunning() {
		return r.beginMove(ctx, w)
	}
	if !w.hasSwitched() && m.Step != v1alpha1.MoveCancelling && (w.ws.Spec.Isolation != m.To || w.ws.Spec.Suspended) {
		r.enter(w, v1alpha1.MoveCancelling)
		return nil
	}
	err := map[v1alpha1.MoveStep]func(context.Context, *work) error{
		v1alpha1.MovePreparing: r.prepareTarget, v1alpha1.MoveChecking: r.checkMove, v1alpha1.MovePausing: r.pauseSource, v1alpha1.MoveCopying: r.copyData,
		v1alpha1.MoveSwitching: r.openTarget, v1alpha1.MoveCleaningUp: r.removeSource, v1alpha1.MoveCancelling: r.reopenSource,
	}[m.Step](ctx, w)
	var failure moveFailure
	switch {
	case errors.As(err, &failure):
		m.Failure, m.FailedGeneration = string(failure), w.ws.Generation
		r.enter(w, v1alpha1.MoveCancelling)
	case err != nil: // a stack that is down, too: the condition says so, and the next reconcile tries again
		w.moved = w.progress(err.Error())
	default:
		r.nextStep(w)
	}
	return nil
}

// beginMove records a new move, if the spec asks for one. A failed one is repeated only for another generation,
// because each attempt may pause the writes.
func (r *Reconciler) beginMove(ctx context.Context, w *work) error {
	failed, to := w.found.Move, w.ws.Spec.Isolation
	if failed != nil && failed.FailedGeneration == w.ws.Generation {
		w.moved = w.moveFailed()
		return nil
	}
	w.found.Move = nil
	if to == w.ws.RunsIn() || w.ws.Spec.Suspended || w.isFilling() {
		return nil
	}
	if !w.registered.is() {
		w.moved = w.no(ReasonWaitingForRegistration, "the move begins as soon as the workspace is registered")
		return nil
	}
	retained, err := r.Stacks.Exists(ctx, w.ws)
	if err != nil {
		return wrap("move", err)
	}
	m := &v1alpha1.Move{To: to, StartedAt: metav1.NewTime(r.Now()).Rfc3339Copy(), WorkspaceID: uuid.NewString(), TraceParent: w.traceParent()}
	w.found.Move = m
	r.enter(w, v1alpha1.MovePreparing)
	if retained && to == v1alpha1.IsolationDedicated { // a cancelled move would delete it
		m.Step, m.FailedGeneration = v1alpha1.MoveFailed, w.ws.Generation
		m.Failure = "the namespace has the retained stack of an earlier workspace with this slug: delete its volumes, Secrets and ConfigMap"
		w.moved = w.moveFailed()
	}
	return nil
}

// nextStep follows a step that is done.
func (r *Reconciler) nextStep(w *work) {
	switch m := w.found.Move; {
	case m.Step == v1alpha1.MoveCancelling && m.Failure != "":
		m.Step = v1alpha1.MoveFailed
		w.moved = w.moveFailed()
	case m.Step == v1alpha1.MoveCancelling:
		r.event(w, corev1.EventTypeNormal, EventMoveCancelled, "The workspace stays where it was.")
		w.found.Move, w.again = nil, true
		if w.ws.Spec.Isolation != w.ws.RunsIn() { // the spec has changed once more
			w.moved = w.no(ReasonMoveCancelling, "the move is cancelled")
		}
	case m.Step == v1alpha1.MoveCleaningUp:
		r.event(w, corev1.EventTypeNormal, EventMoved, fmt.Sprintf("The workspace is %s now. The archive %s has it as it was before.%s",
			m.To, w.moveArchive(), r.external(w.other())))
		w.found.Move, w.again = nil, true
		if w.ws.Spec.Isolation != m.To {
			w.moved = w.no(ReasonMovePreparing, "the next move begins")
		}
	default:
		r.enter(w, moveSteps()[slices.Index(moveSteps(), m.Step)+1])
	}
}

// enter records a step. The next reconcile runs it. Its time orders the calls that freeze and thaw.
func (r *Reconciler) enter(w *work, step v1alpha1.MoveStep) {
	m, now := w.found.Move, r.Now().Truncate(time.Microsecond)
	if earliest := m.StepStartedAt.Add(time.Microsecond); now.Before(earliest) {
		now = earliest
	}
	m.Step, m.StepStartedAt, w.again = step, metav1.NewMicroTime(now), true
	if step == v1alpha1.MovePausing {
		m.PausedAt = new(metav1.NewTime(now).Rfc3339Copy())
	}
	if step == v1alpha1.MoveSwitching {
		w.found.Isolation, w.found.WorkspaceID, w.found.StackVersion = m.To, m.WorkspaceID, ""
		w.routed = w.unknown(ReasonRoutePending, "the route follows the workspace")
	}
	w.moved = w.progress("")
}

// progress returns the condition Ready during a step.
func (w *work) progress(detail string) verdict {
	m := w.found.Move
	message := map[v1alpha1.MoveStep]string{
		v1alpha1.MovePreparing:  "starting the target; people work as usual",
		v1alpha1.MoveChecking:   "checking both stacks and the place for the archive; people work as usual",
		v1alpha1.MovePausing:    "pausing writes",
		v1alpha1.MoveCopying:    fmt.Sprintf("copying and comparing %d notes and %d MB; writes are paused", w.usage().Notes, w.usage().Bytes>>20),
		v1alpha1.MoveSwitching:  "opening the target",
		v1alpha1.MoveCleaningUp: "removing the source; people work as usual",
	}[m.Step]
	message = fmt.Sprintf("moving to %s, step %d of %d: %s", m.To, slices.Index(moveSteps(), m.Step)+1, len(moveSteps()), message)
	if m.Step == v1alpha1.MoveCancelling {
		message, detail = "undoing the move to "+string(m.To), joined(m.Failure, detail)
	}
	return w.no("Move"+string(m.Step), joined(message, detail))
}

func (w *work) moveFailed() verdict {
	return w.no(ReasonMoveFailed, fmt.Sprintf("the workspace is still %s and accepts writes, because its move has failed: %s; "+
		"set spec.isolation back, and change it again to retry", w.ws.RunsIn(), w.found.Move.Failure))
}

func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + "; " + b
}

// hasSwitched reports whether the workspace of a running move is in the target.
func (w *work) hasSwitched() bool { return w.ws.RunsIn() == w.found.Move.To }

func (w *work) usage() v1alpha1.Usage {
	if w.found.Usage == nil {
		return v1alpha1.Usage{}
	}
	return *w.found.Usage
}

// other returns the workspace in the stack in which it does not run: the target, and after the switch the source.
func (w *work) other() *work {
	o := &work{ws: w.ws.DeepCopy(), began: w.began, parent: w}
	if o.ws.Status.Isolation = v1alpha1.IsolationDedicated; w.dedicated() {
		o.ws.Status.Isolation = v1alpha1.IsolationShared
	}
	return o
}

// endMove leaves a deleted workspace in one stack, where it accepts writes: its data may be retained.
func (r *Reconciler) endMove(ctx context.Context, w *work) error {
	m := w.found.Move
	if !m.IsRunning() {
		return nil
	}
	held := &blocked{reason: ReasonDeleting, by: "the move has ended", left: "the workspace in both stacks, of which neither may accept writes"}
	var err error
	switch {
	case w.hasSwitched():
		if err = r.setFrozen(ctx, w, w, m.WorkspaceID, false); err == nil {
			err = errors.Join(r.removeRoute(ctx, w.other()), r.removeData(ctx, w.other(), ""))
		}
	case m.Step != v1alpha1.MoveCancelling:
		r.enter(w, v1alpha1.MoveCancelling)
		fallthrough
	default:
		err = r.reopenSource(ctx, w)
	}
	if err != nil {
		held.by = "the move must end first: " + err.Error()
		return held
	}
	w.found.Move = nil
	return held // the status has to remember it
}
