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

	"noteworks.dev/services/api/gen/rest/noterest"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/note"
)

func (p *person) asks(q string) noterest.NoteList {
	p.t.Helper()
	return p.lists("?match=best&q=" + url.QueryEscape(q))
}

func TestTheBestMatchesComeFirst(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	for _, n := range [][2]string{
		{"One", "our policy"}, {"Many", "our policies"},
		{"Payback", "we reimburse"}, {"Buchhaltung", "Die Rechnung prüft Frau Müller"}, {"Post", "an Herrn Schroeder"},
		{"Cluster", "It runs on Kubernetes"},
		{"Hero", "the green\n**lantern**"}, {"Garden", "a lantern, green grass, a lantern, green moss"},
		{"Both", "walrus seal"}, {"Rare", "walrus walrus walrus"}, {"Usual", "seal"}, {"Usual, too", "a seal and some more words"},
		{"Headed", "text\n## Otters\ntext"}, {"Mentioned", "text\nOtters\ntext"},
		{"Shell", "rm -rf --force"}, {"计划", "我们讨论了明年的预算"}, {"Help", "Ask IT for help"}, {"Other help", "help help"},
		{"Russian", "отпуск"}, {"Greek", "διακοπές"},
		{"Farm", "The corn is in the barn, and we have a lot of it to sell"},
	} {
		w.indexed(ann.writes(n[0], n[1]))
	}
	for _, c := range []struct {
		name, q string
		want    []string
	}{
		{"the exact form before another", "policies", []string{"Many", "One"}},
		{"the other way round", "policy", []string{"One", "Many"}},
		{"a longer form", "reimbursement", []string{"Payback"}},
		{"a German form", "Rechnungen", []string{"Buchhaltung"}},
		{"an umlaut that is spelled out", "Mueller", []string{"Buchhaltung"}},
		{"an umlaut that the note spells out", "Schröder", []string{"Post"}},
		{"no German form of an English word", `"corner"`, nil},
		{"two letters swapped", "kuberentes", []string{"Cluster"}},
		{"a wrong first letter", "cubernetes", []string{"Cluster"}},
		{"a missing Russian letter", "отпск", []string{"Russian"}},
		{"a wrong Russian letter", "отпкск", []string{"Russian"}},
		{"a missing Greek letter", "διακπές", []string{"Greek"}},
		{"two mistakes", "kubernitis", []string{"Cluster"}},
		{"two mistakes in a short word", "wolros", nil},
		{"a phrase, whatever stands between its words", `"green lantern"`, []string{"Hero"}},
		{"without a phrase", `lantern -"green lantern"`, []string{"Garden"}},
		{"without a word in any form", "walrus -seals", []string{"Rare"}},
		{"all words, then the rare one, then the usual one", "seal walrus", []string{"Both", "Rare", "Usual", "Usual, too"}},
		{"a heading before the text", "otters", []string{"Headed", "Mentioned"}},
		{"a question", "what does it run on?", []string{"Cluster"}},
		{"an abbreviation that looks like a stop word", "IT help", []string{"Help", "Other help", "Cluster", "Farm"}},
		{"an option in quotes", `rm "-rf"`, []string{"Shell"}},
		{"an option", "--force", []string{"Shell"}},
		{"nothing but an exclusion", "-rf", []string{"Shell"}},
		{"a part of a Chinese question", "明年预算", []string{"计划"}},
		{"a quote that is still open", `"walrus sea`, []string{"Both", "Rare", "Usual", "Usual, too"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := titles(ann.in(t).asks(c.q)); !slices.Equal(got, c.want) && len(got)+len(c.want) > 0 {
				t.Errorf("%q finds %q, want %q", c.q, got, c.want)
			}
		})
	}
	if hits := ann.asks("seal walrus").Items; len(hits[0].Hit.MissingWords) > 0 || !slices.Equal(hits[1].Hit.MissingWords, []string{"seal"}) {
		t.Errorf("the first lacks %q, the second %q", hits[0].Hit.MissingWords, hits[1].Hit.MissingWords)
	}
	for _, q := range []string{"reimbursement", "kuberentes", "walrus otters"} {
		if got := ann.finds(q); len(got) > 0 {
			t.Errorf("without match=best, %q finds %q", q, got)
		}
	}
}

func TestNeitherACorrectionNorTheOrderTellsOfHiddenNotes(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	w.indexed(bob.writes("First", "takeover"))
	w.indexed(bob.writes("Second", "layoffs"))
	before := titles(bob.asks("takeover layoffs"))
	secret := w.indexed(ann.writes("Secret", "Acquisition of Initech, and layoffs"))
	if after := titles(bob.asks("takeover layoffs")); !slices.Equal(before, after) {
		t.Errorf("the order was %q, and is %q", before, after)
	}
	for _, q := range []string{"initehc", "acqiusiton"} {
		if got := bob.asks(q); got.Corrections != nil || len(got.Items) > 0 {
			t.Errorf("%q: %v, %q", q, got.Corrections, titles(got))
		}
	}
	ann.shares(secret.Id, bob, "viewer")
	if got := bob.asks("initehc").Corrections; got == nil || !slices.Equal(*got, []noterest.Correction{{Typed: "initehc", Used: "initech"}}) {
		t.Errorf("after the share: %v", got)
	}
}

func TestAnOldNoteIsRankedAmongManyNewerHits(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	old := func(title, body string) {
		w.indexed(read[noterest.Note](ann.do("POST", notes, map[string]any{"title": title, "body": body, "createdAt": "2020-01-01T00:00:00Z"}).Want(http.StatusCreated)))
	}
	old("How often we meet", "")
	old("Animals", "a walrus")
	w.seeds(ann, 3_000) // all have "often"
	for q, want := range map[string]string{
		"?q=often": "How often we meet", "?match=best&q=often": "How often we meet", "?match=best&q=often+meetings+elsewhere": "How often we meet",
		"?match=best&q=often+walrus": "Animals", "?match=best&q=warlus": "Animals",
	} {
		if got := titles(ann.lists(q + "&limit=3")); len(got) == 0 || got[0] != want {
			t.Errorf("%s finds %q", q, got)
		}
	}
	// The postings of a word that all notes have are not read. "1" is among the newest.
	for q, want := range map[string]string{"often": "1", "often+meet": "How often we meet", "often+walrus": "Animals"} {
		if got := titles(ann.lists("?limit=100&match=best&q=" + q)); !slices.Contains(got, want) {
			t.Errorf("%s finds %q", q, got)
		}
	}
}

func TestPhrasesExclusionsAndFiltersApplyBeforeTheHitsAreCut(t *testing.T) {
	t.Parallel()
	atBothSizes(t, func(t *testing.T, count int) {
		t.Helper()
		w := startWorld(t)
		ann := w.person("Ann")
		w.seeds(ann, count)
		w.db.Exec(t, `update notes set body = 'A draft plan for the project.'`)
		w.db.Exec(t, `update note_search set doc = to_tsvector('simple', 'A draft plan for the project.')`)
		old := map[string]any{
			"title": "Old", "createdAt": "2020-01-01T00:00:00Z",
			"body": "Many other words make this note longer than those that rank above it. It has the project plan.",
		}
		w.indexed(read[noterest.Note](ann.do("POST", notes, old).Want(http.StatusCreated)))
		for _, q := range []string{`"project plan"`, `project -"draft plan"`, `project -draft`} {
			if got := titles(ann.asks(q)); !slices.Equal(got, []string{"Old"}) {
				t.Errorf("%s finds %q", q, got)
			}
		}
		got := titles(ann.lists("?match=best&q=project&changedBefore=2021-01-01T00:00:00Z"))
		if !slices.Equal(got, []string{"Old"}) {
			t.Errorf("a filter finds %q", got)
		}
		if got := ann.pagesThrough("?match=best&limit=100&q=%22draft+plan%22"); len(got) != 500 {
			t.Errorf("a frequent phrase has %d hits, want 500", len(got))
		}
	})
}

func TestArchivedNotesAreFoundLast(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	w.indexed(ann.writes("Current", "walrus"))
	ann.do("PUT", notes+"/"+w.indexed(ann.writes("Former", "walrus")).Id+"/archive", nil).Want(http.StatusNoContent)
	if got := ann.asks("walrus"); !slices.Equal(titles(got), []string{"Current", "Former"}) || !got.Items[1].Archived {
		t.Errorf("found %q", titles(got))
	}
	if all, listed := ann.finds("walrus"), titles(ann.lists("?match=best")); len(all) != 1 || len(listed) != 1 {
		t.Errorf("without match=best: %q; without words: %q", all, listed)
	}
}

func TestHitsAreFilteredByAuthorAndDate(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	w.indexed(read[noterest.Note](ann.do("POST", notes, map[string]any{"title": "Old walrus", "createdAt": "2020-01-01T00:00:00Z"}).Want(http.StatusCreated)))
	bob.shares(w.indexed(bob.writes("New walrus", "")).Id, ann, "viewer")
	day := time.Date(2021, 1, 1, 0, 0, 0, 0, time.UTC).Format(time.RFC3339)
	for filter, want := range map[string]string{
		"author=" + bob.id: "New walrus", "author=" + ann.id: "Old walrus", "changedSince=" + day: "New walrus", "changedBefore=" + day: "Old walrus",
	} {
		for _, query := range []string{"?", "?q=walrus&match=best&"} {
			if got := titles(ann.lists(query + filter)); !slices.Equal(got, []string{want}) {
				t.Errorf("%s finds %q", query+filter, got)
			}
		}
	}
	for _, wrong := range []string{"author=ann", "changedSince=yesterday", "match=some"} {
		ann.do("GET", notes+"?"+wrong, nil).Want(http.StatusBadRequest)
	}
}

func TestTheEndOfALongTableIsFoundWithItsHeading(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	var body strings.Builder
	body.WriteString("The spare parts are elsewhere.\n")
	rows := 0
	for ; body.Len() < 1<<20-200; rows++ {
		fmt.Fprintf(&body, "| %08x | host-%d.example.org | 10.%d.%d.7 |\n", rows*2654435761%(1<<32), rows, rows/256, rows%256)
	}
	w.indexed(ann.writes("Inventory", body.String()+"## Remarks\n```\n# not a heading\n```\nThe spare keys are in the safe.\n"))
	hits := ann.asks("spare key").Items
	if len(hits) != 1 {
		t.Fatalf("%d hits", len(hits))
	}
	if h := hits[0]; !strings.HasPrefix(h.Excerpt, "The spare keys") || *h.Hit.Heading != "Remarks" || *h.Hit.Line != rows+6 || !slices.Equal(h.Hit.Words, []string{"keys", "spare"}) {
		t.Errorf("%q in line %d below %q, with %q", h.Excerpt, *h.Hit.Line, *h.Hit.Heading, h.Hit.Words)
	}
	for _, q := range []string{fmt.Sprintf("host-%d.example.org", rows-1), `"in the safe"`} {
		if len(ann.asks(q).Items) != 1 {
			t.Errorf("%s is not found", q)
		}
	}
}

func TestAWorkspaceChoosesTheLanguagesOfItsSearch(t *testing.T) {
	t.Parallel()
	g := newWorkspace(t).governed()
	ann := g.person("Ann")
	g.indexed(ann.writes("Frais", "Les chevaux sont dans le pré"))
	if got := titles(ann.asks("cheval")); len(got) > 0 {
		t.Fatalf("without French: %q", got)
	}
	g.applies(&workspacev1.Policy{SearchLanguages: []string{"en", "fr"}})
	servicetest.Eventually(t, "the earlier note in French", func() bool { return len(ann.asks("cheval").Items) == 1 })
	g.indexed(ann.writes("Presse", "Nous lisons des journaux"))
	if hits := ann.asks("où est le journal").Items; len(hits) != 1 || len(hits[0].Hit.MissingWords) > 0 {
		t.Errorf("a French question finds %+v", hits)
	}
}

func TestTheRulesOfAccessAreInlinedIntoStatements(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	for _, call := range []string{"roles_in(n.id, n.owner_id)", "readers_of(n.id)", "notes_of(n.owner_id, false)", "tops_of(n.owner_id)"} {
		var plan []string
		err := w.database().In(t.Context(), note.WorkspaceID(w.workspace), func(tx *gorm.DB) error {
			return tx.Raw("explain select (select count(*) from " + call + ") from notes n").Scan(&plan).Error
		})
		if text := strings.Join(plan, "\n"); err != nil || strings.Contains(text, "Function Scan") || !strings.Contains(text, "scope_roles") {
			t.Errorf("%s: %v\n%s", call, err, text)
		}
	}
}
