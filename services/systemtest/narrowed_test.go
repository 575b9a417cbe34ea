package systemtest

import (
	"archive/zip"
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// narrowed returns a client with a token of c's person that may write within limits.
func (w *world) narrowed(c *client.Client, limits args) *client.Client {
	w.t.Helper()
	limits["name"], limits["scope"], limits["expiresInDays"] = "Narrow", "write", 1
	var made apiToken
	_, err := c.Do(w.ctx(), http.MethodPost, "/api/v1/me/tokens", nil, limits, &made)
	w.must(err)
	return c.WithToken(made.Token)
}

func (a *attacked) requireStatus(c *client.Client, want int, method, path string, body any) {
	a.t.Helper()
	if _, err := c.Do(a.ctx(), method, path, nil, body, nil); client.StatusOf(err) != want {
		a.t.Errorf("%s %s: got %v, want %d", method, path, err, want)
	}
}

// TestATokenForASubtreeLearnsNothingOfOtherNotes tries every operation on the note above the subtree, and reads the
// subtree in every way.
func TestATokenForASubtreeLearnsNothingOfOtherNotes(t *testing.T) {
	t.Parallel()
	a := attack(t)
	above := a.ids["id"]
	create := func(c *client.Client, note args) string { return a.do(c, http.MethodPost, "/api/v1/notes", note) }
	beside := create(a.ann, args{"title": "Plan of others", "body": "zebra", "tags": []string{"Plan of tags"}, "parentId": above})
	top := create(a.ann, args{"title": "Top", "body": "zebra", "tags": []string{"inside"}, "parentId": above})
	narrow := a.narrowed(a.ann, args{"below": top})
	child := create(narrow, args{"title": "Child", "body": "zebra [x](/files/" + a.ids["fileId"] + ")"})
	a.retype(narrow, top, "zebra", "zebra [x](/files/"+a.ids["fileId"]+")")
	servicetest.Eventually(t, "the search to find both", func() bool {
		found := a.shown(narrow, "/api/v1/notes?q=zebra")
		return strings.Contains(found, `"Child"`) && strings.Count(found, `"excerpt"`) == 2
	})

	applyLimits := []string{
		"getMe", "listNotes", "createNote", "importNotes", "listDeletedImports", "listMissingFiles", "exportNotes",
		"listTitles", "listTags", "listTasks", "listPropertyOffers",
	}
	var seen strings.Builder
	for _, o := range a.operations {
		if o.by != "accessToken" {
			continue
		}
		if o.ofNote() || !slices.Contains(applyLimits, o.id) {
			a.requireRefusal(o.id+" outside", a.send(narrow.Token(), a.good(o)), http.StatusNotFound, http.StatusForbidden)
		}
		for _, id := range []string{top, child} {
			if o.method == http.MethodGet && !strings.Contains(o.path, "{fileId}") {
				seen.WriteString(a.send(narrow.Token(), a.goodAt(o, map[string]string{"id": id})).text)
			}
		}
	}
	for _, path := range []string{"notes?parent=none", "notes?q=plan", "notes?q=zebra", "notes?view=mine", "notes?view=trash", "titles?ids=" + above + "," + beside + "," + top} {
		seen.WriteString(a.shown(narrow, "/api/v1/"+path))
	}
	if found := a.shown(narrow, "/api/v1/notes?match=best&q=ohters"); strings.Contains(found, "others") {
		t.Errorf("a correction names a word from outside: %s", found)
	}
	seen.WriteString(a.exported(narrow))
	assistant := a.assistant(narrow.Token())
	seen.WriteString(assistant.calls("list_notes", args{}).text + assistant.calls("search_notes", args{"query": "zebra"}).text)
	for _, secret := range []string{"Plan of", above, beside, "empty.txt"} {
		if at := strings.Index(seen.String(), secret); at >= 0 {
			t.Errorf("the token has read %q in %.300s", secret, seen.String()[max(0, at-150):])
		}
	}
	requireSaid(a.world, a.shown(narrow, "/api/v1/notes?parent=none")+a.shown(narrow, "/api/v1/tags")+a.exported(narrow), top, `"inside"`, "Top/Child.md")

	assistant.isRefused("read_note", args{"id": beside}, "not-found")
	a.requireStatus(narrow, http.StatusNotFound, http.MethodGet, "/api/v1/properties?parent="+above, nil)
	a.requireStatus(narrow, http.StatusNotFound, http.MethodPost, "/api/v1/notes", args{"parentId": above})
	a.requireStatus(narrow, http.StatusNotFound, http.MethodPost, noteAt(child, "/move"), args{"parentId": beside})
	a.requireStatus(narrow, http.StatusForbidden, http.MethodPost, noteAt(child, "/move"), args{"parentId": nil})
	a.requireStatus(narrow, http.StatusForbidden, http.MethodPost, noteAt(top, "/duplicate"), args{})
	a.requireStatus(narrow, http.StatusForbidden, http.MethodPost, "/api/v1/live/poll", args{})
	if live, err := narrow.Watch(a.ctx(), ""); err == nil {
		live.Close()
		t.Error("the token hears live events")
	}
	a.tell(a.ann, http.MethodPost, noteAt(child, "/move"), args{"parentId": beside})
	a.requireStatus(narrow, http.StatusNotFound, http.MethodGet, noteAt(child), nil)
}

// exported returns the names and the contents of what c exports.
func (a *attacked) exported(c *client.Client, query ...string) string {
	a.t.Helper()
	path := "/api/v1/export" + strings.Join(query, "")
	file := []byte(a.send(c.Token(), letter{method: http.MethodGet, path: path}).text)
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	a.must(err)
	var all strings.Builder
	for _, f := range z.File {
		r, err := f.Open()
		a.must(err)
		text, err := io.ReadAll(r)
		a.must(err)
		all.WriteString(f.Name + string(text))
	}
	return all.String()
}

func TestATokenForSuggestingOrWithoutSharingDoesNoMore(t *testing.T) {
	t.Parallel()
	a := attack(t)
	suggester, writer := a.narrowed(a.ann, args{"onlySuggest": true}), a.narrowed(a.ann, args{"noSharing": true})
	commenting := []string{"createThread", "updateThread", "deleteThread", "createComment", "updateComment", "deleteComment", "react"}
	sharing := []string{"shareNote", "shareWithGroup", "createLink", "unrestrictNote", "clearDraft", "createToken"}
	for _, o := range a.operations {
		if o.by == "accessToken" && o.method != http.MethodGet && !slices.Contains(commenting, o.id) {
			a.requireRefusal(o.id+" by a suggester", a.send(suggester.Token(), a.good(o)), http.StatusForbidden)
		}
		if slices.Contains(sharing, o.id) {
			a.requireRefusal(o.id+" without sharing", a.send(writer.Token(), a.good(o)), http.StatusForbidden)
		}
	}
	a.requireUnharmed()

	shared, own := a.ids["id"], a.do(writer, http.MethodPost, "/api/v1/notes", args{"body": "Text"})
	a.requireStatus(writer, http.StatusForbidden, http.MethodPost, noteAt(own, "/move"), args{"parentId": shared})
	assistant := a.assistant(suggester.Token())
	assistant.calls("suggest_edit", edits(own, a.retype(writer, own, "Text", "Words").Version, "Words", "More"))
	assistant.isRefused("append_to_note", args{"id": own, "text": "x"}, "insufficient-scope")
	if _, writing := assistant.tools(); !slices.Equal(writing, []string{"add_comment", "suggest_edit"}) {
		t.Errorf("a suggester's tools are %v", writing)
	}
	for _, limits := range []args{{"scope": "write", "below": ""}, {"scope": "write", "below": "Top"}, {"scope": "admin", "noSharing": true}} {
		limits["name"], limits["expiresInDays"] = "Wrong", 1
		a.requireStatus(a.ann, http.StatusBadRequest, http.MethodPost, "/api/v1/me/tokens", limits)
	}
}
