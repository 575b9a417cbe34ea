package systemtest

import (
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

type fields = map[string]any

// code sends a request, and returns the code of its refusal, if any.
func (w *world) code(c *client.Client, method, path string, body, into any) string {
	w.t.Helper()
	_, err := c.Do(w.ctx(), method, path, nil, body, into)
	if problem, refused := errors.AsType[*client.Problem](err); refused {
		return problem.Code
	}
	w.must(err)
	return ""
}

func (w *world) refused(c *client.Client, want, method, path string, body any) {
	w.t.Helper()
	if got := w.code(c, method, path, body, nil); got != want {
		w.t.Errorf("%s: %s %s %v is answered %q, not %q", c.User().Name, method, path, body, got, want)
	}
}

// text returns the answer to a GET.
func (w *world) text(c *client.Client, path string) string {
	w.t.Helper()
	var body json.RawMessage
	_, err := c.Do(w.ctx(), http.MethodGet, path, nil, nil, &body)
	w.must(err)
	return string(body)
}

// titles returns those of the notes that somebody sees, in order, without the first note of the workspace.
func (w *world) titles(c *client.Client, view string) string {
	w.t.Helper()
	notes, err := c.List(w.ctx(), "view="+view)
	w.must(err)
	var all []string
	for _, n := range notes {
		if !strings.HasPrefix(n.Title, "Try this") {
			all = append(all, n.Title)
		}
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}

func (w *world) comesToHave(c *client.Client, view, titles string) {
	w.t.Helper()
	defer func() {
		if w.t.Failed() {
			w.t.Logf("%s has in %s: %s", c.User().Name, view, w.titles(c, view))
		}
	}()
	servicetest.Eventually(w.t, c.User().Name+" has "+titles, func() bool { return w.titles(c, view) == titles })
}

// page creates a note, below a parent unless that is empty.
func (w *world) page(c *client.Client, title, parent string) string {
	w.t.Helper()
	body := fields{"title": title}
	if parent != "" {
		body["parentId"] = parent
	}
	return w.do(c, http.MethodPost, "/api/v1/notes", body)
}

func userAt(c *client.Client, more ...string) string {
	return "/api/v1/users/" + c.User().ID + strings.Join(more, "")
}

func (w *world) administrator(owner *client.Client, email string) *client.Client {
	w.t.Helper()
	c := client.New(owner.Base(), nil)
	w.must(c.Register(w.ctx(), email, "Ada", password))
	w.tell(owner, http.MethodPatch, userAt(c), fields{"admin": true})
	return c
}

// guest invites a guest, to a note unless share is nil, and lets them join.
func (w *world) guest(by *client.Client, email string, share fields) *client.Client {
	w.t.Helper()
	body, made := fields{"email": email, "guest": true}, struct{ Code string }{}
	if share != nil {
		body["share"] = share
	}
	_, err := by.Do(w.ctx(), http.MethodPost, "/api/v1/invitations", nil, body, &made)
	w.must(err)
	c := client.New(by.Base(), nil)
	w.must(c.Join(w.ctx(), made.Code, email, "Gwen", password))
	return c
}

func TestAnAdministratorHasNoWayToAPrivateNote(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.owner()
	ada, puppet, bob, cleo := w.administrator(ann, "ada@example.com"), w.signUp("puppet"), w.signUp("bob"), w.signUp("cleo")
	handbook := w.page(bob, "Handbook", "")
	w.must(bob.Share(w.ctx(), handbook, cleo.User().ID, "editor"))
	secrets := []string{w.page(ann, "Secret", ""), w.page(bob, "Secret", ""), w.page(bob, "Secret", handbook), w.page(cleo, "Secret", "")}
	w.tell(bob, http.MethodPut, noteAt(secrets[2], "/restricted"), nil)
	herself, token := fields{"userId": ada.User().ID}, w.apiToken(ada, "admin").Token

	w.refused(ada, "owner-only", http.MethodGet, "/api/v1/archive", nil)
	w.refused(ada.WithToken(token), "owner-only", http.MethodGet, "/api/v1/archive", nil)
	w.refused(ada, "owner-only", http.MethodPost, userAt(bob, "/password-reset"), nil)
	w.refused(ada, "unknown-field", http.MethodPatch, userAt(bob), fields{"email": "ada2@example.com"})
	w.refused(ada, "owner-only", http.MethodPost, "/api/v1/scim-token", nil)
	w.refused(ada, "owner-only", http.MethodPatch, userAt(puppet), fields{"admin": true})
	w.refused(ada, "owner-only", http.MethodPut, "/api/v1/workspace/owner", herself)
	w.refused(ada, "already-member", http.MethodPost, "/api/v1/invitations", fields{"email": "bob@example.com"})
	w.refused(ada, "not-found", http.MethodPost, "/api/v1/invitations", fields{"email": "x@example.com", "guest": true, "share": fields{"noteId": secrets[1], "role": "viewer"}})
	w.refused(ada, "not-found", http.MethodPut, noteAt(secrets[1], "/owner"), herself)
	w.refused(ada, "not-found", http.MethodPost, noteAt(secrets[1], "/links"), fields{"role": "viewer"})
	w.refused(ada, "owner-stays", http.MethodDelete, userAt(ann), nil)
	w.refused(ada, "owner-stays", http.MethodDelete, userAt(ann, "?successor=", puppet.User().ID), nil)
	w.refused(ada, "own-successor", http.MethodDelete, userAt(bob, "?successor=", ada.User().ID), nil)
	w.tell(ada, http.MethodDelete, userAt(bob, "?successor=", puppet.User().ID), nil)
	w.comesToHave(puppet, "mine", "Handbook")
	w.refused(ada, "owner-only", http.MethodPost, userAt(bob, "/hand-over"), herself)
	w.tell(ada, http.MethodDelete, userAt(bob), nil)
	w.tell(ada, http.MethodDelete, userAt(cleo), nil)
	w.comesToHave(ann, "mine", "Secret, Secret, Secret, Secret")

	again := w.signUp("bob") // whoever gets the address next
	for _, c := range []*client.Client{ada, puppet, again} {
		for _, id := range secrets {
			w.refused(c, "not-found", http.MethodGet, noteAt(id), nil)
		}
	}
	if log := w.text(ada, "/api/v1/audit?limit=100"); strings.Contains(log, "Secret") || !strings.Contains(log, "person.left") {
		t.Errorf("the audit log has %s", log)
	}
}

func TestTheOwnerHandsTheWorkspaceOver(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cleo := w.owner(), w.signUp("bob"), w.signUp("cleo")
	var reset struct{ Code string }
	w.code(ann, http.MethodPost, userAt(cleo, "/password-reset"), nil, &reset)
	const at = "/api/v1/workspace/owner"
	w.refused(ann, "is-guest", http.MethodPut, at, fields{"userId": w.guest(ann, "gwen@example.com", nil).User().ID})
	w.refused(ann.WithToken(w.apiToken(ann, "admin").Token), "session-required", http.MethodPut, at, fields{"userId": bob.User().ID})
	done := make(chan error)
	for range 6 {
		go func() {
			_, err := ann.Do(t.Context(), http.MethodPut, at, nil, fields{"userId": bob.User().ID}, nil)
			done <- err
		}()
	}
	var statuses []int
	for range 6 {
		statuses = append(statuses, client.StatusOf(<-done))
	}
	if slices.Sort(statuses); !slices.Equal(statuses, []int{0, 403, 403, 403, 403, 403}) {
		t.Errorf("six times at once: %v", statuses)
	}
	requireSaid(w, w.text(bob, "/api/v1/me"), `"role":"owner"`, "download-archive")
	requireSaid(w, w.text(ann, "/api/v1/me"), `"role":"member"`, `"admin":true`)
	w.refused(ann, "reset-invalid", http.MethodPost, "/api/v1/auth/reset-password", fields{"code": reset.Code, "password": "a way in for the last owner"})

	made := w.command("make-owner", "Cleo@example.com", "--workspace", w.slug)
	requireSaid(w, made, "cleo owns the workspace "+w.slug)
	requireSaid(w, w.text(bob, "/api/v1/me"), `"role":"member"`, `"admin":false`)
	requireSaid(w, w.text(cleo, "/api/v1/audit?action=owner.changed"), "noteworks make-owner", `"objectName":"bob"`)
}

func TestAGuestSeesWhatIsSharedWithThemAndNobodyElse(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann, bob := w.owner(), w.signUp("bob")
		ada := w.administrator(ann, "ada@example.com")
		handbook := w.page(ada, "Handbook", "")
		offer, terms := w.page(ada, "Offer", handbook), w.page(ada, "Terms", "")
		w.tell(ada, http.MethodPut, noteAt(handbook, "/groups/everybody"), fields{"role": "editor"})
		group := w.do(ada, http.MethodPost, "/api/v1/groups", fields{"name": "Board", "members": []string{bob.User().ID}})
		w.tell(ada, http.MethodPost, "/api/v1/invitations", fields{"email": "gwen@example.com", "guest": true, "share": fields{"noteId": terms, "role": "viewer"}})
		gwen := w.guest(ada, "gwen@example.com", fields{"noteId": offer, "role": "editor"})
		w.comesToHave(gwen, "all", "Offer, Terms")

		for _, path := range []string{"/users", "/users?q=bob", "/users?email=bob@example.com", "/users?ids=" + bob.User().ID, "/users?group=" + group, "/groups", "/notes/" + offer + "/shares"} {
			if got := w.text(gwen, "/api/v1"+path); strings.Contains(got, "bob") || strings.Contains(got, "Board") || strings.Contains(got, ann.User().ID) {
				w.t.Errorf("%s tells the guest %s", path, got)
			}
		}
		requireSaid(w, w.text(gwen, "/api/v1/users"), "ada@example.com", "gwen@example.com")
		w.refused(gwen, "not-found", http.MethodGet, "/api/v1/groups/"+group, nil)
		own := w.page(gwen, "Own", "")
		for _, id := range []string{offer, own} {
			w.refused(gwen, "not-for-guests", http.MethodPut, noteAt(id, "/shares/", bob.User().ID), fields{"role": "viewer"})
			w.refused(gwen, "not-for-guests", http.MethodPut, noteAt(id, "/groups/everybody"), fields{"role": "viewer"})
			w.refused(gwen, "not-for-guests", http.MethodPost, noteAt(id, "/links"), fields{"role": "viewer"})
			w.refused(gwen, "not-for-guests", http.MethodPut, noteAt(id, "/owner"), fields{"userId": ada.User().ID})
			w.refused(gwen.WithToken(w.apiToken(gwen, "write").Token), "not-for-guests", http.MethodPost, noteAt(id, "/move"), fields{"parentId": offer})
		}
		w.refused(ada, "is-guest", http.MethodPut, noteAt(terms, "/owner"), fields{"userId": gwen.User().ID})
		w.refused(ann, "is-guest", http.MethodPatch, userAt(gwen), fields{"admin": true})

		live, bobs := w.watch(gwen, ""), w.watch(bob, "")
		w.tell(bob, http.MethodPatch, "/api/v1/me", fields{"name": "Robert"})
		_, err := ada.Change(w.ctx(), handbook, 1, "for everybody")
		w.must(err)
		for heard := 0; heard < 2; {
			f, err := bobs.Next(w.ctx())
			if w.must(err); f.Event == "user.v1.UserRenamed" || f.Event == "note.v1.NoteChanged" {
				heard++
			}
		}
		_, err = ada.Change(w.ctx(), offer, 1, "for the guest")
		w.must(err)
		for f := (client.Frame{}); !strings.Contains(string(f.Data), "for the guest"); {
			f, err = live.Next(w.ctx())
			if w.must(err); strings.Contains(string(f.Data), "Robert") || strings.Contains(string(f.Data), "for everybody") {
				w.t.Errorf("the guest heard %s %s", f.Event, f.Data)
			}
		}
	})
}

func TestANoteListsTheInvitationsThatWillReachIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	top := w.page(ann, "Handbook", "")
	open, closed := w.page(ann, "Open", top), w.page(ann, "Closed", top)
	below := w.page(ann, "Below", closed)
	w.tell(ann, http.MethodPut, noteAt(closed, "/restricted"), nil)
	w.tell(ann, http.MethodPost, "/api/v1/invitations",
		fields{"email": "gwen@example.com", "guest": true, "share": fields{"noteId": top, "role": "viewer"}})

	requireSaid(w, w.text(ann, noteAt(top, "/invitations")), "gwen@example.com", `"above":false`)
	requireSaid(w, w.text(ann, noteAt(open, "/invitations")), "gwen@example.com", `"above":true`)
	for _, id := range []string{closed, below} {
		requireSaid(w, w.text(ann, noteAt(id, "/invitations")), `"items":[]`)
	}
	w.refused(bob, "not-found", http.MethodGet, noteAt(top, "/invitations"), nil)
}

func TestTheOwnerOfATreeGivesItAwayAndStaysAnEditor(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	bob, cleo := w.signUp("bob"), w.signUp("cleo")
	top := w.page(bob, "Top", "")
	closed, toCleo, live := w.page(bob, "Closed", top), fields{"userId": cleo.User().ID}, w.watch(cleo, "")
	w.tell(bob, http.MethodPut, noteAt(closed, "/restricted"), nil)
	w.refused(bob, "not-at-top", http.MethodPut, noteAt(closed, "/owner"), toCleo)
	w.tell(bob, http.MethodPut, noteAt(top, "/owner"), toCleo)
	w.waitFor(live, "note.v1.NoteOwnerChanged", top)
	w.comesToHave(cleo, "mine", "Closed, Top")
	for _, id := range []string{top, closed} {
		requireSaid(w, w.text(bob, noteAt(id)), `"role":"editor"`)
	}
	w.refused(bob, "role-too-low", http.MethodPut, noteAt(top, "/owner"), fields{"userId": bob.User().ID})
	servicetest.Eventually(t, "the audit log has it", func() bool { return strings.Contains(w.text(w.owner(), "/api/v1/audit?action=note.given"), top) })
}

func TestWhenSomebodyLeavesSharedNotesGoOnAndPrivateOnesAreSealed(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cleo, dora := w.owner(), w.signUp("bob"), w.signUp("cleo"), w.signUp("dora")
	handbook, diary := w.page(bob, "Handbook", ""), w.page(bob, "Diary", "")
	w.page(bob, "Chapter", handbook)
	draft, minutes := w.page(bob, "Draft", handbook), w.page(bob, "Minutes", diary)
	w.tell(bob, http.MethodPut, noteAt(draft, "/restricted"), nil)
	for _, id := range []string{handbook, minutes} {
		w.must(bob.Share(w.ctx(), id, dora.User().ID, "editor"))
	}

	w.tell(ann, http.MethodDelete, userAt(bob, "?successor=", cleo.User().ID), nil)
	w.refused(bob, "session-ended", http.MethodGet, "/api/v1/me", nil)
	w.comesToHave(cleo, "all", "Chapter, Handbook, Minutes")
	w.comesToHave(cleo, "mine", "Chapter, Handbook, Minutes")
	w.comesToHave(dora, "all", "Chapter, Handbook, Minutes")
	w.comesToHave(ann, "all", "")
	requireSaid(w, w.text(ann, "/api/v1/users?email=bob@example.com"), `"leaving":"sealed"`, "sealedUntil", `"active":false`, "hand-over")

	w.tell(ann, http.MethodPost, userAt(bob, "/hand-over"), fields{"userId": dora.User().ID})
	w.comesToHave(dora, "mine", "Diary, Draft")
	w.refused(ann, "not-sealed", http.MethodPost, userAt(bob, "/hand-over"), fields{"userId": dora.User().ID})
	requireSaid(w, w.text(ann, "/api/v1/audit?action=sealed.handed-over"), `"objectName":"bob"`, `"name":"dora"`)
}
