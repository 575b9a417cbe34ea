// Package oauth is the authorization server for /mcp: OAuth 2.1 for public clients, as the Model Context
// Protocol demands it. What it grants is a narrowed API token; package apitoken has those rules.
//
// It guarantees:
//   - An unauthenticated request stores nothing and fetches nothing. A registration is its client id, and a client's
//     document is fetched only for a person who is signed in.
//   - The browser goes to an app's address only after the person has seen it and answered. So a faulty request is
//     shown on the page, and not redirected.
//   - A redirect address is https, the scheme of an app, or http on the loopback interface at any port.
//   - Pages of any site can read the metadata, register, get tokens, and open the consent page in a pop-up.
//
// zitadel/oidc matches redirect addresses, checks PKCE, and writes answers and errors. Its own router is not
// used: that demands a scope, redirects errors unasked, and writes to the process's global log.
package oauth

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/zitadel/oidc/v3/pkg/oidc"

	"noteworks.dev/services/user/internal/apitoken"
)

// Server answers for all workspaces.
type Server struct {
	Apps apitoken.Apps
	// Documents fetches the metadata documents of clients; nil if the installation does not.
	Documents *http.Client
}

// Issuer is the address of a workspace, without a slash at its end.
type Issuer string

func (i Issuer) resource() string { return string(i) + "/mcp" }

// grants reports whether a request is for this workspace's /mcp. Earlier clients name no resource,
// and some name the workspace's address.
func (i Issuer) grants(resources []string) bool {
	for _, r := range resources {
		if r = strings.TrimSuffix(r, "/"); !strings.EqualFold(r, i.resource()) && !strings.EqualFold(r, string(i)) {
			return false
		}
	}
	return true
}

// ResourceMetadata answers with the document of RFC 9728.
func ResourceMetadata(w http.ResponseWriter, at Issuer) {
	write(w, http.StatusOK, map[string]any{
		"resource": at.resource(), "resource_name": "Noteworks", "authorization_servers": []Issuer{at},
		"scopes_supported": apitoken.Accesses(), "bearer_methods_supported": []string{"header"},
	})
}

// Metadata answers with the document of RFC 8414. Below a path, clients find it only by the name of OpenID
// Connect, and then demand its fields. No ID token is ever issued.
func (s Server) Metadata(w http.ResponseWriter, at Issuer, asOpenID bool) {
	document := map[string]any{
		"issuer": at, "authorization_endpoint": at + "/connect", "token_endpoint": at + "/oauth/token", "registration_endpoint": at + "/oauth/register",
		"scopes_supported": apitoken.Accesses(), "response_types_supported": responseTypes(), "response_modes_supported": []oidc.ResponseMode{oidc.ResponseModeQuery},
		"grant_types_supported": grantTypes(), "token_endpoint_auth_methods_supported": authMethods(),
		"code_challenge_methods_supported":               []oidc.CodeChallengeMethod{oidc.CodeChallengeMethodS256},
		"authorization_response_iss_parameter_supported": true, "client_id_metadata_document_supported": s.Documents != nil,
	}
	if asOpenID {
		document["jwks_uri"], document["subject_types_supported"], document["id_token_signing_alg_values_supported"] = at+"/oauth/keys", []string{"public"}, []string{"RS256"}
	}
	write(w, http.StatusOK, document)
}

// Keys answers with no keys, because nothing is signed for clients.
func Keys(w http.ResponseWriter) { write(w, http.StatusOK, map[string][]any{"keys": {}}) }

func authMethods() []oidc.AuthMethod {
	return []oidc.AuthMethod{oidc.AuthMethodNone, oidc.AuthMethodBasic, oidc.AuthMethodPost}
}

func responseTypes() []oidc.ResponseType { return []oidc.ResponseType{oidc.ResponseTypeCode} }

func grantTypes() []oidc.GrantType {
	return []oidc.GrantType{oidc.GrantTypeCode, oidc.GrantTypeRefreshToken}
}

func write(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // a disconnected client is not our failure
}
