package health

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/stack"
)

// usualStart is how long a new stack may start before its conditions name the part that is down.
const usualStart = 30 * time.Second

// hasRun reports whether the workspace's stack has been ready with the present spec.
func hasRun(ws *v1alpha1.NoteWorkspace) bool {
	registered := condition.Of(ws, v1alpha1.ConditionRegistered)
	return ws.Status.WorkspaceID != "" && registered.ObservedGeneration == ws.Generation
}

// StackReady returns that condition for a dedicated stack. One that has run with this spec stays ready during
// a rollout, with fewer pods, and without NATS.
func (h Health) StackReady(ws *v1alpha1.NoteWorkspace, state stack.State) metav1.Condition {
	tolerated := state.Reason == stack.Progressing || state.Reason == stack.PodsFailing && h.About(outage.NATS) != ""
	switch {
	case state.Ready:
		return condition.True(state.Reason, state.Message)
	case hasRun(ws) && tolerated && h.Installed && h.Blocking() == "":
		return condition.True(stack.Ready, stack.ReadyMessage)
	}
	return condition.False(state.Reason, state.Message)
}

// StackOutage returns the condition Ready while an outage of a dedicated stack keeps people out, and otherwise
// the zero value.
func (h Health) StackOutage(ws *v1alpha1.NoteWorkspace, stackReady metav1.Condition, now time.Time) metav1.Condition {
	down, since := h.Blocking(), condition.Of(ws, v1alpha1.ConditionReady).LastTransitionTime
	switch {
	case down == "":
	case stackReady.Reason == stack.PodsFailing && hasRun(ws):
		return condition.False(stack.PodsFailing, down)
	case hasRun(ws) || condition.IsTrue(stackReady):
		return condition.False(condition.ReasonStackUnavailable, down)
	case stackReady.Reason == stack.Progressing && !since.IsZero() && now.Sub(since.Time) > usualStart:
		return condition.False(stack.Progressing, down)
	}
	return metav1.Condition{}
}
