package released

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"path"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/client"
)

// The data of the releases has these values. Add to them, and change none.
const (
	password   = "a long password for everybody" // but the owner; also that of the link for viewers
	ownerEmail = "owner@noteworks.example"
	bobEmail   = "bob@example.org"
	cleoEmail  = "cleo@example.org"
	doraEmail  = "dora@example.org" // deactivated
	eveEmail   = "eve@example.org"  // invited

	planID     = "0190aaaa-0000-7000-8000-000000000001" // the owner's; Bob edits it, and Cleo's group comments
	handbookID = "0190aaaa-0000-7000-8000-000000000002" // Bob's; everybody views it
	salariesID = "0190aaaa-0000-7000-8000-000000000003" // the owner's; Bob asks for it
	trashedID  = "0190aaaa-0000-7000-8000-000000000004" // the owner's
	threadID   = "0190aaaa-0000-7000-8000-000000000011" // in the plan, about threadWords
	replyID    = "0190aaaa-0000-7000-8000-000000000012"
	budgetID   = "0190aaaa-0000-7000-8000-000000000021" // a file in the plan, with budget as JSON

	threadWords = "on Monday"
	budget      = "1,000 a month"

	notes    = "/api/v1/notes/"
	plan     = notes + planID
	handbook = notes + handbookID
)

type fields = map[string]any

// person sends requests that have to succeed.
type person struct {
	*client.Client
	t *testing.T
}

// made has the fields of answers that the story needs.
type made struct{ ID, Token, URL, Code string }

func (p person) ask(method, path string, body, answer any) {
	p.t.Helper()
	header := http.Header{}
	if _, raw := body.([]byte); raw {
		header.Set("Content-Type", "application/octet-stream")
	}
	if _, err := p.Do(p.t.Context(), method, path, header, body, answer); err != nil {
		p.t.Fatalf("%s %s: %v", method, path, err)
	}
}

func (p person) sends(method, path string, body any) {
	p.t.Helper()
	p.ask(method, path, body, nil)
}

func (p person) makes(path string, body any) (m made) {
	p.t.Helper()
	p.ask(http.MethodPost, path, body, &m)
	return m
}

func (p person) reads(note string) (n client.Note) {
	p.t.Helper()
	p.ask(http.MethodGet, note, nil, &n)
	return n
}

// place returns the present note, and the range of words in it.
func (p person) place(note, words string) (n client.Note, from, to int) {
	p.t.Helper()
	n = p.reads(note)
	before, _, found := strings.Cut(n.Body, words)
	if !found {
		p.t.Fatalf("%q is not in %q", words, n.Body)
	}
	return n, edit.Length(before), edit.Length(before + words)
}

// types replaces words by an edit.
func (p person) types(note, words, replacement string) {
	p.t.Helper()
	n, from, to := p.place(note, words)
	p.makes(note+"/changes", fields{"version": n.Version, "change": edit.Replace(edit.Length(n.Body), from, to, replacement), "key": fmt.Sprint("key-", n.Version)})
}

func (p person) anchor(note, words string) fields {
	p.t.Helper()
	n, from, to := p.place(note, words)
	return fields{"version": n.Version, "from": from, "to": to}
}

// finds waits until a search finds only this note.
func (p person) finds(word, id string) {
	p.t.Helper()
	eventually(p.t, func() string {
		if found, err := p.List(p.t.Context(), "q="+word); err != nil || len(found) != 1 || found[0].ID != id {
			return fmt.Sprintf("%s finds %v, error %v", word, found, err)
		}
		return ""
	})
}

// meets returns a person who signs up in p's workspace.
func (p person) meets(email, name string) person {
	p.t.Helper()
	other := person{client.New(p.Base(), nil), p.t}
	must(p.t, other.Register(p.t.Context(), email, name, password))
	return other
}

// hasRole waits until p has this role in a note; "" for none.
func (p person) hasRole(id, want string) {
	p.t.Helper()
	eventually(p.t, func() string {
		if n, err := p.Note(p.t.Context(), id); n.Role != want || err != nil && client.StatusOf(err) != http.StatusNotFound {
			return fmt.Sprintf("%s's role in %s is %q, not %q; error %v", p.User().Name, id, n.Role, want, err)
		}
		return ""
	})
}

// live fills a new workspace.
func live(t *testing.T, site, firstEmail, firstPassword string) keys {
	t.Helper()
	k := keys{Passwords: map[string]string{firstEmail: firstPassword, bobEmail: password, cleoEmail: password}}
	owner := person{client.New(site, nil), t}
	must(t, owner.Login(t.Context(), firstEmail, firstPassword))
	bob, cleo, dora := owner.meets(bobEmail, "Bob"), owner.meets(cleoEmail, "Cléo"), owner.meets(doraEmail, "Dora")
	k.Invitation = owner.makes("/api/v1/invitations", fields{"email": eveEmail}).Code
	cleo.sends(http.MethodPatch, "/api/v1/me", fields{"notificationMail": false})
	design := owner.makes("/api/v1/groups", fields{"name": "Design", "members": []string{cleo.User().ID, dora.User().ID}}).ID

	writeAndShare(owner, bob, design)
	attach(owner, bob)
	discuss(owner, bob, cleo, dora)
	owner.sends(http.MethodPost, "/api/v1/users/"+dora.User().ID+"/deactivate", nil)

	k.Tokens, k.Links = map[string]string{}, map[string]string{}
	for scope, p := range map[string]person{"read": cleo, "write": bob, "admin": owner} {
		k.Tokens[scope] = p.makes("/api/v1/me/tokens", fields{"name": "To " + scope, "scope": scope, "expiresInDays": 30}).Token
	}
	person{client.New(site, nil).WithToken(k.Tokens["write"]), t}.reads(plan)
	k.Links["commenter"] = path.Base(owner.makes(plan+"/links", fields{"role": "commenter", "preview": true}).URL)
	k.Links["viewer"] = path.Base(bob.makes(handbook+"/links", fields{"role": "viewer", "password": password, "expiresInDays": 30}).URL)
	guest := person{client.New(site, nil), t}
	guest.makes("/api/v1/links/open", fields{"secret": k.Links["commenter"]})
	guest.makes("/api/v1/links/comments", fields{"secret": k.Links["commenter"], "name": "Lena", "body": "The printer waits for the text."})
	liveAsACompany(owner, bob, &k)
	liveWithAProject(owner, bob, &k)
	owner.finds("waits", planID)
	return k
}

func writeAndShare(owner, bob person, group string) {
	owner.t.Helper()
	owner.makes("/api/v1/notes", fields{"id": planID, "title": "Plan", "body": "First draft", "tags": []string{"Über", "work"}})
	_, err := owner.Change(owner.t.Context(), planID, 1, "We launch on Monday 🎉 in Berlin.\n\nPerhaps with a band.\n\nFILES")
	must(owner.t, err)
	owner.sends(http.MethodPut, plan+"/shares/"+bob.User().ID, fields{"role": "editor"})
	owner.sends(http.MethodPut, plan+"/groups/"+group, fields{"role": "commenter"})
	owner.sends(http.MethodPut, plan+"/pin", nil)
	bob.types(plan, "Berlin", "東京")
	owner.types(plan, "We", "[@Bob](/people/"+bob.User().ID+"), we")

	bob.makes("/api/v1/notes", fields{"id": handbookID, "title": "Handbook", "body": "See the [plan](/n/" + planID + ").\n\nFILES"})
	bob.sends(http.MethodPut, handbook+"/groups/everybody", fields{"role": "viewer"})
	owner.sends(http.MethodPut, handbook+"/archive", nil)

	owner.makes("/api/v1/notes", fields{"id": salariesID, "title": "Salaries", "body": "Only for me"})
	bob.sends(http.MethodPost, notes+salariesID+"/access-requests", nil)
	owner.makes("/api/v1/notes", fields{"id": trashedID, "title": "Plan", "body": "Thrown away"})
	owner.sends(http.MethodDelete, notes+trashedID, nil)
}

// attach adds a picture, a file of two pieces, and two files with equal content.
func attach(owner, bob person) {
	owner.t.Helper()
	var picture bytes.Buffer
	must(owner.t, png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 6))))
	chart := owner.makes(plan+"/files?name=chart.png", picture.Bytes()).ID
	long := bob.makes(plan+"/files?name=long.txt", bytes.Repeat([]byte("One of many lines.\n"), 15_000)).ID
	owner.makes(plan+"/files?name=budget.json&id="+budgetID, []byte(`"`+budget+`"`))
	owner.types(plan, "FILES", fmt.Sprintf("![Chart](/files/%s#8x6) [Long](/files/%s) [Budget](/files/%s)", chart, long, budgetID))
	bob.types(handbook, "FILES", "[Copy](/files/"+bob.makes(handbook+"/files?name=copy.json", []byte(`"`+budget+`"`)).ID+")")
}

// discuss adds a thread whose words move, one whose words are deleted, and a resolved one.
func discuss(owner, bob, cleo, dora person) {
	owner.t.Helper()
	const thread = plan + "/threads/" + threadID
	bob.sends(http.MethodPut, plan+"/notifications", fields{"level": "everything"})
	cleo.makes(plan+"/threads", fields{"id": threadID, "body": "Is that sure?", "anchor": cleo.anchor(plan, threadWords)})
	owner.makes(thread+"/comments", fields{"id": replyID, "body": "Yes."})
	owner.sends(http.MethodPatch, thread+"/comments/"+replyID, fields{"body": "Yes, quite sure."})
	bob.sends(http.MethodPut, thread+"/comments/"+threadID+"/reactions", fields{"emojis": []string{"👍"}})
	bob.sends(http.MethodPost, "/api/v1/notifications/read", fields{"until": "ffffffff-ffff-ffff-ffff-ffffffffffff"})
	dora.makes(plan+"/threads", fields{"body": "Too loud.", "anchor": dora.anchor(plan, "with a band")})
	resolved := bob.makes(plan+"/threads", fields{"body": "[@All](/groups/everybody), please read it."}).ID
	owner.sends(http.MethodPatch, plan+"/threads/"+resolved, fields{"resolved": true})
	bob.types(plan, "Perhaps with a band.", "No music.")
	bob.types(plan, "launch", "really launch")
}

// goOn requires that everything that live has left can be used and changed.
func goOn(t *testing.T, site string, k keys) {
	t.Helper()
	people := signIn(t, site, k)
	owner, bob, cleo := person{people[ownerEmail], t}, person{people[bobEmail], t}, person{people[cleoEmail], t}
	goOnWriting(bob, cleo)
	goOnWithTokens(t, site, k)
	goOnWithLinks(person{client.New(site, nil), t}, k)
	goOnWithPeople(owner, k)
	if k.Company != nil {
		goOnAsACompany(t, site, k)
	}
	if k.HasProject {
		goOnWithAProject(t, bob)
	}

	owner.sends(http.MethodPost, notes+trashedID+"/restore", nil)
	_, err := owner.Do(t.Context(), http.MethodPost, plan+"/revisions/1/restore", http.Header{"If-Match": {fmt.Sprintf(`"%d"`, owner.reads(plan).Version)}}, nil, nil)
	must(t, err)
	if got := cleo.reads(plan).Body; got != "First draft" {
		t.Errorf("the first revision is restored as %q", got)
	}
	requireRefusal(bob, http.MethodGet, notes+salariesID, nil, http.StatusNotFound)
	requireRefusal(cleo, http.MethodPut, plan+"/groups/everybody", fields{"role": "viewer"}, http.StatusForbidden)
}

func goOnWriting(bob, cleo person) {
	t := bob.t
	t.Helper()
	var first client.Note // an editor that was offline merges its edit with all since
	bob.ask(http.MethodGet, plan+"/revisions/2", nil, &first)
	before := bob.reads(plan)
	bob.makes(plan+"/changes", fields{"version": 2, "change": edit.Replace(edit.Length(first.Body), 0, 0, "Zebra "), "key": "late"})
	if got := cleo.reads(plan).Body; !strings.Contains(got, "Zebra ") || strings.Replace(got, "Zebra ", "", 1) != before.Body {
		t.Errorf("after an edit of an old version, the text is %q", got)
	}
	cleo.finds("Zebra", planID)

	var thread struct {
		Anchor   struct{ From, To int }
		Comments []any
	}
	bob.ask(http.MethodPost, plan+"/threads/"+threadID+"/comments", fields{"body": "Agreed."}, &thread)
	if _, from, to := bob.place(plan, threadWords); thread.Anchor.From != from || thread.Anchor.To != to || len(thread.Comments) != 3 {
		t.Errorf("the thread is %+v, and its words are at %d to %d", thread, from, to)
	}
	var inbox struct {
		Items  []struct{ ID, Kind, Excerpt string }
		Unread int
	}
	if cleo.ask(http.MethodGet, "/api/v1/notifications", nil, &inbox); len(inbox.Items) < 2 || inbox.Items[0].Kind != "reply" || inbox.Items[0].Excerpt != "Agreed." {
		t.Fatalf("after a reply, the notifications are %+v", inbox)
	}
	cleo.sends(http.MethodPost, "/api/v1/notifications/read", fields{"until": inbox.Items[0].ID})
	if cleo.ask(http.MethodGet, "/api/v1/notifications", nil, &inbox); inbox.Unread != 0 {
		t.Errorf("%d notifications stay unread", inbox.Unread)
	}
}

func goOnWithTokens(t *testing.T, site string, k keys) {
	t.Helper()
	with := func(scope string) person { return person{client.New(site, nil).WithToken(k.Tokens[scope]), t} }
	with("read").reads(plan)
	requireRefusal(with("read"), http.MethodPut, plan+"/pin", nil, http.StatusForbidden)
	with("write").types(handbook, "See", "Read")
	with("admin").sends(http.MethodGet, "/api/v1/invitations", nil)
}

func goOnWithLinks(guest person, k keys) {
	t := guest.t
	t.Helper()
	var opened struct {
		Title   string
		Threads []made
	}
	requireRefusal(guest, http.MethodPost, "/api/v1/links/open", fields{"secret": k.Links["viewer"]}, http.StatusForbidden)
	if guest.ask(http.MethodPost, "/api/v1/links/open", fields{"secret": k.Links["viewer"], "password": password}, &opened); opened.Title != "Handbook" {
		t.Errorf("the link with a password shows %+v", opened)
	}
	secret := k.Links["commenter"]
	guest.ask(http.MethodPost, "/api/v1/links/open", fields{"secret": secret}, &opened)
	// The members' threads are older than the link, so it has only that of its visitor.
	if opened.Title != "Plan" || len(opened.Threads) != 1 || opened.Threads[0].ID == threadID {
		t.Fatalf("the link for comments shows %+v", opened)
	}
	reply := fields{"secret": secret, "threadId": opened.Threads[0].ID, "name": "Lena", "body": "Good."}
	guest.makes("/api/v1/links/comments", reply)
	var content string
	if guest.ask(http.MethodPost, "/api/v1/links/file", fields{"secret": secret, "id": budgetID}, &content); content != budget {
		t.Errorf("by the link, the file has %q", content)
	}
}

// goOnWithPeople lets the invited person join the workspace and the group, and leave the group.
func goOnWithPeople(owner person, k keys) {
	t := owner.t
	t.Helper()
	eve := person{client.New(owner.Base(), nil), t}
	if err := eve.Login(t.Context(), doraEmail, password); err == nil {
		t.Fatal("a deactivated person can sign in")
	}
	eve.makes("/api/v1/auth/register", fields{"email": eveEmail, "name": "Eve", "password": password, "invitation": k.Invitation})
	must(t, eve.Login(t.Context(), eveEmail, password))
	eve.hasRole(handbookID, "viewer")
	var groups struct{ Items []made }
	if owner.ask(http.MethodGet, "/api/v1/groups", nil, &groups); len(groups.Items) != 1 {
		t.Fatalf("the groups are %+v", groups)
	}
	owner.sends(http.MethodPatch, "/api/v1/groups/"+groups.Items[0].ID, fields{"add": []string{eve.User().ID}})
	eve.hasRole(planID, "commenter")
	owner.sends(http.MethodPatch, "/api/v1/groups/"+groups.Items[0].ID, fields{"remove": []string{eve.User().ID}})
	eve.hasRole(planID, "")
}

func requireRefusal(p person, method, path string, body any, status int) {
	p.t.Helper()
	if _, err := p.Do(p.t.Context(), method, path, nil, body, nil); client.StatusOf(err) != status {
		p.t.Errorf("%s %s: error %v, want status %d", method, path, err, status)
	}
}
