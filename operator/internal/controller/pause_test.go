package controller_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
)

func pause(ws *v1alpha1.NoteWorkspace) {
	ws.Annotations = map[string]string{v1alpha1.PausedAnnotation: "true"}
}

func TestAMoveWaitsWhileTheStackIsPausedAndTheWorkspaceStaysReady(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, own)
	m.change(m.ws, pause)
	m.wants(shared)
	m.reconcile(m.ws)
	m.ready(m.ws)
	m.condition(m.ws, v1alpha1.ConditionPaused, metav1.ConditionTrue, condition.ReasonPaused)

	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Annotations = nil })
	m.until(condition.ReasonReady)
	if now := m.get(m.ws).Status.Isolation; now != shared {
		t.Errorf("resumed, it is %s", now)
	}
}

func TestAStackThatIsPausedWhileItStopsStaysSuspended(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, own)
	m.stacks.set(stack.State{Reason: stack.Suspending})
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = true })
	m.reconcile(m.ws)

	m.change(m.ws, pause)
	m.stacks.set(readyStack())
	m.reconcile(m.ws)
	m.condition(m.ws, v1alpha1.ConditionStackReady, metav1.ConditionFalse, condition.ReasonSuspended)
}
