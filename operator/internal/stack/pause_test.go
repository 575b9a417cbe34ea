package stack

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

func TestAPausedStackIsLeftAloneAndNoUpgradeWaitsForIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	old, next := w.engine(version("1.0.0")), w.engine(version("2.0.0"))
	a, b := w.workspace("a", plain), w.workspace("b", plain)
	for _, ws := range []*v1alpha1.NoteWorkspace{a, b} {
		w.apply(old, ws)
		w.live(ws)
		w.apply(old, ws)
	}
	pause := func(value string) {
		change(w, "a", a, func(ws *v1alpha1.NoteWorkspace) {
			ws.Annotations = map[string]string{v1alpha1.PausedAnnotation: value}
		})
	}
	const byHand = "note:debug"
	image := func() string {
		return get(w, "a-nw-note", &appsv1.Deployment{}).Spec.Template.Spec.Containers[0].Image
	}

	pause("True")
	change(w, "a-nw-note", &appsv1.Deployment{}, func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Image = byHand
	})
	w.live(a)
	w.written()
	for _, e := range []*Engine{old, next} {
		if state := w.apply(e, a); !state.Ready || state.Version != "1.0.0" {
			t.Errorf("paused: %+v", state)
		}
	}
	if writes := w.written(); len(writes) > 0 {
		t.Errorf("a paused stack is written to: %q", writes)
	}
	if state := w.apply(next, b); state.Reason != Upgrading {
		t.Errorf("the next stack: %+v", state)
	}
	w.live(b)
	w.apply(next, b)

	pause("false")
	if state := w.apply(next, a); state.Reason != Upgrading || image() == byHand {
		t.Errorf("resumed, it has the image %s: %+v", image(), state)
	}
}
