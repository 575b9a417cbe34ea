package server_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/timestamppb"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/server"
)

// noteID is the only note of sharedNotes.
const noteID = "0190a5b4-0000-7000-8000-000000000001"

// sharedNotes simulates a note service with one note, and the people who see it. The system tests
// have the real one.
type sharedNotes struct {
	notev1connect.UnimplementedLinkServiceHandler

	mu        sync.Mutex
	workspace string
	maySee    map[string]bool // person → may share
	asked     func()          // runs once, before the next list of readers
}

func (n *sharedNotes) set(person string, mayShare bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.maySee[person] = mayShare
}

func (n *sharedNotes) whenAsked(do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.asked = do
}

func (n *sharedNotes) remove(person string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.maySee, person)
}

func (n *sharedNotes) ListReaders(_ context.Context, r *connect.Request[notev1.ListReadersRequest]) (*connect.Response[notev1.Readers], error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if do := n.asked; do != nil {
		n.asked = nil
		do()
	}
	found := &notev1.Readers{}
	for _, id := range r.Msg.GetPersonIds() {
		if share, sees := n.maySee[id]; sees && r.Msg.GetNoteId() == noteID && r.Msg.GetWorkspaceId() == n.workspace {
			found.Readers = append(found.Readers, &notev1.Reader{PersonId: id, MayShare: share})
		}
	}
	return connect.NewResponse(found), nil
}

func (n *sharedNotes) GetSharedNote(_ context.Context, r *connect.Request[notev1.GetSharedNoteRequest]) (*connect.Response[notev1.SharedNote], error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	share, sees := n.maySee[r.Msg.GetPersonId()]
	switch {
	case !sees || r.Msg.GetNoteId() != noteID || r.Msg.GetWorkspaceId() != n.workspace:
		return nil, errs.NotFound("not-found", "There is no such note.")
	case !share:
		return nil, errs.Forbidden("role-too-low", "Only editors can share it.")
	}
	return connect.NewResponse(&notev1.SharedNote{Title: "Plan", Body: "# First\n\n- [x] **Bold** words", UpdatedAt: timestamppb.New(time.Unix(1_700_000_000, 0))}), nil
}

func (n *sharedNotes) AddGuestComment(ctx context.Context, r *connect.Request[notev1.AddGuestCommentRequest]) (*connect.Response[notev1.SharedThread], error) {
	m := r.Msg
	if _, err := n.GetSharedNote(ctx, connect.NewRequest(&notev1.GetSharedNoteRequest{WorkspaceId: m.GetWorkspaceId(), NoteId: m.GetNoteId(), PersonId: m.GetPersonId()})); err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.SharedThread{Id: m.GetCommentId(), Comments: []*notev1.SharedComment{
		{Id: m.GetCommentId(), AuthorName: m.GetName(), Guest: true, Body: m.GetBody(), CreatedAt: timestamppb.Now()},
	}}), nil
}

// startWithNote starts the service with a member, Ann, who may share the note.
func startWithNote(t *testing.T, changes ...change) (w *world, n *sharedNotes, ann *browser) {
	t.Helper()
	n = &sharedNotes{maySee: map[string]bool{}}
	w = startWorld(t, append(changes, noteService(t, func(s *rpc.Server) {
		s.Mount(notev1connect.NewLinkServiceHandler(n, s.Options()...))
		s.Allow("user", notev1connect.LinkServiceListReadersProcedure, notev1connect.LinkServiceGetSharedNoteProcedure,
			notev1connect.LinkServiceAddGuestCommentProcedure)
	}))...)
	ann = w.signUp("Ann")
	n.workspace = ann.place().ID
	n.set(ann.user.ID, true)
	return w, n, ann
}

type publicLink struct {
	ID, Role, URL                string
	HasPassword, Preview, Paused bool
	Visits                       int
	ExpiresAt, VisitedAt         *time.Time
}

func (l publicLink) secret() string { return l.URL[strings.LastIndex(l.URL, "/")+1:] }

const linksPath = "/api/v1/notes/" + noteID + "/links"

func (b *browser) createLink(more map[string]any) publicLink {
	b.w.t.Helper()
	draft := map[string]any{"role": "viewer"}
	for name, value := range more {
		draft[name] = value
	}
	var made publicLink
	b.post(linksPath, draft).Want(http.StatusCreated).Decode(&made)
	return made
}

func (b *browser) links() []publicLink {
	b.w.t.Helper()
	var list struct{ Items []publicLink }
	b.get(linksPath).Want(http.StatusOK).Decode(&list)
	return list.Items
}

func (b *browser) endLink(id string) answer {
	b.w.t.Helper()
	return b.do(http.MethodDelete, linksPath+"/"+id, nil)
}

type linkedNote struct{ Role, Title, Body, Pass string }

// open opens a link as a stranger at the host of a workspace. more are password and pass.
func (w *world) open(slug string, l publicLink, more map[string]string) answer {
	w.t.Helper()
	key := map[string]string{"secret": l.secret()}
	for name, value := range more {
		key[name] = value
	}
	return w.browser(slug).post("/api/v1/links/open", key)
}

func (w *world) requireGone(l publicLink) {
	w.t.Helper()
	w.open(w.slug, l, nil).Problem(http.StatusNotFound, "link-not-found")
}

func TestALinkShowsTheNoteToAnybodyUntilItIsEnded(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	made := ann.createLink(nil)
	if !strings.HasPrefix(made.URL, "http://localhost:8080/p/") || len(made.secret()) != 33 || made.Role != "viewer" || made.ExpiresAt != nil {
		t.Errorf("made %+v", made)
	}
	var found int
	if err := w.db.Superuser.QueryRow(t.Context(), "select count(*) from links l where l::text like '%' || $1 || '%'", made.secret()).Scan(&found); err != nil || found != 0 {
		t.Errorf("the secret itself is stored: %d, %v", found, err)
	}

	var read linkedNote
	got := w.open("default", made, nil).Want(http.StatusOK)
	got.Decode(&read)
	if read.Title != "Plan" || !strings.HasPrefix(read.Body, "# First") || read.Role != "viewer" || read.Pass != "" || got.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("read %+v, %v", read, got.Header)
	}
	w.open("default", made, nil).Want(http.StatusOK)
	servicetest.Eventually(t, "both visits in the list", func() bool { all := ann.links(); return all[0].Visits == 2 && all[0].VisitedAt != nil })
	if all := ann.links(); len(all) != 1 || all[0].ID != made.ID || all[0].URL != "" || all[0].Paused {
		t.Errorf("the list has %+v", all)
	}

	for _, id := range []string{newID(t), "1", strings.ToUpper(made.ID)} {
		ann.endLink(id).Problem(http.StatusNotFound, "link-not-found")
	}
	ann.endLink(made.ID).Want(http.StatusNoContent)
	w.requireGone(made)
	w.requireGone(publicLink{URL: "/p/' or true --"})
	if strings.Contains(w.logs.String(), made.secret()) {
		t.Error("the log has the secret")
	}
	w.logs.RequireNoErrors(t)
}

func TestOnlyWhoMayShareTheNoteMakesAndEndsLinks(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	bob, eve := w.signUp("Bob"), w.signUp("Eve")
	notes.set(bob.user.ID, false)
	made := ann.createLink(nil)
	if all := bob.links(); len(all) != 1 || all[0].ID != made.ID {
		t.Errorf("who reads the note sees %+v", all)
	}
	bob.post(linksPath, map[string]string{"role": "viewer"}).Problem(http.StatusForbidden, "role-too-low")
	bob.endLink(made.ID).Problem(http.StatusForbidden, "role-too-low")
	for _, path := range []string{linksPath, strings.Replace(linksPath, noteID, "1", 1)} {
		eve.get(path).Problem(http.StatusNotFound, "not-found")
		eve.post(path, map[string]string{"role": "viewer"}).Problem(http.StatusNotFound, "not-found")
	}
	eve.endLink(made.ID).Problem(http.StatusNotFound, "not-found")
	notes.set(bob.user.ID, true)
	bob.endLink(made.ID).Want(http.StatusNoContent)
}

func TestALinkExpires(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	w.clock.Stop()
	made := ann.createLink(map[string]any{"expiresInDays": 1})
	w.clock.Move(24*time.Hour - time.Second)
	w.open("default", made, nil).Want(http.StatusOK)
	w.clock.Move(time.Second)
	w.requireGone(made)
	ann.refresh().Want(http.StatusOK)
	if all := ann.links(); len(all) != 1 {
		t.Errorf("the list has %+v", all)
	}
	next := ann.createLink(nil)
	if all := ann.links(); len(all) != 1 || all[0].ID != next.ID {
		t.Errorf("after the next: %+v", all)
	}
}

func TestALinkPausesWhileItsCreatorMayNotShareTheNote(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	bob := w.signUp("Bob")
	notes.set(bob.user.ID, true)
	made := bob.createLink(nil)
	for what, change := range map[string]func(){
		"only reads it": func() { notes.set(bob.user.ID, false) }, "does not see it": func() { notes.remove(bob.user.ID) },
	} {
		change()
		w.requireGone(made)
		if all := ann.links(); len(all) != 1 || !all[0].Paused {
			t.Errorf("while its creator %s: %+v", what, all)
		}
	}
	notes.set(bob.user.ID, true)
	w.open("default", made, nil).Want(http.StatusOK)
}

func TestTheLinksOfADeactivatedPersonEndForGood(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	owner, bob := w.owner("default"), w.signUp("Bob")
	notes.set(bob.user.ID, true)
	anns, bobs := ann.createLink(nil), bob.createLink(nil)
	ann.do(http.MethodDelete, "/api/v1/me/sessions", nil).Want(http.StatusNoContent)
	w.open("default", anns, nil).Want(http.StatusOK)

	owner.post("/api/v1/users/"+ann.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	w.requireGone(anns)
	owner.post("/api/v1/users/"+ann.user.ID+"/reactivate", nil).Want(http.StatusNoContent)
	w.requireGone(anns)
	owner.do(http.MethodDelete, "/api/v1/users/"+bob.user.ID, nil).Want(http.StatusNoContent)
	w.requireGone(bobs)
}

func TestALinkOpensInItsWorkspaceOnlyAndIfThatAllowsIt(t *testing.T) {
	t.Parallel()
	w, notes, _ := startWithNote(t)
	acme := w.applyWith("acme", &workspacev1.Policy{})
	eve := w.browser("acme")
	eve.register("Eve").Want(http.StatusCreated)
	notes.mu.Lock()
	notes.workspace = acme.GetWorkspaceId()
	notes.mu.Unlock()
	notes.set(eve.user.ID, true)
	made := eve.createLink(nil)
	w.requireGone(made) // at the host of default
	w.open("acme", made, nil).Want(http.StatusOK)

	acme.Policy.PublicLinksForbidden = true
	w.mustApply(acme)
	w.open("acme", made, nil).Problem(http.StatusNotFound, "link-not-found")
	eve.post(linksPath, map[string]string{"role": "viewer"}).Problem(http.StatusForbidden, "public-links-forbidden")
	var place struct{ PublicLinksForbidden bool }
	if eve.get("/api/v1/workspace").Want(http.StatusOK).Decode(&place); !place.PublicLinksForbidden {
		t.Error("the workspace does not say that it forbids links")
	}
	if all := eve.links(); len(all) != 1 {
		t.Errorf("the list has %+v", all)
	}
	eve.endLink(made.ID).Want(http.StatusNoContent)
}

func TestWithoutANoteServiceThereAreNoLinks(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	ann.post(linksPath, map[string]string{"role": "viewer"}).Problem(http.StatusForbidden, "public-links-forbidden")
	if all := ann.links(); len(all) != 0 {
		t.Errorf("%+v", all)
	}
	w.requireGone(publicLink{URL: "/p/x"})
	var place struct{ PublicLinksForbidden bool }
	if ann.get("/api/v1/workspace").Want(http.StatusOK).Decode(&place); !place.PublicLinksForbidden {
		t.Error("the workspace does not say so")
	}
}

func TestAPasswordOpensALinkForSomeHours(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	made, other := ann.createLink(map[string]any{"password": password}), ann.createLink(map[string]any{"password": password})
	if all := ann.links(); !all[0].HasPassword {
		t.Errorf("the list has %+v", all)
	}
	w.open("default", made, nil).Problem(http.StatusForbidden, "link-password-needed")
	w.open("default", made, map[string]string{"password": "the owl of athena"}).Problem(http.StatusForbidden, "wrong-password")
	var read linkedNote
	w.open("default", made, map[string]string{"password": password}).Want(http.StatusOK).Decode(&read)
	if read.Body == "" || read.Pass == "" {
		t.Fatalf("read %+v", read)
	}
	pass := map[string]string{"pass": read.Pass}
	w.open("default", made, pass).Want(http.StatusOK)
	until, mac, _ := strings.Cut(read.Pass, ".")
	for what, forged := range map[string]string{"longer": "9" + until + "." + mac, "without proof": until + ".", "a word": "x", "signed by nobody": "9999999999." + mac} {
		if a := w.open("default", made, map[string]string{"pass": forged}); a.Status != http.StatusForbidden {
			t.Errorf("a pass that is %s: %d", what, a.Status)
		}
	}
	w.open("default", other, pass).Problem(http.StatusForbidden, "link-password-needed")
	w.clock.Move(12 * time.Hour)
	w.open("default", made, pass).Problem(http.StatusForbidden, "link-password-needed")
}

func TestGuessingALinksPasswordIsLimitedByLinkAndAddressOnAllReplicas(t *testing.T) {
	t.Parallel()
	guess := map[string]string{"password": "the owl of athena"}
	for what, limit := range map[string]change{
		"link":    func(c *server.Config) { c.AccountPerMinute, c.AccountBurst = 1, 4 },
		"address": func(c *server.Config) { c.AddressPerMinute, c.AddressBurst = 1, 5 }, // Ann's sign-up is one
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			w, _, ann := startWithNote(t, limit)
			made := ann.createLink(map[string]any{"password": password})
			second := w.start(w.cfg)
			for i := range 4 {
				b := w.browser("default")
				if i%2 == 1 {
					b.addr = second.HTTPAddr()
				}
				b.post("/api/v1/links/open", map[string]string{"secret": made.secret(), "password": guess["password"]}).Problem(http.StatusForbidden, "wrong-password")
			}
			a := w.open("default", made, map[string]string{"password": password})
			a.Problem(http.StatusTooManyRequests, "rate-limited")
			if a.Header.Get("Retry-After") == "" {
				t.Error("it does not say how long to wait")
			}
			w.open("default", made, nil).Problem(http.StatusForbidden, "link-password-needed")
		})
	}
}

func TestOnlyALinkForCommentersTakesComments(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	comment := func(l publicLink, more map[string]string) answer {
		t.Helper()
		draft := map[string]string{"secret": l.secret(), "name": "Lena", "body": "Hm"}
		for name, value := range more {
			draft[name] = value
		}
		return w.browser("default").post("/api/v1/links/comments", draft)
	}
	made := ann.createLink(map[string]any{"role": "commenter"})
	if all := ann.links(); made.Role != "commenter" || all[0].Role != "commenter" {
		t.Errorf("made %+v, and the list has %+v", made, all)
	}
	var thread struct {
		ID       string
		Comments []struct {
			ID, Author string
			Guest      bool
		}
	}
	comment(made, map[string]string{"name": " Lena "}).Want(http.StatusCreated).Decode(&thread)
	if c := thread.Comments; len(c) != 1 || c[0].ID == "" || c[0].Author != "Lena" || !c[0].Guest {
		t.Errorf("%+v", thread)
	}
	comment(made, map[string]string{"name": "\u202e"}).Problem(http.StatusBadRequest, "name-missing")
	comment(ann.createLink(nil), nil).Problem(http.StatusForbidden, "role-too-low")

	protected := ann.createLink(map[string]any{"role": "commenter", "password": password})
	comment(protected, nil).Problem(http.StatusForbidden, "link-password-needed")
	var read linkedNote
	w.open("default", protected, map[string]string{"password": password}).Want(http.StatusOK).Decode(&read)
	comment(protected, map[string]string{"pass": read.Pass}).Want(http.StatusCreated)

	notes.set(ann.user.ID, false)
	comment(made, nil).Problem(http.StatusNotFound, "link-not-found")
	notes.set(ann.user.ID, true)
	ann.endLink(made.ID).Want(http.StatusNoContent)
	comment(made, nil).Problem(http.StatusNotFound, "link-not-found")
}

func TestADraftOfALinkIsChecked(t *testing.T) {
	t.Parallel()
	_, _, ann := startWithNote(t)
	for _, c := range []struct {
		code  string
		draft map[string]any
	}{
		{"invalid-role", map[string]any{"role": "editor"}},
		{"invalid-role", map[string]any{}},
		{"invalid-expiry", map[string]any{"role": "viewer", "expiresInDays": 0}},
		{"invalid-expiry", map[string]any{"role": "viewer", "expiresInDays": 366}},
		{"password-too-short", map[string]any{"role": "viewer", "password": "short"}},
		{"password-too-common", map[string]any{"role": "viewer", "password": "1234567890"}},
		{"unknown-field", map[string]any{"role": "viewer", "secret": "x"}},
	} {
		ann.post(linksPath, c.draft).Problem(http.StatusBadRequest, c.code)
	}
	if all := ann.links(); len(all) != 0 {
		t.Errorf("made %+v", all)
	}
}

func TestANoteHasAtMostFiftyLinks(t *testing.T) {
	t.Parallel()
	_, _, ann := startWithNote(t)
	var all sync.WaitGroup
	create := func() answer { return ann.post(linksPath, map[string]string{"role": "viewer"}) }
	for range 60 {
		all.Go(func() { untilServed(create) })
	}
	all.Wait()
	if n := len(ann.links()); n != 50 {
		t.Fatalf("%d links", n)
	}
	ann.post(linksPath, map[string]string{"role": "viewer"}).Problem(http.StatusConflict, "too-many-links")
}

func TestAPreviewShowsFirstWordsOnlyIfTheCreatorWantsIt(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	client, options := rpc.NewClient(rpc.Config{URL: "http://" + w.server.RPCAddr(), Timeout: timeout}, telemetry.Discard())
	t.Cleanup(client.CloseIdleConnections)
	links := userv1connect.NewLinkServiceClient(client, "http://"+w.server.RPCAddr(), options...)
	preview := func(l publicLink) string {
		res, err := links.GetLinkPreview(t.Context(), connect.NewRequest(&userv1.GetLinkPreviewRequest{WorkspaceId: ann.place().ID, Secret: l.secret()}))
		if err != nil {
			return errs.CodeOf(err)
		}
		return fmt.Sprintf("%s: %s", res.Msg.GetTitle(), res.Msg.GetExcerpt())
	}
	wanted := map[string]any{"preview": true}
	shown := ann.createLink(wanted)
	if got := preview(shown); got != "Plan: First Bold words" {
		t.Errorf("the preview is %q", got)
	}
	wanted["password"] = password
	for _, l := range []publicLink{ann.createLink(nil), ann.createLink(wanted), {URL: "/p/x"}} {
		if got := preview(l); got != "link-not-found" {
			t.Errorf("the preview of %+v is %q", l, got)
		}
	}
	ann.endLink(shown.ID).Want(http.StatusNoContent)
	if got := preview(shown); got != "link-not-found" {
		t.Errorf("after its end the preview is %q", got)
	}
}
