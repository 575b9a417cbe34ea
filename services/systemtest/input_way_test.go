package systemtest

import (
	"net/http"
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/internal/testing/oidctest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// The ways in. A public link is another one; its operations have its secret in their bodies.
const (
	byPassword = "by password"
	byToken    = "by API token"
	byProvider = "by the identity provider"
	byGroup    = "by a group's role"
	asAdmin    = "as an administrator"
	asGuest    = "as a guest"
)

// way is somebody who has come in, and how.
type way struct {
	how string
	*client.Client
}

// waysOf returns the ways in of somebody who has signed in with this password. scope is that of
// the API token: the highest that they can have.
func (a *attacked) waysOf(c *client.Client, password, scope string) []way {
	a.t.Helper()
	return []way{{byPassword, c}, {byToken, c.WithToken(a.apiToken(c, scope).Token)}, {byProvider, a.throughProvider(c, password)}}
}

// editorsWays returns the ways in of the two members who may edit ann's note.
func (a *attacked) editorsWays() []way {
	a.t.Helper()
	return append(a.waysOf(a.bob, password, "write"), way{byGroup, a.gus})
}

// throughProvider links c's account to one at the identity provider, and signs in there.
func (a *attacked) throughProvider(c *client.Client, password string) *client.Client {
	a.t.Helper()
	a.signIn.Lock()
	defer a.signIn.Unlock()
	a.provider.Set(func() {
		a.provider.Account = oidctest.Account{Subject: c.User().ID, Email: c.User().Email, Verified: true}
	})
	a.must(a.visitProvider(c.Base()).Login(a.ctx(), c.User().Email, password))
	linked := a.visitProvider(c.Base())
	a.must(linked.Refresh(a.ctx()))
	return linked
}

// visitProvider returns a new browser that has followed all redirects of a sign-in at the identity provider.
func (w *world) visitProvider(base string) *client.Client {
	w.t.Helper()
	browser, asPage := client.New(base, nil), http.Header{"Accept": {"text/html"}}
	_, err := browser.Do(w.ctx(), http.MethodGet, "/api/v1/auth/oidc/start", asPage, nil, nil)
	w.must(err)
	return browser
}

// ofNote reports whether a role in a note decides about the operation.
func (o operation) ofNote() bool {
	return strings.HasPrefix(o.path, "/api/v1/notes/{id}") || strings.HasPrefix(o.path, "/api/v1/files/")
}

// opensNotes reports whether the operation can give somebody the private notes of others.
func (o operation) opensNotes() bool {
	return slices.Contains([]string{"allowPasswordReset", "handOverSealedNotes", "handOverWorkspace"}, o.id) || o.path == "/api/v1/scim-token"
}

// reaches reports whether a valid request for the operation is allowed this way.
func (w way) reaches(o operation) bool {
	switch {
	case o.by != "accessToken": // the same for all
		return w.how == byPassword
	case w.how == byToken: // it cannot manage credentials, appoint administrators, or verify notes
		return o.id == "getMe" || o.path != "/api/v1/me" && !strings.HasPrefix(o.path, "/api/v1/me/") && !strings.HasPrefix(o.path, "/api/v1/webhooks") && !o.opensNotes() &&
			o.id != "updateUser" && !strings.HasSuffix(o.path, "/verification")
	case w.how == byGroup: // an editor, who is neither the note's owner nor the comment's author
		return o.ofNote() && !slices.Contains([]string{"deleteNote", "restoreNote", "moveNote", "setOwner", "updateComment", "deleteComment", "deleteThread"}, o.id)
	case w.how == asGuest: // such an editor, who cannot share
		sharing := regexp.MustCompile(`/(shares|groups|links|restricted|draft|access-requests|invitations)`)
		shares := o.method != http.MethodGet && sharing.MatchString(o.path) || o.id == "listAccessRequests"
		return o.id == "listUsers" || way{how: byGroup}.reaches(o) && !shares
	case w.how == asAdmin:
		return regexp.MustCompile(`^/api/v1/(users|groups|invitations|join-links|admission|second-factor|connected-apps|audit|checks)`).MatchString(o.path) && !o.opensNotes() && o.id != "updateUser"
	}
	return true
}

// attempt is an operation, called in one way.
type attempt struct {
	operation
	way
}

func (x attempt) String() string { return x.id + " " + x.how }

// attempts returns each operation in each way that reaches it.
func (a *attacked) attempts() (all []attempt) {
	for _, w := range a.ways {
		for _, o := range a.operations {
			if w.reaches(o) {
				all = append(all, attempt{o, w})
			}
		}
	}
	return all
}

// someAttempts is attempts for exhaustive tests: `make check` gets a sample.
func (a *attacked) someAttempts() []attempt {
	a.t.Helper()
	return testenv.Sample(a.t, a.attempts(), 13)
}
