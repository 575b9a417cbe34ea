package systemtest

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// do sends a request that has to succeed, and returns the id in the answer.
func (w *world) do(c *client.Client, method, path string, body any) string {
	w.t.Helper()
	var answer struct{ ID string }
	var out any = &answer
	if method == http.MethodDelete {
		out = nil
	}
	_, err := c.Do(w.ctx(), method, path, nil, body, out)
	w.must(err)
	return answer.ID
}

// waitForFrame waits until a frame of this type arrives, at most as long as a revoked right may work.
func (w *world) waitForFrame(l *client.Live, kind string) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), w.within())
	defer cancel()
	for {
		f, err := l.Next(ctx)
		if err != nil {
			w.t.Fatalf("wait %v for %s: %v", w.within(), kind, err)
		}
		if f.Type == kind || f.Event == kind {
			return
		}
	}
}

func TestAChangeOfAGroupReachesOpenSocketsWithinASecond(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann, bob := w.owner(), w.signUp("bob")
		group := "/api/v1/groups/" + w.do(ann, http.MethodPost, "/api/v1/groups", map[string]any{"name": "Design", "members": []string{bob.User().ID}})
		n, err := ann.Create(w.ctx(), "Plan", "text")
		w.must(err)
		share := "/api/v1/notes/" + n.ID + "/groups/" + group[len("/api/v1/groups/"):]
		live := w.watch(bob, "")
		sees := func(want int) {
			w.t.Helper()
			if _, err := bob.Note(w.ctx(), n.ID); (err == nil) != (want == http.StatusOK) || err != nil && client.StatusOf(err) != want {
				w.t.Fatalf("bob reads the note: %v, want %d", err, want)
			}
		}

		w.do(ann, http.MethodPut, share, map[string]string{"role": "editor"})
		w.waitForFrame(live, "note.v1.NoteShared")
		sees(http.StatusOK)
		w.do(ann, http.MethodPatch, group, map[string]any{"remove": []string{bob.User().ID}})
		w.waitForFrame(live, "resync")
		sees(http.StatusNotFound)
		w.do(ann, http.MethodPatch, group, map[string]any{"add": []string{bob.User().ID}})
		w.waitForFrame(live, "resync")
		sees(http.StatusOK)
		w.do(ann, http.MethodDelete, share, nil)
		w.waitForFrame(live, "note.v1.NoteUnshared")
		sees(http.StatusNotFound)

		w.do(ann, http.MethodPut, "/api/v1/notes/"+n.ID+"/groups/everybody", map[string]string{"role": "viewer"})
		w.waitForFrame(live, "note.v1.NoteShared")
		cem := w.signUp("cem")
		late := time.Now().Add(w.within())
		for {
			if _, err := cem.Note(w.ctx(), n.ID); err == nil {
				return
			} else if time.Now().After(late) {
				w.t.Fatalf("who joined does not see what everybody sees: %v", err)
			}
		}
	})
}

// group creates a group, and returns its id.
func (w *world) group(owner *client.Client, name string, members ...*client.Client) string {
	w.t.Helper()
	ids := []string{}
	for _, m := range members {
		ids = append(ids, m.User().ID)
	}
	return w.do(owner, http.MethodPost, "/api/v1/groups", map[string]any{"name": name, "members": ids})
}

// heardBy returns the frames of a person's socket up to an event about a new note of theirs, which follows
// all that was committed before.
func (w *world) heardBy(c *client.Client, l *client.Live) (all []client.Frame) {
	w.t.Helper()
	marks := map[string]bool{}
	for lanes := map[int]bool{}; len(lanes) < event.Lanes; {
		if id := uuid.NewString(); !lanes[event.LaneOf(id)] {
			lanes[event.LaneOf(id)], marks[id] = true, true
			w.do(c, http.MethodPost, "/api/v1/notes", map[string]string{"id": id})
		}
	}
	for len(marks) > 0 {
		f, err := l.Next(w.ctx())
		w.must(err)
		if id := dataOf(f).NoteID; marks[id] {
			delete(marks, id)
		} else {
			all = append(all, f)
		}
	}
	return all
}

func dataOf(f client.Frame) (data struct{ NoteID, Role string }) {
	_ = json.Unmarshal(f.Data, &data) // other frames than events have none
	return data
}

func TestEachMemberHearsOfTheirOwnNewRoleOnly(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, plain, viewer, editor, outside := w.owner(), w.signUp("plain"), w.signUp("viewer"), w.signUp("editor"), w.signUp("outside")
	n, err := ann.Create(w.ctx(), "Plan", "text")
	w.must(err)
	groups := "/api/v1/notes/" + n.ID + "/groups/"
	design := groups + w.group(ann, "Design", ann, plain, viewer, editor)
	w.do(ann, http.MethodPut, groups+w.group(ann, "Readers", viewer, outside), map[string]string{"role": "viewer"})
	w.must(ann.Share(w.ctx(), n.ID, editor.User().ID, "editor"))
	want := map[*client.Client]string{
		ann: "", plain: "commenter, editor, lost", viewer: "commenter, editor, viewer", editor: "", outside: "",
	}
	sockets := map[*client.Client]*client.Live{}
	for c := range want {
		sockets[c] = w.watch(c, "")
		w.heardBy(c, sockets[c])
	}

	got := map[*client.Client][]string{}
	for _, role := range []string{"commenter", "editor", ""} {
		if role == "" {
			w.do(ann, http.MethodDelete, design, nil)
		} else {
			w.do(ann, http.MethodPut, design, map[string]string{"role": role})
		}
		for c, l := range sockets {
			for _, f := range w.heardBy(c, l) {
				if dataOf(f).NoteID == n.ID && f.Event != "note.v1.NoteGroupsChanged" { // which has no role
					got[c] = append(got[c], cmp.Or(dataOf(f).Role, "lost"))
				}
			}
		}
	}
	for c := range want {
		if heard := strings.Join(got[c], ", "); heard != want[c] {
			t.Errorf("%s heard %q, want %q", c.User().Name, heard, want[c])
		}
	}
}

func TestWhoJoinsAGroupGetsNothingFromBefore(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	group := w.group(ann, "Design")
	own, err := bob.Create(w.ctx(), "Own", "")
	w.must(err)
	live := w.watch(bob, "")
	_, err = bob.Change(w.ctx(), own.ID, own.Version, "text")
	w.must(err)
	since := w.waitFor(live, "note.v1.NoteChanged", own.ID).Cursor
	live.Close()

	n, err := ann.Create(w.ctx(), "Plan", "")
	w.must(err)
	w.do(ann, http.MethodPut, "/api/v1/notes/"+n.ID+"/groups/"+group, map[string]string{"role": "viewer"})
	_, err = ann.Change(w.ctx(), n.ID, n.Version, "before")
	w.must(err)
	w.do(ann, http.MethodPatch, "/api/v1/groups/"+group, map[string]any{"add": []string{bob.User().ID}})
	servicetest.Eventually(t, "bob as a member", func() bool { _, err := bob.Note(w.ctx(), n.ID); return err == nil })

	for _, f := range w.heardBy(bob, w.watch(bob, since)) {
		if dataOf(f).NoteID == n.ID {
			t.Errorf("he got %s %s", f.Event, f.Data)
		}
	}
}

func TestARemovalFromAGroupHoldsWithinASecondAgainstSomebodyWhoTypes(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann, bob := w.owner(), w.signUp("bob")
		group := w.group(ann, "Design", bob)
		n, err := ann.Create(w.ctx(), "Plan", "")
		w.must(err)
		w.do(ann, http.MethodPut, "/api/v1/notes/"+n.ID+"/groups/"+group, map[string]string{"role": "editor"})
		live := w.watch(bob, "")
		w.must(live.View(w.ctx(), n.ID))

		typed, refused := make(chan struct{}, 1), make(chan error, 1)
		go func() {
			for key := 0; ; key++ {
				letter := map[string]any{"version": 1, "change": []any{[]any{0, "b"}}, "key": strconv.Itoa(key)}
				if _, err := bob.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+n.ID+"/changes", nil, letter, nil); err != nil {
					refused <- err
					return
				}
				if key == 5 {
					typed <- struct{}{}
				}
			}
		}()
		<-typed
		w.do(ann, http.MethodPatch, "/api/v1/groups/"+group, map[string]any{"remove": []string{bob.User().ID}})
		select {
		case err := <-refused:
			if client.StatusOf(err) != http.StatusNotFound {
				w.t.Fatal(err)
			}
		case <-time.After(w.within()):
			w.t.Fatal("he goes on typing")
		}

		n, err = ann.Note(w.ctx(), n.ID)
		w.must(err)
		_, err = ann.Change(w.ctx(), n.ID, n.Version, "the secret")
		w.must(err)
		for _, f := range w.heardBy(bob, live) {
			if strings.Contains(string(f.Data), "secret") {
				w.t.Errorf("he got %s", f.Data)
			}
		}
	})
}
