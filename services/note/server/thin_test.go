package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
)

// prose returns a text of so many different words.
func prose(prefix string, words int) string {
	var text strings.Builder
	for i := range words {
		fmt.Fprintf(&text, "%s%d ", prefix, i)
	}
	return text.String()
}

// saves replaces the text of a note with each of the texts.
func (p *person) saves(n noterest.Note, texts ...string) noterest.Note {
	p.t.Helper()
	for _, text := range texts {
		n = p.changes(n, map[string]any{"body": text})
	}
	return n
}

// thins dates all versions of the workspace to one moment two days ago, and thins them.
func (w *world) thins() {
	w.t.Helper()
	then := w.clock.Now().Add(-48 * time.Hour)
	w.db.Exec(w.t, "update note_revisions set created_at = $2 where workspace_id = $1", w.workspace, then)
	if err := (history.History{DB: w.database()}).Thin(w.t.Context(), note.WorkspaceID(w.workspace)); err != nil {
		w.t.Fatal(err)
	}
}

// textsOf returns the texts in a note's history, the oldest first.
func (p *person) textsOf(n noterest.Note) (texts []string) {
	p.t.Helper()
	path := notes + "/" + n.Id + "/revisions"
	for _, r := range read[noterest.RevisionList](p.do("GET", path+"?limit=100", nil).Want(http.StatusOK)).Items {
		response := p.do("GET", fmt.Sprintf("%s/%d", path, r.Version), nil).Want(http.StatusOK)
		texts = append(texts, read[noterest.Revision](response).Body)
	}
	slices.Reverse(texts)
	return texts
}

func TestATextThatWasTypedAndDeletedWithinMinutesStaysInTheHistory(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, text := w.person("Ann"), prose("word", 100)
	n := ann.writes("Plan", "")
	ann.types(n, 1, edit.Replace(0, 0, 0, text), newID()).Want(http.StatusOK)
	ann.retypes(n.Id, text, "")
	ann.saves(ann.reads(n.Id), "Later")

	w.thins()
	if got := ann.textsOf(n); !slices.Contains(got, text) {
		t.Errorf("the history has only %q", got)
	}
}

func TestOnlyRevisionsWhoseTextIsInALaterOneAreThinned(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	one, two, three := prose("one", 50), prose("two", 50), prose("three", 50)
	n := ann.saves(ann.writes("Plan", ""), one, one+"tpyo", one+two, one, one+three, "present")

	w.thins()
	if got, want := ann.textsOf(n), []string{"", one + two, one + three, "present"}; !slices.Equal(got, want) {
		t.Errorf("the history has %q, want %q", got, want)
	}
}

func TestSmallLossesOfThinnedRevisionsDoNotAddUp(t *testing.T) {
	t.Parallel()
	for name, thinsEachTime := range map[string]bool{"in one run": false, "in many runs": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorkspace(t)
			ann, text := w.person("Ann"), prose("word", 100)
			n := ann.writes("Plan", "")
			for deleted := 0; deleted <= 300; deleted += 20 {
				n = ann.saves(n, text[:len(text)-deleted])
				if thinsEachTime {
					w.thins()
				}
			}

			w.thins()
			got := ann.textsOf(n)
			if lost := len(text) - len(got[1]); lost > 50 || len(got) > 12 {
				t.Errorf("%d of 17 versions are left, and the longest lacks %d bytes", len(got), lost)
			}
		})
	}
}
