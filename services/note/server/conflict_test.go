package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
)

// goesOn returns the request that follows a merge if its author has typed on: as the app does, it makes one edit of
// the merged ones.
func goesOn(late noterest.LateChange, from, to string) noterest.LateChange {
	merged := noterest.LateEdit{Key: late.Edits[len(late.Edits)-1].Key, Change: edit.Between(late.Base, from)}
	late.Edits = []noterest.LateEdit{merged, {Key: newID(), Change: edit.Between(from, to)}}
	return late
}

func TestAMergeThatContinuesAnotherExtendsItsSuggestion(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.writes("Plan", "We ship on Monday\n\nBye")
	ann.shares(n.Id, ben, "editor")
	ann.retypes(n.Id, "Monday", "Friday")
	typed := "We ship on Tuesday i\n\nBye"
	late := lateChange(n, typed)
	id := ben.merges(n.Id, late).Conflicts[0].ThreadId
	ann.replies(n, id, "Why?")
	ann.retypes(n.Id, "Friday", "Friday noon")
	for _, next := range []string{
		"We ship on Tuesday if te\n\nBye",
		"We ship on Tuesday if te\n\nBye no",
		"We ship on Tuesday if tests pass. Th\n\nBye now",
		"We ship on Tuesday if tests pass. Then we rest.\n\nBye now",
	} {
		late, typed = goesOn(late, typed, next), next
		for range 2 {
			if got := ben.merges(n.Id, late).Conflicts; len(got) != 1 || got[0].ThreadId != id {
				t.Fatalf("after %q, the conflicts are %+v", typed, got)
			}
		}
	}
	if all, words := ann.threadsOf(n); len(all) != 1 || len(all[0].Comments) != 2 || words[0] != "Friday noon" {
		t.Fatalf("the threads %+v are about %q", all, words)
	}
	ann.requireInbox("one conflict", "comment by Ben")
	ben.do("POST", threads(n.Id)+"/"+id+"/accept", nil).Want(http.StatusOK)
	if text := ann.reads(n.Id).Body; text != typed {
		t.Errorf("after accepting, the text is %q", text)
	}
}

func TestTwoPeopleWhoGoOnTypingInOneSentenceHaveOneConflict(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	const anns, bens = " and Ann brings a cake for all", " while Ben books the big room."
	for name, text := range map[string]func(ann, ben string) string{
		"at its end":    func(ann, ben string) string { return "Hello all. We meet" + ann + ben },
		"at two places": func(ann, ben string) string { return "We meet" + ann + " today" + ben + "\n\nBye" },
	} {
		n := ann.writes("Plan", text("", ""))
		late := lateChange(n, text("", bens[:5]))
		for end := 5; end <= len(bens); end += 5 {
			ann.changes(ann.reads(n.Id), map[string]any{"body": text(anns[:end], "")})
			if end > 5 {
				late = goesOn(late, text("", bens[:end-5]), text("", bens[:end]))
			}
			ann.merges(n.Id, late)
		}
		ids := ann.threadIDs(n)
		if len(ids) != 1 {
			t.Fatalf("%s: %d conflicts", name, len(ids))
		}
		ann.do("POST", threads(n.Id)+"/"+ids[0]+"/keep-both", nil).Want(http.StatusOK)
		if got := ann.reads(n.Id).Body; !strings.Contains(got, "We meet"+anns) || !strings.Contains(got, bens) {
			t.Errorf("%s: the text is %q", name, got)
		}
	}
}

func TestAMergeThatContinuesAnotherLeavesARejectedConflictAlone(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Costs", "Rent: 100\n\nStay.\n\nFood: 200")
	ann.changes(n, map[string]any{"body": "Rent: 120\n\nStay.\n\nFood: 220"})
	const typed = "Rent: 150\n\nStay.\n\nFood: 25"
	late := lateChange(n, typed)
	first := ann.merges(n.Id, late).Conflicts
	ann.do("PATCH", threads(n.Id)+"/"+first[0].ThreadId, map[string]any{"resolved": true}).Want(http.StatusOK)
	got := ann.merges(n.Id, goesOn(late, typed, typed+"0")).Conflicts
	if len(got) != 1 || got[0].ThreadId != first[1].ThreadId || got[0].Late != "250" || len(ann.threadIDs(n)) != 2 {
		t.Errorf("first %+v, then %+v", first, got)
	}
}

func TestAMergeThatContinuesAnotherHasOneConflictAlsoIfItsSavedWordsAreGone(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "We ship Monday\n\nBye")
	ann.retypes(n.Id, "Monday", "Friday")
	const typed, next = "We ship Tuesday i\n\nBye\n\nPS one", "We ship Tuesday if te\n\nBye\n\nPS one"
	late := lateChange(n, typed)
	id := ann.merges(n.Id, late).Conflicts[0].ThreadId
	ann.changes(ann.reads(n.Id), map[string]any{"body": "We ship Friday\n\nBye"})
	got := ann.merges(n.Id, goesOn(late, typed, next)).Conflicts
	if len(got) != 1 || got[0].ThreadId != id || got[0].Late != "Tuesday if te" || len(ann.threadIDs(n)) != 1 {
		t.Errorf("the conflicts are %+v", got)
	}
}

func TestAMergeThatFailsItsCheckDoesNotSuggestAgainWhatWasRejected(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	const layout, town = "Rent: %d\n\nStay.\n\nFood: %d\n\nMorning.%s\n\nEvening.%s", " Go to the old town today."
	n := ann.writes("Costs", fmt.Sprintf(layout, 100, 200, "", ""))
	ann.changes(n, map[string]any{"body": fmt.Sprintf(layout, 120, 220, "", town)})
	typed := fmt.Sprintf(layout, 150, 25, "", "")
	late := lateChange(n, typed)
	rent := ann.merges(n.Id, late).Conflicts[0].ThreadId
	ann.do("PATCH", threads(n.Id)+"/"+rent, map[string]any{"resolved": true}).Want(http.StatusOK)
	got := ann.merges(n.Id, goesOn(late, typed, fmt.Sprintf(layout, 150, 250, town, ""))).Conflicts
	isRentAgain := func(c noterest.Conflict) bool { return c.Late == "150" && c.ThreadId != rent }
	if len(got) == 0 || slices.ContainsFunc(got, isRentAgain) {
		t.Errorf("the conflicts are %+v", got)
	}
}

func TestAConflictNotifiesThoseWhoHaveEditedMeanwhile(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben, eva := w.person("Ann"), w.person("Ben"), w.person("Eva")
	n := ann.writes("Offer", "Price: 100 EUR")
	ann.shares(n.Id, ben, "editor")
	ann.shares(n.Id, eva, "editor")
	eva.retypes(n.Id, "100", "120")
	ben.merges(n.Id, lateChange(n, "Price: 150 EUR"))
	eva.requireInbox("her words conflict", "comment by Ben", "share by Ann")
	ann.requireInbox("she has not edited")
}

func TestKeepingBothAddsTheLateSentenceAlsoIfTheSavedOneHasGrown(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "We ship on Monday. Bye now.")
	ann.retypes(n.Id, "Monday", "Friday")
	at := threads(n.Id) + "/" + ann.merges(n.Id, lateChange(n, "We ship on Tuesday. Bye now.")).Conflicts[0].ThreadId
	ann.retypes(n.Id, "Friday", "Fridays only")
	if got := read[noterest.Thread](ann.do("GET", at, nil)); !*got.Conflict || !*got.CanKeepBoth {
		t.Errorf("the thread is %+v", got)
	}
	for range 2 {
		ann.do("POST", at+"/keep-both", nil).Want(http.StatusOK)
	}
	if text := ann.reads(n.Id).Body; text != "We ship on Fridays only. We ship on Tuesday. Bye now." {
		t.Errorf("the text is %q", text)
	}
	ann.do("POST", ann.suggests(ann.reads(n.Id), "Bye", "Ciao")+"/keep-both", nil).
		Problem(http.StatusConflict, "cannot-keep-both")
}

func TestAConflictIsSavedInANoteThatIsFullOfResolvedThreads(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Offer", "Price: 100 EUR")
	w.manyThreads(n, 1999)
	w.db.Exec(t, `update note_threads set resolved_at = now() where note_id = $1`, n.Id)
	ann.retypes(n.Id, "100", "120")
	first := ann.merges(n.Id, lateChange(n, "Price: 150 EUR")).Conflicts[0].ThreadId
	ann.do("POST", notes+"/"+n.Id+"/changes/merge", lateChange(n, "Price: 160 EUR")).
		Problem(http.StatusConflict, "too-many-threads")

	ann.do("PATCH", threads(n.Id)+"/"+first, map[string]any{"resolved": true}).Want(http.StatusOK)
	second := ann.merges(n.Id, lateChange(n, "Price: 160 EUR")).Conflicts[0].ThreadId
	ann.do("GET", threads(n.Id)+"/"+first, nil).Problem(http.StatusNotFound, "thread-not-found")
	ann.replies(n, second, "There is room for replies.")
}
