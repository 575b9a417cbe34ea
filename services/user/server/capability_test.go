package server_test

import (
	"net/http"
	"slices"
	"testing"
)

// program returns a client that uses a new API token of b, as the gateway forwards its requests.
func (b *browser) program(scope string) *browser {
	b.w.t.Helper()
	program := b.w.browser(b.w.slug)
	program.token = b.w.mustExchange(b.place().ID, b.createToken(scope).Token)
	return program
}

func TestTheOwnersAdminTokenCanDoWhatAdministratorsCanAndDownloadTheArchive(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, bob, lea := w.owner(w.slug), w.signUp("Bob"), w.signUp("Lea")
	ada, program := owner.appoints(w.signUp("Ada")), owner.program("admin")
	at := func(b *browser) string { return "/api/v1/users/" + b.user.ID }
	program.do(http.MethodDelete, at(lea)+"?successor="+owner.user.ID, nil).Want(http.StatusNoContent)
	program.do(http.MethodPut, "/api/v1/second-factor", fields{"rule": "required"}).Want(http.StatusNoContent)
	for _, refused := range []answer{
		program.patch(at(bob), fields{"admin": true}),
		program.patch(at(ada), fields{"admin": false}),
		program.post(at(ada)+"/deactivate", nil),
		program.do(http.MethodDelete, at(lea), nil), // her sealed notes would go to the owner
		program.post(at(lea)+"/hand-over", fields{"userId": bob.user.ID}),
		program.post(at(bob)+"/password-reset", nil),
		program.do(http.MethodPut, "/api/v1/workspace/owner", fields{"userId": bob.user.ID}),
		program.post("/api/v1/scim-token", nil),
		program.patch("/api/v1/groups/"+owner.createGroup("Board").ID, fields{"source": "board"}),
		program.do(http.MethodPut, "/api/v1/second-factor", fields{"rule": "optional"}),
		program.post("/api/v1/me/tokens", tokenDraft("Another", "admin", 30)),
		program.patch("/api/v1/me", fields{"name": "Eve"}),
	} {
		refused.Problem(http.StatusForbidden, "session-required")
	}
	can := read[struct{ Can []string }](program.get("/api/v1/me")).Can
	if want := []string{"see-everybody", "share", "manage-people", "manage-settings", "read-audit", "download-archive"}; !slices.Equal(can, want) {
		t.Errorf("the token can %v", can)
	}
	owner.program("write").post(at(bob)+"/deactivate", nil).Problem(http.StatusForbidden, "insufficient-scope")
	program.do(http.MethodDelete, at(bob), nil).Want(http.StatusNoContent)
}
