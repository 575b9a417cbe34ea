package server_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/servicetest"
)

func changes(n noterest.Note) string { return notes + "/" + n.Id + "/changes" }

// types sends an edit of version, which replaces [from:to] of a text of length units.
func (p *person) types(n noterest.Note, version int32, change edit.Change, key string) answer {
	return p.do("POST", changes(n), noterest.NewEdit{Version: version, Change: change, Key: key})
}

func TestEditsOfOneVersionAreMerged(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "hello")
	ann.shares(n.Id, bob, "editor")
	ann.types(n, 1, edit.Replace(5, 5, 5, " world"), "a1").Want(http.StatusOK)
	got := read[noterest.Changes](bob.types(n, 1, edit.Replace(5, 0, 1, "J"), "b1").Want(http.StatusOK))
	if len(got.Versions) != 2 || got.Version != 3 || got.Versions[0].Edits[0].Key != "a1" || got.Versions[1].Edits[0].Key != "b1" || got.Versions[1].Edits[0].ActorID != bob.id {
		t.Fatalf("answered %+v", got)
	}
	if now := ann.reads(n.Id); now.Body != "Jello world" || now.Version != 3 || now.UpdatedBy.Name != "Bob" {
		t.Errorf("it is now %+v", now)
	}
	again := read[noterest.Changes](bob.types(n, 1, edit.Replace(5, 0, 1, "J"), "b1").Want(http.StatusOK))
	if again.Version != 3 || len(again.Versions) != 2 {
		t.Errorf("the same key again: %+v", again)
	}
	since := read[noterest.Changes](ann.do("GET", changes(n)+"?since=2", nil).Want(http.StatusOK))
	if since.Version != 3 || len(since.Versions) != 1 {
		t.Errorf("since 2: %+v", since)
	}
	if none := read[noterest.Changes](ann.do("GET", changes(n)+"?since=3", nil).Want(http.StatusOK)); none.Version != 3 || len(none.Versions) != 0 {
		t.Errorf("since 3: %+v", none)
	}
	all := allAbout[*notev1.NoteChanged](w.heard, n.Id, 2)
	m, err := event.Decode[*notev1.NoteChanged](all[1])
	if err != nil || m.GetVersion() != 3 || !m.GetBodyOmitted() || m.GetExcerpt() != "Jello world" || len(m.GetEdits()) != 1 || m.GetEdits()[0].GetKey() != "b1" {
		t.Errorf("told %v, %v", m, err)
	}
}

func TestEveryWayToChangeANoteIsAVersionForThoseWhoType(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "one\r\ntwo")
	ann.changes(n, map[string]any{"body": "one\r\ntwo and a half"})
	ann.changes(ann.reads(n.Id), map[string]any{"title": "Another"})
	ann.trashes(n.Id)
	ann.restores(n.Id)
	got := read[noterest.Changes](ann.types(n, 1, edit.Replace(7, 3, 4, " - "), "k").Want(http.StatusOK))
	if got.Version != 6 || len(got.Versions) != 5 || len(got.Versions[1].Edits)+len(got.Versions[2].Edits)+len(got.Versions[3].Edits) != 0 {
		t.Errorf("answered %+v", got)
	}
	if body := ann.reads(n.Id).Body; body != "one - two and a half" {
		t.Errorf("it is now %q", body)
	}
}

func TestAnEditThatDoesNotFitIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cleo := w.person("Ann"), w.person("Bob"), w.person("Cleo")
	n := ann.writes("Plan", "a😀b")
	ann.shares(n.Id, bob, "viewer")
	fits := edit.Replace(4, 4, 4, "!")
	bob.types(n, 1, fits, "k").Problem(http.StatusForbidden, "role-too-low")
	cleo.types(n, 1, fits, "k").Problem(http.StatusNotFound, "not-found")
	cleo.do("GET", changes(n)+"?since=1", nil).Problem(http.StatusNotFound, "not-found")
	ann.types(n, 1, edit.Replace(9, 0, 0, "!"), "k").Problem(http.StatusUnprocessableEntity, "change-invalid")
	ann.types(n, 1, edit.Replace(4, 2, 2, "!"), "k").Problem(http.StatusUnprocessableEntity, "change-invalid")
	ann.types(n, 7, fits, "k").Problem(http.StatusUnprocessableEntity, "change-invalid")
	ann.types(n, 0, fits, "k").Problem(http.StatusBadRequest, "invalid-version")
	ann.types(n, 1, edit.Change{}, "k").Problem(http.StatusBadRequest, "nothing-to-change")
	ann.do("GET", changes(n)+"?since=7", nil).Problem(http.StatusBadRequest, "invalid-since")
	ann.types(n, 1, fits, "").Problem(http.StatusBadRequest, "invalid-key")
	ann.types(n, 1, edit.Replace(4, 4, 4, strings.Repeat("x", 1<<20)), "k").Problem(http.StatusRequestEntityTooLarge, "body-too-long")
	for _, odd := range []string{`[-1]`, `[4,[0]]x`, `"abc"`, `null`, `[1.5]`, `[4,[0,"\ud800"]]`, `[4,[0,7]]`} {
		a := ann.do("POST", changes(n), `{"version":1,"key":"k","change":`+odd+`}`)
		if a.Status != http.StatusBadRequest {
			t.Errorf("%s: %d %s", odd, a.Status, a.Body)
		}
	}
	if now := ann.reads(n.Id); now.Version != 1 {
		t.Errorf("it has changed: %+v", now)
	}
}

func TestOldEditsAreForgottenAfterADayAndAThousandVersions(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.db.Exec(t, "insert into workspaces values ($1, 'acme', 'Acme', 1)", w.workspace)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	ann.types(n, 1, edit.Replace(0, 0, 0, "a"), "1").Want(http.StatusOK)
	ann.types(n, 2, edit.Replace(1, 0, 0, "b"), "2").Want(http.StatusOK)
	w.db.Exec(t, "update notes set version = version + 1000 where id = $1", n.Id)
	w.db.Exec(t, `insert into note_edits select workspace_id, id, v, '[]', now() from notes, generate_series(4, 1003) v where id = $1`, n.Id)
	w.clock.Move(23 * time.Hour)
	w.restart() // which tidies
	ann.renews()
	ann.types(n, 1, edit.Replace(0, 0, 0, "c"), "3").Want(http.StatusOK)
	w.clock.Move(2 * time.Hour)
	w.restart()
	ann.renews()
	servicetest.Eventually(t, "the end of old edits", func() bool { return w.db.Count(t, "select count(*) from note_edits where version < 4") == 0 })
	ann.do("GET", changes(n)+"?since=1", nil).Problem(http.StatusGone, "changes-gone")
	ann.types(n, 1, edit.Replace(0, 0, 0, "c"), "4").Problem(http.StatusGone, "changes-gone")
	ann.do("GET", changes(n)+"?since=4", nil).Want(http.StatusOK)
}

func TestWhatIsTypedBecomesFewRevisions(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Diary", "")
	ann.shares(n.Id, bob, "editor")
	text := ""
	types := func(p *person, insert string) {
		now := ann.reads(n.Id)
		length := edit.Length(now.Body)
		p.types(n, now.Version, edit.Replace(length, length, length, insert), newID()).Want(http.StatusOK)
		text += insert
	}
	for minute := range 90 { // an hour and a half without a pause: three steps
		types(ann, fmt.Sprintf("%d ", minute))
		w.clock.Move(time.Minute)
		ann.renews()
		bob.renews()
	}
	w.clock.Move(15 * time.Minute)
	ann.renews()
	bob.renews()
	before := text
	types(ann, "after the pause ")
	w.clock.Move(2 * time.Minute)
	types(bob, "by Bob")
	list := read[noterest.RevisionList](ann.do("GET", notes+"/"+n.Id+"/revisions?limit=100", nil).Want(http.StatusOK))
	var lengths []int
	for _, r := range list.Items {
		lengths = append(lengths, len(read[noterest.Revision](ann.do("GET", fmt.Sprintf("%s/%s/revisions/%d", notes, n.Id, r.Version), nil).Want(http.StatusOK)).Body))
	}
	// The present text, Ann's before Bob, that before the pause, two after half an hour each, and the empty one.
	if len(lengths) != 6 || lengths[0] != len(text) || lengths[1] != len(before)+len("after the pause ") || lengths[2] != len(before) || lengths[5] != 0 {
		t.Errorf("%d revisions with %v bytes", len(lengths), lengths)
	}
	length := edit.Length(text)
	ann.types(n, ann.reads(n.Id).Version, edit.Replace(length, 0, length, "gone"), newID()).Want(http.StatusOK)
	last := read[noterest.RevisionList](ann.do("GET", notes+"/"+n.Id+"/revisions?limit=100", nil).Want(http.StatusOK)).Items
	if len(last) != 7 {
		t.Errorf("%d revisions after all was deleted", len(last))
	}
}

func TestAWorkingDayLeavesFewerThanTwentyCopiesOfANote(t *testing.T) {
	t.Parallel()
	for _, pause := range []time.Duration{9 * time.Minute, 11 * time.Minute, 31 * time.Minute} {
		t.Run(pause.String(), func(t *testing.T) {
			t.Parallel()
			w := startWorld(t)
			ann := w.person("Ann")
			n := ann.writes("Diary", strings.Repeat("Some words. ", 500))
			for i := range int(10 * time.Hour / pause) {
				w.clock.Move(pause)
				ann.renews()
				ann.types(n, int32(i+1), edit.Replace(len(n.Body)+i, 0, 0, "x"), newID()).Want(http.StatusOK)
			}
			if copies := w.db.Count(t, "select count(*) from note_revisions"); copies < 10 || copies >= 20 {
				t.Errorf("%d revisions after ten hours", copies)
			}
		})
	}
}

func TestLargeEditsAreLeftOutOfTheEventAndAskedFor(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	pasted := edit.Replace(0, 0, 0, strings.Repeat("x", 65<<10))
	minimal := header{"Prefer", "return=minimal"}
	got := read[noterest.Changes](ann.do("POST", changes(n), noterest.NewEdit{Version: 1, Change: pasted, Key: "k"}, minimal).Want(http.StatusOK))
	if got.Version != 2 || len(got.Versions) != 0 {
		t.Errorf("the short answer has version %d and %d versions", got.Version, len(got.Versions))
	}
	m, err := event.Decode[*notev1.NoteChanged](allAbout[*notev1.NoteChanged](w.heard, n.Id, 1)[0])
	if err != nil || !m.GetBodyOmitted() || len(m.GetEdits()) != 0 {
		t.Errorf("told %d edits, %v", len(m.GetEdits()), err)
	}
	asked := read[noterest.Changes](ann.do("GET", changes(n)+"?since=1", nil).Want(http.StatusOK))
	if text, err := asked.Versions[0].Edits[0].Change.Apply(""); err != nil || len(text) != 65<<10 {
		t.Errorf("the edit makes %d bytes, %v", len(text), err)
	}
}

func TestAfterMegabytesOfEditsAnOldClientMergesLateAndCommentsKeepTheirPlace(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	old := ann.writes("Log", "Same. Same. End.\n\n")
	anchor := map[string]int{"version": 1, "from": 6, "to": 10}
	ann.do("POST", notes+"/"+old.Id+"/threads", map[string]any{"body": "?", "anchor": anchor}).Want(http.StatusCreated)
	n, end := old, len(old.Body)
	for _, letter := range "abcdef" {
		n = ann.changes(n, map[string]any{"body": old.Body + strings.Repeat(string(letter), 1_000_000)})
	}
	n = ann.changes(n, map[string]any{"body": old.Body})
	ann.types(n, n.Version-2, edit.Replace(end+1_000_000, 0, 0, "Hi! "), "recent").Want(http.StatusOK)

	ann.do("GET", changes(n)+"?since=1", nil).Want(http.StatusGone)
	ann.types(n, 1, edit.Replace(end, 0, 0, "x"), "stale").Want(http.StatusGone)
	if threads, _ := ann.threadsOf(n); threads[0].Anchor.From != 10 {
		t.Errorf("the comment is at %+v", threads[0].Anchor)
	}
	late := noterest.LateChange{Version: 1, Base: old.Body, Edits: []noterest.LateEdit{
		{Key: "late", Change: edit.Replace(end, end, end, "More.")},
	}}
	first, again := ann.merges(n.Id, late).Note, ann.merges(n.Id, late).Note
	if first.Body != "Hi! "+old.Body+"More." || again.Version != first.Version {
		t.Errorf("merged to %q in version %d, and again in %d", first.Body, first.Version, again.Version)
	}
}

func TestRestoringARevisionIsAnEditForThoseWhoType(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.changes(ann.writes("Plan", "one, end"), map[string]any{"body": "one and two, end"})
	ann.do("POST", notes+"/"+n.Id+"/revisions/1/restore", nil, ifMatch(n.Version)).Want(http.StatusOK)
	ann.types(n, n.Version, edit.Replace(16, 16, 16, "!"), "k").Want(http.StatusOK)
	if body := ann.reads(n.Id).Body; body != "one, end!" {
		t.Errorf("it is now %q", body)
	}
}

// People type at once, each with an edit under way, and some answers are lost.
func TestNobodyLosesALetter(t *testing.T) {
	t.Parallel()
	w := startWorld(t, patient)
	ann := w.person("Ann")
	n := ann.writes("Everybody's", "begin\n")
	const people, each = 12, 15
	clients := make([]*edit.Client, people)
	var all sync.WaitGroup
	for i := range people {
		p := w.person(fmt.Sprint("P", i))
		ann.shares(n.Id, p, "editor")
		random := rand.New(rand.NewPCG(1, uint64(i)))
		clients[i] = edit.NewClient(n.Body, int(n.Version), newID)
		all.Go(func() {
			for letter := range each {
				at := random.IntN(edit.Length(clients[i].Text()) + 1)
				if err := clients[i].Type(at, at, string(rune('a'+i))); err != nil {
					t.Error(err)
				}
				p.settles(n, clients[i], letter%5 == 0)
			}
		})
	}
	all.Wait()
	now := ann.reads(n.Id)
	for i, c := range clients {
		for _, v := range read[noterest.Changes](ann.do("GET", fmt.Sprintf("%s?since=%d", changes(n), c.Version()), nil).Want(http.StatusOK)).Versions {
			if ok, err := c.Receive(v); !ok || err != nil {
				t.Fatal(ok, err)
			}
		}
		if c.Text() != now.Body {
			t.Errorf("P%d has %q, the service %q", i, c.Text(), now.Body)
		}
		if got := strings.Count(now.Body, string(rune('a'+i))) - strings.Count("begin", string(rune('a'+i))); got != each {
			t.Errorf("%d letters of P%d are there", got, i)
		}
	}
	if now.Version > people*each {
		t.Errorf("%d versions: nobody's edits were committed together", now.Version)
	}
	w.requireCounted()
}

// settles sends what c has to say until the service has it. If lost, the first answer is.
func (p *person) settles(n noterest.Note, c *edit.Client, lost bool) {
	for {
		r, ok := c.Request()
		if !ok {
			return
		}
		a := p.types(n, int32(r.Version), r.Change, r.Key)
		if lost {
			lost = false
			continue
		}
		for _, v := range read[noterest.Changes](a.Want(http.StatusOK)).Versions {
			if ok, err := c.Receive(v); !ok || err != nil {
				p.t.Error(ok, err)
				return
			}
		}
	}
}

// renews gives p a token of the present time.
func (p *person) renews() { p.token = p.w.user.token(p.t, p.workspace, p.id, p.w.clock.Now()) }
