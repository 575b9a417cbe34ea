package systemtest

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/google/uuid"

	textedit "noteworks.dev/services/api/edit"
	"noteworks.dev/test/client"
)

func TestNoShapeOfAWithheldSectionReachesAVisitor(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	file, err := os.ReadFile("../api/frontmatter/testdata/withheld.json")
	a.must(err)
	var shapes struct{ Withheld []string }
	a.must(json.Unmarshal(file, &shapes))
	for _, shape := range shapes.Withheld {
		// The editor's tests show that Enter at the end of a line with a key adds just such a line.
		key := strings.LastIndexAny(shape, ":：")
		end := key + strings.IndexAny(shape[key:], "\r\n")
		a.keepsPrivate(shape, a.writes("", "Page", shape[:end]+"\n"+marker+shape[end:]+"\n"+publicText))
	}
}

func TestImportedCommentsAreNotPublished(t *testing.T) {
	t.Parallel()
	a, id := newAuthor(t), uuid.NewString()
	said := []string{marker}
	threads := []args{{"quote": "80000", "comments": said}, {"quote": publicText, "comments": said}, {"comments": said}}
	item := args{"id": id, "body": "---\n" + marker + ": 90000\n---\n" + publicText, "extras": args{"threads": threads}}
	a.tell(a.ann, http.MethodPost, "/api/v1/import", args{"items": []args{item}})
	a.keepsPrivate("an imported comment", id)
}

func TestTwoEditsThatPublishTextOnlyTogetherAreAConflict(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	section, view := "---\nA: x\nand\nB: y\n"+marker+"\n---\n", "```base\nfilters: x\n```\n"
	for name, c := range map[string]struct{ base, saved, late string }{
		"both names are deleted": {
			section, strings.Replace(section, "A: x\n", "", 1), strings.Replace(section, "B: y\n", "", 1),
		},
		"a line is added to what the other publishes": {
			"----\nA: x\n---\n", "----\nA: x\nB: " + marker + "\n---\n", "Hi\n\n----\nA: x\n---\n",
		},
		"a deleted view is changed":  {view, "", strings.Replace(view, "x", marker, 1)},
		"a view comes behind a word": {"", "Hi ", strings.Replace(view, "x", marker, 1)},
	} {
		base := c.base + publicText
		id := a.writes("", "Page", base)
		a.replaces(id, c.saved+publicText)
		edits := []args{{"key": "late", "change": textedit.Between(base, c.late+publicText)}}
		a.makes(noteAt(id, "/changes/merge"), args{"version": 1, "base": base, "edits": edits})
		if got := a.visit(a.publishes(id), id); strings.Contains(got, marker) || !strings.Contains(got, publicText) {
			t.Errorf("%s: a visitor gets\n%.3000s", name, got)
		}
	}
}

func TestAConflictWithoutThePartThatWithholdsTheRestIsPublishedOnlyIfThePersonAgrees(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	const base = "```base\nfilters: x\n```\n"
	id := a.writes("", "Page", base)
	a.publishes(id)
	a.replaces(id, publicText)
	view := strings.Replace(base, "x", strings.Repeat("a ", 10_000)+marker, 1)
	edits := []args{{"key": "late", "change": textedit.Between(base, view)}}
	var merged struct{ Conflicts []struct{ ThreadID string } }
	late := args{"version": 1, "base": base, "edits": edits}
	_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/changes/merge"), nil, late, &merged)
	a.must(err)
	a.tell(a.ann, http.MethodDelete, noteAt(id, "/threads/"+merged.Conflicts[0].ThreadID), nil)

	accept := noteAt(id, "/threads/"+merged.Conflicts[1].ThreadID+"/accept")
	_, err = a.ann.Do(a.ctx(), http.MethodPost, accept, http.Header{"Skip-Missing": {"true"}}, nil, nil)

	if !strings.Contains(fmt.Sprint(err), "409 shows-withheld") {
		t.Errorf("accepting the rest is answered with %v", err)
	}
}

func TestAnEditThatHasMissedAnotherIsNotTornIntoThePublicText(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	const block, view = "---\nPay: 5\n---\n", "```base\nfilters: x\n```\n"
	paying := func(pay string) string { return strings.Replace(block, "5", pay, 1) }
	filtering := func(by string) string { return strings.Replace(view, "x", by, 1) }
	for name, c := range map[string]struct {
		base, saved, typed string
		isRefused          bool
	}{
		"the properties are deleted":        {block, "", paying("5 " + marker), true},
		"what gets a value is deleted":      {block, paying("5 " + marker), "", true},
		"an open section is deleted":        {"---\nPay: 5\n\n", "\n", "---\nPay: 5\nMore: " + marker + "\n\n", true},
		"a view is deleted":                 {"🙂\n" + view, "🙂\n", "🙂\n" + filtering("x"+marker), true},
		"a view comes behind a word":        {"", "Hi ", filtering(marker), true},
		"properties come below a line":      {"", "Hi\n", paying(marker), true},
		"a first key is below a new line":   {"---\n\n", "Hi\n---\n\n", "---\nPay: " + marker + "\n\n", true},
		"its dashes are deleted":            {"---\n\n", "\n", "---\nPay: " + marker + "\n\n", true},
		"a second section is below a line":  {block, block + "Hi\n", block + "---\nMore: " + marker + "\n---\n", true},
		"an empty view is deleted":          {"A\n```base\n```\n", "A\n", "A\n" + filtering(marker), true},
		"code becomes a view behind a word": {"```bas\n```\n", "Hi ```bas\n```\n", filtering(marker), true},
		"both change a value":               {block, paying("50"), paying("5" + marker), false},
		"both change a view":                {view, filtering("y"), filtering(marker), false},
	} {
		id := a.writes("", "Page", c.base+publicText)
		site := a.publishes(id)
		a.replaces(id, c.saved+publicText)
		typed := args{"version": 1, "key": "k", "change": textedit.Between(c.base+publicText, c.typed+publicText)}
		sends := func(header http.Header) string {
			_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/changes"), header, typed, nil)
			return fmt.Sprint(err)
		}
		if got := sends(http.Header{"Seen-Version": {"1"}}); !strings.Contains(got, "409 edit-late") {
			t.Errorf("%s: a client that can send late changes gets %s", name, got)
		}
		if got := sends(nil); strings.Contains(got, "409 shows-withheld") != c.isRefused {
			t.Errorf("%s: another client gets %s", name, got)
		}
		if got := a.visit(site, id); strings.Contains(got, marker) {
			t.Errorf("%s: a visitor gets\n%.3000s", name, got)
		}
	}
}

func TestALateChangeDoesNotPublishWhatItsAuthorHasUncovered(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	const base = "```base\nfilters: x\n```\n"
	id := a.writes("", "Page", base)
	a.publishes(id)
	a.replaces(id, strings.Replace(base, "x", "y", 1))
	edits := []args{{"key": "k", "change": textedit.Replace(len(base), 0, 0, "A")}}
	late := args{"version": 1, "base": base, "edits": edits}
	_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/changes/merge"), nil, late, nil)
	if !strings.Contains(fmt.Sprint(err), "409 shows-withheld") {
		t.Errorf("the merge is answered with %v", err)
	}
}

func TestTypingInTheProseMergesWithChangesOfWithheldText(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	const base = "---\nPay: 5\n---\nText\n```base\nfilters: x\n```\n"
	saved := strings.NewReplacer("5", "6", ": x", ": y").Replace(base)
	for _, header := range []http.Header{nil, {"Seen-Version": {"1"}}} {
		id := a.writes("", "Page", base)
		a.publishes(id)
		a.replaces(id, saved)
		at := strings.Index(base, "Text")
		typed := args{"version": 1, "key": "k", "change": textedit.Replace(len(base), at, at, "Ben: ")}
		_, err := a.ann.Do(a.ctx(), http.MethodPost, noteAt(id, "/changes"), header, typed, nil)
		if got := a.note(a.ann, id).Body; got != strings.Replace(saved, "Text", "Ben: Text", 1) {
			t.Errorf("with %v, the text is %q: %v", header, got, err)
		}
	}
}

func TestAnEditShowsWithheldTextToVisitorsOnlyIfThePersonAgrees(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	const text = "---\nPay: 5\n---\nText"
	token := a.apiToken(a.ann, "write").Token
	bearer := http.Header{"Authorization": {"Bearer " + token}}
	ifMatch := func(version int) http.Header { return http.Header{"If-Match": {fmt.Sprintf(`"%d"`, version)}} }
	above := textedit.Replace(len(text), 0, 0, "Hi\n")
	// Each way prepares a note with that text, and returns the request that puts a line above it.
	type request struct {
		method, path string
		header       http.Header
		body         any
	}
	ways := map[string]func(id string) request{
		"the whole text": func(string) request { return request{"PATCH", "", ifMatch(2), args{"body": "Hi\n" + text}} },
		"a restore":      func(string) request { return request{"POST", "/revisions/1/restore", ifMatch(2), nil} },
		"a typed edit": func(string) request {
			return request{"POST", "/changes", bearer, args{"version": 2, "key": uuid.NewString(), "change": above}}
		},
		"one with a sign-in": func(string) request {
			return request{"POST", "/changes", nil, args{"version": 2, "key": uuid.NewString(), "change": above}}
		},
		"a suggestion": func(id string) request {
			thread := a.discusses(id, "---", args{"replacement": "Hi\n---"})
			return request{"POST", "/threads/" + thread + "/accept", nil, nil}
		},
	}
	newNote := func(parent string) string {
		id := a.writes(parent, "Pay", "Hi\n"+text)
		a.replaces(id, text)
		return id
	}
	site := a.writes("", "Site", "")
	a.publishes(site)
	for name, prepare := range ways {
		private, linked, below := newNote(""), newNote(""), newNote(site)
		a.tell(a.ann, http.MethodPost, noteAt(linked, "/links"), args{"role": "viewer"})
		for id, isPublic := range map[string]bool{private: false, linked: true, below: true} {
			r, by := prepare(id), a.ann
			if r.header.Get("Authorization") != "" {
				by = client.New(a.url(), nil)
			}
			path := noteAt(id, r.path)
			if isPublic {
				_, err := by.Do(a.ctx(), r.method, path, r.header, r.body, nil)
				if !strings.Contains(fmt.Sprint(err), "409 shows-withheld") {
					t.Errorf("%s is answered with %v", name, err)
				}
				r.header = maps.Collect(maps.All(r.header))
				r.header.Set("Show-Withheld", "true")
			}
			_, err := by.Do(a.ctx(), r.method, path, r.header, r.body, nil)
			if body := a.note(a.ann, id).Body; err != nil || !strings.HasPrefix(body, "Hi\n---") {
				t.Errorf("after %s, the text is %q: %v", name, body, err)
			}
		}
	}

	assistant := a.assistant(token)
	assistant.calls("edit_note", edits(newNote(""), 2, "---\nPay", "Hi\n---\nPay"))
	assistant.isRefused("edit_note", edits(newNote(site), 2, "---\nPay", "Hi\n---\nPay"), "Visitors")
}

func TestVisitorsLearnThatANoteIsRetiredButNoNameAndNoOtherNote(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Handbook", "")
	old, current := a.writes(top, "Old", publicText), a.writes(top, "Current", publicText)
	link, colleague := a.publishes(top), a.signUp("colleague")
	a.tell(colleague, http.MethodPatch, "/api/v1/me", args{"name": marker})
	a.must(a.ann.Share(a.ctx(), top, colleague.User().ID, "editor"))
	a.tell(colleague, http.MethodPut, noteAt(current, "/verification"), args{"months": 1})
	secret := a.do(colleague, http.MethodPost, "/api/v1/notes", args{"title": marker})
	a.must(colleague.Share(a.ctx(), secret, a.ann.User().ID, "editor"))
	for replacement, want := range map[string]string{secret: "is retired.</p>", current: "replaced by [Current]("} {
		a.tell(colleague, http.MethodPut, noteAt(old, "/retirement"), args{"replacementId": replacement})
		got := a.visit(link, old) + a.visit(link, current)
		requireSaid(a.world, got, want, `"retired":true`)
		if strings.Contains(got, marker) || strings.Contains(got, secret) {
			t.Errorf("a visitor gets\n%.3000s", got)
		}
	}
}
