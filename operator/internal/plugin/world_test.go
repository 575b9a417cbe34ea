package plugin

import (
	"strings"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/apitest"
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	m.Run()
}

// world is a namespace on an API server without an operator and without nodes.
type world struct {
	testing.TB
	*apitest.World
	namespace string
	typed     string // on standard input
}

func startWorld(t testing.TB) *world {
	t.Helper()
	w := &world{TB: t, World: apitest.Start(t)}
	w.namespace = w.Namespace(t)
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// run runs a command in the namespace, and returns all that it prints.
func (w *world) run(line string) (status int, said string) {
	var out strings.Builder
	args := append(strings.Fields(line), "--kubeconfig", w.Kubeconfig, "--namespace", w.namespace)
	status = Run(w.Context(), args, strings.NewReader(w.typed), &out, &out)
	return status, out.String()
}

// expect runs a command, which must end with this status and say these words.
func (w *world) expect(line string, status int, words ...string) string {
	w.Helper()
	got, said := w.run(line)
	if got != status {
		w.Errorf("%s ends with %d, want %d:\n%s", line, got, status, said)
	}
	for _, want := range words {
		if !strings.Contains(said, want) {
			w.Errorf("%s does not say %q:\n%s", line, want, said)
		}
	}
	return said
}

// stack creates the ready pods of a platform.
func (w *world) stack(release string) {
	w.Helper()
	for _, part := range []string{"gateway", "user", "note", "jaeger"} {
		w.pod(release, part, corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}})
	}
}

func (w *world) pod(release, part string, status corev1.PodStatus) {
	w.Helper()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: release + "-" + part, Labels: map[string]string{
			"app.kubernetes.io/part-of": "noteworks", labelRelease: release, labelPart: part,
		}},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{
			Name: part, Image: "noteworks/" + part + ":1.2.3", Env: []corev1.EnvVar{{Name: "RPC_SERVICE_ACCOUNTS", Value: "operator=" + w.namespace + "/operator"}},
		}}},
	}
	w.must(w.Client.Create(w.Context(), pod))
	pod.Status = status
	w.must(w.Client.Status().Update(w.Context(), pod))
}

// workspace creates a NoteWorkspace whose condition Ready has this reason; without one, it has no status.
func (w *world) workspace(name, reason string, spec v1alpha1.NoteWorkspaceSpec) {
	w.Helper()
	spec.Owner.Email = "ann@example.org"
	ws := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: name}, Spec: spec}
	w.must(w.Client.Create(w.Context(), ws))
	if reason == "" {
		return
	}
	ws.Status = v1alpha1.NoteWorkspaceStatus{ObservedGeneration: ws.Generation}
	ws.Status.Conditions = []metav1.Condition{conditionOf(v1alpha1.ConditionReady, reason)}
	if reason == v1alpha1.ConditionReady {
		ws.Status.URL, ws.Status.WorkspaceID, ws.Status.OwnerSecret = "http://"+name+".localhost:8080", string(ws.UID), name+"-owner"
	}
	w.must(w.Client.Status().Update(w.Context(), ws))
}

// conditionOf is true if its reason is its name.
func conditionOf(name, reason string) metav1.Condition {
	c := metav1.Condition{Type: name, Status: metav1.ConditionFalse, Reason: reason, Message: "says the operator", LastTransitionTime: metav1.Now()}
	if reason == name {
		c.Status = metav1.ConditionTrue
	}
	return c
}
