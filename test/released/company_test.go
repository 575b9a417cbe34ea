package released

import (
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	"golang.org/x/oauth2"

	"noteworks.dev/test/client"
)

// The data of the releases from b2677758 on also has these values. Add to them, and change none.
const (
	adamEmail = "adam@example.org" // an administrator
	gwenEmail = "gwen@example.org" // a guest, who comments in the guide
	leaEmail  = "lea@example.org"  // has left; Adam is her successor
	finnEmail = "finn@example.org" // has a second factor
	samEmail  = "sam@example.org"  // comes from SCIM

	spaceID      = "0190aaaa-0000-7000-8000-000000000031" // the owner's; Adam edits it
	guideID      = "0190aaaa-0000-7000-8000-000000000032" // below the space
	restrictedID = "0190aaaa-0000-7000-8000-000000000033" // below the space
	diaryID      = "0190aaaa-0000-7000-8000-000000000034" // Lea's, sealed
	minutesID    = "0190aaaa-0000-7000-8000-000000000035" // Lea's, shared with Bob
	suggestionID = "0190aaaa-0000-7000-8000-000000000041" // Gwen's, in the guide

	guide = notes + guideID

	appRedirect = "http://127.0.0.1/back"
	// receiver is the address in the webhook, so it cannot be a free port.
	receiver = "127.0.0.1:18573"
)

// company are the credentials that liveAsACompany creates.
type company struct {
	FactorSecret  string `json:"factorSecret"`
	RecoveryCode  string `json:"recoveryCode"`
	Narrowed      string `json:"narrowed"` // Adam's; it only suggests, in the guide
	AppID         string `json:"appId"`
	AppRefresh    string `json:"appRefresh"`
	SCIM          string `json:"scim"`
	WebhookSecret string `json:"webhookSecret"`
	LeaID         string `json:"leaId"`
}

// liveAsACompany adds a tree, more kinds of people, and the credentials of other programs.
func liveAsACompany(owner, bob person, k *keys) {
	t := owner.t
	t.Helper()
	c := &company{}
	k.Company, k.Passwords[adamEmail], k.Passwords[gwenEmail] = c, password, password
	adam, lea, finn := owner.meets(adamEmail, "Adam"), owner.meets(leaEmail, "Lea"), owner.meets(finnEmail, "Finn")
	owner.sends(http.MethodPatch, "/api/v1/users/"+adam.User().ID, fields{"admin": true})

	owner.makes("/api/v1/notes", fields{"id": spaceID, "title": "Office", "body": "All about it"})
	owner.makes("/api/v1/notes", fields{"id": guideID, "parentId": spaceID, "title": "Guide", "body": "Doors open at nine."})
	owner.makes("/api/v1/notes", fields{"id": restrictedID, "parentId": spaceID, "title": "Alarm", "body": "The code is 1234"})
	owner.sends(http.MethodPut, notes+restrictedID+"/restricted", nil)
	owner.sends(http.MethodPut, notes+spaceID+"/shares/"+adam.User().ID, fields{"role": "editor"})

	gwen := person{client.New(owner.Base(), nil), t}
	invitation := owner.makes("/api/v1/invitations", fields{"email": gwenEmail, "guest": true, "guestDays": 30, "share": fields{"noteId": guideID, "role": "commenter"}})
	must(t, gwen.Join(t.Context(), invitation.Code, gwenEmail, "Gwen", password))
	gwen.hasRole(guideID, "commenter")
	gwen.makes(guide+"/threads", fields{"id": suggestionID, "body": "Earlier?", "anchor": gwen.anchor(guide, "nine"), "replacement": "eight"})

	lea.makes("/api/v1/notes", fields{"id": diaryID, "title": "Diary", "body": "Only mine"})
	lea.makes("/api/v1/notes", fields{"id": minutesID, "title": "Minutes", "body": "We met."})
	lea.sends(http.MethodPut, notes+minutesID+"/shares/"+bob.User().ID, fields{"role": "viewer"})
	c.LeaID = lea.User().ID
	owner.sends(http.MethodDelete, "/api/v1/users/"+c.LeaID+"?successor="+adam.User().ID, nil)
	adam.hasRole(minutesID, "owner")

	var factor struct {
		Secret        string
		RecoveryCodes []string
	}
	finn.ask(http.MethodPost, "/api/v1/me/factors/offer", fields{"currentPassword": password}, &factor)
	finn.ask(http.MethodPost, "/api/v1/me/factors", fields{"name": "Phone", "factorCode": codeAt(t, factor.Secret, time.Now())}, &factor)
	c.FactorSecret, c.RecoveryCode = factor.Secret, factor.RecoveryCodes[0]

	c.Narrowed = adam.makes("/api/v1/me/tokens", fields{"name": "Proofreader", "scope": "write", "expiresInDays": 30, "below": guideID, "onlySuggest": true, "noSharing": true}).Token
	c.AppID, c.AppRefresh = adam.connectsApp()
	c.SCIM = owner.makes("/api/v1/scim-token", nil).Token
	person{client.New(owner.Base(), nil).WithToken(c.SCIM), t}.makes("/scim/v2/Users", fields{"userName": samEmail, "displayName": "Sam", "externalId": "sam-1"})
	var webhook struct{ Secret string }
	adam.ask(http.MethodPost, "/api/v1/webhooks", fields{"url": "http://" + receiver + "/hook?key=k", "format": "json", "events": []string{"note.commented"}, "noteId": spaceID}, &webhook)
	c.WebhookSecret = webhook.Secret
}

func codeAt(t *testing.T, secret string, at time.Time) string {
	t.Helper()
	code, err := totp.GenerateCode(secret, at)
	must(t, err)
	return code
}

func appAt(site, id string) *oauth2.Config {
	return &oauth2.Config{ClientID: id, RedirectURL: appRedirect, Endpoint: oauth2.Endpoint{TokenURL: site + "/oauth/token", AuthStyle: oauth2.AuthStyleInParams}}
}

func (p person) connectsApp() (id, refresh string) {
	p.t.Helper()
	var registered struct {
		ID string `json:"client_id"`
	}
	person{client.New(p.Base(), nil), p.t}.ask(http.MethodPost, "/oauth/register", fields{"client_name": "Helper", "redirect_uris": []string{appRedirect}}, &registered)
	app, verifier := appAt(p.Base(), registered.ID), oauth2.GenerateVerifier()
	request := app.AuthCodeURL("state", oauth2.S256ChallengeOption(verifier))[len("?"):]
	back, err := url.Parse(p.makes("/api/v1/me/apps", fields{"request": request, "access": "read"}).URL)
	must(p.t, err)
	token, err := app.Exchange(p.t.Context(), back.Query().Get("code"), oauth2.VerifierOption(verifier))
	must(p.t, err)
	return registered.ID, token.RefreshToken
}

// goOnAsACompany requires that what liveAsACompany has left, and an archive carries, still holds.
func goOnAsACompany(t *testing.T, site string, k keys) {
	t.Helper()
	people, c := signIn(t, site, k), k.Company
	owner, adam, gwen, visitor := person{people[ownerEmail], t}, person{people[adamEmail], t}, person{people[gwenEmail], t}, person{client.New(site, nil), t}
	adam.sends(http.MethodGet, "/api/v1/invitations", nil)
	requireRefusal(adam, http.MethodGet, notes+restrictedID, nil, http.StatusNotFound)
	requireRefusal(gwen, http.MethodGet, handbook, nil, http.StatusNotFound)

	narrowed := person{client.New(site, nil).WithToken(c.Narrowed), t}
	narrowed.makes(guide+"/threads", fields{"body": "Shorter", "anchor": narrowed.anchor(guide, "Doors"), "replacement": "We"})
	requireRefusal(narrowed, http.MethodGet, notes+spaceID, nil, http.StatusNotFound)
	requireRefusal(narrowed, http.MethodPost, guide+"/threads/"+suggestionID+"/accept", nil, http.StatusForbidden)
	adam.sends(http.MethodPost, guide+"/threads/"+suggestionID+"/accept", nil)
	if got := gwen.reads(guide).Body; got != "Doors open at eight." {
		t.Errorf("after the suggestion, the text is %q", got)
	}

	if visitor.Login(t.Context(), leaEmail, password) == nil || visitor.Login(t.Context(), finnEmail, password) == nil {
		t.Error("a leaver signs in, or a password replaces the second factor")
	}
	visitor.makes("/api/v1/auth/login", fields{"email": finnEmail, "password": password, "factorCode": c.RecoveryCode})
	requireRefusal(adam, http.MethodGet, notes+diaryID, nil, http.StatusNotFound)
	owner.sends(http.MethodPost, "/api/v1/users/"+c.LeaID+"/hand-over", fields{"userId": adam.User().ID})
	adam.hasRole(diaryID, "owner")
}

// goOnWithOtherPrograms requires the credentials that are in a data folder, and in no archive. now is the
// stack's time.
func goOnWithOtherPrograms(t *testing.T, site string, k keys, now time.Time) {
	t.Helper()
	c := k.Company
	person{client.New(site, nil), t}.makes("/api/v1/auth/login", fields{"email": finnEmail, "password": password, "factorCode": codeAt(t, c.FactorSecret, now.Add(30*time.Second))})
	if _, err := appAt(site, c.AppID).TokenSource(t.Context(), &oauth2.Token{RefreshToken: c.AppRefresh}).Token(); err != nil {
		t.Errorf("the connected app gets no token: %v", err)
	}
	var found struct{ Resources []struct{ UserName string } }
	person{client.New(site, nil).WithToken(c.SCIM), t}.ask(http.MethodGet, "/scim/v2/Users?filter="+url.QueryEscape(`externalId eq "sam-1"`), nil, &found)
	if !slices.Equal(found.Resources, []struct{ UserName string }{{samEmail}}) {
		t.Errorf("SCIM finds %+v", found)
	}

	delivered := receive(t, c.WebhookSecret)
	person{signIn(t, site, k)[gwenEmail], t}.makes(guide+"/threads", fields{"body": "Thank you."})
	select {
	case got := <-delivered:
		if got != "/hook?key=k note.commented" {
			t.Errorf("the webhook delivers %q", got)
		}
	case <-time.After(timeout):
		t.Error("the webhook delivers nothing that has its signature")
	}
}

// receiverInUse makes the tests of several releases take turns at the address receiver.
var receiverInUse sync.Mutex //nolint:gochecknoglobals // the port belongs to the machine

// receive returns the target and type of the first delivery that is signed with secret.
func receive(t *testing.T, secret string) <-chan string {
	t.Helper()
	verifier, err := standardwebhooks.NewWebhook(secret)
	must(t, err)
	delivered := make(chan string, 1)
	server := &httptest.Server{Config: &http.Server{ReadHeaderTimeout: timeout, Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var delivery struct{ Type string }
		body, _ := io.ReadAll(r.Body)
		if verifier.VerifyIgnoringTimestamp(body, r.Header) == nil && json.Unmarshal(body, &delivery) == nil && len(delivered) == 0 {
			delivered <- r.RequestURI + " " + delivery.Type
		}
	})}}
	receiverInUse.Lock()
	t.Cleanup(receiverInUse.Unlock)
	server.Listener, err = net.Listen("tcp", receiver)
	must(t, err)
	server.Start()
	t.Cleanup(server.Close)
	return delivered
}
