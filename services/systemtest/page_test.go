package systemtest

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"noteworks.dev/test/client"
)

// TestAPageHearsEveryTwoSecondsOfANoteThatItHasNotOpen runs the real services, because each of these
// changes comes with further events: notifications, and entries of the audit log.
func TestAPageHearsEveryTwoSecondsOfANoteThatItHasNotOpen(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann, bob := w.owner(), w.signUp("bob")
		var others []*client.Client
		for i := range 8 {
			others = append(others, w.signUp(fmt.Sprint("other", i)))
		}
		page, err := bob.WatchAsPage(w.ctx())
		w.must(err)
		defer page.Close()
		n, err := ann.Create(w.ctx(), "Plan", "")
		w.must(err)
		w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "viewer"))
		w.waitFor(page, "note.v1.NoteShared", n.ID)

		began := time.Now()
		for _, other := range others {
			w.must(ann.Share(w.ctx(), n.ID, other.User().ID, "editor"))
			typed := map[string]any{"version": n.Version, "change": []any{[]any{0, "x"}}, "key": other.User().ID}
			_, err = other.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+n.ID+"/changes", nil, typed, nil)
			w.must(err)
		}
		heard := map[string]int{}
		for shared, typed := false, false; !shared || !typed; {
			f, err := page.Next(w.ctx())
			w.must(err)
			if f.Type != "event" {
				continue
			}
			fact, err := f.Fact()
			w.must(err)
			heard[f.Event]++
			shared = shared || fact.PersonID == others[len(others)-1].User().ID
			typed = typed || f.Event == "note.v1.NoteChanged" && fact.Version == n.Version+len(others)
		}
		if most := 1 + int(time.Since(began)/(2*time.Second)); heard["note.v1.NoteShared"] > most || heard["note.v1.NoteChanged"] > most {
			w.t.Errorf("the page heard %v, want at most %d of each", heard, most)
		}
	})
}
