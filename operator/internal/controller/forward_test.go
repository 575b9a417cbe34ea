package controller_test

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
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
	w := startWorld(t, route.None)
	ws, _ := w.applyDedicated()
	w.reconcile(ws)
	w.ready(ws)
	w.condition(ws, v1alpha1.ConditionRouted, metav1.ConditionTrue, condition.ReasonRoutedByPlatform)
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
	w := startWorld(t, route.None)
	ws, _ := w.applyDedicated()
	running := w.stacks.state
	w.stacks.set(stack.State{Reason: stack.Progressing, Message: "coming"})
	w.reconcile(ws)
	w.stacks.set(running)
	w.platform.Down.Store(true)
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionReady, metav1.ConditionUnknown, condition.ReasonPlatformUnavailable)
}

func TestWithoutAForwardTheStatusAsksForAManualRoute(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws, _ := w.applyDedicated()
	w.platform.Refuses.Store(connect.NewError(connect.CodeUnimplemented, errors.New("another server")))
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionRouted, metav1.ConditionTrue, condition.ReasonRouteByHand)
	got := w.condition(ws, v1alpha1.ConditionReady, metav1.ConditionTrue, condition.ReasonReady)
	if !strings.Contains(got.Message, "Service "+w.slug()+"-nw-gateway") {
		t.Errorf("Ready says %q", got.Message)
	}
}

func TestAnOwnHostGetsItsOwnCertificate(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.Ingress)
	w.reconciler.Config.Route.TLSSecret = "wildcard"
	host := w.slug() + ".example.net"
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Host = host })
	requireSecret := func(want string) {
		t.Helper()
		w.reconcile(ws)
		var all networkingv1.IngressList
		w.must(w.Client.List(t.Context(), &all, client.InNamespace(w.releasedIn)))
		tls := all.Items[0].Spec.TLS
		own := tls[len(tls)-1]
		if tls[0].SecretName != "wildcard" || own.SecretName != want || !slices.Contains(own.Hosts, host) {
			t.Errorf("the certificates are %+v", tls)
		}
	}
	requireSecret("wildcard")
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.releasedIn, Name: host + "-tls"}}
	w.must(w.Client.Create(t.Context(), secret))
	requireSecret(secret.Name)
	w.must(w.Client.Delete(t.Context(), secret))
	w.reconciler.Config.Route.Annotations = map[string]string{"cert-manager.io/cluster-issuer": "public"}
	requireSecret(secret.Name)
}
