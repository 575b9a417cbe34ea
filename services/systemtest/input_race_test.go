package systemtest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	"noteworks.dev/test/client"
)

// atOnce sends n requests of one person at the same time.
func (a *attacked) atOnce(n int, c *client.Client, write func() letter) []answered {
	a.t.Helper()
	all := make([]sent, n)
	for i := range all {
		all[i] = sent{c.Token(), write()}
	}
	return a.together(all...)
}

// sent is a request and its sender.
type sent struct {
	token string
	letter
}

func (a *attacked) together(all ...sent) []answered {
	a.t.Helper()
	got, errs := make([]answered, len(all)), make([]error, len(all))
	var started, done sync.WaitGroup
	started.Add(len(all))
	for i, s := range all {
		done.Go(func() {
			started.Done()
			started.Wait()
			got[i], errs[i] = a.try(s.token, s.letter)
		})
	}
	done.Wait()
	for _, err := range errs {
		a.must(err)
	}
	return got
}

// TestNoOperationTakesAStaleVersion sends old, future and invalid versions to every operation that
// takes If-Match.
func TestNoOperationTakesAStaleVersion(t *testing.T) {
	t.Parallel()
	a := attack(t)
	for _, x := range a.attempts() {
		o := x.operation
		if !o.takes("If-Match") {
			continue
		}
		ids := a.ids
		if o.id == "restoreNote" {
			ids = map[string]string{"id": a.trashed}
		}
		now, next := fmt.Sprint(a.version), fmt.Sprintf(`"%d"`, a.version+1)
		for _, tag := range []string{
			`"1"`, next, `"1", ` + next, `"2147483647"`, `W/"` + now + `"`, `"0` + now + `"`, `"+` + now + `"`, `"-1"`, `"0"`, `"99999999999"`, `"x"`, "\"\xff\"",
			`"` + strings.Repeat(now, 8<<10) + `"`,
		} {
			what := fmt.Sprintf("%s of version %.40s", x, tag)
			got := a.send(x.Token(), a.goodAt(o, ids).with("If-Match", tag))
			if code := a.requireRefusal(what, got, http.StatusPreconditionFailed); code != "stale" {
				t.Errorf("%s is refused as %s", what, code)
			}
			var stale struct{ Current client.Note }
			if err := json.Unmarshal([]byte(got.text), &stale); err != nil || stale.Current.ID != ids["id"] || stale.Current.Version != a.version {
				t.Errorf("%s is shown %+v, %v", what, stale.Current, err)
			}
		}
	}
	a.requireUnharmed()
}

// TestEveryChangeThatComesManyTimesAtOnceIsMadeOnce sends each changing operation six times at the
// same moment.
func TestEveryChangeThatComesManyTimesAtOnceIsMadeOnce(t *testing.T) {
	t.Parallel()
	a := attack(t)
	heard := a.heardBefore(a.watch(a.ann, ""))
	// Creating the target sends these events too, and so does giving a group its role in it.
	allowed := map[string]int{"note.v1.NoteShared": 2, "note.v1.NoteChanged": 2, "note.v1.ThreadChanged": 2, "note.v1.NoteGroupsChanged": 3}
	allowed["note.v1.TasksChanged"] = 2
	seen := 0
	for _, x := range a.someAttempts() {
		o := x.operation
		if o.by != "accessToken" || o.method == http.MethodGet || o.takes("Idempotency-Key") || o.id == "checkMail" { // which changes nothing
			continue
		}
		if o.id == "handOverWorkspace" || o.path == "/api/v1/me/email" { // TestTheOwnerHandsTheWorkspaceOver has the first; the others need mail
			continue
		}
		seen++
		by, ids := a.target(x, fmt.Sprintf("person-%d", seen))
		done := 0
		for _, got := range a.atOnce(6, by, func() letter { return a.goodAt(o, ids) }) {
			if got.status < 300 {
				done++
				continue
			}
			a.requireRefusal(x.String()+" at once", got, http.StatusForbidden, http.StatusNotFound, http.StatusConflict, http.StatusPreconditionFailed)
		}
		if done == 0 || done > 1 && (o.takes("If-Match") || o.id == "updateMe") {
			t.Errorf("%s was done %d times", x, done)
		}
		last, err := a.ann.Create(a.ctx(), "Last", o.id)
		a.must(err)
		told := map[string]int{}
		for _, f := range heard(last.ID) {
			if fact, err := f.Fact(); err == nil && fact.NoteID == ids["id"] {
				told[f.Event]++
			}
		}
		for event, times := range told {
			if times > max(1, allowed[event]) {
				t.Errorf("%s six times at once: %s was told %d times", x, event, times)
			}
		}
	}
	if seen < 15 {
		t.Errorf("only %d operations change something", seen)
	}
}

// target creates a separate object for x to change, and returns the person who changes it.
func (a *attacked) target(x attempt, name string) (by *client.Client, ids map[string]string) {
	a.t.Helper()
	needs := func(parameter string) bool { return strings.Contains(x.path, "{"+parameter+"}") }
	ids = map[string]string{}
	switch {
	case x.id == "restoreNote": // it expects the version after the deletion
		n, err := a.ann.Create(a.ctx(), name, "first")
		a.must(err)
		ids["id"] = n.ID
		a.do(a.ann, http.MethodDelete, "/api/v1/notes/"+n.ID, nil)
	case x.id == "keepBothSentences":
		n, err := a.ann.Create(a.ctx(), name, "Price: 120")
		a.must(err)
		var merged struct{ Conflicts []struct{ ThreadID string } }
		edits := []args{{"key": "late", "change": []any{7, []any{3, "150"}}}}
		late := args{"version": 1, "base": "Price: 100", "edits": edits}
		_, err = a.ann.Do(a.ctx(), http.MethodPost, noteAt(n.ID, "/changes/merge"), nil, late, &merged)
		a.must(err)
		ids["id"], ids["threadId"] = n.ID, merged.Conflicts[0].ThreadID
	case x.id == "updateTask":
		n, err := a.ann.Create(a.ctx(), name, "- [ ] Call")
		a.must(err)
		ids["id"] = n.ID
		a.bodies[x.id] = a.bodies[x.id].set("ref", a.firstTask(a.ann, n.ID).Ref)
	case x.ofNote():
		ids, _ = a.furnishedNote(a.ann, name)
	}
	if strings.HasSuffix(x.path, "/restricted") {
		parent := a.do(a.ann, http.MethodPost, "/api/v1/notes", map[string]any{})
		a.tell(a.ann, http.MethodPost, noteAt(ids["id"], "/move"), map[string]any{"parentId": parent})
	}
	if x.how == byGroup && !x.discreet() {
		a.shareWithGroup(a.ann, ids["id"], a.editors, "editor")
	}
	if x.how == asGuest {
		a.must(a.ann.Share(a.ctx(), ids["id"], a.gwen.User().ID, "editor"))
	}
	switch {
	case x.id == "declineAccess":
		ids["userId"] = a.asks(name, ids["id"]).User().ID
	case needs("userId"):
		ids["userId"] = a.signUp(name).User().ID
	case needs("groupId"):
		ids["groupId"] = a.group(a.ann, name, a.ann)
	case needs("invitationId"):
		ids["invitationId"] = a.invite(a.ann, name+"@invited.example").ID
	case needs("sessionId"):
		ids["sessionId"] = a.elsewhere()
	case needs("webhookId"):
		owner := a.signUp(name) // ann has no room for more
		if x.how == byProvider {
			owner = a.throughProvider(owner, password)
		}
		ids["webhookId"], ids["deliveryId"] = a.webhook(owner)
		return owner, ids
	case x.id == "endSite":
		ids["name"] = a.site(a.ann, name)
	case needs("tokenId"):
		ids["tokenId"] = a.apiToken(a.ann, "read").ID
	}
	switch x.id {
	case "createGroup", "updateGroup": // each name exists once
		a.bodies[x.id] = a.bodies[x.id].set("name", "Group of "+name)
	case "setAdmission": // with domains, the people of later operations could not sign up
		a.bodies[x.id] = a.bodies[x.id].set("emailDomains", []string{})
	case "setPendingShare", "deletePendingShare":
		a.tell(a.ann, http.MethodPut, noteAt(ids["id"], "/invitations/", ids["invitationId"]), args{"role": "editor"})
	case "unshareNote":
		a.must(a.ann.Share(a.ctx(), ids["id"], ids["userId"], "editor"))
	case "unshareWithGroup":
		a.shareWithGroup(a.ann, ids["id"], ids["groupId"], "viewer")
	case "handOverSealedNotes":
		a.tell(a.ann, http.MethodDelete, "/api/v1/users/"+ids["userId"]+"?successor="+a.gus.User().ID, nil)
	case "reactivateUser":
		a.tell(a.ann, http.MethodPost, "/api/v1/users/"+ids["userId"]+"/deactivate", nil)
	case "offerFactor", "addFactor", "removeFactor", "renewRecoveryCodes":
		return a.factorTarget(x, name)
	case "updateMe", "endOtherSessions", "requestAccess": // the first two would end ann's other ways in
		for _, w := range a.waysOf(a.signUp(name), password, "write") {
			if w.how == x.how {
				return w.Client, ids
			}
		}
	}
	return x.Client, ids
}

// TestAHundredSignUpsOfOneAddressAreOne registers one address in two spellings through the public
// port.
func TestAHundredSignUpsOfOneAddressAreOne(t *testing.T) {
	t.Parallel()
	a := attack(t)
	signUp := func(i int) letter {
		email := []string{`"eve@example.com"`, `"EVE@Example.com"`}[i%2]
		body := a.bodies["register"].with("email", email)
		return letter{method: http.MethodPost, path: "/api/v1/auth/register"}.inHand(body)
	}
	var all []sent
	for i := range 100 {
		all = append(all, sent{"", signUp(i)})
	}
	var in []string
	for i, got := range a.together(all...) {
		// On a slow machine, the last in the queue for hashing a password run out of time, and try again.
		if got.status == http.StatusGatewayTimeout {
			got = a.send("", signUp(i))
		}
		var made struct{ AccessToken string }
		if got.status == http.StatusCreated {
			a.must(json.Unmarshal([]byte(got.text), &made))
			in = append(in, made.AccessToken)
			continue
		}
		a.requireRefusal("sign-up", got, http.StatusConflict, http.StatusTooManyRequests)
		if got.header.Get("Set-Cookie") != "" {
			t.Errorf("who was refused got a session: %v", got.header)
		}
	}
	if len(in) != 1 {
		t.Fatalf("%d sign-ups won", len(in))
	}
	if got := a.send(in[0], letter{method: http.MethodGet, path: "/api/v1/users?email=eve@example.com"}); strings.Count(got.text, "eve@example.com") != 1 {
		t.Errorf("who is in sees %d %s", got.status, got.text)
	}
}
