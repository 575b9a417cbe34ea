package oidctest

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
)

// Profile makes the provider answer as the documentation of a product says, where that differs from the standard or
// chooses among what it allows. The zero Profile has the address only in the user info, and groups only in the ID token.
type Profile struct {
	// Scopes are those that it lists besides openid, email and profile. Refused are those that this client may not use.
	Scopes, Refused []string
	// Says is added to its document. "/" at the beginning of a value stands for the issuer.
	Says map[string]string
	// IDToken and UserInfo name the claims that each has, of "email", "email_verified" and "groups".
	IDToken, UserInfo []string
	// GroupsScope means that groups are sent only for the scope of that name.
	GroupsScope bool
	// MaxGroups is the number above which it sends a reference instead; 0 for any.
	MaxGroups int
	// Verified replaces what the account says, if it is set.
	Verified any
	// Refreshes reports whether an authorization request gets a refresh token.
	Refreshes func(request url.Values) bool
	// Revoked is its error for a refresh token that no longer works, if that is not invalid_grant.
	Revoked string
}

// Profiles returns those of well-known products, by name.
func Profiles() map[string]Profile {
	all, offline := []string{"email", "email_verified", "groups"}, []string{"offline_access"}
	forScope := func(request url.Values) bool { return hasScope(request, "offline_access") }
	return map[string]Profile{
		"Okta": {Scopes: []string{"offline_access", "groups"}, IDToken: all[:1], UserInfo: all, GroupsScope: true, Refreshes: forScope},
		// with the mapping of offline_access added to the provider
		"Authentik": {Scopes: offline, IDToken: all, UserInfo: all, Verified: false, Refreshes: forScope},
		// with a mapper of groups. The realm has a scope groups for other clients, and offline_access takes a role.
		"Keycloak": {
			Scopes: []string{"offline_access", "groups"}, Refused: []string{"offline_access", "groups"}, IDToken: all, UserInfo: all,
			Says: map[string]string{"authorization_endpoint": keycloakPath}, Refreshes: func(url.Values) bool { return true },
		},
		"Dex":   {Scopes: []string{"offline_access", "groups"}, IDToken: all, UserInfo: all, GroupsScope: true, Refreshes: forScope, Revoked: "invalid_request"},
		"Entra": {Scopes: offline, IDToken: []string{"email", "groups"}, UserInfo: all[:1], MaxGroups: 200, Refreshes: forScope},
		"Google": {
			Scopes: []string{}, Refused: []string{"offline_access", "groups"}, IDToken: all[:2], UserInfo: all[:2],
			Says: map[string]string{"revocation_endpoint": "https://oauth2.googleapis.com/revoke"},
			Refreshes: func(request url.Values) bool {
				return request.Get("access_type") == "offline" && request.Get("prompt") == "consent"
			},
		},
		// section 11 of OpenID Connect Core
		"Strict": {
			Scopes: offline, UserInfo: all, IDToken: []string{},
			Refreshes: func(request url.Values) bool { return forScope(request) && request.Get("prompt") == "consent" },
		},
	}
}

const keycloakPath = "/protocol/openid-connect/auth"

func hasScope(request url.Values, scope string) bool {
	return slices.Contains(strings.Fields(request.Get("scope")), scope)
}

// profiled changes what the library's provider gets and answers.
func (p *Provider) profiled(product http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var profile Profile
		p.Set(func() { profile = p.Profile })
		switch r.URL.Path {
		case "/authorize", keycloakPath:
			p.authorize(w, r, profile, product)
		case "/.well-known/openid-configuration":
			rewritten(w, r, product, func(document map[string]any) {
				if profile.Scopes != nil {
					document["scopes_supported"] = append([]string{"openid", "email", "profile"}, profile.Scopes...)
				}
				for name, value := range profile.Says {
					if document[name] = value; value[0] == '/' {
						document[name] = p.URL + value
					}
				}
			})
		case "/oauth/token":
			rewritten(w, r, product, func(answer map[string]any) {
				if answer["error"] == "invalid_grant" && profile.Revoked != "" {
					answer["error"] = profile.Revoked
				}
			})
		default:
			product.ServeHTTP(w, r)
		}
	}
}

func (p *Provider) authorize(w http.ResponseWriter, r *http.Request, profile Profile, product http.Handler) {
	request := r.URL.Query()
	p.Set(func() { p.Request = maps.Clone(request) })
	if at := slices.IndexFunc(profile.Refused, func(scope string) bool { return hasScope(request, scope) }); at >= 0 {
		refusal := url.Values{"error": {"invalid_scope"}, "error_description": {"Invalid scopes: " + profile.Refused[at]}, "state": request["state"]}
		http.Redirect(w, r, request.Get("redirect_uri")+"?"+refusal.Encode(), http.StatusFound) //nolint:gosec // a server that lives for one test
		return
	}
	if profile.Refreshes != nil {
		request.Set("scope", map[bool]string{false: "openid email profile", true: "openid email profile offline_access"}[profile.Refreshes(request)])
	}
	r.URL.Path, r.URL.RawQuery = "/authorize", request.Encode()
	product.ServeHTTP(w, r)
}

func rewritten(w http.ResponseWriter, r *http.Request, product http.Handler, change func(map[string]any)) {
	recorded := httptest.NewRecorder()
	product.ServeHTTP(recorded, r)
	var answer map[string]any
	if err := json.NewDecoder(bytes.NewReader(recorded.Body.Bytes())).Decode(&answer); err == nil {
		change(answer)
	}
	maps.Copy(w.Header(), recorded.Header())
	w.WriteHeader(recorded.Code)
	_ = json.NewEncoder(w).Encode(answer) // the client may have left
}

// claims returns those of the account that are named. The caller has the lock.
func (p *Provider) claims(names []string) map[string]any {
	a, all := p.Account, map[string]any{"name": p.Account.Name}
	if p.Profile.Verified != nil {
		a.Verified = p.Profile.Verified
	}
	if a.HostedDomain != "" {
		all["hd"] = a.HostedDomain
	}
	if slices.Contains(names, "email") {
		all["email"] = a.Email
	}
	if slices.Contains(names, "email_verified") && a.Verified != nil {
		all["email_verified"] = a.Verified
	}
	switch {
	case !slices.Contains(names, "groups") || a.Groups == nil || p.Profile.GroupsScope && !hasScope(p.Request, "groups"):
	case p.Profile.MaxGroups > 0 && len(a.Groups) > p.Profile.MaxGroups:
		all["_claim_names"] = map[string]string{"groups": "src1"}
		all["_claim_sources"] = map[string]any{"src1": map[string]string{"endpoint": "https://graph.example.org/getMemberObjects"}}
	default:
		all["groups"] = a.Groups
	}
	return all
}
