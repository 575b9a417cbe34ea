package systemtest

import (
	"net/http"
	"strings"
	"testing"

	"noteworks.dev/services/api/site"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

func TestASiteOutlivesItsPublisherUntilAnAdministratorTakesItOver(t *testing.T) {
	t.Parallel()
	scim := func(a author, method, path string, body args) {
		var made struct{ Token string }
		_, err := a.ann.Do(a.ctx(), http.MethodPost, "/api/v1/scim-token", nil, nil, &made)
		a.must(err)
		a.tell(client.New(a.url(), loopback).WithToken(made.Token), method, path, body)
	}
	offboard := func(a author, bob *client.Client) {
		a.tell(a.ann, http.MethodDelete, userAt(bob, "?successor=", a.ann.User().ID), nil)
	}
	for name, leaves := range map[string]func(a author, bob *client.Client){
		"offboarded": offboard,
		"deleted":    func(a author, bob *client.Client) { a.tell(a.ann, http.MethodDelete, userAt(bob), nil) },
		"adopted and deactivated by SCIM": func(a author, bob *client.Client) {
			scim(a, http.MethodPatch, "/scim/v2/Users/"+bob.User().ID, args{
				"schemas":    []string{"urn:ietf:params:scim:api:messages:2.0:PatchOp"},
				"Operations": []args{{"op": "replace", "path": "active", "value": false}},
			})
			requireSaid(a.world, a.shown(a.ann, "/api/v1/sites"), `"name":"help"`, `"paused":true`)
			offboard(a, bob)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := newAuthor(t)
			bob := a.signUp("Bob")
			a.tell(a.ann, http.MethodPatch, userAt(bob), args{"admin": true})
			top, err := bob.Create(a.ctx(), "Help", "")
			a.must(err)
			links, page := noteAt(top.ID, "/links"), "/s/help/"+site.Page("Help", top.ID)
			a.tell(bob, http.MethodPost, links, siteNamed("help"))
			a.tell(bob, http.MethodPost, links, args{"role": "viewer"})
			requireSaid(a.world, a.shown(a.ann, userAt(bob, "/links")), `"links":1`, `"sites":["help"]`)

			leaves(a, bob)

			requireSaid(a.world, a.fetch(page), "404 Not Found")
			servicetest.Eventually(t, "the successor's notification", func() bool {
				return strings.Contains(a.shown(a.ann, "/api/v1/notifications"), top.ID)
			})
			requireSaid(a.world, a.shown(a.ann, "/api/v1/sites"), `"paused":true`, `"noteId":"`+top.ID)
			requireSaid(a.world, a.shown(a.ann, links), `"paused":true`)
			a.makes(links, siteNamed("help"))
			requireSaid(a.world, a.fetch(page), "200 OK")
		})
	}
}
