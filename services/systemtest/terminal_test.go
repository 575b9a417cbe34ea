package systemtest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
	"noteworks.dev/test/client"
)

// shell is a person's terminal.
type shell struct {
	*world
	env map[string]string
}

func (w *world) shell(c *client.Client) shell {
	w.t.Helper()
	s := shell{w, map[string]string{"HOME": w.t.TempDir()}}
	s.fails(1, "noteworks login", "", "ls")
	requireSaid(w, s.runs(w.apiToken(c, "write").Token+"\n", "login", w.url()+"/"), "as "+c.User().Name)
	return s
}

func (s shell) tries(input string, words ...string) (status int, out, complaint string) {
	var stdout, stderr bytes.Buffer
	status = root.Run(s.ctx(), words, terminal.Env{In: strings.NewReader(input), Out: &stdout, Err: &stderr, Getenv: func(name string) string { return s.env[name] }})
	return status, stdout.String(), stderr.String()
}

func (s shell) runs(input string, words ...string) string {
	s.t.Helper()
	status, out, complaint := s.tries(input, words...)
	if status != 0 {
		s.t.Fatalf("noteworks %v: status %d: %s", words, status, complaint)
	}
	return out
}

func (s shell) fails(want int, saying, input string, words ...string) string {
	s.t.Helper()
	status, out, complaint := s.tries(input, words...)
	if status != want || out != "" || !strings.Contains(complaint, saying) {
		s.t.Errorf("noteworks %v: status %d, %q and %q; want %d and %q", words, status, out, complaint, want, saying)
	}
	return complaint
}

func (w *world) fileText(parts ...string) string {
	w.t.Helper()
	text, err := os.ReadFile(filepath.Join(parts...))
	w.must(err)
	return string(text)
}

func TestAPersonReadsAndWritesNotesFromTheTerminal(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	s := w.shell(ann)
	if info, err := os.Stat(filepath.Join(s.env["HOME"], ".config/noteworks/login.json")); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the token's file: %v, %v", info, err)
	}
	address := strings.TrimSpace(s.runs("# Shopping list\n\n- zebra <cake>\n", "new", "--tag", "home"))
	var child client.Note
	w.must(json.Unmarshal([]byte(s.runs("Text", "new", "Child", "--below", "shopping list", "-o", "json")), &child))
	s.runs("- tea\n", "append", address)
	requireSaid(w, s.runs("", "append", "Shopping list", "-o", "json", "Done", "today"), `"version": 3`)
	if got := s.runs("", "cat", "Shopping list"); got != "- zebra <cake>\n- tea\n\nDone today" {
		t.Errorf("the note is %q", got)
	}
	for _, c := range []struct {
		words []string
		title string
	}{{[]string{"ls", address}, "Child"}, {[]string{"ls", "--top"}, "Shopping list"}, {[]string{"ls", "--tag", "home"}, "Shopping list"}, {[]string{"ls", "--limit", "1"}, "Shopping list"}} {
		if got := s.runs("", c.words...); strings.Count(got, "\n") != 1 || !strings.HasSuffix(got, "  "+c.title+"\n") {
			t.Errorf("%v lists %q", c.words, got)
		}
	}
	servicetest.Eventually(t, "the search to find the note", func() bool {
		return strings.Contains(s.runs("", "search", "zebra", "-o", "json"), `"title": "Shopping list"`)
	})
	requireSaid(w, s.runs("", "search", "giraffe", "-o", "json"), "[]")
	requireSaid(w, s.runs("", "__complete", "cat", "Shop"), "Shopping list\n")
	requireSaid(w, s.runs("", "__complete", "")+s.runs("", "__complete", "dlq", "replay", "--a")+s.runs("", "completion", "bash"), "pull", "backup", "--all", "__complete")

	s.runs("Other", "new", "Child")
	s.fails(1, child.ID, "", "cat", "Child")
	for _, id := range []string{child.ID, path.Base(address)} {
		w.tell(ann, http.MethodPut, noteAt(id, "/archive"), nil)
	}
	requireSaid(w, s.runs("", "cat", "Child"), "Other")
	requireSaid(w, s.runs("", "cat", "Shopping list"), "zebra")
	s.fails(1, "no note has the title", "", "cat", "Shopping")
	s.fails(1, "not-found", "", "cat", threadID)
	s.fails(1, "UTF-8", "\xff", "new", "Bytes")
	s.fails(1, "1 MiB", strings.Repeat("x", 1<<20+1), "append", child.ID)
	s.fails(1, "not a complete API token", "nwt_short", "login", w.url())
	s.fails(2, "address of a workspace", "", "login", "ftp://notes")
	s.fails(2, "table or json", "", "ls", "-o", "yaml")
	s.fails(2, "cat --help", "", "cat")

	s.runs("", "logout")
	s.fails(1, "not signed in", "", "ls")
	s.env["NOTEWORKS_URL"], s.env["NOTEWORKS_TOKEN"] = w.url(), w.apiToken(ann, "read").Token
	s.fails(1, "insufficient-scope", "x", "append", child.ID)
}

func TestTheTerminalKeepsColumnsAndFindsTitlesThatLookTheSame(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	s := w.shell(w.signUp("Ann"))
	const title = "⚙\ufe0f Ann’s\u00a0cafe\u0301\u200b"
	s.runs("# a   b\n  1   2\n", "new", title, "--code")
	s.runs("```", "append", "⚙ ann's café", "--code")
	if got := s.runs("", "cat", title); got != "```\n# a   b\n  1   2\n```\n\n````\n```\n````\n" {
		t.Errorf("the note is %q", got)
	}
	s.runs("Exact", "new", "⚙ Ann's café")
	requireSaid(w, s.runs("", "cat", "⚙ ann's café"), "Exact")
	s.fails(1, "2 notes have the title", "", "cat", "⚙  Ann's café")
	s.fails(2, "is empty", "", "cat", "\u200b")
}

func TestEachSaveInTheEditorMergesWithWhatOthersType(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	s := w.shell(ann)
	n, err := ann.Create(w.ctx(), "Plan", "We launch on Monday. We meet at nine.")
	w.must(err)
	// The editor says which file it has, and stays open until the test writes into a pipe.
	dir := t.TempDir()
	s.env["EDITOR"] = "f() { mkfifo " + dir + "/quit; printf %s $1 >" + dir + "/n; mv " + dir + "/n " + dir + "/name; cat " + dir + "/quit; }; f"
	ended := make(chan string, 1)
	go func() {
		_, _, said := s.tries("", "edit", "Plan")
		ended <- said
	}()
	servicetest.Eventually(t, "the editor to open", func() bool {
		_, err := os.Stat(dir + "/name")
		return err == nil
	})
	file := w.fileText(dir, "name")

	w.retype(ann, n.ID, "Monday", "Friday")
	w.must(os.WriteFile(file, []byte("We launch on Monday. They meet at ten.\n"), 0o600))
	servicetest.Eventually(t, "the first save to arrive", func() bool {
		return w.note(ann, n.ID).Body == "We launch on Friday. They meet at ten."
	})
	w.retype(ann, n.ID, "launch", "start 🚀")
	w.must(os.WriteFile(file, []byte("We launch on Monday. They meet at ten.\nBring cake.\n"), 0o600))
	w.must(os.WriteFile(dir+"/quit", nil, 0o600))
	requireSaid(w, <-ended, "merged")
	if got := w.note(ann, n.ID).Body; got != "We start 🚀 on Friday. They meet at ten.\nBring cake." {
		t.Errorf("the note is %q", got)
	}

	s.env["EDITOR"] = ": >"
	s.fails(1, "empty", "", "edit", n.ID)
	s.env["NOTEWORKS_URL"], s.env["NOTEWORKS_TOKEN"] = w.url(), w.apiToken(ann, "read").Token
	s.env["EDITOR"] = "echo Mine >>"
	_, kept, _ := strings.Cut(strings.TrimSpace(s.fails(1, "insufficient-scope", "", "edit", n.ID)), "Your text is in ")
	requireSaid(w, w.fileText(kept), "Mine")
	w.must(os.Remove(kept))
}

func TestPullKeepsAFolderUpToDateAndLeavesOtherFilesAlone(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	s, dir := w.shell(ann), t.TempDir()
	top := w.do(ann, http.MethodPost, "/api/v1/notes", args{"title": "Handbook", "body": "First"})
	child := w.do(ann, http.MethodPost, "/api/v1/notes", args{"title": "../Child", "parentId": top})
	s.runs("Stays", "new", "Other")
	w.must(os.WriteFile(filepath.Join(dir, "Mine.md"), []byte("My own"), 0o600))
	requireSaid(w, s.runs("", "pull", dir), "New files: 3.")
	requireSaid(w, s.runs("", "pull", dir), "New files: 0. Changed: 0. Deleted: 0. Unchanged: 3.")

	w.retype(ann, top, "First", "Second")
	w.tell(ann, http.MethodDelete, noteAt(child), nil)
	requireSaid(w, strings.Join(strings.Fields(s.runs("", "pull", dir, "-o", "json")), ""), `"changed":["Handbook.md"],"deleted":["Handbook/-Child.md"],"unchanged":1`)
	requireSaid(w, w.fileText(dir, "Handbook.md"), "Second")
	if _, err := os.Stat(filepath.Join(dir, "Handbook")); err == nil {
		t.Error("the empty folder is still there")
	}

	w.must(os.WriteFile(filepath.Join(dir, "Other.md"), []byte("Edited here"), 0o600))
	status, _, told := s.tries("", "pull", dir)
	_, aside, _ := strings.Cut(strings.TrimSpace(told), "Other.md was changed locally. Your version is now ")
	if status != 0 || w.fileText(aside) != "Edited here" {
		t.Errorf("after a local change: status %d, %s", status, told)
	}

	s.runs("Theirs", "new", "Mine")
	unrelated := t.TempDir()
	w.must(os.WriteFile(filepath.Join(unrelated, "Mine.md"), []byte("Unrelated"), 0o600))
	s.fails(1, "Mine.md is not from an earlier pull", "", "pull", unrelated)
	status, _, told = s.tries("", "pull", dir)
	_, aside, _ = strings.Cut(strings.TrimSpace(told), "Mine.md was changed locally. Your version is now ")
	if status != 0 || !strings.Contains(w.fileText(dir, "Mine.md"), "Theirs") {
		t.Errorf("after a note has got the name of a local file: status %d, %s", status, told)
	}
	s.fails(1, "is a copy of", "", "pull", dir, "--below", top)
	requireSaid(w, w.fileText(aside), "My own")
	requireSaid(w, s.runs("", "pull", filepath.Join(t.TempDir(), "new"), "--below", "Handbook"), "New files: 1.")
}

func TestTheEditorInventsNoWordAndReportsConflicts(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	s := w.shell(ann)
	// saves lets Ann replace words in the app while the editor is open, and then saves a text there.
	saves := func(id, words, by, text string) (status int, said string) {
		dir, ended := t.TempDir(), make(chan struct{})
		s.env["EDITOR"] = "f() { mkfifo " + dir + "/in; touch " + dir + "/open; cat " + dir + "/in >" + dir + "/new; mv " + dir + "/new $1; }; f"
		go func() {
			defer close(ended)
			status, _, said = s.tries("", "edit", id)
		}()
		servicetest.Eventually(t, "the editor to open", func() bool {
			_, err := os.Stat(dir + "/open")
			return err == nil
		})
		w.retype(ann, id, words, by)
		w.must(os.WriteFile(dir+"/in", []byte(text+"\n"), 0o600))
		<-ended
		return status, said
	}
	const more = "The hedge is cut.\n\nThe roof is new."
	for _, c := range []struct{ text, words, saved, late, want, conflict string }{
		{"Hello. Pay 100 EUR", "100", "120", "Please. Pay 150 EUR", "Please. Pay 120 EUR", "150"},
		{"on Monday", "Monday", "Friday", "on Tuesday", "on Friday", "Tuesday"},
		{"- [ ] milk", "[ ]", "[x]", "- [x] milk", "- [x] milk", ""},
		{"Rent is 900\n\n" + more, "900", "950", more + "\n\nRent is 900", more + "\n\nRent is 950", ""},
	} {
		n, err := ann.Create(w.ctx(), "Plan", c.text)
		w.must(err)
		status, said := saves(n.ID, c.words, c.saved, c.late)
		if got := w.note(ann, n.ID).Body; got != c.want || (status == 1) != (c.conflict != "") {
			t.Errorf("%q has become %q, with status %d: %s", c.text, got, status, said)
		}
		if c.conflict != "" {
			requireSaid(w, said, `"`+c.saved+`"`, `"`+c.conflict+`"`, "1 of your changes", n.ID)
			requireSaid(w, w.text(ann, noteAt(n.ID, "/threads")), `"replacement":"`+c.conflict+`"`)
		}
	}
}

func TestAPersonListsAndSetsPropertiesFromTheTerminal(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	s := w.shell(w.signUp("Ann"))
	s.runs("Plans", "new", "Roadmap")
	for _, title := range []string{"Search", "Export"} {
		s.runs("Text", "new", title, "--below", "Roadmap")
	}
	s.runs("", "set", "Search", "Status", "Done")
	s.runs("", "set", "Search", "Teams", "Web", "Server")
	got := s.runs("", "ls", "Roadmap", "--where", "Teams=Web")
	if strings.Count(got, "\n") != 1 || !strings.HasSuffix(got, "  Search  [Status: Done]  [Teams: Web, Server]\n") {
		t.Errorf("the list is %q", got)
	}
	s.runs("", "set", "Search", "Teams", "--remove")
	if got := s.runs("", "cat", "Search"); got != "---\nStatus: Done\n---\nText" {
		t.Errorf("the note is %q", got)
	}
	s.fails(2, "a value or --remove", "", "set", "Search", "Status")
	s.fails(2, "NAME=VALUE", "", "ls", "Roadmap", "--where", "Done")
}

func TestTheTerminalSaysThatANoteIsRetired(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	s := w.shell(ann)
	id := path.Base(strings.TrimSpace(s.runs("Text", "new", "Old")))
	w.tell(ann, http.MethodPut, noteAt(id, "/retirement"), fields{})
	if _, out, said := s.tries("", "cat", id); out != "Text" || said != "This note is retired.\n" {
		t.Errorf("cat prints %q, and says %q", out, said)
	}
}
