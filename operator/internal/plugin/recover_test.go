package plugin

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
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

// setStatus changes the status as the operator does.
func (w *world) setStatus(name string, change func(*v1alpha1.NoteWorkspace)) {
	w.Helper()
	ws := &v1alpha1.NoteWorkspace{}
	w.must(w.Client.Get(w.Context(), client.ObjectKey{Namespace: w.namespace, Name: name}, ws))
	change(ws)
	for i := range ws.Status.Conditions {
		ws.Status.Conditions[i].ObservedGeneration = ws.Generation
	}
	w.must(w.Client.Status().Update(w.Context(), ws))
}

func TestRecoverAllTakesAFewAtATimeAndLeavesPresentDataAlone(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.expect("recover", 2, "--all")
	w.expect("recover lost --all", 2, "--all")
	add := func(name, reason string, archives ...v1alpha1.Archive) {
		w.workspace(name, reason, v1alpha1.NoteWorkspaceSpec{})
		w.setStatus(name, func(ws *v1alpha1.NoteWorkspace) { ws.Status.Archives = &v1alpha1.Archives{Items: archives} })
	}
	add("well", condition.ReasonReady, v1alpha1.Archive{Name: "well/a.zip", Time: metav1.Now()})
	add("unsaved", condition.ReasonDataMissing)
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		add(name, condition.ReasonDataMissing, v1alpha1.Archive{Name: name + "/new.zip", Time: metav1.Now()})
	}
	requested := func() (archives []string) {
		var all v1alpha1.NoteWorkspaceList
		w.must(w.Client.List(t.Context(), &all, client.InNamespace(w.namespace)))
		for _, ws := range all.Items {
			if ws.Spec.Recover != nil {
				archives = append(archives, ws.Spec.Recover.Archive)
			}
		}
		return archives
	}
	finish := func(name string) {
		w.setStatus(name, func(ws *v1alpha1.NoteWorkspace) {
			ws.Status.WorkspaceID = name
			ws.Status.Conditions = []metav1.Condition{
				conditionOf(v1alpha1.ConditionReady, condition.ReasonReady),
				conditionOf(v1alpha1.ConditionRecovered, condition.ReasonRecovered),
			}
		})
	}

	w.expect("recover --all --timeout 1ms", 1, "STATE", "Queued", "e/new.zip", "5 are not done")
	if got := strings.Join(requested(), " "); got != "a/new.zip b/new.zip c/new.zip d/new.zip" {
		t.Errorf("the first requests are for %s", got)
	}
	for _, name := range []string{"a", "b", "c", "d"} {
		finish(name)
	}
	var run sync.WaitGroup
	run.Go(func() { w.expect("recover --all", 1, "unsaved", "1 recovered, 1 failed, 5 left as they are") })
	arrived := func(context.Context) (bool, error) { return len(requested()) == 5, nil }
	w.must(wait.PollUntilContextTimeout(t.Context(), 10*time.Millisecond, time.Minute, true, arrived))
	finish("e")
	run.Wait()
}

func TestRecoverAllSaysWhyItTakesNoArchiveAndListsAnUnknownFolderAgain(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	add := func(name, reason, dataID string, newest v1alpha1.Archive) {
		newest.Name, newest.Time = name+"/a.zip", metav1.NewTime(time.Now().Add(-30*time.Hour))
		w.workspace(name, reason, v1alpha1.NoteWorkspaceSpec{})
		w.setStatus(name, func(ws *v1alpha1.NoteWorkspace) {
			ws.Status.DataID, ws.Status.Archives = dataID, &v1alpha1.Archives{Items: []v1alpha1.Archive{newest}}
		})
	}
	w.expect("recover --all", 1, "no NoteWorkspace")
	add("well", condition.ReasonReady, "d", v1alpha1.Archive{DataID: "d"})
	add("opened-empty", condition.ReasonReady, "new", v1alpha1.Archive{DataID: "d"})
	add("asleep", condition.ReasonSuspended, "", v1alpha1.Archive{})
	w.expect("recover --all", 1, "Skipped", "other data than", "when you resume it", "0 recovered, 2 failed, 1 left")

	add("locked", condition.ReasonDataMissing, "", v1alpha1.Archive{Error: "access denied"})
	w.expect("backups locked", 0, "unreadable", "access denied")
	w.expect("recover --all --timeout 1ms", 1, "are being listed")
	w.setStatus("locked", func(ws *v1alpha1.NoteWorkspace) {
		ws.Status.Archives.Listing, ws.Status.Archives.Items[0].Error = ws.Annotations[backup.ListAgain], ""
	})
	w.expect("recover --all --timeout 1ms", 1, "locked/a.zip, 30h old")

	w.setStatus("well", func(ws *v1alpha1.NoteWorkspace) { ws.Status.DataID = string(ws.UID) })
	w.expect("recover --all --timeout 1ms", 1, "are being listed")
	w.expect("status well", 1, "its earlier archive well/a.zip", "ignore-earlier-archives=true")
}

func TestStatusWarnsOfOpenDoorsAndMissingBackupsWithoutFailing(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.stack("noteworks")
	w.workspace("acme", condition.ReasonReady, v1alpha1.NoteWorkspaceSpec{})
	for want, status := range map[string]v1alpha1.NoteWorkspaceStatus{
		"anybody who finds": {URL: "https://acme.example.org", SignUp: "Open", BackupSchedule: "@daily"},
		"no backups":        {URL: "https://acme.example.org", SignUp: "Invite", BackupsInCluster: true},
		"would be lost": {
			URL: "http://acme.localhost", SignUp: "Open", BackupSchedule: "@daily", BackupsInCluster: true,
		},
	} {
		w.setStatus("acme", func(ws *v1alpha1.NoteWorkspace) {
			status.ObservedGeneration, status.Conditions = ws.Generation, ws.Status.Conditions
			ws.Status = status
		})
		if said := w.expect("status acme", 0, want); strings.Count(said, "Warning") != 1 {
			t.Errorf("want one warning:\n%s", said)
		}
	}
}
