package controller_test

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"connectrpc.com/connect"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/controller"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/stack"
)

// applyDedicated returns a dedicated workspace whose stack runs, and that stack's user service.
func (w *world) applyDedicated(change ...func(*v1alpha1.NoteWorkspace)) (*v1alpha1.NoteWorkspace, *platformtest.Platform) {
	w.Helper()
	ws := w.apply("acme", append(change, dedicated)...)
	user := platformtest.Start(w, w.Client, stack.Audience(ws))
	w.faults.dedicated = strings.TrimPrefix(user.URL, "http://")
	w.stacks.set(stack.State{Ready: true, Reason: stack.Ready, Message: stack.ReadyMessage, Version: "1"})
	return ws, user
}

func TestThePlatformForwardsToADedicatedWorkspaceUntilItIsDeleted(t *testing.T) {
	t.Parallel()
	w := startWorld(t, controller.RouteNone)
	ws, _ := w.applyDedicated()
	w.reconcile(ws)
	w.ready(ws)
	w.condition(ws, v1alpha1.ConditionRouted, metav1.ConditionTrue, controller.ReasonRoutedByPlatform)
	want := map[string]string{w.slug() + ".notes.example.org": "http://" + w.slug() + "-nw-gateway-forwarded." + w.namespace + ".svc:8084"}
	if got := w.platform.Forwards(); !maps.Equal(got, want) {
		t.Errorf("the platform forwards %v; want %v", got, want)
	}

	w.platform.Down.Store(true) // gateways remember their forwards
	w.reconcile(ws)
	w.ready(ws)
	w.platform.Down.Store(false)

	w.must(w.Client.Delete(t.Context(), ws))
	w.stacks.removal = stack.State{Gone: true}
	w.reconcile(ws)
	if got := w.platform.Forwards(); len(got) > 0 {
		t.Errorf("the platform still forwards %v", got)
	}
}

func TestADedicatedWorkspaceIsNotReadyBeforeThePlatformForwardsToIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t, controller.RouteNone)
	ws, _ := w.applyDedicated()
	w.platform.Down.Store(true)
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionReady, metav1.ConditionUnknown, controller.ReasonPlatformUnavailable)
}

func TestWithoutAForwardTheStatusAsksForAManualRoute(t *testing.T) {
	t.Parallel()
	w := startWorld(t, controller.RouteNone)
	ws, _ := w.applyDedicated()
	w.platform.Refuses.Store(connect.NewError(connect.CodeUnimplemented, errors.New("an earlier release")))
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionRouted, metav1.ConditionTrue, controller.ReasonRouteByHand)
	if got := w.condition(ws, v1alpha1.ConditionReady, metav1.ConditionTrue, controller.ReasonReady); !strings.Contains(got.Message, "Service "+w.slug()+"-nw-gateway") {
		t.Errorf("Ready says %q", got.Message)
	}
}
