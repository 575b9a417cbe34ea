package controller

import (
	"context"
	"log/slog"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/stack"
)

// ready returns the condition Ready: an outage, or else the first step that is not true, decides.
func (w *work) ready() verdict {
	if w.ws.Spec.Suspended && !w.dedicated() && w.registered.is() {
		return w.no(ReasonSuspended, "the workspace is closed and its data is kept; set spec.suspended to false to resume")
	}
	steps := []verdict{w.stack, w.registered, w.restored, w.moved, w.routed}
	// An outage is the cause of all that waits. What needs somebody's decision stays first.
	if !slices.ContainsFunc(steps, func(v verdict) bool { return needsSomebody(v.reason) && v.reason != stack.PodsFailing }) {
		steps = slices.Insert(steps, 0, w.unavailable())
	}
	for _, v := range steps {
		if !v.is() && v != (verdict{}) {
			v.generation = w.ws.Generation
			return v
		}
	}
	message := "people can use the workspace at " + w.found.URL
	if w.routed.reason == ReasonRouteByHand {
		message += "; but " + w.routed.message
	}
	if paused := w.health.about(outage.NATS); paused != "" {
		message += "; but " + paused
	}
	return w.yes(ReasonReady, message)
}

// status writes the status if it has changed. A workspace that is not registered keeps the URL of
// its last registration, because the one that its spec asks for can belong to another.
func (r *Reconciler) status(ctx context.Context, w *work) error {
	if w.registered.is() {
		w.found.URL = r.url(w)
	}
	return r.writeStatus(ctx, w, w.ready())
}

// writeStatus writes the conditions, with ready as Ready.
func (r *Reconciler) writeStatus(ctx context.Context, w *work, ready verdict) error {
	next := w.ws.DeepCopy()
	next.Status = w.found
	next.Status.ObservedGeneration = w.ws.Generation
	next.Status.Conditions = nil
	for _, c := range []struct {
		name string
		verdict
	}{
		{v1alpha1.ConditionReady, ready},
		{v1alpha1.ConditionStackReady, w.stack},
		{v1alpha1.ConditionRegistered, w.registered},
		{v1alpha1.ConditionRouted, w.routed},
	} {
		r.set(w, &next.Status.Conditions, c.name, c.verdict)
	}
	if w.ws.Spec.RestoreFrom != nil {
		r.set(w, &next.Status.Conditions, v1alpha1.ConditionRestored, w.restored)
	}
	if w.ws.Spec.Backup != nil || w.backedUp.reason == ReasonLastBackup {
		r.set(w, &next.Status.Conditions, v1alpha1.ConditionBackedUp, w.backedUp)
	}
	if paused := w.health.about(outage.NATS); paused != "" && !w.deleted() {
		r.set(w, &next.Status.Conditions, v1alpha1.ConditionDegraded, w.yes(ReasonLiveUpdatesPaused, paused))
	}
	if name := outlook(ready); name != "" {
		r.set(w, &next.Status.Conditions, name, w.yes(ready.reason, ready.message))
	}
	same := equality.Semantic.DeepEqual(w.ws.Status, next.Status)
	if w.span != nil {
		ctx = w.changing(ctx)
		// The same rejection as before is no change.
		if w.span.SpanContext().IsSampled() && (!same || w.registered.is()) {
			next.Status.LastTraceID = w.span.SpanContext().TraceID().String()
			same = false
		}
	}
	if same {
		return nil
	}
	if err := r.Client.Status().Patch(ctx, next, lockedTo(w.ws)); err != nil {
		return wrap("write the status", vanished(err))
	}
	r.announce(ctx, w, ready)
	return nil
}

// outlook returns the condition that says whether a workspace gets ready by itself; "" if it is as its
// spec says.
func outlook(ready verdict) string {
	switch {
	case ready.is(), ready.reason == ReasonSuspended:
		return ""
	case needsSomebody(ready.reason):
		return v1alpha1.ConditionStalled
	}
	return v1alpha1.ConditionReconciling
}

// set appends a condition. Its transition time changes only with its status.
func (r *Reconciler) set(w *work, to *[]metav1.Condition, name string, v verdict) {
	if v.status == "" {
		v = w.unknown(ReasonDeleting, "not checked before the deletion")
	}
	c := metav1.Condition{
		Type: name, Status: v.status, Reason: v.reason, Message: v.message, ObservedGeneration: v.generation,
		LastTransitionTime: metav1.NewTime(r.Now()).Rfc3339Copy(),
	}
	if old := meta.FindStatusCondition(w.ws.Status.Conditions, name); old != nil && old.Status == c.Status {
		c.LastTransitionTime = old.LastTransitionTime
	}
	*to = append(*to, c)
}

// announce records an event and a log line when Ready has changed.
func (r *Reconciler) announce(ctx context.Context, w *work, now verdict) {
	was := w.before(v1alpha1.ConditionReady)
	if was.status == now.status && was.reason == now.reason {
		return
	}
	kind := corev1.EventTypeWarning
	switch now.reason {
	case ReasonReady, ReasonSuspended, ReasonDeleting, ReasonWaitingForStack, ReasonRestoring, ReasonRoutePending,
		ReasonMovePreparing, ReasonMoveChecking, ReasonMovePausing, ReasonMoveCopying, ReasonMoveSwitching, ReasonMoveCleaningUp,
		stack.Progressing, stack.Suspending, stack.Upgrading, stack.UpgradeQueued:
		kind = corev1.EventTypeNormal // expected to pass
	}
	r.event(w, kind, now.reason, now.message)
	r.Log.InfoContext(ctx, "workspace is "+now.reason, logged(w), slog.String("message", now.message))
}

// event records an event. The API server accepts notes of up to 1 kB.
func (r *Reconciler) event(w *work, kind, reason, message string) {
	const longest = 950
	if len(message) > longest {
		message = message[:longest] + "…"
	}
	r.Events.Eventf(w.ws, nil, kind, reason, "Reconcile", "%s", w.withTrace(message))
}

func logged(w *work) slog.Attr {
	return slog.Group("workspace", slog.String("namespace", w.ws.Namespace), slog.String("name", w.ws.Name))
}
