package server_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/servicetest"
)

func threads(noteID string) string { return notes + "/" + noteID + "/threads" }

// discusses starts a thread on words of a note's present text, or on the whole note.
func (p *person) discusses(n noterest.Note, words, body string) noterest.Thread {
	p.t.Helper()
	created := map[string]any{"body": body, "public": true}
	if words != "" {
		before, _, found := strings.Cut(n.Body, words)
		if !found {
			p.t.Fatalf("%q is not in %q", words, n.Body)
		}
		from := edit.Length(before)
		created["anchor"] = noterest.TextRange{Version: n.Version, From: from, To: from + edit.Length(words)}
	}
	return read[noterest.Thread](p.do("POST", threads(n.Id), created).Want(http.StatusCreated))
}

func (p *person) replies(n noterest.Note, thread, body string) noterest.Thread {
	p.t.Helper()
	return read[noterest.Thread](p.do("POST", threads(n.Id)+"/"+thread+"/comments", map[string]any{"body": body}).Want(http.StatusCreated))
}

// threadsOf returns all threads, each with the words at its anchor in the present text.
func (p *person) threadsOf(n noterest.Note) (all []noterest.Thread, words []string) {
	p.t.Helper()
	all = read[noterest.ThreadList](p.do("GET", threads(n.Id), nil).Want(http.StatusOK)).Items
	now := p.reads(n.Id)
	for _, t := range all {
		if t.Anchor == nil {
			words = append(words, "")
			continue
		}
		text, err := edit.Slice(now.Body, t.Anchor.From, t.Anchor.To)
		if err != nil || t.Anchor.Version != now.Version {
			p.t.Errorf("the anchor %+v is not in version %d: %v", *t.Anchor, now.Version, err)
		}
		words = append(words, text)
	}
	return all, words
}

func bodies(t noterest.Thread) (all []string) {
	for _, c := range t.Comments {
		all = append(all, c.Author.Name+": "+c.Body)
	}
	return all
}

func TestATeamDiscussesInANote(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, vic := w.person("Ann"), w.person("Bob"), w.person("Vic")
	n := ann.writes("Plan", "We launch 🚀 on Monday.")
	ann.shares(n.Id, bob, "commenter")
	ann.shares(n.Id, vic, "viewer")

	about := ann.discusses(n, "on Monday", "Is that **sure**?")
	whole := bob.discusses(n, "", "Nice.")
	if about.Quote != "on Monday" || about.Anchor.From != 13 || whole.Anchor != nil || whole.Quote != "" {
		t.Errorf("threads %+v and %+v", about, whole)
	}
	answered := bob.replies(n, about.Id, "Yes.")
	if got := bodies(answered); !slices.Equal(got, []string{"Ann: Is that **sure**?", "Bob: Yes."}) || answered.Revision != 2 {
		t.Errorf("revision %d of the thread is %v", answered.Revision, got)
	}
	reply := threads(n.Id) + "/" + about.Id + "/comments/" + answered.Comments[1].Id
	bob.do("PATCH", reply, map[string]any{"body": "Yes!"}).Want(http.StatusOK)
	ann.do("PUT", reply+"/reactions", map[string]any{"emojis": []string{"🎉", "❤️"}}).Want(http.StatusOK)
	ann.do("PUT", reply+"/reactions", map[string]any{"emojis": []string{"❤️"}}).Want(http.StatusOK)
	ann.do("PATCH", threads(n.Id)+"/"+about.Id, map[string]any{"resolved": true}).Want(http.StatusOK)

	all, words := vic.threadsOf(n)
	if len(all) != 2 || words[0] != "on Monday" {
		t.Fatalf("vic sees %+v with %q", all, words)
	}
	got := all[0]
	if c := got.Comments[1]; c.Body != "Yes!" || c.EditedAt == nil || len(c.Reactions) != 1 || c.Reactions[0].Emoji != "❤️" || !same(c.Reactions[0].UserIds, ids(ann)) {
		t.Errorf("the reply is %+v", c)
	}
	if got.ResolvedBy == nil || got.ResolvedBy.Name != "Ann" || got.Revision != 6 {
		t.Errorf("the resolved thread is %+v", got)
	}
	if again := bob.replies(n, about.Id, "Wait."); again.ResolvedAt != nil {
		t.Error("a reply has not reopened the thread")
	}
	if one := read[noterest.Thread](vic.do("GET", threads(n.Id)+"/"+about.Id, nil).Want(http.StatusOK)); len(one.Comments) != 3 {
		t.Errorf("one thread: %+v", one)
	}
}

func TestEverybodyWhoSeesTheNoteHearsOfComments(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "Some words")
	ann.shares(n.Id, bob, "viewer")
	thread := ann.discusses(n, "words", "Which?")
	m, e := about[*notev1.ThreadChanged](w.heard, n.Id)
	if !same(e.Audience, ids(ann, bob)) || m.GetThreadId() != thread.Id || m.GetRevision() != 1 || m.GetThread().GetQuote() != "words" ||
		m.GetThread().GetAnchor().GetFrom() != 5 || m.GetThread().GetComments()[0].GetAuthorName() != "Ann" {
		t.Errorf("told %v for %v", m, e.Audience)
	}
	for range 2 { // together they are too large for an event
		ann.replies(n, thread.Id, strings.Repeat("😀", 10_000))
	}
	large := allAbout[*notev1.ThreadChanged](w.heard, n.Id, 3)
	if m := decode[*notev1.ThreadChanged](t, large[2]); m.GetThread() != nil || m.GetRevision() != 3 {
		t.Errorf("told %.300s", large[2].Data)
	}
	ann.do("DELETE", threads(n.Id)+"/"+thread.Id, nil).Want(http.StatusNoContent)
	if m, e := about[*notev1.ThreadDeleted](w.heard, n.Id); m.GetThreadId() != thread.Id || !same(e.Audience, ids(ann, bob)) {
		t.Errorf("told %v for %v", m, e.Audience)
	}
}

func TestRolesDecideWhoMayComment(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, eda, cem, dan, vic, out := w.person("Ann"), w.person("Eda"), w.person("Cem"), w.person("Dan"), w.person("Vic"), w.person("Out")
	n := ann.writes("Plan", "text")
	ann.shares(n.Id, eda, "editor")
	ann.shares(n.Id, cem, "commenter")
	ann.shares(n.Id, dan, "commenter")
	ann.shares(n.Id, vic, "viewer")
	anns, cems := ann.discusses(n, "text", "Hm"), cem.discusses(n, "text", "Ah")
	at := func(t noterest.Thread) string { return threads(n.Id) + "/" + t.Id }
	first := func(t noterest.Thread) string { return at(t) + "/comments/" + t.Comments[0].Id }
	said, resolved := map[string]any{"body": "Hello"}, map[string]any{"resolved": true}

	vic.do("GET", threads(n.Id), nil).Want(http.StatusOK)
	vic.do("POST", threads(n.Id), said).Problem(http.StatusForbidden, "role-too-low")
	vic.do("POST", at(anns)+"/comments", said).Problem(http.StatusForbidden, "role-too-low")
	vic.do("PUT", first(anns)+"/reactions", map[string]any{"emojis": []string{"👍"}}).Problem(http.StatusForbidden, "role-too-low")
	out.do("GET", threads(n.Id), nil).Problem(http.StatusNotFound, "not-found")
	out.do("POST", at(anns)+"/comments", said).Problem(http.StatusNotFound, "not-found")

	cem.do("PATCH", at(anns), resolved).Problem(http.StatusForbidden, "role-too-low")
	cem.do("DELETE", at(anns), nil).Problem(http.StatusForbidden, "role-too-low")
	cem.do("DELETE", first(anns), nil).Problem(http.StatusForbidden, "role-too-low")
	cem.do("PATCH", at(cems), resolved).Want(http.StatusOK)
	eda.do("PATCH", at(cems), map[string]any{"resolved": false}).Want(http.StatusOK)
	eda.do("PATCH", first(cems), said).Problem(http.StatusForbidden, "not-author")

	dan.replies(n, cems.Id, "Me too")
	cem.do("DELETE", at(cems), nil).Problem(http.StatusForbidden, "role-too-low") // dan's comment is in it
	cem.do("DELETE", first(cems), nil).Want(http.StatusNoContent)
	eda.do("DELETE", at(cems), nil).Want(http.StatusNoContent)
	ann.do("DELETE", first(anns), nil).Want(http.StatusNoContent)
	if all, _ := ann.threadsOf(n); len(all) != 0 {
		t.Errorf("a thread is left without a comment: %+v", all)
	}
}

func TestARepeatedRequestCommentsOnce(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "text")
	ann.shares(n.Id, bob, "editor")
	thread, reply := newID(), newID()
	start := func() answer { return ann.do("POST", threads(n.Id), map[string]any{"id": thread, "body": "Hm"}) }
	answer := func() answer {
		return ann.do("POST", threads(n.Id)+"/"+thread+"/comments", map[string]any{"id": reply, "body": "Ah"})
	}
	for _, a := range atOnce(start, start, start) {
		a.Want(http.StatusCreated)
	}
	for _, a := range atOnce(answer, answer, answer) {
		a.Want(http.StatusCreated)
	}
	all, _ := ann.threadsOf(n)
	if len(all) != 1 || all[0].Id != thread || !slices.Equal(bodies(all[0]), []string{"Ann: Hm", "Ann: Ah"}) || all[0].Comments[1].Id != reply {
		t.Errorf("threads %+v", all)
	}
	bob.do("POST", threads(n.Id), map[string]any{"id": thread, "body": "Hm"}).Problem(http.StatusConflict, "id-taken")
	bob.do("POST", threads(n.Id)+"/"+thread+"/comments", map[string]any{"id": reply, "body": "Ah"}).Problem(http.StatusConflict, "id-taken")
	if got := allAbout[*notev1.ThreadChanged](w.heard, n.Id, 2); len(got) != 2 {
		t.Errorf("%d events about two comments", len(got))
	}
}

func TestABadCommentIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "a😀b")
	for body, code := range map[string]string{
		`{"body":" \n"}`:        "empty-comment",
		`{"body":"x","id":"1"}`: "invalid-id",
		`{"body":"x","anchor":{"version":0,"from":0,"to":1}}`:  "invalid-version",
		`{"body":"x","anchor":{"version":2,"from":0,"to":1}}`:  "invalid-anchor",
		`{"body":"x","anchor":{"version":1,"from":1,"to":1}}`:  "invalid-anchor",
		`{"body":"x","anchor":{"version":1,"from":-1,"to":1}}`: "invalid-anchor",
		`{"body":"x","anchor":{"version":1,"from":0,"to":5}}`:  "invalid-anchor",
		`{"body":"x","anchor":{"version":1,"from":0,"to":2}}`:  "invalid-anchor", // half an emoji
		`{"body":"` + strings.Repeat("ä", 10_001) + `"}`:       "comment-too-long",
	} {
		ann.do("POST", threads(n.Id), body).Problem(http.StatusBadRequest, code)
	}
	thread := ann.discusses(n, "😀", strings.Repeat("ä", 10_000))
	at := threads(n.Id) + "/" + thread.Id
	ann.do("PATCH", at, `{}`).Problem(http.StatusBadRequest, "nothing-to-change")
	ann.do("PUT", at+"/comments/"+thread.Id+"/reactions", `{"emojis":["x"]}`).Problem(http.StatusBadRequest, "invalid-reaction")
	ann.do("PATCH", at+"/comments/"+newID(), `{"body":"x"}`).Problem(http.StatusNotFound, "comment-not-found")
	ann.do("GET", threads(n.Id)+"/"+newID(), nil).Problem(http.StatusNotFound, "thread-not-found")
}

// People write and delete around three words, and a commenter knows only an old version.
func TestAThreadStaysWithItsWords(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	const words = "THREE SMALL WORDS"
	n := ann.writes("Plan", "begin "+words+" end")
	ann.shares(n.Id, bob, "commenter")
	random := rand.New(rand.NewPCG(1, 2))
	for i := range 170 {
		now := ann.reads(n.Id)
		length := edit.Length(now.Body)
		before, _, _ := strings.Cut(now.Body, words)
		limit, from := edit.Length(before), 0
		if random.IntN(2) == 0 {
			from, limit = limit+len(words), length
		}
		at := from + random.IntN(limit-from+1)
		until := min(limit, at+random.IntN(3))
		ann.types(n, now.Version, edit.Replace(length, at, until, []string{"", "ö", "x\n", "long"}[random.IntN(4)]), newID())
		if i == 20 {
			bob.discusses(n, words, "Why?") // in version 1
		}
		if i%40 == 39 {
			if _, got := bob.threadsOf(n); !slices.Equal(got, []string{words}) {
				t.Fatalf("after %d edits, the thread is about %q", i, got)
			}
		}
	}
	if n := w.db.Count(t, "select anchor_version from note_threads where note_id = $1", n.Id); n < 100 {
		t.Errorf("the stored anchor is still in version %d", n)
	}
	now := ann.reads(n.Id)
	before, after, _ := strings.Cut(now.Body, words)
	gone := ann.changes(now, map[string]any{"body": before + after})
	if all, _ := bob.threadsOf(n); all[0].Anchor != nil || all[0].Quote != words {
		t.Errorf("the words are gone, and the thread is %+v", all[0])
	}
	back := ann.changes(gone, map[string]any{"body": before + "the " + words + after})
	if _, got := bob.threadsOf(n); !slices.Equal(got, []string{words}) {
		t.Errorf("the words are back, and the thread is about %q", got)
	}
	ann.changes(back, map[string]any{"body": before + after})
	bob.do("POST", threads(n.Id), map[string]any{"body": "x", "anchor": noterest.TextRange{Version: 1, From: 6, To: 11}}).Problem(http.StatusConflict, "words-gone")
}

// Each step is read, so the anchor is stored while its words are gone.
func TestAThreadFollowsWordsThatAreReplacedAndMoved(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "on Monday.\nend")
	ann.discusses(n, "Monday", "Sure?")
	for i, step := range []struct {
		change edit.Change
		want   string
	}{
		{edit.Replace(14, 3, 9, ""), ""},
		{edit.Replace(8, 3, 3, "F"), "F"},
		{edit.Replace(9, 4, 4, "riday"), "Friday"},
		{edit.Replace(14, 0, 11, ""), ""},
		{edit.Replace(3, 3, 3, "\non Friday."), "Friday"},
	} {
		ann.types(n, int32(i+1), step.change, newID()).Want(http.StatusOK)
		if _, got := ann.threadsOf(n); got[0] != step.want {
			t.Fatalf("after step %d, the thread is about %q", i, got)
		}
	}
}

func TestAnchorsOutliveTheEditsThatMovedThem(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.db.Exec(t, "insert into workspaces values ($1, 'acme', 'Acme', 1)", w.workspace)
	ann := w.person("Ann")
	n := ann.writes("Plan", "some words")
	ann.discusses(n, "words", "Which?")
	ann.types(n, 1, edit.Replace(10, 0, 0, "here are "), "1").Want(http.StatusOK)
	w.db.Exec(t, "update notes set version = version + 1000 where id = $1", n.Id)
	w.db.Exec(t, `insert into note_edits select workspace_id, id, v, '[]', now() from notes, generate_series(3, 1002) v where id = $1`, n.Id)
	w.clock.Move(25 * time.Hour)
	w.restart() // which tidies
	ann.renews()
	servicetest.Eventually(t, "the end of old edits", func() bool { return w.db.Count(t, "select count(*) from note_edits where version < 3") == 0 })
	if _, words := ann.threadsOf(n); !slices.Equal(words, []string{"words"}) {
		t.Errorf("the thread is about %q", words)
	}
	w.db.Exec(t, "update note_threads set anchor_version = 1, anchor_from = 0") // as if an earlier release had deleted the edits
	if _, words := ann.threadsOf(n); !slices.Equal(words, []string{"words"}) {
		t.Errorf("without the edits, the thread is about %q", words)
	}
}

func TestANoteHasRoomForAThousandThreads(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "text")
	w.manyThreads(n, 999)
	last := ann.discusses(n, "text", "The last one")
	ann.do("POST", threads(n.Id), map[string]any{"body": "x"}).Problem(http.StatusConflict, "too-many-threads")
	ann.replies(n, last.Id, "There is room for replies.")
	if all, words := ann.threadsOf(n); len(all) != 1000 || words[999] != "text" {
		t.Errorf("%d threads, the last one about %q", len(all), words[len(words)-1])
	}
	w.db.Exec(t, `update note_threads set comments = '[' || repeat(' ', 4 << 20) || substr(comments, 2) where id = $1`, ann.threadIDs(n)[0])
	ann.do("POST", threads(n.Id)+"/"+last.Id+"/comments", map[string]any{"body": "x"}).Problem(http.StatusConflict, "too-many-comments")
}

// manyThreads adds threads about the first letter of a note.
func (w *world) manyThreads(n noterest.Note, count int) {
	w.t.Helper()
	w.db.Exec(w.t, `insert into note_threads (workspace_id, note_id, id, revision, quote, anchor_version, anchor_from, anchor_to, comments, created_at)
select $1, $2, gen_random_uuid(), 1, 't', $3, 0, 1, format('[{"id":"%s","author":"%s","body":"Comment %s","at":"2026-01-01T00:00:00Z"}]', gen_random_uuid(), $4::text, i),
	now() - interval '1 year' from generate_series(1, $5::int) i`, w.workspace, n.Id, n.Version, n.Owner.Id, count)
}

func (p *person) threadIDs(n noterest.Note) (ids []string) {
	p.t.Helper()
	for _, t := range read[noterest.ThreadList](p.do("GET", threads(n.Id), nil).Want(http.StatusOK)).Items {
		ids = append(ids, t.Id)
	}
	return ids
}

// Nobody can read the table of threads while ann types, so typing costs the same with any number.
func TestTypingDoesNotTouchThreads(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "text")
	w.manyThreads(n, 1000)
	release := w.locks("lock table note_threads in access exclusive mode")
	for i := range 20 {
		ann.types(n, int32(i+1), edit.Replace(4+i, 0, 0, "x"), fmt.Sprint(i)).Want(http.StatusOK)
	}
	ann.reads(n.Id)
	release()
	if _, words := ann.threadsOf(n); words[0] != "t" {
		t.Errorf("a thread is about %q", words[0])
	}
}

func TestCommentsEndWithTheirNoteAndKeepNoNameOfTheDeleted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "text")
	ann.shares(n.Id, bob, "commenter")
	bob.discusses(n, "", "Hm")
	w.db.Exec(t, "update people set name = '', deleted = true where id = $1", bob.id)
	if all, _ := ann.threadsOf(n); !slices.Equal(bodies(all[0]), []string{": Hm"}) {
		t.Errorf("the thread is %v", bodies(all[0]))
	}
	ann.trashes(n.Id)
	ann.do("GET", threads(n.Id), nil).Problem(http.StatusNotFound, "not-found")
	ann.destroys(n.Id)
	if n := w.rows("note_threads"); n != 0 {
		t.Errorf("%d threads are left", n)
	}
}
