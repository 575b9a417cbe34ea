package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/uuid"

	textedit "noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// marker is in all that visitors must not get, and publicText in every page.
const marker, publicText = "zebrafish", "Open to all."

// privateBeginnings returns texts that stand before publicText. link is a link to a private file.
func privateBeginnings(link string) map[string]string {
	block := func(lines string) string { return "---\n" + lines + "\nfile: \"" + link + "\"\n---\n" }
	valid := block("a: " + marker)
	return map[string]string{
		"valid":             block("# " + marker + "\n" + marker + ": 1"),
		"slips":             block("subject: Re: " + marker + "\nlead: @ann\nwith: [[A]], [[B]]"),
		"a negative name":   block("-1: " + marker),
		"a stray line":      block(marker),
		"a byte order mark": "\ufeff" + valid,
		"two blocks":        block("b: 1") + valid,
		"no closing line":   strings.TrimSuffix(valid, "---\n") + "\n",
		"a view":            "```base\nfilters: a == \"" + marker + "\"\n```\n",
	}
}

// author writes notes that have public links.
type author struct {
	*world
	ann *client.Client
}

func newAuthor(t *testing.T) author {
	t.Helper()
	w := newWorkspace(t)
	return author{w, w.owner()}
}

// makes returns the id of what a POST creates.
func (a author) makes(path string, body args) string {
	a.t.Helper()
	var made struct{ ID string }
	_, err := a.ann.Do(a.ctx(), http.MethodPost, path, nil, body, &made)
	a.must(err)
	return made.ID
}

func (a author) writes(parent, title, body string) string {
	a.t.Helper()
	note := args{"title": title, "body": body, "tags": []string{marker}}
	if parent != "" {
		note["parentId"] = parent
	}
	return a.makes("/api/v1/notes", note)
}

func (a author) replaces(id, body string) {
	a.t.Helper()
	_, err := a.ann.Change(a.ctx(), id, a.note(a.ann, id).Version, body)
	a.must(err)
}

// discusses starts a thread about words, and returns its id.
func (a author) discusses(id, words string, thread args) string {
	a.t.Helper()
	n := a.note(a.ann, id)
	from, _ := textedit.Find(n.Body, words)
	thread["public"] = true
	thread["anchor"] = args{"version": n.Version, "from": from, "to": from + textedit.Length(words)}
	return a.makes(noteAt(id, "/threads"), thread)
}

// publication is a link, and a site with its note's id as the name.
type publication struct {
	publicLink
	site string
}

func (a author) publishes(id string) (link publication) {
	a.t.Helper()
	link.site = id
	a.makes(noteAt(id, "/links"), siteNamed(id))
	options := args{"role": "commenter", "preview": true, "below": true}
	_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/links"), nil, options, &link.publicLink)
	a.must(err)
	return link
}

// visit returns all responses to a visitor about a note: its preview, its page, its files, replies in threads,
// a search, and the site.
func (a author) visit(link publication, id string, threads ...string) string {
	a.t.Helper()
	var all bytes.Buffer
	ask := func(method, path string, body args) {
		var content bytes.Buffer
		if body != nil {
			body["secret"], body["noteId"] = link.secret(), id
			a.must(json.NewEncoder(&content).Encode(body))
		}
		req, err := http.NewRequestWithContext(a.ctx(), method, a.stack.URL()+path, &content)
		a.must(err)
		req.Host = a.host()
		req.Header.Set("Content-Type", "application/json")
		req.Header.Set("Cookie", "nw_file="+link.secret()+"::"+id)
		res, err := http.DefaultClient.Do(req)
		a.must(err)
		defer func() { _ = res.Body.Close() }()
		if res.StatusCode >= http.StatusBadRequest && res.StatusCode != http.StatusNotFound {
			a.t.Errorf("%s: %s", path, res.Status)
		}
		a.must(res.Header.Write(&all))
		_, err = io.Copy(&all, res.Body)
		a.must(err)
	}
	ask(http.MethodGet, "/p/"+link.secret()+"?note="+id, nil)
	ask(http.MethodPost, "/api/v1/links/open", args{})
	var files struct{ Items []struct{ ID string } }
	a.must(json.Unmarshal([]byte(a.shown(a.ann, noteAt(id, "/files"))), &files))
	var fileIDs []string
	for _, f := range files.Items {
		fileIDs = append(fileIDs, f.ID)
		ask(http.MethodPost, "/api/v1/links/file", args{"id": f.ID})
		ask(http.MethodGet, "/api/v1/links/files/"+f.ID, nil)
	}
	for _, thread := range threads {
		ask(http.MethodPost, "/api/v1/links/comments", args{"threadId": thread, "name": "Lena", "body": "Hello"})
	}
	return all.String() + a.visitSite(link.site, id, fileIDs) + a.searches(link.secret(), "open")
}

// keepsPrivate requires that a note has the marker, and that visitors get only its public text.
func (a author) keepsPrivate(what, id string) {
	a.t.Helper()
	requireSaid(a.world, a.note(a.ann, id).Body, marker)
	if got := a.visit(a.publishes(id), id); strings.Contains(got, marker) || !strings.Contains(got, publicText) {
		a.t.Errorf("%s: a visitor gets\n%.3000s", what, got)
	}
}

func TestNoWayToWritePublishesFrontMatter(t *testing.T) {
	t.Parallel()
	// Each gets a note with publicText, and returns the note that has the text.
	for name, write := range map[string]func(a author, id, text string) string{
		"the API": func(a author, id, text string) string {
			a.replaces(id, text)
			return id
		},
		"an assistant": func(a author, id, text string) string {
			a.assistant(a.apiToken(a.ann, "write").Token).calls("edit_note", edits(id, 1, publicText, text))
			return id
		},
		"a template": func(a author, id, text string) string {
			a.replaces(id, text)
			return a.makes("/api/v1/notes", args{"title": "New", "body": text, "templateId": id})
		},
		"a duplicate": func(a author, id, text string) string {
			a.replaces(id, text)
			return a.makes(noteAt(id, "/duplicate"), args{"title": "Copy"})
		},
		"typing while a property is set": func(a author, id, text string) string {
			a.tell(a.ann, http.MethodPatch, noteAt(id, "/properties"), args{"name": "-2", "value": marker})
			change := textedit.Replace(len(publicText), 0, 0, strings.TrimSuffix(text, publicText))
			a.makes(noteAt(id, "/changes"), args{"version": 1, "key": "typed", "change": change})
			return id
		},
		"a late change": func(a author, id, text string) string {
			a.replaces(id, "---\nc: "+marker+"\n---\n"+publicText+"\n\nMore.")
			late := []args{{"key": "late", "change": textedit.Between(publicText, text)}}
			a.makes(noteAt(id, "/changes/merge"), args{"version": 1, "base": publicText, "edits": late})
			return id
		},
		"a suggestion": func(a author, id, text string) string {
			suggestion := a.discusses(id, publicText, args{"replacement": text})
			a.tell(a.ann, http.MethodPost, noteAt(id, "/threads/"+suggestion+"/accept"), nil)
			return id
		},
		"removing the property above": func(a author, id, text string) string {
			a.replaces(id, "---\nc: 1\n---\n"+text)
			removal := args{"name": "c", "previous": "1", "remove": true}
			a.tell(a.ann, http.MethodPatch, noteAt(id, "/properties"), removal)
			return id
		},
		"undoing a deletion": func(a author, id, text string) string {
			a.replaces(id, text)
			a.retype(a.ann, id, text, publicText)
			a.retype(a.ann, id, publicText, text)
			return id
		},
		"a restored version": func(a author, _, text string) string {
			id := a.writes("", "Page", text)
			a.replaces(id, publicText)
			base := http.Header{"If-Match": {`"2"`}}
			_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/revisions/1/restore"), base, nil, nil)
			a.must(err)
			return id
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := newAuthor(t)
			file := a.upload(a.ann, a.writes("", "Files", ""), marker+".txt", marker)
			for what, beginning := range privateBeginnings("[deal](/files/" + file + ")") {
				a.keepsPrivate(what, write(a, a.writes("", "Page", publicText), beginning+publicText))
			}
		})
	}
}

func TestAnImportPublishesNoFrontMatter(t *testing.T) {
	t.Parallel()
	web := filepath.Dir(testenv.Make(t, testenv.WebApp))
	w := startWorld(t, nil) // Node.js does not resolve the hosts of other workspaces
	a := author{w, w.owner()}
	beginnings := privateBeginnings("[[deal.pdf]]")
	beginnings["oversized"] = "---\nfile: \"[[deal.pdf]]\"\na: " + strings.Repeat(marker+" ", 2000) + "\n---\n"
	folder, token := t.TempDir(), filepath.Join(t.TempDir(), "token")
	w.must(os.WriteFile(token, []byte(w.apiToken(a.ann, "write").Token), 0o600))
	w.must(os.WriteFile(filepath.Join(folder, "deal.pdf"), []byte(marker), 0o600))
	for name, beginning := range beginnings {
		w.must(os.WriteFile(filepath.Join(folder, name+".md"), []byte(beginning+publicText), 0o600))
	}

	var out bytes.Buffer
	env := terminal.Env{Out: &out, Err: &out, Getenv: func(string) string { return "" }}
	command := []string{"import", "--web", web, "--url", w.stack.URL(), "--token-file", token, folder}
	if root.Run(w.ctx(), command, env) != 0 {
		t.Fatal(out.String())
	}

	for _, n := range notesOf(w, a.ann) {
		if n.Title == "valid" {
			requireSaid(w, w.shown(a.ann, noteAt(n.ID, "/files")), "deal.pdf")
		}
		if beginnings[n.Title] != "" {
			a.keepsPrivate(n.Title, n.ID)
			delete(beginnings, n.Title)
		}
	}
	if len(beginnings) > 0 {
		t.Errorf("%d notes were not imported", len(beginnings))
	}
}

func TestVisitorsGetNoPrivateThreadsFilesOrNeighbours(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	above := a.writes("", marker, marker)
	top := a.writes(above, "Page", marker)
	restricted, trashed := a.writes(top, marker, marker), a.writes(top, marker, marker)
	hidden := []string{above, restricted, a.writes(restricted, marker, marker), a.writes(above, marker, marker)}
	a.writes(top, "A public child", "")
	a.tell(a.ann, http.MethodPut, noteAt(restricted, "/restricted"), nil)
	a.tell(a.ann, http.MethodDelete, noteAt(trashed, ""), nil)
	a.upload(a.ann, top, marker+".txt", marker)
	text := fmt.Sprintf("---\nprice: 100\n---\n%s [It](/files/%s) [Old](/n/%s) [Up](/n/%s) [In](/n/%s)\n\n%s",
		publicText, a.upload(a.ann, top, "it.txt", "A public file"), trashed, above, restricted, marker)
	a.replaces(top, text+"\n\n```base\nfilters: Merger\n```")
	resolved := a.discusses(top, "Open", args{"body": marker})
	a.tell(a.ann, http.MethodPatch, noteAt(top, "/threads/"+resolved), args{"resolved": true})
	threads := []string{
		resolved, a.discusses(top, "100", args{"body": marker}), a.discusses(top, "all", args{"replacement": marker}),
		a.discusses(top, marker, args{"body": "A public comment"}), uuid.NewString(),
		a.discusses(top, "Merger", args{"body": marker}),
	}
	a.retype(a.ann, top, marker, "")

	link := a.publishes(top)
	responses := []string{a.visit(link, top, threads...)}
	for _, id := range hidden {
		responses = append(responses, a.visit(link, id))
	}

	removal := args{"name": "price", "previous": "100", "remove": true}
	a.tell(a.ann, http.MethodPatch, noteAt(top, "/properties"), removal)
	a.retype(a.ann, top, "Merger", "Growth")
	responses = append(responses, a.visit(link, top), a.fetch(noteAt(top, "/sites")), a.fetch("/api/v1/sites"))

	got := strings.Join(responses, "\n")
	requireSaid(a.world, got, `content="`+publicText, "A public child", "A public file", "A public comment", "Hello")
	if strings.Contains(got, marker) {
		t.Errorf("a visitor gets\n%s", got)
	}
}

func TestVisitorsFindNoWordOfAFile(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	page := a.writes("", "Page", "")
	shown, withheld := a.upload(a.ann, page, "a.txt", "quagga"), a.upload(a.ann, page, "b.txt", "open "+marker)
	a.replaces(page, "---\nfile: /files/"+withheld+"\n---\n"+publicText+" [It](/files/"+shown+")")
	link := a.publishes(page)
	servicetest.Eventually(t, "both files in the members' search", func() bool {
		found := a.shown(a.ann, "/api/v1/notes?match=best&q=quagga+"+marker)
		return strings.Contains(found, `"missingWords":[]`) && strings.Contains(found, `"file":`)
	})
	if got := a.visit(link, page); strings.Contains(got, marker) {
		t.Errorf("a visitor gets\n%s", got)
	}
	for _, word := range []string{marker, "quagga"} {
		if got := a.searches(link.secret(), word); strings.Contains(got, "Page") {
			t.Errorf("%s finds %s", word, got)
		}
	}
}

func TestMembersLearnWhatALinkWithholds(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	for name, want := range map[string]string{
		"slips":      `{"rows":false,"section":false}`,
		"two blocks": `{"rows":false,"section":true}`,
		"a view":     `{"rows":true,"section":false}`,
	} {
		id := a.writes("", name, privateBeginnings("")[name])
		requireSaid(a.world, a.shown(a.ann, noteAt(id, "/public?withheld=true")), want)
	}
}

func TestALateSuggestionThatRemovesTheLastPropertyLeavesNoFences(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	const base = "---\na: 1\n---\n" + publicText
	id := a.writes("", "Page", base)
	a.retype(a.ann, id, "1", "2")
	removal := args{"key": "late", "change": textedit.Between(base, publicText)}
	late := args{"version": 1, "base": base, "edits": []args{removal}}
	var merged struct{ Conflicts []struct{ ThreadID string } }
	_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/changes/merge"), nil, late, &merged)
	a.must(err)

	a.tell(a.ann, http.MethodPost, noteAt(id, "/threads/"+merged.Conflicts[0].ThreadID+"/accept"), nil)

	if got := a.note(a.ann, id).Body; got != publicText {
		t.Errorf("the text is %q", got)
	}
}
