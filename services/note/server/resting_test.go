package server_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
)

const month = 30 * 24 * time.Hour

// startResting starts a service whose workspace is cleaned up.
func startResting(t *testing.T) (w *world, ann, ben *person) {
	t.Helper()
	w = startWorld(t)
	w.db.Exec(t, "insert into workspaces values ($1, 'acme', 'Acme', 1)", w.workspace)
	return w, w.person("Ann"), w.person("Ben")
}

// passes lets time pass, and waits for the clean-up.
func (w *world) passes(duration time.Duration, people ...*person) {
	w.t.Helper()
	w.tidied(duration, w.workspace)
	for _, p := range people {
		p.renews()
	}
}

func TestANoteAtRestLosesItsEditsAfterThirtyDaysAndGoesOnWorking(t *testing.T) {
	t.Parallel()
	w, ann, ben := startResting(t)
	n := ann.writes("Offer", "We deliver.")
	ann.shares(n.Id, ben, "editor")
	ann.discusses(n, "deliver", "When?")
	late := lateChange(n, "Yes. We deliver.", "Yes. We deliver.\n\nCall us.")
	ann.types(n, 1, late.Edits[0].Change, late.Edits[0].Key).Want(http.StatusOK)
	rested := ann.retypes(n.Id, "Yes.", "Today:")

	w.passes(month-time.Hour, ann)
	ann.do("GET", changes(n)+"?since=1", nil).Want(http.StatusOK)
	w.passes(2*time.Hour, ann, ben)
	if edits, keys := w.rows("note_edits"), w.rows("note_edit_keys"); edits != 0 || keys != 1 {
		t.Fatalf("%d edits and %d rows of keys are left", edits, keys)
	}
	if w.db.Count(t, "select count(*) from note_threads where anchor_version = 3 and anchor_from = 10") != 1 {
		t.Error("the anchor has not followed the edits")
	}

	ann.do("GET", changes(n)+"?since=1", nil, checksumOf(n.Body)).Problem(http.StatusGone, "changes-gone")
	ann.do("GET", changes(n)+"?since=3", nil, checksumOf("other")).Problem(http.StatusConflict, "text-differs")
	typed := edit.Request{Version: 3, Key: newID(), Change: edit.Replace(len(rested.Body), 0, 5, "Soon")}
	ben.do("POST", changes(n), typed, checksumOf(rested.Body), seenVersion(3)).Want(http.StatusOK)
	if refusal := ann.assists("edit_note", rested, [2]string{"We", "we"}); refusal != "" {
		t.Errorf("the assistant got %s", refusal)
	}
	if got := ann.merges(n.Id, late); got.Note.Body != "Soon: we deliver.\n\nCall us." || len(got.Conflicts) != 0 {
		t.Errorf("merged to %q, with the conflicts %+v", got.Note.Body, got.Conflicts)
	}
	ann.do("POST", notes+"/"+n.Id+"/revisions/1/restore", nil, ifMatch(6)).Want(http.StatusOK)
	if _, words := ann.threadsOf(n); !slices.Equal(words, []string{"deliver"}) {
		t.Errorf("the thread is about %q", words)
	}
}

func TestKeysThatWereKeptWhileTheirNoteWasDeletedGoAtTheNextCleanUp(t *testing.T) {
	t.Parallel()
	w, ann, _ := startResting(t)
	kept, deleted := ann.writes("Offer", "").Id, ann.writes("Draft", "").Id
	ann.trashes(deleted)
	ann.destroys(deleted)
	for _, id := range []string{kept, deleted} {
		w.db.Exec(t, `insert into note_edit_keys (workspace_id, note_id, person_id, keys) values ($1, $2, $3, '{k}')`,
			w.workspace, id, ann.id)
	}

	w.passes(time.Hour)

	if keys := w.rows("note_edit_keys"); keys != 1 {
		t.Errorf("%d rows of keys are left", keys)
	}
}

func TestAnAssistantEditsWhileSomebodyTypesInANoteThatHasRested(t *testing.T) {
	t.Parallel()
	w, ann, _ := startResting(t)
	n := ann.writes("Offer", "We deliver. Call us.")
	// After eight revisions, an ordinary pause adds no other.
	for _, day := range []string{"1", "2", "3", "4", "5", "6", "7", "8"} {
		n = ann.saves(n, "We deliver on day "+day+". Call us.")
	}
	ann.retypes(n.Id, "day 8", "Monday")
	w.passes(month+time.Hour, ann)

	seen := ann.retypes(n.Id, "Monday", "Friday")
	ann.retypes(n.Id, "Friday", "Sunday")
	if refusal := ann.assists("edit_note", seen, [2]string{"Call", "Ask"}); refusal != "" {
		t.Errorf("the assistant got %s", refusal)
	}
}

func TestALateChangeNamesNoOtherAuthorIfSomeOfTheMissedEditsAreGone(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben, cyd := w.person("Ann"), w.person("Ben"), w.person("Cyd")
	n := ann.writes("Offer", "One. Two.")
	ann.shares(n.Id, ben, "editor")
	ann.shares(n.Id, cyd, "editor")
	ben.retypes(n.Id, "One", "1")
	w.forgetsEdits(t, n.Id)
	cyd.retypes(n.Id, "Two", "2")

	if other := ann.merges(n.Id, lateChange(n, "First. Two.")).Other; other != nil {
		t.Errorf("Ben's change counts as that of %s", other.Name)
	}
}

func TestAnAnchorWhoseEditsAreMissingDoesNotKeepTheLaterOnes(t *testing.T) {
	t.Parallel()
	w, ann, _ := startResting(t)
	n := ann.writes("Plan", "some words")
	ann.discusses(n, "words", "Which?")
	ann.retypes(n.Id, "some", "a few")
	ann.retypes(n.Id, "a few", "many")
	w.db.Exec(t, "delete from note_edits where version = 2") // as an earlier release may do

	w.passes(month+time.Hour, ann)
	if left := w.rows("note_edits"); left != 0 {
		t.Errorf("%d edits are left", left)
	}
	if _, words := ann.threadsOf(n); !slices.Equal(words, []string{"words"}) {
		t.Errorf("the thread is about %q", words)
	}
}
