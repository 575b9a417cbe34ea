package server_test

import (
	"net/http"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
)

// forgetsEdits makes all edits of a note old enough to be deleted, and deletes them.
func (w *world) forgetsEdits(t *testing.T, id string) {
	t.Helper()
	w.db.Exec(t, "update notes set version = version + $2 where id = $1", id, history.KeepVersions)
	w.db.Exec(t, "update note_edits set created_at = created_at - interval '2 days' where note_id = $1", id)
	if err := (history.History{DB: w.database()}).ForgetEdits(t.Context(), note.WorkspaceID(w.workspace)); err != nil {
		t.Fatal(err)
	}
	if left := w.db.Count(t, "select count(*) from note_edits where note_id = $1", id); left != 0 {
		t.Fatalf("%d versions are left", left)
	}
}

func TestASavedEditIsNotRepeatedAfterTheEditsAreForgotten(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.writes("Offer", "We deliver.")
	ann.shares(n.Id, ben, "editor")
	late := lateChange(n, "We deliver. It is free.", "We deliver. It is free.\n\nCall us.")
	ann.types(n, n.Version, late.Edits[0].Change, late.Edits[0].Key).Want(http.StatusOK)
	ben.retypes(n.Id, " It is free.", "")
	w.forgetsEdits(t, n.Id)
	ann.retypes(n.Id, "deliver", "ship")
	w.forgetsEdits(t, n.Id)

	if got := ann.merges(n.Id, late); got.Note.Body != "We ship.\n\nCall us." || len(got.Conflicts) != 0 {
		t.Errorf("merged to %q, with the conflicts %+v", got.Note.Body, got.Conflicts)
	}
}

func TestOnlyTheLastKeysOfEachPersonOutliveTheEdits(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.writes("Offer", "")
	ann.shares(n.Id, ben, "editor")
	late := lateChange(n, "It is free.")
	ann.merges(n.Id, late)
	ben.retypes(n.Id, "It is free.", "")
	w.db.Exec(t, `insert into note_edits
select $1, $2, v, json_build_array(json_build_object('key', 'k' || v, 'actorId', $3::text)), now()
from generate_series(4, 1200) v`, w.workspace, n.Id, ben.id)
	w.db.Exec(t, "update notes set version = 1200 where id = $1", n.Id)
	w.forgetsEdits(t, n.Id)

	if got := ann.merges(n.Id, late).Note.Body; got != "" {
		t.Errorf("Ben's edits have displaced Ann's key: %q", got)
	}
	const last = `select count(*) from note_edit_keys
		where person_id = $1 and cardinality(keys) = 1000 and keys[1] = 'k201' and keys[1000] = 'k1200'`
	if w.db.Count(t, last, ben.id) != 1 {
		t.Error("Ben's keys are not his last 1,000")
	}
}

func TestAnOlderCopyOfAMergedDraftChangesNothing(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "Start")
	late := lateChange(n, "Start\n\nabc", "Start\n\nabcdef", "Start\n\nabcdefghi")
	ann.merges(n.Id, late)
	got := ann.merges(n.Id, noterest.LateChange{Version: late.Version, Base: late.Base, Edits: late.Edits[:2]})
	if got.Note.Body != "Start\n\nabcdefghi" || len(got.Conflicts) != 0 {
		t.Errorf("merged to %q, with the conflicts %+v", got.Note.Body, got.Conflicts)
	}
}
