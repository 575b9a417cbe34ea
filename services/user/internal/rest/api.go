// Package rest implements the user service's public HTTP API, services/api/openapi/user.yaml.
//
// The actor comes only from the verified access token and a session that has not ended, and the
// workspace from the same token; only the anonymous routes use the Host header. Errors are returned
// as problems with stable codes. The handlers for signing in and for a person's own
// credentials are in package credential.
package rest

import (
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/rest/credential"
	"noteworks.dev/services/user/internal/scim"
)

// API handles requests. All fields must be set. Handlers brings the use cases for sessions, accounts
// and groups.
type API struct {
	credential.Handlers
	Invitations invitation.Invitations
	Audit       audit.Log
	Links       link.Links
	Archives    *archive.Downloads
	SCIM        *scim.Service
	Tokens      *auth.Verifier
}
