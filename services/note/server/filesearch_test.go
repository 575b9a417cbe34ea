package server_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/gen/rest/noterest"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

func linkToFile(f noterest.File) string { return "[" + f.Name + "](/files/" + f.Id + ")" }

// writesWithFile returns a note whose last line links to a file, once the search has both.
func (p *person) writesWithFile(title, body, content string) (noterest.Note, noterest.File) {
	p.t.Helper()
	n := p.writes(title, body)
	f := p.attaches(n, "contract.txt", []byte(content))
	n = p.w.indexed(p.changes(n, map[string]any{"body": body + "\n" + linkToFile(f)}))
	p.w.done("extract-texts")
	return n, f
}

func (p *person) requireFinds(q string, want ...string) {
	p.t.Helper()
	if got := p.finds(q, "&match=best"); !slices.Equal(got, want) {
		p.t.Errorf("%s finds %q, want %q", q, got, want)
	}
}

func TestAWordInAFileIsFoundBelowOneInATextAndQuoted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	w.indexed(ann.writes("Rules", strings.Repeat("Many other things. ", 200)+"A termination."))
	filler := strings.Repeat("The notice is long, and so is the period.\n", 1000)
	content := filler + "Termination needs a notice period of 90 days: 解約通知 to legal@example.org."
	_, f := ann.writesWithFile("Lease", "Harbour office", content)

	ann.requireFinds("termination", "Rules", "Lease")
	for _, q := range []string{"harbour terminations", "termin day", `"notice period"`, "解約", "example.org"} {
		hits := ann.lists("?match=best&q=" + url.QueryEscape(q)).Items
		if len(hits) == 0 || hits[0].Hit.File == nil || hits[0].Hit.File.Id != f.Id || *hits[0].Hit.Line != 2 ||
			len(hits[0].Hit.MissingWords) > 0 || !strings.Contains(hits[0].Excerpt, "90 days") {
			t.Errorf("%s finds %+v", q, hits)
		}
	}
	ann.requireFinds(`"period notice"`)
	ann.requireFinds("days -legal")
	ann.requireFinds("days -harbour")
	if got := ann.finds("termination"); !slices.Equal(got, []string{"Rules"}) {
		t.Errorf("without match=best: %q", got)
	}
}

func TestAFileCountsOnlyInANoteThatHasItAndLinksToIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	lease, f := ann.writesWithFile("Lease", "", "BMI,zebrafish") // as a bitmap begins
	w.indexed(bob.writes("Guess", linkToFile(f)))
	bob.requireFinds("zebrafish")

	copied := w.indexed(ann.writes("Copy", linkToFile(f)))
	ann.shares(copied.Id, bob, "viewer")
	bob.requireFinds("zebrafish", "Copy")
	ann.trashes(copied.Id)
	bob.requireFinds("zebrafish")

	ann.requireFinds("zebrafish", "Lease")
	ann.changes(lease, map[string]any{"body": "Gone"})
	ann.requireFinds("zebrafish")
}

func TestTheTextOfAContentIsKeptOnceAndGoesWithItsLastFile(t *testing.T) {
	t.Parallel()
	w := startWorld(t).governed()
	w.applies(&workspacev1.Policy{})
	ann := w.person("Ann")
	n, _ := ann.writesWithFile("Lease", "", "chevaux")
	ann.attaches(n, "again.txt", []byte("chevaux"))
	ann.attaches(n, "unlinked.txt", []byte("other"))
	ann.attaches(n, "broken.docx", []byte("PK\x03\x04 and no more"))
	ann.attaches(n, "old.doc", []byte("\xd0\xcf\x11\xe0\x00"))
	ann.suggests(n, "contract", linkToFile(ann.attaches(n, "suggested.txt", []byte("suggested"))))
	w.done("extract-texts")
	var states []string
	for _, f := range read[noterest.FileList](ann.do("GET", notes+"/"+n.Id+"/files", nil).Want(http.StatusOK)).Items {
		states = append(states, *f.Search)
	}
	want := []string{"searchable", "searchable", "searchable", "unreadable", "unsupported", "searchable"}
	if !slices.Equal(states, want) || w.rows("file_texts") != 4 {
		t.Errorf("%q, with %d texts", states, w.rows("file_texts"))
	}

	w.applies(&workspacev1.Policy{SearchLanguages: []string{"fr"}})
	w.db.Await(t, "select count(*) from file_texts where languages = 'fr'", 4)
	ann.requireFinds("cheval", "Lease")

	w.tidied(31*24*time.Hour, w.workspace)
	if files, texts, parts := w.rows("note_files"), w.rows("file_texts"), w.rows("file_parts"); files != 2 ||
		texts != 2 || parts != 2 {
		t.Errorf("%d files, %d texts and %d parts stay; want the linked and the suggested one", files, texts, parts)
	}
}

func TestAnEmptyFileDoesNotWaitToBeRead(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Lease", "")
	ann.attaches(n, "empty.txt", []byte{})
	w.done("extract-texts")
	list := read[noterest.FileList](ann.do("GET", notes+"/"+n.Id+"/files", nil).Want(http.StatusOK))
	if state := *list.Items[0].Search; state != "no-text" {
		t.Errorf("it is %s", state)
	}
}

func TestTheHistoryHasEachFileThatAnotherOneReplaced(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	ids := []string{newID(), newID(), newID()}
	n := ann.writes("Sketch", "Here: soon")
	ann.retypes(n.Id, "soon", "![](/files/"+ids[0]+")")
	ann.retypes(n.Id, ids[0], ids[1])
	ann.retypes(n.Id, ids[1], ids[2])
	const kept = "select count(*) from note_revisions where note_id = $1 and strpos(body, $2) > 0"
	for i, id := range ids[:2] {
		if w.db.Count(t, kept, n.Id, id) == 0 {
			t.Errorf("no revision has file %d", i)
		}
	}
}
