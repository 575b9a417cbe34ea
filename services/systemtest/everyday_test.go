package systemtest

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
)

func TestANameIsFoundWithoutItsAccents(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	id, elodie := a.writes("", "Plan", ""), a.signUp("Elodie")
	a.tell(elodie, http.MethodPatch, "/api/v1/me", args{"name": "Élodie Muñoz"})
	a.must(a.ann.Share(a.ctx(), id, elodie.User().ID, "editor"))
	for _, typed := range []string{"elodie", "MUNOZ", "Muñoz"} {
		for _, path := range []string{"/api/v1/users", noteAt(id, "/shares")} {
			servicetest.Eventually(t, path+" has "+typed, func() bool {
				return strings.Contains(a.shown(a.ann, path+"?q="+url.QueryEscape(typed)), "Élodie")
			})
		}
	}
}

func TestWhatIsDealtWithInTheNoteIsReadInTheInbox(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	id, bob, eve := a.writes("", "Plan", "One two"), a.signUp("Bob"), a.signUp("Eve")
	a.must(a.ann.Share(a.ctx(), id, bob.User().ID, "commenter"))
	colleague := author{a.world, bob}
	comment := colleague.discusses(id, "One", args{"body": "Why?"})
	suggestion := colleague.discusses(id, "two", args{"replacement": "three"})
	a.tell(eve, http.MethodPost, noteAt(id, "/access-requests"), nil)
	hasUnread := func(count string) {
		t.Helper()
		servicetest.Eventually(t, count+" unread", func() bool {
			return strings.Contains(a.shown(a.ann, "/api/v1/notifications"), `"unread":`+count)
		})
	}
	hasUnread("3")

	a.tell(a.ann, http.MethodPatch, noteAt(id, "/threads/"+comment), args{"resolved": true})
	hasUnread("2")
	a.tell(a.ann, http.MethodPost, noteAt(id, "/threads/"+suggestion+"/accept"), nil)
	hasUnread("1")
	a.must(a.ann.Share(a.ctx(), id, eve.User().ID, "viewer"))
	hasUnread("0")
}
