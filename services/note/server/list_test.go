package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/test/testenv"
)

// seeds inserts notes of owner as rows, newest first. Note number i has the title "i". Every
// hundredth is in the trash, every fiftieth has the tag "rare". All contain the word "often", every
// tenth "usual", every 500th "rare", and the last thousand "former".
func (w *world) seeds(owner *person, count int) {
	w.t.Helper()
	const id = `('00000000-0000-7000-8000-' || lpad(to_hex(1000000 - i), 12, '0'))::uuid`
	const all = ` from generate_series(0, $3::int - 1) i`
	w.db.Exec(w.t, `insert into notes select $1, `+id+`, $2, i::text, '', '[]', 1, now(), now() - make_interval(secs => i / 2), $2,
		case when i % 100 = 99 then now() end`+all, owner.workspace, owner.id, count)
	w.db.Exec(w.t, owned)
	w.db.Exec(w.t, `insert into note_tags select $1, `+id+`, 'rare', 'rare'`+all+` where i % 50 = 49 and $2::uuid is not null`, owner.workspace, owner.id, count)
	w.db.Exec(w.t, `insert into note_search select $1, `+id+`, 1, i::text, to_tsvector('simple', i || ' often' || case when i % 10 = 0 then ' usual' else '' end ||
		case when i % 500 = 0 then ' rare' else '' end || case when i >= $3 - 1000 then ' former' else '' end), now() - make_interval(secs => i / 2)`+all+
		` where $2::uuid is not null`, owner.workspace, owner.id, count)
	w.db.Exec(w.t, `analyze`)
}

// seesSome shares with p the seeded notes whose number i meets condition.
func (p *person) seesSome(condition string) {
	p.t.Helper()
	p.w.db.Exec(p.t, `
with seen as (select * from (select *, title::int as i from notes) n where `+condition+`),
	marks as (insert into note_marks select workspace_id, id, $1, i % 1000 = 0, i % 500 = 1, now() from seen where i % 500 < 2)
insert into scope_roles select workspace_id, id, $1, false, 1 from seen`, p.id)
}

// A page comes from the person's notes, or from the workspace's newest ones, or from both in turn.
// The list must always be the same.
func TestListsAreCompleteForFewAndForManyVisibleNotes(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "lists take their other paths only with thousands of notes")
	w := startWorld(t)
	const count = 9_000
	owner := w.person("Owner")
	w.seeds(owner, count)
	few, much, old := w.person("Few"), w.person("Much"), w.person("Old")
	few.seesSome("i % 100 < 2 or i % 100 = 99")
	much.seesSome("i % 3 = 0")
	old.seesSome("i >= 5500") // more than can be sorted at once, and all older than the newest notes that are searched first
	trashed := func(i int) bool { return i%100 == 99 }
	for _, c := range []struct {
		name  string
		who   *person
		query string
		want  func(i int) bool
	}{
		{"few", few, "", func(i int) bool { return i%100 < 2 && i%500 != 1 }},
		{"few, archived", few, "&view=archived", func(i int) bool { return i%500 == 1 }},
		{"every third", much, "", func(i int) bool { return i%3 == 0 && i%500 != 1 && !trashed(i) }},
		{"every third, pinned", much, "&view=pinned", func(i int) bool { return i%3000 == 0 }},
		{"every third, with a tag", much, "&tag=rare", func(i int) bool { return i%3 == 0 && i%100 == 49 }},
		{"old ones", old, "&view=shared", func(i int) bool { return i >= 5500 && i%500 != 1 && !trashed(i) }},
		{"old ones, mine", old, "&view=mine", func(int) bool { return false }},
		{"all", owner, "", func(i int) bool { return !trashed(i) }},
		{"all, with a tag", owner, "&tag=rare", func(i int) bool { return i%100 == 49 }},
		{"all, shared with me", owner, "&view=shared", func(int) bool { return false }},
		{"the trash", owner, "&view=trash", trashed},
		{"another's trash", few, "&view=trash", func(int) bool { return false }},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			got := c.who.in(t).pagesThrough("?limit=100" + c.query)
			for i := range count {
				if !c.want(i) {
					continue
				}
				if len(got) == 0 || got[0] != fmt.Sprint(i) {
					t.Fatalf("wanted number %d next, have %v", i, got[:min(5, len(got))])
				}
				got = got[1:]
			}
			if len(got) > 0 {
				t.Errorf("not wanted: %v", got)
			}
		})
	}
}

func TestQuickTagsAreTheSameTagsButAreCountedOnlyAmongFewNotes(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, few, much := w.person("Owner"), w.person("Few"), w.person("Much")
	w.seeds(owner, 7_000)
	few.seesSome("i < 100")
	much.seesSome("i <> 2")
	w.db.Exec(t, `insert into note_tags select workspace_id, id, tag, tag
		from notes join (values ('1', 'archived'), ('2', 'hidden'), ('2', 'some'), ('3', 'some'), ('99', 'trashed')) t (title, tag) using (title)`)
	for _, c := range []struct {
		who         *person
		query, want string
	}{
		{few, "?quick=true", "[{1 hidden} {1 rare} {2 some}]"},
		{much, "", "[{70 rare} {1 some}]"},
		{much, "?quick=true", "[{0 rare} {0 some}]"},
		{owner, "?quick=true", "[{0 archived} {0 hidden} {0 rare} {0 some}]"},
	} {
		if got := fmt.Sprint(read[noterest.TagList](c.who.do("GET", "/api/v1/tags"+c.query, nil).Want(http.StatusOK)).Items); got != c.want {
			t.Errorf("%s has the tags %s by %q, want %s", c.who.name, got, c.query, c.want)
		}
	}
}

// pagesThrough returns the titles on all pages of a list.
func (p *person) pagesThrough(query string) []string {
	p.t.Helper()
	page := p.lists(query)
	all := titles(page)
	for page.NextCursor != nil {
		page = p.lists(query + "&cursor=" + *page.NextCursor)
		all = append(all, titles(page)...)
	}
	return all
}

// For people who see few notes, all hits are ranked; others get the best 1,000, and among equals the newest.
func TestSearchIsCompleteForFewAndForManyVisibleNotes(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "the search takes its other paths only with thousands of notes")
	w := startWorld(t)
	const count = 12_000
	owner := w.person("Owner")
	w.seeds(owner, count)
	few, much, old := w.person("Few"), w.person("Much"), w.person("Old")
	few.seesSome("i % 100 < 2")
	much.seesSome("i % 3 = 0")
	old.seesSome("i >= 8500")
	words := map[string]func(i int) bool{
		"often":  func(int) bool { return true },
		"usual":  func(i int) bool { return i%10 == 0 },
		"rare":   func(i int) bool { return i%500 == 0 },
		"former": func(i int) bool { return i >= count-1000 },
		"1199":   func(i int) bool { return strings.Contains(fmt.Sprint(i), "1199") }, // within titles
		"never":  func(int) bool { return false },
	}
	for _, c := range []struct {
		name   string
		who    *person
		ranked int
		sees   func(i int) bool
	}{
		{"few", few, count, func(i int) bool { return i%100 < 2 && i%500 != 1 }},
		{"every third", much, 1_000, func(i int) bool { return i%3 == 0 && i%500 != 1 }},
		{"old ones", old, 1_000, func(i int) bool { return i >= 8500 && i%500 != 1 }},
		{"all", owner, 1_000, func(int) bool { return true }},
	} {
		for word, has := range words {
			t.Run(c.name+", "+word, func(t *testing.T) {
				t.Parallel()
				got := c.who.in(t).pagesThrough("?limit=100&q=" + word)
				var want []string
				for i := range count {
					if has(i) && c.sees(i) && i%100 != 99 {
						want = append(want, fmt.Sprint(i))
					}
				}
				expectBestOf(t, got, want, c.ranked)
			})
		}
	}
}

// expectBestOf requires so many different ones of the hits, which are given from the newest to the oldest. The
// newest of the short notes must be among them: every tenth note is longer, and so ranks lower.
func expectBestOf(t *testing.T, got, hits []string, most int) {
	t.Helper()
	found := slices.DeleteFunc(slices.Clone(hits), func(hit string) bool { return !slices.Contains(got, hit) })
	if want := min(most, len(hits)); len(got) != want || len(found) != want {
		t.Errorf("found %d notes, of which %d are hits, want %d: %v", len(got), len(found), want, got)
	}
	for _, hit := range hits[:min(most/2, len(hits))] {
		if !strings.HasSuffix(hit, "0") && !slices.Contains(got, hit) {
			t.Errorf("%s is missing", hit)
		}
	}
}

func TestAnOldNoteIsFoundByItsTitleAmongManyHits(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner := w.person("Owner")
	w.seeds(owner, 3_000)
	for _, table := range []string{"notes", "note_search"} {
		w.db.Exec(t, "update "+table+" set title = 'often' where title = '2900'")
		w.db.Exec(t, "update "+table+" set title = 'often, too' where title = '2901'")
	}
	if got := owner.finds("often"); len(got) != 50 || got[0] != "often, too" || got[1] != "often" {
		t.Errorf("found %q", got)
	}
	if got := owner.finds("2909"); !slices.Equal(got, []string{"2909"}) {
		t.Errorf("found %q", got)
	}
}
