package oauth

import (
	"context"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/zitadel/oidc/v3/pkg/oidc"
	"github.com/zitadel/oidc/v3/pkg/op"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/person"
)

// maxRequest is the length of the longest query, in bytes.
const maxRequest = 8000

var challengeForm = regexp.MustCompile(`^[A-Za-z0-9_-]{43}$`)

// Request is an app's valid request for access.
type Request struct {
	// Name is what the app calls itself. Publisher is the host of its document; empty for one that has registered.
	Name, Publisher string
	// Accesses are those that the person can choose from, the lowest first.
	Accesses []apitoken.Access
	App      apitoken.App

	issuer Issuer
	state  string
}

// Read checks the query with which an app has sent the actor's browser to the authorization endpoint.
func (s Server) Read(ctx context.Context, by person.Actor, at Issuer, query string) (Request, error) {
	q, err := parseRequest(at, query)
	if err != nil {
		return Request{}, err
	}
	if err := s.Apps.Allowed(ctx, by.Workspace); err != nil {
		return Request{}, err
	}
	m, publisher, err := s.client(ctx, q.Get("client_id"))
	if err != nil {
		return Request{}, err
	}
	to := q.Get("redirect_uri")
	if destination(to) == "" || op.ValidateAuthReqRedirectURI(native{redirects: m.Redirects}, to, oidc.ResponseTypeCode) != nil {
		return Request{}, errRequest("Its redirect_uri is not one that it has registered.")
	}
	r := Request{
		Name: "App", Publisher: publisher, Accesses: accessesFor(q.Get("scope")), issuer: at, state: q.Get("state"),
		App: apitoken.App{ClientID: q.Get("client_id"), Host: destination(to), RedirectURI: to, Challenge: q.Get("code_challenge")},
	}
	if name, err := person.ParseName(m.Name); err == nil {
		r.Name = string(name)
	}
	return r, nil
}

func parseRequest(at Issuer, query string) (url.Values, error) {
	q, err := url.ParseQuery(query)
	switch {
	case err != nil || len(query) > maxRequest || !plain(q):
		return nil, errRequest("Its parameters cannot be read, or one is given twice.")
	case q.Get("response_type") != string(oidc.ResponseTypeCode):
		return nil, errRequest("Its response_type must be code.")
	case q.Get("code_challenge_method") != string(oidc.CodeChallengeMethodS256) || !challengeForm.MatchString(q.Get("code_challenge")):
		return nil, errRequest("It must send a code_challenge with the method S256.")
	case !at.grants(q["resource"]):
		return nil, errRequest("Its resource must be " + at.resource() + ".")
	}
	return q, nil
}

// plain reports whether all parameters are text, and none but resource is given twice.
func plain(q url.Values) bool {
	for name, values := range q {
		if len(values) > 1 && name != "resource" || !utf8.ValidString(values[0]) || strings.ContainsRune(values[0], 0) {
			return false
		}
	}
	return true
}

// accessesFor returns the kinds up to the highest that scope names. If it names none, it returns all.
func accessesFor(scope string) []apitoken.Access {
	all := apitoken.Accesses()
	for i, one := range slices.Backward(all) {
		if slices.Contains(strings.Fields(scope), string(one)) {
			return all[:i+1]
		}
	}
	return all
}

// Grant connects the app, and returns where to send the browser.
func (s Server) Grant(ctx context.Context, by person.Actor, r Request, access apitoken.Access, below string) (string, error) {
	if !slices.Contains(r.Accesses, access) {
		return "", errs.Invalid("invalid-scope", "The app has not asked for this access.").WithField("access")
	}
	code, err := s.Apps.Connect(ctx, by, r.Name, r.App, access, below)
	if err != nil {
		return "", err
	}
	return r.answer(op.CodeResponseType{Code: code, State: r.state})
}

// Refusal returns where to send the browser if the person says no.
func (r Request) Refusal() (string, error) {
	refusal := oidc.ErrAccessDenied()
	refusal.State = r.state
	return r.answer(refusal)
}

func (r Request) answer(parameters any) (string, error) {
	return op.AuthResponseURLWithIssuer(r.App.RedirectURI, oidc.ResponseTypeCode, oidc.ResponseModeQuery, parameters, oidc.NewEncoder(), string(r.issuer))
}

func errRequest(why string) *errs.Error {
	return errs.Invalid("invalid-app-request", "The app's request is not valid. %s", why).WithField("request")
}
