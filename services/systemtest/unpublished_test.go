package systemtest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/testing/servicetest"
)

func (a author) importsDraft(parent string) string {
	a.t.Helper()
	id := uuid.NewString()
	draft := args{"id": id, "parentId": parent, "title": marker, "body": "Open " + marker}
	draft["extras"] = args{"draft": true}
	a.tell(a.ann, http.MethodPost, "/api/v1/import", args{"items": []args{draft}})
	return id
}

func TestVisitorsGetNeitherADraftNorTheNotesBelowUntilAnEditorClearsIt(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Top", publicText)
	draft := a.importsDraft(top)
	below := a.writes(draft, marker, "Open "+marker)
	a.replaces(top, publicText+" [Soon](/n/"+below+")")
	copied := a.makes(noteAt(draft, "/duplicate"), args{"below": true})
	other := a.writes(top, "Other", publicText)
	copiedTop := a.makes(noteAt(top, "/duplicate"), args{"below": true})
	a.tell(a.ann, http.MethodPost, noteAt(copied, "/move"), args{"parentId": other})

	link := a.publishes(top)
	for _, own := range []publication{a.publishes(draft), a.publishes(below)} {
		for _, action := range []string{"open", "pages"} {
			if code := a.asStranger(own.publicLink, action, map[string]string{}, nil); code != "link-not-found" {
				t.Errorf("%s by a link of its own: %q", action, code)
			}
		}
	}
	got := a.visit(a.publishes(copiedTop), copiedTop)
	for _, id := range []string{top, draft, below, copied, other} {
		got += a.visit(link, id)
	}
	if at := strings.Index(got, marker); at >= 0 || !strings.Contains(got, publicText) {
		t.Fatalf("a visitor gets %.600s", got[max(at-300, 0):])
	}
	requireSaid(a.world, a.shown(a.ann, noteAt(draft, "")), `"draft":true`)
	requireSaid(a.world, a.shown(a.ann, noteAt(below, "/public?withheld=true")), `"above":false`, `"draft":true`)

	requireSaid(a.world, (&attacked{world: a.world}).exported(a.ann, "?note="+below), "unpublished: true")

	a.tell(a.ann, http.MethodDelete, noteAt(draft, "/draft"), nil)
	requireSaid(a.world, a.visit(link, below), "Open "+marker)
}

func TestALinkDoesNotComeBackWhenItsCreatorCanEditAgain(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	bob, id := a.signUp("bob"), a.writes("", "Menu", publicText)
	share := func(role string) {
		a.tell(a.ann, http.MethodPut, noteAt(id, "/shares/"+bob.User().ID), args{"role": role})
	}
	share("editor")
	anns, bobs := a.publicLink(a.ann, id, "viewer"), a.publicLink(bob, id, "viewer")

	share("viewer")
	servicetest.Eventually(t, "the link is revoked", func() bool {
		return !strings.Contains(a.shown(a.ann, noteAt(id, "/links")), bobs.ID)
	})
	share("editor")
	if code := a.asStranger(bobs, "open", map[string]string{}, nil); code != "link-not-found" {
		t.Errorf("Bob's link answers %q", code)
	}
	requireSaid(a.world, a.read(anns), publicText)
}

func TestVisitorsReadOnlyTheCommentsThatSayPublic(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Top", publicText)
	id := a.writes(top, "Menu", publicText)
	earlier := a.makes(noteAt(id, "/threads"), args{"body": marker})
	a.publicLink(a.ann, id, "viewer")
	requireSaid(a.world, a.shown(a.ann, noteAt(id, "/public?comments=true")), `"comments":false`)
	link := a.publishes(top)
	requireSaid(a.world, a.shown(a.ann, noteAt(id, "/public?comments=true")), `"comments":true`)

	open := a.makes(noteAt(id, "/threads"), args{"body": "Soup for all", "public": true})
	a.makes(noteAt(id, "/threads/"+open+"/comments"), args{"body": marker})
	edited := a.makes(noteAt(id, "/threads"), args{"body": "Soon", "public": true})
	a.tell(a.ann, http.MethodPatch, noteAt(id, "/threads/"+edited+"/comments/"+edited), args{"body": marker})

	got := a.visit(link, id, earlier, open, edited)
	if strings.Contains(got, marker) || strings.Contains(got, earlier) || !strings.Contains(got, "Soup for all") {
		t.Errorf("a visitor gets\n%.3000s", got)
	}
}
