package systemtest

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// hardNames are titles and names of files that collide, are reserved, or mean something in Markdown, in an
// address or to other programs.
func hardNames() []string {
	return []string{
		"Plan", "plan", "Plan 2", "Plan.md", "R\u00e9sum\u00e9", "Re\u0301sume\u0301", "Maße", "Masse", "Con. call", "NUL", "files", "Shared", "README", "index", "SUMMARY", "Home",
		"a/b: c?", "(1) [2] #3", "it's 100%25 &amp; $5 $", `"quoted" \ <b>`, ".hidden", "_sidebar", "東京 🚀", "שלום", "007", strings.Repeat("long ", 30) + "end",
	}
}

// hardBlocks are pieces of a text. NOTE and FILE are addresses that the reader follows, and KEPT one that it
// does not. LABEL is new in each piece.
func hardBlocks() []string {
	return []string{
		"[a](NOTE)", "[a](<NOTE#part> 'title')", "[a [b] `]`](\nNOTE\n)", "[LABEL]\n\n[LABEL]: NOTE", "[a][LABEL]\n\n> [LABEL]:\n> <NOTE#part> \"title\"", "[LABEL]: NOTE",
		"![a](FILE#8x6)", "[a](FILE \"5 B\")", "[![a](FILE)](NOTE)", "![a][LABEL]\n\n[LABEL]: FILE#8x6", `<img src="FILE" width="100">`, "<IMG width=5 SRC='FILE#8x6'/>", "<img src=FILE>",
		"| a | b |\n| - | - |\n| [a](NOTE) | ` | ![b](FILE) |", "- [ ] a\n    - [b](NOTE)", "> [!tip] [a](NOTE)", "a[^LABEL]\n\n[^LABEL]: [a](NOTE)", "$5 [a](NOTE) $6",
		"<details><summary>[a](NOTE)</summary>\n\n![a](FILE)\n\n</details>",
		"`[a](KEPT)`", "```\n[a](KEPT)\n[a](Plan.md)\n```", "a\n\n    ![a](KEPT)", "$[a](KEPT)$", `\[a](KEPT)`, "KEPT", "`[a](Plan.md)`",
		"# A heading", "---\ntitle: no\n---", "[[Plan]] #tag {{name}} {% raw %}", ":::note\n!!! tip\n:::", "<div>a</div> <!-- b -->  ", "[a](https://example.org/Plan.md) [b](#top)", "",
	}
}

// TestRandomTreesComeBackFromAnExport uses the built web app's importer. Each run has other trees.
func TestRandomTreesComeBackFromAnExport(t *testing.T) {
	t.Parallel()
	web := filepath.Dir(testenv.Make(t, testenv.WebApp))
	w, seed := newWorkspace(t), uint64(time.Now().UnixNano())
	if given := os.Getenv("SEED"); given != "" {
		_, err := fmt.Sscan(given, &seed)
		w.must(err)
	}
	random := rand.New(rand.NewPCG(seed, 62))
	for round := range 4 {
		ann, bob := w.signUp(fmt.Sprint("ann", round)), w.signUp(fmt.Sprint("bob", round))
		top := w.randomTree(ann, random, 1+round*round*4)
		export, token := filepath.Join(t.TempDir(), "notes.zip"), filepath.Join(t.TempDir(), "token")
		w.must(os.WriteFile(export, w.bytesAt(ann, "/api/v1/export?note="+top), 0o600))
		w.must(os.WriteFile(token, []byte(w.apiToken(bob, "write").Token), 0o600))
		var out bytes.Buffer
		args := []string{"import", "--web", web, "--url", w.url(), "--token-file", token, export}
		if status := root.Run(t.Context(), args, terminal.Env{Out: &out, Err: &out}); status != 0 || strings.Contains(out.String(), "NOT IMPORTED") {
			t.Errorf("SEED=%d: the import ends with %d:\n%s", seed, status, out.String())
		}
		want, got := w.describeNotes(ann), w.describeNotes(bob)
		if len(got) != len(want) {
			t.Fatalf("SEED=%d: %d notes come back as %d:\n%q", seed, len(want), len(got), got)
		}
		for i := range want {
			if got[i] != want[i] {
				t.Errorf("SEED=%d:\n%q comes back as\n%q", seed, want[i], got[i])
			}
		}
	}
}

// randomTree returns the id of its top.
func (w *world) randomTree(c *client.Client, random *rand.Rand, size int) string {
	w.t.Helper()
	pick := func(all []string) string { return all[random.IntN(len(all))] }
	var notes, files []string
	for i := range size {
		parent := ""
		if i > 0 {
			parent = pick(notes[:1+i/3])
		}
		notes = append(notes, w.page(c, pick(hardNames()), parent))
		name := pick(hardNames()[:13]) + pick([]string{".png", ".PNG", ".md", ".html", ".tar.gz", " (1).csv", ""})
		files = append(files, w.upload(c, notes[i], url.QueryEscape(name), fmt.Sprint("content ", i)))
	}
	for _, id := range notes {
		blocks := make([]string, random.IntN(8))
		for i := range blocks {
			blocks[i] = strings.NewReplacer("NOTE", "/n/"+pick(notes), "FILE", "/files/"+pick(files), "KEPT", "/n/"+pick(notes)+"#kept", "LABEL", fmt.Sprint("label", i)).Replace(pick(hardBlocks()))
		}
		_, err := c.Change(w.ctx(), id, w.note(c, id).Version, strings.Join(blocks, "\n\n")+pick([]string{"", "\n"}))
		w.must(err)
	}
	return notes[0]
}

// describeNotes returns a person's notes in the order of their tree. The place of a note and the
// content of a file stand for their ids.
func (w *world) describeNotes(c *client.Client) (all []string) {
	w.t.Helper()
	places := map[string]string{}
	var visit func(parent, place string)
	visit = func(parent, place string) {
		children, err := c.List(w.ctx(), "limit=100&parent="+parent)
		w.must(err)
		for i, child := range children {
			places[child.ID] = fmt.Sprint(place, "/", i)
			all = append(all, places[child.ID]+" "+child.Title+"\n"+w.note(c, child.ID).Body)
			visit(child.ID, places[child.ID])
		}
	}
	visit("none", "")
	address := regexp.MustCompile(`/(n|files)/[0-9a-f-]{36}(#kept)?`)
	for i := range all {
		all[i] = address.ReplaceAllStringFunc(all[i], func(found string) string {
			if strings.HasSuffix(found, "#kept") {
				return found
			}
			if id, isNote := strings.CutPrefix(found, "/n/"); isNote {
				return "note" + places[id]
			}
			return string(w.bytesAt(c, "/api/v1"+found))
		})
	}
	return all
}

func (w *world) bytesAt(c *client.Client, path string) []byte {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.ctx(), http.MethodGet, w.url()+path, nil)
	w.must(err)
	res, err := bearer{c.Token(), loopback}.RoundTrip(req)
	w.must(err)
	defer func() { _ = res.Body.Close() }()
	content, err := io.ReadAll(res.Body)
	if w.must(err); res.StatusCode != http.StatusOK {
		w.t.Fatalf("%s: %s", path, content)
	}
	return content
}
