package systemtest

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// publicLink is a link as the person who created it sees it.
type publicLink struct{ ID, URL string }

func (l publicLink) secret() string { return l.URL[strings.LastIndex(l.URL, "/")+1:] }

func (w *world) publicLink(c *client.Client, noteID, role string) publicLink {
	w.t.Helper()
	var made publicLink
	_, err := c.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+noteID+"/links", nil, map[string]any{"role": role, "preview": true}, &made)
	w.must(err)
	return made
}

// asStranger sends a request about a link without an account, and returns the error code, if any.
func (w *world) asStranger(l publicLink, action string, body map[string]string, into any) string {
	w.t.Helper()
	body["secret"] = l.secret()
	_, err := client.New(w.url(), nil).Do(w.ctx(), http.MethodPost, "/api/v1/links/"+action, nil, body, into)
	if problem, refused := errors.AsType[*client.Problem](err); refused {
		return problem.Code
	}
	w.must(err)
	return ""
}

// read opens a link as a stranger, and returns the note's body or the error code.
func (w *world) read(l publicLink) string {
	w.t.Helper()
	var note struct{ Body string }
	if code := w.asStranger(l, "open", map[string]string{}, &note); code != "" {
		return code
	}
	return note.Body
}

func TestAPublicLinkFollowsItsNote(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann, bob := w.owner(), w.signUp("bob")
		long := strings.Repeat("é", 1<<19) // as long as a note can be
		n, err := ann.Create(w.ctx(), "Plan", long)
		w.must(err)
		w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "editor"))
		anns, bobs := w.publicLink(ann, n.ID, "viewer"), w.publicLink(bob, n.ID, "viewer")
		if got := w.read(anns); got != long {
			w.t.Fatalf("the longest note is read as %.100s", got)
		}
		_, err = ann.Change(w.ctx(), n.ID, n.Version, "second")
		w.must(err)
		if got := w.read(anns); got != "second" {
			w.t.Errorf("after a change: %.100s", got)
		}

		_, err = ann.Do(w.ctx(), http.MethodDelete, "/api/v1/notes/"+n.ID+"/shares/"+bob.User().ID, nil, nil, nil)
		w.must(err)
		if got := w.read(bobs); got != "link-not-found" {
			w.t.Errorf("the link of somebody who lost the note: %.100s", got)
		}
		for _, c := range []struct{ method, path, want string }{
			{http.MethodDelete, "", "link-not-found"}, {http.MethodPost, "/restore", "second"},
		} {
			_, err = ann.Do(w.ctx(), c.method, "/api/v1/notes/"+n.ID+c.path, nil, nil, nil)
			w.must(err)
			if got := w.read(anns); got != c.want {
				w.t.Errorf("after %s %s: %.100s", c.method, c.path, got)
			}
		}
		servicetest.Eventually(w.t, "the visits", func() bool {
			var list struct{ Items []struct{ Visits int } }
			_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/notes/"+n.ID+"/links", nil, nil, &list)
			w.must(err)
			return len(list.Items) == 1 && list.Items[0].Visits == 3 // Bob's is revoked
		})
	})
}

func TestAPublicLinkShowsOnlyTheFilesInItsText(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann := w.owner()
		attaches := func(noteID string) string {
			var f struct{ ID string }
			_, err := ann.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+noteID+"/files?name=plan.json", http.Header{"Content-Type": {"application/octet-stream"}}, []byte(`"a plan"`), &f)
			w.must(err)
			return f.ID
		}
		n, err := ann.Create(w.ctx(), "Plan", "")
		w.must(err)
		other, err := ann.Create(w.ctx(), "Other", "")
		w.must(err)
		shown, removed, pasted, elsewhere := attaches(n.ID), attaches(n.ID), attaches(other.ID), attaches(other.ID)
		n, err = ann.Change(w.ctx(), n.ID, n.Version, fmt.Sprintf("[plan](/files/%s) [pasted](/files/%s)", shown, pasted))
		w.must(err)
		bob := w.signUp("bob")
		w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "editor"))
		_, err = bob.Change(w.ctx(), n.ID, n.Version, n.Body+" [not his](/files/"+elsewhere+")")
		w.must(err)
		l := w.publicLink(ann, n.ID, "viewer")
		for id, want := range map[string]string{shown: "", pasted: "", removed: "link-not-found", elsewhere: "link-not-found", "../x": "link-not-found"} {
			var content string
			if code := w.asStranger(l, "file", map[string]string{"id": id}, &content); code != want || (code == "") != (content == "a plan") {
				w.t.Errorf("%s: %q %q, want %q", id, code, content, want)
			}
		}
		_, err = ann.Do(w.ctx(), http.MethodDelete, "/api/v1/notes/"+n.ID, nil, nil, nil)
		w.must(err)
		if code := w.asStranger(l, "file", map[string]string{"id": shown}, nil); code != "link-not-found" {
			w.t.Errorf("in the trash: %q", code)
		}
	})
}

// linkedThread is a thread of comments as strangers see it.
type linkedThread struct {
	ID, Quote string
	Comments  []struct {
		ID, Author, Body string
		Guest            bool
	}
}

func TestAStrangerCommentsByAPublicLink(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann := w.owner()
		n, err := ann.Create(w.ctx(), "Menu", "Soup")
		w.must(err)
		l := w.publicLink(ann, n.ID, "commenter")
		const id = "0190a5b4-0000-7000-8000-000000000009"
		var asked linkedThread
		for range 2 { // the second changes nothing
			if code := w.asStranger(l, "comments", map[string]string{"id": id, "name": "Lena", "body": "Vegan?"}, &asked); code != "" {
				w.t.Fatal(code)
			}
		}
		var thread struct {
			ID       string
			Comments []struct {
				ID     string
				Guest  bool
				Author struct{ ID, Name string }
			}
		}
		at := "/api/v1/notes/" + n.ID + "/threads/" + asked.ID
		_, err = ann.Do(w.ctx(), http.MethodPost, at+"/comments", nil, args{"body": "It is.", "public": true}, &thread)
		w.must(err)
		if c := thread.Comments; len(c) != 2 || !c[0].Guest || c[0].Author.Name != "Lena" || c[0].Author.ID != l.ID || c[1].Guest || c[1].Author.ID != ann.User().ID {
			w.t.Errorf("ann sees %+v", thread)
		}

		var read struct{ Threads []linkedThread }
		if code := w.asStranger(l, "open", map[string]string{}, &read); code != "" || len(read.Threads) != 1 || len(read.Threads[0].Comments) != 2 ||
			read.Threads[0].Comments[1].Author != ann.User().Name {
			w.t.Errorf("the stranger sees %s, %+v", code, read)
		}
		for want, body := range map[string]map[string]string{
			"thread-not-found": {"threadId": "0190a5b4-0000-7000-8000-000000000008"}, "empty-comment": {"body": " "}, "invalid-id": {"id": "x"}, "id-taken": {"id": thread.Comments[1].ID, "threadId": asked.ID},
		} {
			draft := map[string]string{"name": "Lena", "body": "Hm"}
			for name, value := range body {
				draft[name] = value
			}
			if code := w.asStranger(l, "comments", draft, nil); code != want {
				w.t.Errorf("a comment with %v: %q, want %s", body, code, want)
			}
		}

		_, err = ann.Do(w.ctx(), http.MethodPatch, at, nil, map[string]bool{"resolved": true}, nil)
		w.must(err)
		if w.asStranger(l, "open", map[string]string{}, &read); len(read.Threads) != 0 {
			w.t.Errorf("resolved threads are shown: %+v", read)
		}
		_, err = ann.Do(w.ctx(), http.MethodDelete, at+"/comments/"+id, nil, nil, nil)
		w.must(err)
	})
}
