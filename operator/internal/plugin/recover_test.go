package plugin

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
)

func TestRecoverNamesAnExactArchiveAndAsksUnlessTheDataIsMissing(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.workspace("lost", condition.ReasonDataMissing, v1alpha1.NoteWorkspaceSpec{})
	w.workspace("well", condition.ReasonReady, v1alpha1.NoteWorkspaceSpec{})
	get := func(name string) *v1alpha1.NoteWorkspace {
		ws := &v1alpha1.NoteWorkspace{}
		w.must(w.Client.Get(t.Context(), client.ObjectKey{Namespace: w.namespace, Name: name}, ws))
		return ws
	}
	w.expect("backups lost", 1, "not listed")
	w.expect("recover lost", 1, "--empty")
	w.expect("recover lost a.zip --empty", 2, "not both")
	w.expect("recover lost ../other/a.zip", 1, "spec.recover.archive")

	lost := get("lost")
	lost.Status.DataID = "mine"
	lost.Status.Archives = &v1alpha1.Archives{Omitted: 3, Items: []v1alpha1.Archive{
		{Name: "lost/20261225T030000Z.zip", Time: metav1.Now(), DataID: "another"},
		{Name: "lost/20261224T030000Z.zip", Time: metav1.Now(), DataID: "mine", Notes: 4711},
	}}
	w.must(w.Client.Status().Update(t.Context(), lost))
	w.expect("backups lost", 0, "other", "4711", "3 older")
	w.expect("recover lost", 0)
	first := get("lost").Spec.Recover
	w.expect("recover lost --empty", 0)
	second := get("lost").Spec.Recover
	if first.Archive != "lost/20261224T030000Z.zip" || !second.Empty || second.RequestID == first.RequestID {
		t.Errorf("the requests are %+v and %+v", first, second)
	}

	w.expect("recover well a.zip", 1, "type the workspace's name", "nothing has changed")
	if get("well").Spec.Recover != nil {
		t.Error("it is rolled back without a confirmation")
	}
	w.expect("recover well a.zip --yes", 0, "a.zip has been requested")
	w.typed = "well\n"
	w.expect("recover well b.zip", 0, "b.zip has been requested")
}
