package stack

import (
	"cmp"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

func TestOnlyAStackThatWasNeverReadyCanChangeItsKindOfDatabase(t *testing.T) {
	t.Parallel()
	for _, wasReady := range []bool{false, true} {
		w := startWorld(t)
		e, ws := w.engine(version("1.0.0")), w.workspace("acme", plain)
		w.apply(e, ws)
		if wasReady {
			w.live(ws)
			w.apply(e, ws)
		}
		own := &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: "own"},
			StringData: map[string]string{
				"user-url": "x", "user-migrate-url": "x", "note-url": "x", "note-migrate-url": "x",
			},
		}
		if err := w.Create(t.Context(), own); err != nil {
			t.Fatal(err)
		}
		ws.Spec.Dedicated = cmp.Or(ws.Spec.Dedicated, &v1alpha1.Dedicated{})
		ws.Spec.Dedicated.Postgres = &v1alpha1.ExternalPostgres{SecretRef: v1alpha1.SecretReference{Name: own.Name}}
		if state := w.apply(e, ws); (state.Reason == Invalid) != wasReady {
			t.Errorf("it was ready: %t; now it is %+v", wasReady, state)
		}
	}
}
