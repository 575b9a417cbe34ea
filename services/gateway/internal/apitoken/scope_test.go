package apitoken_test

import (
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/services/api/openapi"
	"noteworks.dev/services/gateway/internal/apitoken"
	"noteworks.dev/services/internal/errs"
)

// TestEveryOperationNeedsAScope has the scope of each operation of the user service, so that a new
// one is not allowed to programs unnoticed. "-" means that no API token may use it.
func TestEveryOperationNeedsAScope(t *testing.T) {
	t.Parallel()
	want := map[string]string{
		"get /api/v1/me": "read", "patch /api/v1/me": "-",
		"get /api/v1/me/sessions": "-", "delete /api/v1/me/sessions": "-", "delete /api/v1/me/sessions/{sessionId}": "-",
		"get /api/v1/me/tokens": "-", "post /api/v1/me/tokens": "-", "delete /api/v1/me/tokens/{tokenId}": "-",
		"get /api/v1/me/push": "-", "put /api/v1/me/push": "-", "delete /api/v1/me/push": "-",
		"get /api/v1/me/factors": "-", "post /api/v1/me/factors": "-", "post /api/v1/me/factors/offer": "-", "post /api/v1/me/factors/{factorId}/remove": "-",
		"post /api/v1/me/recovery-codes": "-", "put /api/v1/second-factor": "admin",
		"get /api/v1/me/apps": "-", "post /api/v1/me/apps": "-", "post /api/v1/me/apps/request": "-", "put /api/v1/connected-apps": "admin",
		"get /api/v1/admission": "admin", "put /api/v1/admission": "admin", "get /api/v1/backup": "admin",
		"post /api/v1/checks/sign-in": "admin", "post /api/v1/checks/mail": "admin",
		"get /api/v1/join-links": "admin", "post /api/v1/join-links": "admin", "delete /api/v1/join-links/{invitationId}": "admin",
		"get /api/v1/invitations": "admin", "post /api/v1/invitations": "admin", "delete /api/v1/invitations/{invitationId}": "admin",
		"post /api/v1/me/email": "-", "put /api/v1/me/email": "-", "put /api/v1/workspace/owner": "-", "post /api/v1/users/{userId}/hand-over": "-",
		"get /api/v1/scim-token": "-", "post /api/v1/scim-token": "-", "delete /api/v1/scim-token": "-",
		"get /api/v1/users": "read", "patch /api/v1/users/{userId}": "admin", "delete /api/v1/users/{userId}": "admin",
		"post /api/v1/users/{userId}/deactivate": "admin", "post /api/v1/users/{userId}/reactivate": "admin",
		"post /api/v1/users/{userId}/password-reset": "-",
		"get /api/v1/groups":                         "read", "post /api/v1/groups": "admin",
		"get /api/v1/audit": "admin", "get /api/v1/audit/download": "admin", "get /api/v1/archive": "admin",
		"get /api/v1/groups/{groupId}": "read", "patch /api/v1/groups/{groupId}": "admin", "delete /api/v1/groups/{groupId}": "admin",
		"get /api/v1/notes/{id}/links": "read", "post /api/v1/notes/{id}/links": "write", "delete /api/v1/notes/{id}/links/{linkId}": "write",

		"get /api/v1/notes/{id}/sites": "read", "get /api/v1/sites": "admin", "delete /api/v1/sites/{name}": "admin",
		"get /api/v1/users/{userId}/links": "admin", "get /api/v1/notes/{id}/invitations": "read",

		"put /api/v1/notes/{id}/invitations/{invitationId}":    "write",
		"delete /api/v1/notes/{id}/invitations/{invitationId}": "write",
	}
	for _, o := range operations(openapi.User) {
		if strings.Contains(o, "/api/v1/auth/") || strings.HasSuffix(o, "/api/v1/workspace") || strings.Contains(o, "/api/v1/links/") {
			continue // without a token
		}
		if got := needed(t, o); got != want[o] {
			t.Errorf("%s needs %q, want %q", o, got, want[o])
		}
		delete(want, o)
	}
	if len(want) > 0 {
		t.Errorf("there is no %v", want)
	}
	for _, o := range operations(openapi.Note) {
		scope := map[bool]string{true: "read", false: "write"}[strings.HasPrefix(o, "get ")]
		if strings.Contains(o, "/api/v1/webhooks") { // one would outlast the token that made it
			scope = "-"
		}
		if got := needed(t, o); got != scope {
			t.Errorf("%s needs %q", o, got)
		}
	}
}

// operations returns the operations of an OpenAPI file as "get /path".
func operations(contract string) []string {
	var all []string
	path := ""
	for _, m := range regexp.MustCompile(`(?m)^(?:  (/\S+)|    (get|post|put|patch|delete)):$`).FindAllStringSubmatch(contract, -1) {
		if m[1] != "" {
			path = m[1]
			continue
		}
		all = append(all, m[2]+" "+path)
	}
	return all
}

// needed returns the lowest scope for an operation, or "-".
func needed(t *testing.T, operation string) string {
	t.Helper()
	method, route, _ := strings.Cut(operation, " ")
	for _, scope := range []string{"", "other", "read", "write", "admin"} {
		err := apitoken.Permit(scope, strings.ToUpper(method), route)
		if err == nil {
			return scope
		}
		if errs.KindOf(err) != errs.KindForbidden {
			t.Errorf("%s: %v", operation, err)
		}
	}
	return "-"
}
