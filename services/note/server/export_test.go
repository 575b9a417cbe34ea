package server_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/server"
)

const export = "/api/v1/export"

// exports returns the files in an archive, by name.
func (p *person) exports(query string) map[string]string {
	p.t.Helper()
	got := p.do("GET", export+query, nil).Want(http.StatusOK)
	z, err := zip.NewReader(bytes.NewReader(got.Body), int64(len(got.Body)))
	if err != nil {
		p.t.Fatal(err)
	}
	all := map[string]string{}
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			p.t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		if err != nil {
			p.t.Fatal(err)
		}
		if all[f.Name] != "" {
			p.t.Errorf("%s is there twice", f.Name)
		}
		all[f.Name] = string(text)
	}
	return all
}

func TestANoteIsExportedAloneWithItsFiles(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	offer := ann.writes("Offer", "")
	chart := ann.attaches(offer, "chart.png", []byte("png"))
	ann.changes(offer, map[string]any{"body": "![](/files/" + chart.Id + ")"})
	ann.writesBelow(offer, "Our margin", "")

	query := "?alone=true&note=" + offer.Id
	if got := ann.exports(query); len(got) != 2 || got["Offer.md"] == "" || got["files/chart.png"] != "png" {
		t.Errorf("got %v", got)
	}
	w.person("Bob").do("GET", export+query, nil).Want(http.StatusNotFound)
}

func TestAPersonLeavesWithAllTheirNotes(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	budget := bob.writes("Budget: 2027?", "1,000")
	bob.shares(budget.Id, ann, "viewer")
	hidden := bob.writes("Secret", "hush")

	plan := ann.writes("Plan", "", `a "tag"`)
	chart, same := ann.attaches(plan, "Chart (1).png", []byte("png")), ann.attaches(plan, "chart (1).PNG", []byte("other"))
	plan = ann.changes(plan, map[string]any{"body": fmt.Sprintf(
		"See [it](/n/%s), [that](/n/%s#top) and [nothing](/n/%s).\n\n![Chart](/files/%s#8x6)\n[other](/files/%s \"5 B\") [lost](/files/%s)",
		budget.Id, plan.Id, hidden.Id, chart.Id, same.Id, hidden.Id)})
	ann.replies(plan, ann.discusses(plan, "[it]", "Is: that \"sure\"?").Id, "Yes")
	twin := ann.writes("plan", "another")
	ann.writes("", "no title")
	ann.writes("CON", "")
	gone := ann.writes("Gone", "")
	ann.trashes(gone.Id)

	all := ann.exports("")
	var names []string
	for name := range all {
		names = append(names, name)
	}
	slices.Sort(names)
	want := []string{"CON_.md", "Plan.md", "Shared/Budget- 2027-.md", "Untitled.md", "files/Chart (1).png", "files/chart (1) 2.PNG", "plan 2.md"}
	if !slices.Equal(names, want) {
		t.Fatalf("%q, want %q", names, want)
	}
	if all["files/Chart (1).png"] != "png" || all["files/chart (1) 2.PNG"] != "other" {
		t.Errorf("files: %q", all)
	}
	head, body, _ := strings.Cut(all["Plan.md"], "---\n\n")
	for _, line := range []string{"id: " + plan.Id, `title: "Plan"`, `tags: ["a \"tag\""]`, `  - {"on":"[it]","said":[{"by":"Ann","at":"20`, "created: 20", "updated: 20"} {
		if !strings.Contains(head, "\n"+line) {
			t.Errorf("%q has no %q", head, line)
		}
	}
	if want := fmt.Sprintf("See [it](Shared/Budget-%%202027-.md), [that](Plan.md#top) and [nothing](/n/%s).\n\n"+
		"![Chart](files/Chart%%20%%281%%29.png#8x6)\n[other](files/chart%%20%%281%%29%%202.PNG \"5 B\") [lost](/files/%[1]s)", hidden.Id); body != want {
		t.Errorf("%s\nwant\n%s", body, want)
	}
	if !strings.Contains(all["Shared/Budget- 2027-.md"], "owner: \"Bob\"\n") {
		t.Errorf("who owns it? %s", all["Shared/Budget- 2027-.md"])
	}

	if one := ann.exports("?note=" + twin.Id); len(one) != 1 || !strings.HasSuffix(one["plan.md"], "another") {
		t.Errorf("one note: %q", one)
	}
	if one := ann.exports("?note=" + plan.Id); len(one) != 3 {
		t.Errorf("one note with its files: %q", one)
	}
	for _, id := range []string{hidden.Id, gone.Id, "x", ""} {
		ann.do("GET", export+"?note="+id, nil).Problem(http.StatusNotFound, "not-found")
	}
}

// A title is text; a name of a file must work on every system.
func TestEveryTitleBecomesAName(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	for _, title := range []string{"../../etc/passwd", "...", "a/b\\c", strings.Repeat("ä", 300), "a\u202eb", "Übung", "x.md", "[[link]] #tag"} {
		read[noterest.Note](ann.do("POST", notes, map[string]any{"title": title}).Want(http.StatusCreated))
	}
	for name := range ann.exports("") {
		if strings.ContainsAny(name, `/\<>:"|?*#[]`) || strings.HasPrefix(name, ".") || len(name) > 130 || !strings.HasSuffix(name, ".md") {
			t.Errorf("%q", name)
		}
	}
}

func TestANoteFromElsewhereKeepsItsIdAndDates(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	id := newID()
	moved := map[string]any{"id": id, "title": "Old", "createdAt": "2019-05-01T10:00:00Z", "updatedAt": "2021-06-02T11:00:00+02:00"}
	n := read[noterest.Note](ann.do("POST", notes, moved).Want(http.StatusCreated))
	if n.Id != id || n.CreatedAt.Year() != 2019 || n.UpdatedAt.UTC().Hour() != 9 {
		t.Errorf("%+v", n)
	}
	ann.changes(n, map[string]any{"title": "Changed since"})
	again := ann.do("POST", notes, moved).Want(http.StatusCreated)
	if read[noterest.Note](again).Title != "Changed since" || again.Header.Get("Idempotent-Replayed") != "true" || len(ann.lists("").Items) != 1 {
		t.Errorf("sent again: %s", again.Body)
	}
	bob.do("POST", notes, moved).Problem(http.StatusConflict, "id-taken")

	delete(moved, "id")
	for _, bad := range []map[string]any{
		{"createdAt": "2019-05-01T10:00:00Z", "updatedAt": "2018-01-01T00:00:00Z"}, {"updatedAt": "2018-01-01T00:00:00Z"},
		{"createdAt": "9999-01-01T00:00:00Z"}, {"createdAt": "0001-01-02T00:00:00Z"},
	} {
		ann.do("POST", notes, bad).Problem(http.StatusBadRequest, "invalid-time")
	}
	ann.do("POST", notes, map[string]any{"id": strings.ToUpper(id)}).Problem(http.StatusBadRequest, "invalid-id")
}

func TestAnExportHasThePictureOfATag(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	ann.changes(n, map[string]any{"body": `<img width="9" src="/files/` + ann.attaches(n, "a.png", []byte("png")).Id + `#8x6">`})
	if all := ann.exports(""); all["files/a.png"] != "png" || !strings.HasSuffix(all["Plan.md"], `<img width="9" src="files/a.png#8x6">`) {
		t.Errorf("got %q", all)
	}
}

func TestAnExportBreaksOffIfAFileCannotBeRead(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.Database.LockTimeout = 200 * time.Millisecond })
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	ann.changes(n, map[string]any{"body": "[Budget](/files/" + ann.attaches(n, "budget.csv", []byte("1,2")).Id + ")"})

	release := w.locks("lock table note_files")
	res, err := http.DefaultClient.Do(ann.request(t.Context(), "GET", export, nil))
	if err == nil {
		_, err = io.Copy(io.Discard, res.Body)
		_ = res.Body.Close()
	}
	if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("while the database is busy, the export ends with the error %v", err)
	}
	release()
	if all := ann.exports(""); all["files/budget.csv"] != "1,2" {
		t.Errorf("afterwards: %q", all)
	}
}
