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
)

func TestAVersionNamesAllItsAuthors(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob, cyd := w.person("Ann"), w.person("Bob"), w.person("Cyd")
	n := ann.writes("Figures", "")
	ann.shares(n.Id, bob, "editor")
	ann.shares(n.Id, cyd, "editor")
	types := func(people ...*person) {
		for _, p := range people {
			p.renews()
			now := p.reads(n.Id)
			p.types(n, now.Version, edit.Replace(len(now.Body), 0, 0, "x"), newID()).Want(http.StatusOK)
		}
	}
	types(cyd, ann, cyd, bob) // within a minute
	w.clock.Move(15 * time.Minute)
	types(bob, ann) // after a pause
	w.clock.Move(2 * time.Minute)
	types(cyd, bob)
	ann.do("DELETE", notes+"/"+n.Id, nil).Want(http.StatusNoContent)
	ann.do("POST", notes+"/"+n.Id+"/restore", nil).Want(http.StatusOK)
	types(bob, cyd)

	var got []string
	for _, r := range read[noterest.RevisionList](ann.do("GET", notes+"/"+n.Id+"/revisions", nil).Want(http.StatusOK)).Items {
		names := r.Author.Name
		for _, other := range r.CoAuthors {
			names += " " + other.Name
		}
		got = append(got, names)
	}
	if want := []string{"Cyd Bob", "Ann", "Ann", "Bob Cyd", "Ann Bob", "Bob Ann Cyd", "Ann"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLinksLearnTheTitlesThatTheReaderMayKnow(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	shared, private, trashed := ann.writes("Draft", ""), ann.writes("Secret", ""), bob.writes("Old", "")
	shared = ann.changes(ann.changes(shared, map[string]any{"title": "Plan"}), map[string]any{"title": "Roadmap"})
	ann.shares(shared.Id, bob, "viewer")
	bob.do("DELETE", notes+"/"+trashed.Id, nil).Want(http.StatusNoContent)

	const titles = "/api/v1/titles?ids="
	got := read[noterest.TitleList](bob.do("GET", titles+strings.Join([]string{shared.Id, private.Id, trashed.Id, newID()}, ","), nil).Want(http.StatusOK))
	if want := fmt.Sprint([]noterest.NoteTitle{{Id: shared.Id, Title: "Roadmap", Earlier: []string{"Plan", "Draft"}}}); fmt.Sprint(got.Items) != want {
		t.Errorf("got %v, want %s", got.Items, want)
	}
	for _, wrong := range []string{"x", shared.Id + ",", strings.Repeat(shared.Id+",", 100) + shared.Id} {
		bob.do("GET", titles+wrong, nil).Problem(http.StatusBadRequest, "invalid-ids")
	}
}
