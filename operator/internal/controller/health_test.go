package controller_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
)

// install creates the objects of a release by which the operator checks it. The result sets whether the pod of
// a part is ready, and lets the time until the next check pass.
func (w *world) install(namespace, release string) (setReady func(part string, ready bool)) {
	w.Helper()
	w.must(w.Client.Create(w.Context(), &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: release + "-user"}, Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone},
	}))
	setReady = func(part string, ready bool) {
		pod := &corev1.Pod{}
		w.must(w.Client.Get(w.Context(), client.ObjectKey{Namespace: namespace, Name: release + "-" + part}, pod))
		pod.Status.Conditions = nil
		if ready {
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		}
		w.must(w.Client.Status().Update(w.Context(), pod))
		w.ahead.Add(int64(10 * time.Second))
	}
	for _, part := range []string{"postgres", "nats", "user", "note", "gateway"} {
		w.must(w.Client.Create(w.Context(), &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: release + "-" + part, Labels: map[string]string{
				"app.kubernetes.io/part-of": "noteworks", "app.kubernetes.io/instance": release, "app.kubernetes.io/component": part,
			}},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: part, Image: part}}},
		}))
		setReady(part, true)
	}
	return setReady
}

func TestReadyNamesThePartOfThePlatformThatIsDown(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	setReady := w.install(w.releasedIn, "noteworks")
	ws := w.apply("acme")
	for part, says := range map[string]string{"postgres": "PostgreSQL is down", "user": "the user service is down", "note": "the note service is down", "gateway": "the gateway is down"} {
		w.reconcile(ws)
		w.ready(ws)
		setReady(part, false)
		w.reconcile(ws)
		if got := w.notReady(ws, condition.ReasonPlatformUnavailable); !strings.HasPrefix(got.Message, says) {
			t.Errorf("without %s, Ready says %q", part, got.Message)
		}
		before := w.get(ws).ResourceVersion
		w.ahead.Add(int64(time.Minute))
		if w.reconcile(ws); w.get(ws).ResourceVersion != before {
			t.Errorf("without %s, the status is written although nothing has changed", part)
		}
		setReady(part, true)
	}
}

func TestWithoutNATSAWorkspaceIsReadyAndDegraded(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	setReady := w.install(w.releasedIn, "noteworks")
	ws := w.apply("acme")
	setReady("nats", false)
	w.reconcile(ws)
	w.condition(ws, v1alpha1.ConditionDegraded, metav1.ConditionTrue, condition.ReasonLiveUpdatesPaused)
	got := w.condition(ws, v1alpha1.ConditionReady, metav1.ConditionTrue, condition.ReasonReady)
	if !strings.Contains(got.Message, "live updates are paused") {
		t.Errorf("Ready says %q", got.Message)
	}
	setReady("nats", true)
	if w.reconcile(ws); meta.FindStatusCondition(w.get(ws).Status.Conditions, v1alpha1.ConditionDegraded) != nil {
		t.Error("the workspace is still degraded")
	}
}

func TestThePlatformIsCheckedOnceForAllItsWorkspaces(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	setReady := w.install(w.releasedIn, "noteworks")
	first, second := w.apply("first"), w.apply("second", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Slug += "-2" })
	now := time.Now()
	w.reconciler.Now = func() time.Time { return now }
	w.reconcile(first)
	setReady("note", false)
	w.reconcile(second)
	w.ready(second) // by the check for the first one
}

func TestAnInstalledPlatformIsNeverReportedAsNotFound(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	w.install(w.releasedIn, "noteworks")
	w.faults.noAddress = true
	ws := w.apply("acme")
	w.reconcile(ws)
	w.notReady(ws, condition.ReasonPlatformUnavailable)
}

func TestADedicatedStackStaysReadyDuringARolloutAndNamesAnOutage(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws, _ := w.applyDedicated()
	setReady, inPlatform := w.install(w.namespace, stack.Name(ws)), w.install(w.releasedIn, "noteworks")
	w.reconcile(ws)
	before := w.get(ws).Status

	w.stacks.set(stack.State{Reason: stack.Progressing, Message: "Deployment note: 1 of 2 pods ready", Version: "1"})
	if w.reconcile(ws); !equality.Semantic.DeepEqual(w.get(ws).Status, before) {
		t.Errorf("a rollout has changed the status from %+v to %+v", before, w.get(ws).Status)
	}
	setReady("postgres", false)
	w.reconcile(ws)
	if got := w.notReady(ws, condition.ReasonStackUnavailable); !strings.HasPrefix(got.Message, "PostgreSQL is down") {
		t.Errorf("Ready says %q", got.Message)
	}
	setReady("postgres", true)
	setReady("nats", false)
	w.reconcile(ws)
	w.ready(ws)
	inPlatform("gateway", false)
	w.reconcile(ws)
	w.notReady(ws, condition.ReasonPlatformUnavailable)
}
