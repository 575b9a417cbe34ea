package systemtest

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// TestAFolderIsImportedOnce uses the built web app's importer. web/e2e/command.test.ts compares the
// result with that of a browser.
func TestAFolderIsImportedOnce(t *testing.T) {
	t.Parallel()
	web := filepath.Dir(testenv.Make(t, testenv.WebApp))
	w := startWorld(t, nil) // only the workspace default has two names
	ann := w.signUp("ann")
	folder, token := filepath.Join(t.TempDir(), "Vault"), filepath.Join(t.TempDir(), "token")
	write := func(path, content string) {
		w.must(os.MkdirAll(filepath.Dir(path), 0o755))
		w.must(os.WriteFile(path, []byte(content), 0o600))
	}
	write(token, w.apiToken(ann, "write").Token+"\n")
	write(filepath.Join(folder, "Work", "Plan.md"), "See [[Budget]] and [it](../budget.bin).")
	write(filepath.Join(folder, "Budget.md"), "![](gone.png)")
	write(filepath.Join(folder, "budget.bin"), strings.Repeat("noteworks", 200_000))
	variables := map[string]string{}
	run := func(want int, said string, args ...string) {
		t.Helper()
		var out bytes.Buffer
		args = append([]string{"import", "--web", web}, args...)
		env := terminal.Env{Out: &out, Err: &out, Getenv: func(name string) string { return variables[name] }}
		if status := root.Run(w.ctx(), args, env); status != want || !strings.Contains(out.String(), said) {
			t.Errorf("%v: status %d, want %d and %q:\n%s", args, status, want, said, out.String())
		}
	}
	to := []string{"--url", w.stack.URL() + "/", "--token-file", token}
	run(2, "--url", folder)
	run(2, "--token-file", "--url", w.stack.URL(), folder)
	run(2, "name the files", to...)
	run(2, "--below", append(to, "--below", "Handbook", folder)...)
	run(1, "--below should name a note that you can edit", append(to, "--below", "01a2a51f-51a3-7396-bec8-ec9676333896", folder)...)
	run(0, "Node.js 26 or later was not found",
		append(to, "--node", filepath.Join(folder, "node"), "--preview", folder)...)
	run(1, "no such file", append(to, folder+"s")...)
	run(0, "New notes: 2. Already here, and left as they are: 0. Other files: 1.", append(to, "--preview", folder)...)
	if all := notesOf(w, ann); len(all) != 0 {
		t.Errorf("the preview wrote %v", all)
	}
	run(0, "The note shows this picture or file, but the export does not contain it.", append(to, folder)...)
	run(0, "New notes: 0. Already here, and left as they are: 2.", append(to, folder)...)
	run(0, "New notes: 0. Already here, and left as they are: 2.", append(to, "--flat", folder)...)
	run(0, "New notes: 0.", "--url", strings.Replace(w.stack.URL(), "localhost", "default.localhost", 1), "--token-file", token, folder)
	all := notesOf(w, ann)
	if len(all) != 3 {
		t.Fatalf("%d notes, want 2 and their folder", len(all))
	}
	for _, one := range all {
		if one.Title != "Plan" {
			continue
		}
		plan, err := ann.Note(w.ctx(), one.ID)
		w.must(err)
		if !strings.HasPrefix(plan.Body, "See [Budget](/n/") || !strings.Contains(plan.Body, `and [it](/files/`) || !strings.Contains(plan.Body, `"1.8 MB")`) {
			t.Errorf("the plan is %q", plan.Body)
		}
	}

	table := filepath.Join(t.TempDir(), "Jobs.csv")
	write(table, "Name;Due\r\nRoof;25.05.2031\r\nWall;May 4, 2031 3:30 PM\r\n")
	run(0, "With --rows, each of its rows becomes a note.", append(to, "--preview", table)...)
	run(0, "Imported notes: 3.", append(to, "--rows", "--node", "", table)...)

	write(table, "Name\r\n\xa3\xf3d\x9f\r\n")
	run(0, "It was read as windows-1252, so check its letters. Use --encoding", append(to, "--preview", table)...)
	run(2, "--encoding", append(to, "--encoding", "polish", table)...)
	run(0, "Imported notes: 1.", append(to, "--rows", "--encoding", "cp1250", "--node", "", table)...)
	if !slices.ContainsFunc(notesOf(w, ann), func(n client.Note) bool { return n.Title == "Łódź" }) {
		t.Errorf("no row is called Łódź: %v", notesOf(w, ann))
	}

	elsewhere := httptest.NewServer(http.RedirectHandler("https://team.example.org/api/v1/me", http.StatusMovedPermanently))
	defer elsewhere.Close()
	run(1, "--url should name: https://team.example.org", "--url", elsewhere.URL, "--token-file", token, folder)
	variables["NOTEWORKS_URL"] = w.stack.URL()
	variables["NOTEWORKS_TOKEN"] = w.apiToken(ann, "write").Token
	run(0, "Already here, and left as they are: 2.", folder)
	run(2, "Another --url needs --token-file", "--url", elsewhere.URL, folder)
	write(token, "nwt_wrong")
	run(1, "The API token is incomplete or mistyped.", append(to, folder)...)
}

func TestVisitorsGetNeitherTheDraftsNorTheHiddenCommentsOfAnImport(t *testing.T) {
	t.Parallel()
	web := filepath.Dir(testenv.Make(t, testenv.WebApp))
	a := newAuthor(t)
	top, folder := a.writes("", "Site", publicText), t.TempDir()
	a.must(os.WriteFile(filepath.Join(folder, "Plan.md"), []byte("---\ndraft: true\n---\nOpen "+marker), 0o600))
	a.must(os.WriteFile(filepath.Join(folder, "Menu.md"), []byte(publicText+" %% "+marker+" %%"), 0o600))
	variables := map[string]string{"NOTEWORKS_URL": a.url(), "NOTEWORKS_TOKEN": a.apiToken(a.ann, "write").Token}
	var out bytes.Buffer
	env := terminal.Env{Out: &out, Err: &out, Getenv: func(name string) string { return variables[name] }}
	status := root.Run(a.ctx(), []string{"import", "--web", web, "--below", top, "--unpublished", folder}, env)
	if status != 0 || !strings.Contains(out.String(), "Imported notes: 2.") {
		t.Fatalf("status %d:\n%s", status, out.String())
	}

	link := a.publishes(top)
	for _, n := range notesOf(a.world, a.ann) {
		if got := a.visit(link, n.ID); strings.Contains(got, marker) {
			t.Errorf("%s: a visitor gets\n%.3000s", n.Title, got)
		}
		if n.Title == "Menu" {
			requireSaid(a.world, a.shown(a.ann, noteAt(n.ID, "/threads")), marker)
		}
	}
}

func notesOf(w *world, c *client.Client) []client.Note {
	w.t.Helper()
	var list struct{ Items []client.Note }
	_, err := c.Do(w.ctx(), http.MethodGet, "/api/v1/notes", nil, nil, &list)
	w.must(err)
	return list.Items
}
