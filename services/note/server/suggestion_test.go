package server_test

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
)

// suggestion returns the body that suggests a replacement for words in a version of a note. A "|" in words is a place
// to insert at.
func suggestion(n noterest.Note, words, replacement string) map[string]any {
	before, _, _ := strings.Cut(n.Body, strings.Replace(words, "|", "", 1))
	from := edit.Length(before)
	to := from + edit.Length(words)
	if head, _, inserts := strings.Cut(words, "|"); inserts {
		from += edit.Length(head)
		to = from
	}
	return map[string]any{"anchor": noterest.TextRange{Version: n.Version, From: from, To: to}, "replacement": replacement}
}

func (p *person) suggests(n noterest.Note, words, replacement string) (path string) {
	p.t.Helper()
	return threads(n.Id) + "/" + read[noterest.Thread](p.do("POST", threads(n.Id), suggestion(n, words, replacement)).Want(http.StatusCreated)).Id
}

// retypes replaces words of the present text, as typing does.
func (p *person) retypes(id, words, by string) noterest.Note {
	p.t.Helper()
	n := p.reads(id)
	from, _ := edit.Find(n.Body, words)
	change := edit.Replace(edit.Length(n.Body), from, from+edit.Length(words), by)
	p.do("POST", notes+"/"+id+"/changes", edit.Request{Version: int(n.Version), Key: newID(), Change: change}).Want(http.StatusOK)
	return p.reads(id)
}

func TestASuggestionChangesTheTextOnceWhenAnEditorAcceptsIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, vic := w.person("Ann"), w.person("Bob"), w.person("Vic")
	n := ann.writes("Plan", "We launch 🚀 on Monday, I guess.")
	ann.shares(n.Id, bob, "commenter")
	ann.shares(n.Id, vic, "viewer")
	ann.discusses(n, "launch", "Really?")
	vic.do("POST", threads(n.Id), suggestion(n, "Monday", "never")).Problem(http.StatusForbidden, "role-too-low")
	replace, insert, remove := bob.suggests(n, "Monday", "Friday"), bob.suggests(n, "|We", "# Plan\n"), bob.suggests(n, ", I guess", "")
	if now := ann.reads(n.Id); now.Body != n.Body || now.Version != n.Version {
		t.Fatalf("suggesting has changed the note: %+v", now)
	}
	typed := ann.retypes(n.Id, " on ", " at noon on ")

	bob.do("POST", replace+"/accept", nil).Problem(http.StatusForbidden, "role-too-low")
	var all sync.WaitGroup
	for range 5 {
		all.Go(func() { ann.do("POST", replace+"/accept", nil).Want(http.StatusOK) })
	}
	all.Wait()
	if now := ann.reads(n.Id); now.Body != "We launch 🚀 at noon on Friday, I guess." || now.Version != typed.Version+1 {
		t.Fatalf("version %d is %q", now.Version, now.Body)
	}
	if got := read[noterest.Thread](vic.do("GET", replace, nil)); !*got.Accepted || *got.Outdated || got.ResolvedBy.Name != "Ann" || *got.Replaces != "Monday" {
		t.Errorf("the accepted thread is %+v", got)
	}
	ann.do("PATCH", remove, map[string]any{"resolved": true}).Want(http.StatusOK)
	for _, decided := range []string{replace, remove} {
		replied := bob.do("POST", decided+"/comments", map[string]any{"body": "Thanks"}).Want(http.StatusCreated)
		if got := read[noterest.Thread](replied); got.ResolvedAt == nil || got.ResolvedBy.Name != "Ann" {
			t.Errorf("a reply has reversed the decision: %+v", got)
		}
		ann.do("PATCH", decided, map[string]any{"resolved": false}).Want(http.StatusOK)
	}
	for _, thread := range []string{replace, insert, remove} {
		ann.do("POST", thread+"/accept", nil).Want(http.StatusOK)
	}
	if now := ann.retypes(n.Id, "noon", "ten"); now.Body != "# Plan\nWe launch 🚀 at ten on Friday." {
		t.Errorf("the text is %q", now.Body)
	}
	if _, words := ann.threadsOf(n); words[0] != "launch" {
		t.Errorf("the comment is on %q", words[0])
	}

	var history []string
	for _, r := range read[noterest.RevisionList](ann.do("GET", notes+"/"+n.Id+"/revisions", nil)).Items {
		names := r.Author.Name
		for _, other := range r.CoAuthors {
			names += "+" + other.Name
		}
		history = append(history, names)
	}
	if got := strings.Join(history, " "); got != "Ann Ann+Bob Ann+Bob Ann+Bob Ann Ann" {
		t.Errorf("the history names %s", got)
	}
}

func TestASuggestionForWordsThatHaveChangedIsOutdated(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "We launch on Monday.")
	first, second := ann.suggests(n, "on Monday", "on Friday"), ann.suggests(n, "Monday", "Sunday")
	outdated := func(thread string) bool { return *read[noterest.Thread](ann.do("GET", thread, nil)).Outdated }

	seen := ann.retypes(n.Id, "We", "They") // no revision has this version
	ann.retypes(n.Id, "Mon", "Tues")
	ann.do("POST", first+"/accept", nil).Problem(http.StatusConflict, "words-changed")
	ann.do("POST", threads(n.Id), suggestion(seen, "Monday", "May")).Problem(http.StatusConflict, "words-changed")
	late := ann.suggests(seen, "launch", "start")
	if !outdated(first) || outdated(late) {
		t.Errorf("outdated: the changed one %t, the other %t", outdated(first), outdated(late))
	}

	ann.retypes(n.Id, "Tues", "Mon")
	ann.do("POST", first+"/accept", nil).Want(http.StatusOK)
	ann.do("POST", second+"/accept", nil).Problem(http.StatusConflict, "words-changed")
	ann.do("PATCH", late, map[string]any{"resolved": true}).Want(http.StatusOK)
	ann.do("POST", late+"/accept", nil).Problem(http.StatusConflict, "suggestion-rejected")
	if now := ann.reads(n.Id); now.Body != "They launch on Friday." {
		t.Errorf("the text is %q", now.Body)
	}
}

func TestASuggestionStaysItsAuthorsWhenTheirCommentIsDeleted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "On Monday.")
	ann.shares(n.Id, bob, "commenter")
	body := suggestion(n, "Monday", "Friday")
	body["body"] = "Better."
	id := read[noterest.Thread](bob.do("POST", threads(n.Id), body).Want(http.StatusCreated)).Id
	ann.replies(n, id, "Why?")
	bob.do("DELETE", threads(n.Id)+"/"+id+"/comments/"+id, nil).Want(http.StatusNoContent)
	if all, _ := ann.threadsOf(n); strings.Join(bodies(all[0]), "") != "Bob: Ann: Why?" {
		t.Errorf("the thread has %q", bodies(all[0]))
	}
}

func TestASuggestedAddressGivesOnlyFilesThatItsAuthorMayRead(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "Look.")
	ann.shares(n.Id, bob, "commenter")
	anns, bobs := ann.attaches(ann.writes("Private", ""), "a.txt", noise(10)), bob.attaches(bob.writes("Private", ""), "b.txt", noise(10))
	ann.do("POST", bob.suggests(n, "Look", "[a](/files/"+anns.Id+") [b](/files/"+bobs.Id+")")+"/accept", nil).Want(http.StatusOK)
	bob.do("GET", files+anns.Id, nil).Want(http.StatusNotFound)
	ann.do("GET", files+bobs.Id, nil).Want(http.StatusOK)
}

func TestASuggestionThatCannotBeMadeIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "🚀 Monday")
	at := func(version, from, to int) map[string]int {
		return map[string]int{"version": version, "from": from, "to": to}
	}
	for _, c := range []struct {
		anchor            map[string]int
		replacement, code string
	}{
		{at(1, 1, 1), "x", "invalid-anchor"}, {at(1, 3, 99), "x", "invalid-anchor"}, {at(1, 4, 3), "x", "invalid-anchor"}, {at(2, 3, 4), "x", "invalid-anchor"},
		{at(1, 3, 9), "Monday", "nothing-to-change"}, {at(1, 3, 3), "", "nothing-to-change"},
		{at(1, 3, 9), strings.Repeat("x", 10_001), "suggestion-too-long"},
	} {
		ann.do("POST", threads(n.Id), map[string]any{"anchor": c.anchor, "replacement": c.replacement}).Problem(http.StatusBadRequest, c.code)
	}
	ann.do("POST", threads(n.Id), map[string]any{"replacement": "x"}).Problem(http.StatusBadRequest, "invalid-anchor")
	ann.do("POST", threads(n.Id)+"/"+ann.discusses(n, "Monday", "Hm").Id+"/accept", nil).Problem(http.StatusConflict, "not-a-suggestion")
}
