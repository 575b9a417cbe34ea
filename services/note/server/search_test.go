package server_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
)

// indexed waits until the search index contains this version of the note.
// A postponed document has a mark without a person.
func (w *world) indexed(n noterest.Note) noterest.Note {
	w.t.Helper()
	servicetest.Eventually(w.t, "indexing of "+n.Title, func() bool {
		return w.db.Count(w.t, `select count(*) from note_search s where note_id = $1 and version >= $2
			and not exists (select from note_search_queue q where q.note_id = s.note_id and failures = 0
				and q.person_id = '00000000-0000-0000-0000-000000000000' and not bulk)`, n.Id, n.Version) == 1
	})
	return n
}

func (p *person) finds(q string, more ...string) []string {
	p.t.Helper()
	return titles(p.lists("?q=" + url.QueryEscape(q) + strings.Join(more, "")))
}

func TestSearch(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	for _, n := range []noterest.Note{
		ann.writes("Quarterly planning", "numbers and more numbers", "finance"),
		ann.writes("Café menu", "crème brûlée"),
		ann.writes("季度计划会议", "我们讨论了明年的预算"),
		ann.writes("Shopping", "planning a party; 100% of it, snake_case"),
		ann.writes("ノート", "プロジェクトのまとめ"),
		ann.writes("Languages", "We moved from C++ and ASP.NET to Go 1.26.3 🎉, in the Straße #release."),
		ann.writes("Cards", "C is a grade. Net weight: 1 kg, 26 pieces"),
		ann.writes("People", "write to ann.o-neil@example.org, or see https://example.org/team_a?b=1"),
		ann.writes("ملاحظات", "الكِتَابُ الجَدِيد"),
		ann.writes("Besprechungsnotizen", "Donaudampfschifffahrt 👩🏽‍💻"),
		bob.writes("Bob's planning", "secret"),
	} {
		w.indexed(n)
	}
	cases := []struct {
		name, q string
		want    []string
	}{
		{"a word of a title before one of a body", "planning", []string{"Quarterly planning", "Shopping"}},
		{"the beginning of a word, as it is typed", "numb", []string{"Quarterly planning"}},
		{"a part in the middle of a word of a title", "arterl", []string{"Quarterly planning"}},
		{"over a space in a title", "ly plan", []string{"Quarterly planning"}},
		{"all words", "planning numbers", []string{"Quarterly planning"}},
		{"words in another order and case", "NUMBERS Planning", []string{"Quarterly planning"}},
		{"a word that is missing", "planning elephants", nil},
		{"a tag", "finance", []string{"Quarterly planning"}},
		{"without diacritics", "cafe brulee", []string{"Café menu"}},
		{"with diacritics", "CRÈME", []string{"Café menu"}},
		{"a part of a Chinese title", "计划", []string{"季度计划会议"}},
		{"one Chinese character", "会", []string{"季度计划会议"}},
		{"the last Chinese character", "议", []string{"季度计划会议"}},
		{"a part of a Chinese body", "明年的预算", []string{"季度计划会议"}},
		{"Chinese that is not there", "预明", nil},
		{"a part of a Japanese body", "ジェクト", []string{"ノート"}},
		{"a wildcard is a character", "%", []string{"Shopping"}},
		{"a letter", "g", []string{"Cards", "Languages"}},
		{"two letters", "kg", []string{"Cards"}},
		{"a part in the middle of a word of a body", "dampf", []string{"Besprechungsnotizen"}},
		{"the end of a word", "notizen", []string{"Besprechungsnotizen"}},
		{"an emoji", "🎉", []string{"Languages"}},
		{"an emoji of another skin", "👩💻", []string{"Besprechungsnotizen"}},
		{"a name with symbols", "c++", []string{"Languages"}},
		{"a name that begins with a symbol", ".net", []string{"Languages"}},
		{"a hashtag in a text", "#release", []string{"Languages"}},
		{"a tag as it is shown", "#finance", []string{"Quarterly planning"}},
		{"a version", "1.26.3", []string{"Languages"}},
		{"an e-mail address", "Ann.O-Neil@example.org", []string{"People"}},
		{"a web address", "https://example.org/team_a", []string{"People"}},
		{"a part of a web address", "example.org/team", []string{"People"}},
		{"letters that others spell out", "STRASSE", []string{"Languages"}},
		{"Arabic without marks", "الكتاب", []string{"ملاحظات"}},
		{"Arabic with marks, inside a word", "كِتاب", []string{"ملاحظات"}},
		{"syntax of the index", `a' & !b:* | <-> (`, nil},
		{"a quote", `'`, []string{}},
		{"spaces only", "   ", nil},
		{"somebody else's", "secret", nil},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if got := ann.in(t).finds(c.q); !slices.Equal(got, c.want) && len(got)+len(c.want) > 0 {
				t.Errorf("%q finds %q, want %q", c.q, got, c.want)
			}
		})
	}
}

func TestSearchFollowsChangesAndAccess(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := w.indexed(ann.writes("Whales", "big"))
	if got := bob.finds("whales"); len(got) > 0 {
		t.Fatalf("bob finds %v", got)
	}
	ann.shares(n.Id, bob, "viewer")
	if got := bob.finds("whales"); len(got) != 1 {
		t.Fatal("the share should take effect at once, without the index")
	}
	n = w.indexed(ann.changes(n, map[string]any{"title": "Dolphins"}))
	if len(bob.finds("whales")) > 0 || len(bob.finds("dolphin")) != 1 {
		t.Fatal("the new title should be found, the old one not")
	}
	ann.unshares(n.Id, bob)
	if got := bob.finds("dolphin"); len(got) > 0 {
		t.Fatalf("bob still finds %v", got)
	}
	ann.do("PUT", notes+"/"+n.Id+"/pin", nil).Want(http.StatusNoContent)
	ann.writes("Dolphins, the other", "")
	if got := ann.finds("dolphin", "&view=pinned"); !slices.Equal(got, []string{"Dolphins"}) {
		t.Fatalf("pinned: %v", got)
	}
	ann.do("DELETE", notes+"/"+n.Id, nil).Want(http.StatusNoContent)
	if got := ann.finds("dolphins", "&view=trash"); !slices.Equal(got, []string{"Dolphins"}) {
		t.Fatalf("in the trash: %v", got)
	}
	ann.do("DELETE", notes+"/"+n.Id+"?permanently=true", nil).Want(http.StatusNoContent)
	servicetest.Eventually(t, "removal from the index", func() bool {
		return w.db.Count(t, "select count(*) from note_search where note_id = $1", n.Id) == 0
	})
}

func TestANoteIsIndexedAtMostEveryTwoSecondsWhileItChanges(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := w.indexed(ann.writes("Plan", ""))
	began := time.Now()
	for _, body := range []string{"first", "second"} {
		n = w.indexed(ann.changes(n, map[string]any{"body": body}))
	}
	if took, found := time.Since(began), ann.finds("second"); took < 2*time.Second || len(found) != 1 {
		t.Errorf("found %v after %v", found, took)
	}
}

func TestWhatIsTypedIsFoundWhileTheTypingGoesOn(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := w.indexed(ann.writes("Plan", ""))
	length := 0
	types := func(text string) {
		ann.types(n, n.Version, edit.Replace(length, length, length, text), fmt.Sprint(length)).Want(http.StatusOK)
		n.Version, length = n.Version+1, length+len(text)
	}
	types("the first edit is indexed at once ")
	w.indexed(n)
	types("walrus ")
	servicetest.Eventually(t, "the word in the search", func() bool {
		types(".")
		return len(ann.finds("walrus")) == 1
	})
}

func TestSearchPagesAndShowsTheHit(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	want := map[string]bool{}
	for i := range 11 {
		title := fmt.Sprintf("Note %d", i)
		ann.writes(title, strings.Repeat("filler ", 200)+"the Nëedle"+strings.Repeat(" straw", 100))
		want[title] = true
	}
	servicetest.Eventually(t, "the indexing", func() bool { return w.rows("note_search") == len(want) })
	next := ""
	for {
		page := ann.lists("?q=needle&limit=4" + next)
		for _, n := range page.Items {
			if !want[n.Title] {
				t.Errorf("%s twice", n.Title)
			}
			delete(want, n.Title)
			if !strings.Contains(n.Excerpt, "Nëedle") || len([]rune(n.Excerpt)) > 200 {
				t.Errorf("excerpt of %d characters: %q", len([]rune(n.Excerpt)), n.Excerpt)
			}
		}
		if page.NextCursor == nil {
			break
		}
		next = "&cursor=" + *page.NextCursor
	}
	if len(want) > 0 {
		t.Errorf("not on any page: %v", want)
	}
}

func TestALongNoteIsIndexed(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	var body strings.Builder
	for i := 0; body.Len() < 1<<20-20; i++ {
		fmt.Fprintf(&body, "%x ", i*7919)
	}
	w.indexed(ann.writes("Very long", "beginning "+body.String()))
	if got := ann.finds("beginning"); !slices.Equal(got, []string{"Very long"}) {
		t.Fatalf("found %v", got)
	}
}

func TestNotesAreIndexedAgainAfterAChangeOfTheRules(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	const notes = 40 // more than one batch
	for i := range notes {
		ann.writes(fmt.Sprintf("Besprechungsnotizen %d", i), "")
	}
	w.db.Await(t, "select count(*) from note_search", notes)
	w.db.Exec(t, "update note_search set doc = to_tsvector('simple', title)")
	if got := ann.finds("notizen"); len(got) > 0 {
		t.Fatalf("the old index finds %q", got)
	}
	reindex := func(tx *gorm.DB) error { return job.Add(tx, index.Reindex{}) }
	if err := w.database().In(t.Context(), note.WorkspaceID(w.workspace), reindex); err != nil {
		t.Fatal(err)
	}
	w.noJobs()
	w.db.Await(t, countMarks, 0)
	if got := ann.finds("notizen", "&limit=100"); len(got) != notes {
		t.Errorf("%d notes are found, want %d", len(got), notes)
	}
}

func TestCommentsAreFound(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "text")
	w.indexed(n)
	thread := ann.discusses(n, "", "Remember the **marquee**")
	finds := func(p *person, words string) bool { return len(p.lists("?q="+words).Items) == 1 }
	servicetest.Eventually(t, "the comment", func() bool { return finds(ann, "marquee") })
	if finds(bob, "marquee") {
		t.Error("somebody who does not see the note finds it")
	}
	n = ann.changes(n, map[string]any{"body": "other text"})
	w.indexed(n)
	if !finds(ann, "marquee") || !finds(ann, "other") {
		t.Error("after a change of the note, its comment or its text is not found")
	}
	ann.do("DELETE", threads(n.Id)+"/"+thread.Id, nil).Want(http.StatusNoContent)
	servicetest.Eventually(t, "nothing", func() bool { return !finds(ann, "marquee") })
}

func TestPartsOfVersionsNumbersAndCodesAreFound(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	w.indexed(ann.writes("Codes", "Release v2.7.1 of go1.26.3-rc2 for PROJ42 costs EUR1234.50, see RE-2026/0815b at 192.168.10.7 and ISO9001:2015."))
	for query, found := range map[string]bool{
		"2.7.1": true, "2.7": true, "7.1": true, "1.26": true, "26.3-rc2": true, "42": true, "1234.50": true, "34.50": true, "2026/0815": true, "0815": true,
		"168.10": true, "9001:2015": true, "3.7.1": false, "2.7.2": false, "43": false, "1.27": false,
	} {
		if got := ann.finds(query); (len(got) == 1) != found {
			t.Errorf("%s finds %v", query, got)
		}
	}
}
