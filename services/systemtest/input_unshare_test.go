package systemtest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// heardBefore returns a function that waits for the creation of a note, and returns the events since its last call.
func (a *attacked) heardBefore(live *client.Live) func(noteID string) []client.Frame {
	return func(noteID string) (before []client.Frame) {
		a.t.Helper()
		for {
			f, err := live.Next(a.ctx())
			a.must(err)
			if f.Type != "event" {
				continue
			}
			if fact, err := f.Fact(); err == nil && f.Event == "note.v1.NoteCreated" && fact.NoteID == noteID {
				return before
			}
			before = append(before, f)
		}
	}
}

// TestWhoIsUnsharedMeanwhileDoesItBeforeOrNotAtAll: an editor sends each operation of a note while
// the owner removes their access, or that of their group.
func TestWhoIsUnsharedMeanwhileDoesItBeforeOrNotAtAll(t *testing.T) {
	t.Parallel()
	a := attack(t)
	a.bodies["createLink"] = a.bodies["createLink"].without("password") // one may not set many passwords in a minute
	ofNote := slices.DeleteFunc(slices.Clone(a.operations), func(o operation) bool { return !o.ofNote() })
	interrupted := testenv.Sample(t, ofNote, 9)
	for _, w := range testenv.Sample(t, a.editorsWays(), 3) {
		a.must(a.ann.Refresh(a.ctx())) // all ways together can take longer than an access token lasts
		if w.how != byToken {
			a.must(w.Refresh(a.ctx()))
		}
		live := a.watch(w.Client, "")
		heard := a.heardBefore(live)
		for _, o := range interrupted {
			ids := a.unshareDuring(attempt{o, w})
			for _, after := range ofNote {
				if copied := o.id == "duplicateNote" && after.id == "getFile"; !after.discreet() && !copied {
					a.requireRefusal(fmt.Sprintf("%s after %s %s", after.id, o.id, w.how), a.send(w.Token(), a.goodAt(after, ids)), http.StatusNotFound)
				}
			}
		}
		last, err := w.Create(a.ctx(), "Last", "")
		a.must(err)
		unshared := map[string]bool{}
		for _, f := range heard(last.ID) {
			fact, err := f.Fact()
			a.must(err)
			if unshared[fact.NoteID] {
				t.Errorf("%s: %s of a note that had been taken away: %s", w.how, f.Event, f.Data)
			}
			if f.Event == "note.v1.NoteUnshared" {
				unshared[fact.NoteID] = true
			}
		}
		if len(unshared) != len(interrupted) || len(ofNote) < 10 {
			t.Errorf("%s: the loss of %d notes was told, and %d were taken away",
				w.how, len(unshared), len(interrupted))
		}
		live.Close()
	}
}

// unshareDuring shares a new note, and takes it away while x is sent twice. It returns the note's ids.
func (a *attacked) unshareDuring(x attempt) map[string]string {
	a.t.Helper()
	ids, _ := a.furnishedNote(a.ann, x.id)
	ids["userId"], ids["groupId"] = a.bob.User().ID, a.ids["groupId"]
	share := "/api/v1/notes/" + ids["id"] + "/shares/" + ids["userId"]
	if x.how == byGroup {
		share = "/api/v1/notes/" + ids["id"] + "/groups/" + a.editors
	}
	a.tell(a.ann, http.MethodPut, share, map[string]string{"role": "editor"})
	answers := a.together(
		sent{x.Token(), a.goodAt(x.operation, ids)}, sent{a.ann.Token(), letter{method: http.MethodDelete, path: share}}, sent{x.Token(), a.goodAt(x.operation, ids)})
	if got := answers[1]; got.status != http.StatusNoContent && x.id != "unshareNote" {
		a.t.Errorf("unshare beside %s: %d %s", x, got.status, got.text)
	}
	saved := 0
	for _, got := range []answered{answers[0], answers[2]} {
		if got.status >= 300 {
			a.requireRefusal(x.String()+" while unshared", got, http.StatusForbidden, http.StatusNotFound, http.StatusConflict, http.StatusPreconditionFailed)
		} else if x.takes("If-Match") {
			saved++
		} else if slices.Contains([]string{"changeText", "mergeText", "acceptSuggestion", "setProperty"}, x.id) {
			saved = 1 // both have the same key, suggestion or value
		}
	}
	if now, err := a.ann.Note(a.ctx(), ids["id"]); err != nil || now.Version != a.version+saved {
		a.t.Errorf("%s was answered as done %d times, and the note is %+v, %v", x, saved, now, err)
	}
	return ids
}

// TestAStrangerWhoseLinkEndsMeanwhileCommentsBeforeOrNotAtAll sends one comment twice while the owner ends
// the link, or takes the note away from its creator.
func TestAStrangerWhoseLinkEndsMeanwhileCommentsBeforeOrNotAtAll(t *testing.T) {
	t.Parallel()
	a := attack(t)
	for i := range 20 {
		n, err := a.ann.Create(a.ctx(), "Menu", "Soup")
		a.must(err)
		a.must(a.ann.Share(a.ctx(), n.ID, a.bob.User().ID, "editor"))
		at, link := "/api/v1/notes/"+n.ID, a.publicLink(a.bob, n.ID, "commenter")
		end := letter{method: http.MethodDelete, path: at + []string{"/links/" + link.ID, "/shares/" + a.bob.User().ID}[i%2]}
		body := object{{"secret", link.secret()}, {"id", uuid.NewString()}, {"name", "Lena"}, {"body", "Vegan?"}}.String()
		comment := func() letter { return letter{method: http.MethodPost, path: "/api/v1/links/comments"}.inHand(body) }
		answers := a.together(sent{"", comment()}, sent{a.ann.Token(), end}, sent{"", comment()})
		a.requireDone(end.path, answers[1])
		saved := 0
		for _, got := range []answered{answers[0], answers[2]} {
			if got.status == http.StatusCreated {
				saved = 1
			} else {
				a.requireRefusal("a comment beside "+end.path, got, http.StatusNotFound)
			}
		}
		a.requireRefusal("a comment after "+end.path, a.send("", comment()), http.StatusNotFound)
		if threads := a.send(a.ann.Token(), letter{method: http.MethodGet, path: at + "/threads"}).text; strings.Count(threads, "Vegan?") != saved {
			t.Errorf("beside %s, %d comments were answered as saved, and the note has %s", end.path, saved, threads)
		}
	}
}
