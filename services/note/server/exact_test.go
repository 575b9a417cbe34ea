package server_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/search"
)

// atBothSizes runs a test with notes that are all ranked, and with so many that the search chooses candidates.
func atBothSizes(t *testing.T, test func(t *testing.T, count int)) {
	t.Helper()
	for _, count := range []int{1_500, 2_500} {
		t.Run(fmt.Sprint(count), func(t *testing.T) {
			t.Parallel()
			test(t, count)
		})
	}
}

// wroteLongAgo creates and indexes a note that is older than the seeded ones.
func (p *person) wroteLongAgo(title, body string) noterest.Note {
	p.t.Helper()
	draft := map[string]any{"title": title, "body": body, "createdAt": "2020-01-01T00:00:00Z"}
	return p.w.indexed(read[noterest.Note](p.do("POST", notes, draft).Want(http.StatusCreated)))
}

func TestAPhraseMatchesTheTextAsAReaderSeesIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	cases := []struct {
		body, phrase string
		found        bool
	}{
		{"the [green](https://example.org/a_(b) 'tip') lantern", "green lantern", true},
		{"a [blue\nwhale](/n/1) sings", "blue whale sings", true},
		{"[red][Ref] wine\n\n[ref]: https://example.org", "red wine", true},
		{"an un**believ**able story", "unbelievable story", true},
		{"caf&eacute;&nbsp;noir at AT&amp;T", "café noir at AT&T", true},
		{"1. Buy *some* [milk](/n/1)", "1. buy some milk", true},
		{"see [it](/n/1) at https://example.org/docs today", "it at https://example.org/docs today", true},
		{"take 2*3 of grid[row][col] now", "take 2 3 of grid row col now", true},
		{"```\n\n[fenced](/path) code\n```", "fenced path code", true},
		{"`[inline](/path)` code", "inline path code", true},
		{strings.Repeat("[filler](/n/1) ", 600) + "[late](/n/1) link", "late link", true},
		{"明年的[预算](/n/1)会议", "预算会议", true},
		{"[door](/hidden/address)", "hidden address", false},
	}
	var written []noterest.Note
	for i, c := range cases {
		written = append(written, ann.writes(fmt.Sprint("Case ", i), c.body))
	}
	for i, c := range cases {
		title := w.indexed(written[i]).Title
		with, without := titles(ann.asks(`"`+c.phrase+`"`)), titles(ann.asks(`case -"`+c.phrase+`"`))
		if slices.Contains(with, title) != c.found || slices.Contains(without, title) == c.found {
			t.Errorf("%q in %.80q finds %q, and its exclusion %q", c.phrase, c.body, with, without)
		}
	}
}

func TestAPhraseReadsOnlyTheNotesWhoseIndexedWordsAreInARow(t *testing.T) {
	t.Parallel()
	atBothSizes(t, func(t *testing.T, count int) {
		t.Helper()
		w := startWorld(t)
		ann := w.person("Ann")
		w.seeds(ann, count)
		// A text that is read would be a hit, although its document says otherwise.
		w.db.Exec(t, `update notes set body = 'project plan'`)
		w.db.Exec(t, `update note_search set doc = $1::text::tsvector`,
			search.ParseLanguages("").Document("", nil, "plan of the project"))
		ann.wroteLongAgo("Old", "project plan")
		if got := titles(ann.asks(`"project plan"`)); !slices.Equal(got, []string{"Old"}) {
			t.Errorf("found %q", got)
		}
	})
}

func TestASearchHasUpToAThousandHitsAndSaysWhenItIsCut(t *testing.T) {
	t.Parallel()
	atBothSizes(t, func(t *testing.T, count int) {
		t.Helper()
		w := startWorld(t)
		ann := w.person("Ann")
		w.seeds(ann, count)
		w.db.Exec(t, `update notes set trashed_at = null`)
		for _, c := range []struct {
			query string
			hits  int
			cut   bool
		}{
			{"q=often", 1_000, true},
			{"q=former", 1_000, false},
			{"q=often+former", 1_000, false},
			{"q=often&tag=rare", count / 50, false},
			{"match=best&q=usual", count / 10, false},
			{"match=best&q=rare+often", 500, true},
			{"match=best&q=" + url.QueryEscape(`often -"no such text"`), 500, true},
		} {
			hits, cut := len(ann.pagesThrough("?limit=100&"+c.query)), ann.lists("?"+c.query).Truncated != nil
			if hits != c.hits || cut != c.cut {
				t.Errorf("%s has %d hits, truncated: %v", c.query, hits, cut)
			}
		}
	})
}

func TestHiddenTitlesDoNotDisplaceATitleThatBeginsWithTheQuery(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, ann := w.person("Owner"), w.person("Ann")
	w.seeds(owner, 2_300)
	ann.seesSome("i >= 100")
	w.db.Exec(t, `update note_search set doc = 'often:1 Toften',
		title = case when title::int < 100 then 'often a' else 'not often' end`)
	ann.wroteLongAgo("Often z", "")
	if got := titles(ann.asks("often")); got[0] != "Often z" {
		t.Errorf("found %q", got)
	}
}

func TestHiddenNotesWithATagDoNotChangeTheHits(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, ann := w.person("Owner"), w.person("Ann")
	w.seeds(owner, 3_000)
	ann.seesSome("i < 1200")
	const query, tag = "?match=best&limit=100&tag=x&q=often+usual", `insert into note_tags
		select workspace_id, id, 'x', 'x' from notes where title::int `
	w.db.Exec(t, tag+"< 600")
	before := ann.pagesThrough(query)
	w.db.Exec(t, tag+">= 1200")
	if after := ann.pagesThrough(query); !slices.Equal(before, after) {
		t.Errorf("%d hits became %d", len(before), len(after))
	}
}

func TestASearchSaysWhileTheIndexOfItsWorkspaceIsBehind(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, neighbour := w.person("Ann"), w.personOf(newID(), "Neighbour")
	resume := w.pauseIndexing(ann)
	n := ann.writes("Walrus", "")
	w.db.Await(t, countMarks, 1)
	w.db.Exec(t, "update note_search_queue set due_at = now() - interval '1 minute'")
	if ann.asks("anything").IndexBehind == nil || neighbour.asks("anything").IndexBehind != nil {
		t.Error("only the workspace with the old mark should be behind")
	}
	resume()
	w.indexed(n)
	if ann.asks("anything").IndexBehind != nil {
		t.Error("it is still behind")
	}
}

func TestAPageOfLargeHitsReadsOnlyTheFirstOnesWhole(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.seeds(ann, 50)
	w.db.Exec(t, `update notes set body = repeat(repeat('word ', 200) || E'\n', 1000) || 'often'`)
	hits := ann.asks("often").Items
	whole := slices.IndexFunc(hits, func(h noterest.NoteItem) bool { return h.Excerpt != "often" })
	if len(hits) != 50 || whole != 4 {
		t.Errorf("of %d hits, the first %d show their last line", len(hits), whole)
	}
}

func TestASearchStopsWhenItsCallerHasGone(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.seeds(ann, 200)
	w.db.Exec(t, `update notes set body = repeat('word ', 200000)`)
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	ended := make(chan error, 1)
	go func() {
		actor := note.Actor{Workspace: note.WorkspaceID(w.workspace), Person: note.PersonID(ann.id)}
		slow := listing.Selection{Words: `"often"`, Best: true, Window: note.Window{Limit: 50}}
		_, err := search.Notes{DB: w.database()}.List(ctx, actor, slow)
		ended <- err
	}()
	const reading = `select count(*) from pg_stat_activity
		where datname = current_database() and state <> 'idle' and query like '%n.body%' and pid <> pg_backend_pid()`
	servicetest.Eventually(t, "the reading of texts", func() bool { return w.db.Count(t, reading) > 0 })

	leave()

	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the search ended with %v", err)
	}
	w.db.Await(t, reading, 0)
}
