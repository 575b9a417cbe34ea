package systemtest

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/internal/testing/oidctest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// attacked is a workspace with data that no test request may change.
type attacked struct {
	*world
	*configured
	other      *world // a second workspace
	operations []operation
	documented map[string]bool   // error codes
	bodies     map[string]object // a valid one for each operation with a body

	ann, bob, mallory *client.Client // ann is the owner, bob a member who may edit her note, and mallory the owner of the other workspace
	furniture                        // of ann
	trashed           string         // another note of ann's, in the trash, with the same version
	program           string         // an API token of ann's for everything
	cursor            string         // of bob's live socket before the test
	before            string

	kid string // of the key that signs access tokens
	key ed25519.PrivateKey
}

// settings adds the identity provider to the settings of each started service, and records them.
type settings struct {
	mu     sync.Mutex
	of     map[string]map[string]string
	issuer string
	// connections are forgotten when a service starts, because PostgreSQL may have restarted.
	connections map[string]*pgx.Conn
}

func (s *settings) around(launch launcher) launcher {
	return func(ctx context.Context, service string, given map[string]string) (func(context.Context) error, error) {
		given = maps.Clone(given)
		if service == "user" {
			given["ACCESS_TOKEN_LIFE"] = "9m" // a socket lasts as long
		}
		if service == "user" && s.issuer != "" {
			given["OIDC_ISSUER"], given["OIDC_CLIENT_ID"], given["OIDC_CLIENT_SECRET"] = s.issuer, oidctest.ClientID, oidctest.ClientSecret
		}
		s.mu.Lock()
		s.of[service], s.connections = given, map[string]*pgx.Conn{}
		s.mu.Unlock()
		return launch(ctx, service, given)
	}
}

// configured is a stack with an identity provider, and with known settings.
type configured struct {
	first    *world    // its workspace default
	settings *settings // of the services
	provider *oidctest.Provider
	signIn   sync.Mutex // the provider has one current account
}

// target is the stack that the tests of bad input share.
var target = testenv.Share(func(t testing.TB) *configured { //nolint:gochecknoglobals // TestMain stops it
	c := &configured{provider: oidctest.Start(t)}
	c.settings = &settings{of: map[string]map[string]string{}, issuer: c.provider.URL}
	c.first = startWorld(t, func(w *world) launcher { return c.settings.around(w.inThisProcess()) })
	return c
})

func attack(t *testing.T) *attacked {
	t.Helper()
	a := &attacked{configured: target.Get(t), operations: operations(t), documented: documentedCodes(t)}
	a.bodies = goodBodies(t, a.operations)
	a.world, a.other = a.first.newWorkspace(t), a.first.newWorkspace(t)
	a.provider.Set(func() { a.provider.Sites = append(a.provider.Sites, a.url(), a.other.url()) })
	a.ann, a.bob, a.mallory = a.owner(), a.signUp("bob"), a.other.owner()

	a.furniture = a.furnish(a.world, a.ann, a.bob)
	a.bodies["openLink"] = a.bodies["openLink"].set("secret", a.secret)
	a.bodies["listLinkedPages"] = a.bodies["listLinkedPages"].set("secret", a.secret)
	a.bodies["getLinkedFile"] = a.bodies["getLinkedFile"].set("secret", a.secret).set("id", a.ids["fileId"])
	a.bodies["commentByLink"] = a.bodies["commentByLink"].set("secret", a.secret).set("threadId", a.ids["threadId"])
	for _, id := range []string{"handOverWorkspace", "handOverSealedNotes", "setOwner"} {
		a.bodies[id] = a.bodies[id].set("userId", a.gus.User().ID)
	}
	trashed, err := a.ann.Create(a.ctx(), "Trashed", "gone")
	a.must(err)
	a.do(a.ann, http.MethodDelete, "/api/v1/notes/"+trashed.ID, nil)
	a.trashed = trashed.ID
	a.program = a.ways[1].Token()
	live := a.watch(a.bob, "")
	a.waitForAll(live)
	a.kid, a.key = a.signingKey()
	a.remember()
	go a.keepSignedIn(t.Context())
	return a
}

// keepSignedIn renews the access tokens as the app does, since a slow machine needs longer than they last.
func (a *attacked) keepSignedIn(ctx context.Context) {
	browsers := []*client.Client{a.bob, a.mallory}
	for _, w := range a.ways {
		if w.how != byToken {
			browsers = append(browsers, w.Client)
		}
	}
	for retry.Wait(ctx, 4*time.Minute) {
		for _, c := range browsers {
			_ = c.Refresh(ctx) // the test may have ended the session
		}
	}
}

// furniture is one object of each kind in a workspace, and the ways to them.
type furniture struct {
	ids     map[string]string // by the names of the paths' parameters
	version int               // of the note
	secret  string            // of the note's public link, for commenters
	editors string            // a group that may edit the note
	gus     *client.Client    // its member
	ways    []way             // the owner's, gus, an administrator and a guest
	gwen    *client.Client    // the guest
}

// furnish gives the owner a note that member may edit, and everything else that has an id.
func (a *attacked) furnish(in *world, owner, member *client.Client) furniture {
	a.t.Helper()
	slug := in.slug
	f := furniture{gus: client.New(owner.Base(), nil)}
	a.must(f.gus.Register(a.ctx(), "gus@"+slug+".example", "Gus", password))
	f.editors = a.group(owner, "Editors", f.gus)
	_, ownersPassword := in.firstOwner()
	f.gwen = a.guest(owner, "gwen@"+slug+".example", nil)
	f.ways = append(a.waysOf(owner, ownersPassword, "admin"), way{byGroup, f.gus}, way{asAdmin, a.administrator(owner, "ada@"+slug+".example")}, way{asGuest, f.gwen})

	n, link := a.furnishedNote(owner, "Plan of "+slug)
	f.ids, f.version, f.secret = n, 2, link.secret()
	f.ids["userId"], f.ids["groupId"] = member.User().ID, a.group(owner, "Design", owner)
	f.ids["invitationId"], f.ids["tokenId"] = a.invite(owner, "dora@"+slug+".example").ID, a.apiToken(owner, "read").ID
	f.ids["webhookId"], f.ids["deliveryId"] = a.webhook(owner)
	f.ids["name"] = a.site(owner, "site-of-"+slug)
	fay := client.New(owner.Base(), nil) // the others sign in with a password alone
	a.must(fay.Register(a.ctx(), "fay@"+slug+".example", "Fay", password))
	f.ids["factorId"], _ = a.addApp(fay)
	other := client.New(owner.Base(), nil)
	a.must(other.Login(a.ctx(), owner.User().Email, ownersPassword))
	f.ids["sessionId"] = a.claims(other.Token()).SessionID
	a.must(owner.Share(a.ctx(), n["id"], member.User().ID, "editor"))
	a.must(owner.Share(a.ctx(), n["id"], f.gwen.User().ID, "editor"))
	a.shareWithGroup(owner, n["id"], f.ids["groupId"], "viewer")
	a.shareWithGroup(owner, n["id"], f.editors, "editor")
	servicetest.Eventually(a.t, "gus sees the note", func() bool {
		_, err := f.gus.Note(a.ctx(), n["id"])
		return err == nil
	})
	return f
}

// site publishes a new note under a name, and returns that.
func (a *attacked) site(owner *client.Client, name string) string {
	a.t.Helper()
	n, err := owner.Create(a.ctx(), "Site", "public")
	a.must(err)
	a.tell(owner, http.MethodPost, noteAt(n.ID, "/links"), map[string]any{"role": "viewer", "site": name})
	return name
}

// furnishedNote creates a note of version 2 with a file in its text, a comment and a public link. It
// returns their ids.
func (a *attacked) furnishedNote(owner *client.Client, title string) (map[string]string, publicLink) {
	a.t.Helper()
	n, err := owner.Create(a.ctx(), title, "first")
	a.must(err)
	at := "/api/v1/notes/" + n.ID
	file := a.do(owner, http.MethodPost, at+"/files?name=empty.txt", nil)
	_, err = owner.Change(a.ctx(), n.ID, n.Version, "second [file](/files/"+file+")")
	a.must(err)
	thread := a.do(owner, http.MethodPost, at+"/threads", map[string]any{ // its comment has the same id
		"body": "Hm", "anchor": map[string]int{"version": 2, "from": 0, "to": 6}, "replacement": "third",
	})
	link := a.publicLink(owner, n.ID, "commenter")
	return map[string]string{"id": n.ID, "version": "1", "fileId": file, "threadId": thread, "commentId": thread, "linkId": link.ID}, link
}

// group creates a group with one member.
func (a *attacked) group(owner *client.Client, name string, member *client.Client) (id string) {
	a.t.Helper()
	return a.do(owner, http.MethodPost, "/api/v1/groups", map[string]any{"name": name, "members": []string{member.User().ID}})
}

func (a *attacked) shareWithGroup(owner *client.Client, noteID, groupID, role string) {
	a.t.Helper()
	a.do(owner, http.MethodPut, "/api/v1/notes/"+noteID+"/groups/"+groupID, map[string]string{"role": role})
}

// waitForAll reads bob's socket up to the latest event.
func (a *attacked) waitForAll(live *client.Live) {
	a.t.Helper()
	n, err := a.ann.Create(a.ctx(), "Last", "of the beginning")
	a.must(err)
	a.must(a.ann.Share(a.ctx(), n.ID, a.bob.User().ID, "viewer"))
	a.cursor = a.waitFor(live, "note.v1.NoteShared", n.ID).Cursor
	live.Close()
}

// remember sets what must not change. It waits for the text of files, which a job reads.
func (a *attacked) remember() {
	a.t.Helper()
	servicetest.Eventually(a.t, "the files are read", func() bool {
		a.before = a.everything()
		return !strings.Contains(a.before, `"search":"waiting"`)
	})
}

// everything returns all data that people can read in both workspaces.
func (a *attacked) everything() string {
	a.t.Helper()
	var all strings.Builder
	for _, c := range []*client.Client{a.ann, a.bob, a.gus, a.mallory} {
		paths := []string{"/api/v1/workspace", "/api/v1/me", "/api/v1/users?limit=100", "/api/v1/groups", "/api/v1/tags", "/api/v1/notifications"}
		if c == a.ann || c == a.mallory {
			paths = append(paths, "/api/v1/invitations?limit=100", "/api/v1/join-links", "/api/v1/admission")
		}
		for _, view := range []string{"all", "mine", "shared", "pinned", "archived", "trash"} {
			paths = append(paths, "/api/v1/notes?limit=100&view="+view)
		}
		if c != a.mallory {
			at := "/api/v1/notes/" + a.ids["id"]
			paths = append(paths, "/api/v1/groups/"+a.ids["groupId"], at, at+"/shares", at+"/groups", at+"/links", at+"/threads", at+"/files", at+"/notifications", at+"/revisions", at+"/revisions/1")
		}
		for _, path := range paths {
			var body json.RawMessage
			_, err := c.Do(a.ctx(), http.MethodGet, path, nil, nil, &body)
			a.must(err)
			fmt.Fprintf(&all, "%s of %s: %s\n", path, c.User().Email, body)
		}
	}
	return all.String()
}

// asks signs up somebody who asks to see a note.
func (a *attacked) asks(name, note string) *client.Client {
	a.t.Helper()
	c := a.signUp(name)
	_, err := c.Do(a.ctx(), http.MethodPost, "/api/v1/notes/"+note+"/access-requests", nil, nil, nil)
	a.must(err)
	return c
}

// requireUnharmed requires unchanged data, no events for anyone, and that valid requests still
// work.
func (a *attacked) requireUnharmed() {
	a.t.Helper()
	if after := a.everything(); after != a.before {
		a.t.Errorf("something changed:\n%s", differences(a.before, after))
	}
	n, err := a.ann.Change(a.ctx(), a.ids["id"], a.version, "third")
	a.must(err)
	live := a.watch(a.bob, a.cursor)
	for {
		f, err := live.Next(a.ctx())
		a.must(err)
		if f.Type != "event" {
			continue
		}
		fact, err := f.Fact()
		a.must(err)
		if f.Event != "note.v1.NoteChanged" || fact.NoteID != n.ID || fact.Version != n.Version {
			a.t.Errorf("somebody was told %s %s", f.Event, f.Data)
		}
		return
	}
}
