package server_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	"github.com/golang-jwt/jwt/v5"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/testing/servicetest"
)

// with returns the same person with a token whose claims are changed.
func (p *person) with(change func(*auth.Claims)) *person {
	p.t.Helper()
	claims := auth.NewClaims(p.id, p.workspace, newID(), p.w.clock.Now())
	change(&claims)
	token := jwt.NewWithClaims(jwt.SigningMethodEdDSA, claims)
	token.Header["kid"] = keyID
	q := *p
	var err error
	if q.token, err = token.SignedString(p.w.user.key); err != nil {
		p.t.Fatal(err)
	}
	return &q
}

// narrowed returns the same person with a restricted API token.
func (p *person) narrowed(limits auth.Limits) *person {
	return p.with(func(c *auth.Claims) { c.Scope, c.Limits = "write", limits })
}

func (p *person) duplicates(n noterest.Note) noterest.Note {
	p.t.Helper()
	return read[noterest.Note](p.do("POST", notes+"/"+n.Id+"/duplicate", map[string]any{}).Want(http.StatusCreated))
}

func TestTheIDOfADeletedNoteIsNeverUsedAgain(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, eve := w.person("Ann"), w.person("Eve")
	top := ann.writes("Private", "")
	page := ann.writesBelow(top, "Page", "")
	secret := ann.attaches(page, "a.txt", noise(10))
	kept := ann.writes("Kept", "![](/files/"+secret.Id+")")
	ann.trashes(top.Id)
	ann.destroys(top.Id)

	for _, who := range []*person{ann, eve} {
		own := who.writes("Own", "")
		for _, id := range []string{top.Id, page.Id} {
			who.do("POST", notes, map[string]any{"id": id}).Problem(http.StatusConflict, "id-taken")
			who.do("POST", notes, map[string]any{"id": id, "parentId": own.Id}).Problem(http.StatusConflict, "id-taken")
			who.do("POST", notes+"/"+own.Id+"/duplicate", map[string]any{"id": id}).Problem(http.StatusConflict, "id-taken")
			who.do("POST", "/api/v1/import", map[string]any{"items": []any{map[string]any{"id": id}}}).Problem(http.StatusConflict, "id-taken")
		}
	}
	eve.do("GET", files+secret.Id, nil).Want(http.StatusNotFound)
	ann.do("GET", files+secret.Id, nil).Want(http.StatusOK)
	if w.db.Count(t, "select count(*) from note_files where note_id = $1", kept.Id) != 1 {
		t.Error("the file does not belong to the note that still shows it")
	}
}

func TestAnImporterLearnsWhichOfItsOwnIDsAreDeleted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	const imported = "6d0ea7f4-0000-8000-8000-000000000001"
	ann.do("POST", notes, map[string]any{"id": imported}).Want(http.StatusCreated)
	for _, id := range []string{imported, ann.writes("Typed", "").Id} {
		ann.trashes(id)
		ann.destroys(id)
	}
	for who, want := range map[*person]string{ann: imported, bob: "", ann.narrowed(auth.Limits{Below: ann.writes("Top", "").Id}): ""} {
		got := read[struct{ IDs []string }](who.do("GET", "/api/v1/import/deleted", nil).Want(http.StatusOK))
		if strings.Join(got.IDs, " ") != want {
			t.Errorf("%s gets %v, want %q", who.name, got.IDs, want)
		}
	}
}

func TestAnInvitationSharesNothingAfterItsAuthorHasLeft(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	ann, ada, gwen := w.person("Ann"), w.person("Ada"), w.stranger("Gwen")
	byAda, byAnn := ann.writes("By Ada", ""), ann.writes("By Ann", "")
	ann.shares(byAda.Id, ada, "editor")
	user.say(ada.id, &userv1.UserDeactivated{UserId: ada.id, Version: 2}, &userv1.UserRegistered{
		UserId: gwen.id, Name: "Gwen", Version: 1, Guest: true,
		Shares: []*userv1.UserRegistered_PromisedShare{{NoteId: byAda.Id, Role: "editor", ById: ada.id}, {NoteId: byAnn.Id, Role: "viewer", ById: ann.id}},
	})
	gwen.soonHas("viewer", byAnn.Id)
	w.noOwnJobs()
	gwen.do("GET", notes+"/"+byAda.Id, nil).Want(http.StatusNotFound)
}

func TestASuccessorGetsOnlyWhatAnotherActivePersonSees(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	lea, gone, bob, next := w.person("Lea"), w.person("Gone"), w.person("Bob"), w.person("Next")
	alone := w.group("Alone", lea).GetGroupId()
	withLeaver, withGroup, trashed, handbook := lea.writes("With a leaver", ""), lea.writes("With her group", ""), lea.writes("Trashed", ""), lea.writes("Handbook", "")
	lea.shares(withLeaver.Id, gone, "editor")
	lea.writesBelow(withLeaver, "Below it", "")
	lea.sharesWithGroup(withGroup.Id, alone, "editor")
	lea.shares(trashed.Id, bob, "viewer")
	lea.trashes(trashed.Id)
	lea.shares(handbook.Id, bob, "editor")
	lea.trashes(lea.writesBelow(handbook, "Trashed page", "").Id)
	bobs := bob.writesBelow(handbook, "In Bob's trash", "")
	bob.trashes(bobs.Id)

	user.say(lea.id, &userv1.UserDeactivated{UserId: gone.id, Version: 2}, &userv1.UserDeactivated{UserId: lea.id, Version: 2},
		&userv1.UserDeparted{UserId: lea.id, SuccessorId: next.id})
	next.soonHas("owner", handbook.Id)
	w.noOwnJobs()
	if got := strings.Join(append(titles(next.lists("")), titles(next.lists("?view=trash"))...), ", "); got != "Handbook, In Bob's trash" {
		t.Errorf("the successor has %s", got)
	}
	bob.restores(bobs.Id).Want(http.StatusOK)
}

func TestMovingATreeIntoAnothersKeepsTheMoverAnEditorOfRestrictedNotes(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	space, project := ann.writes("Space", ""), bob.writes("Project", "")
	ann.shares(space.Id, bob, "editor")
	page := bob.writesBelow(bob.writesBelow(project, "Chapter", ""), "His own", "")
	below := bob.writesBelow(page, "Below", "")
	bob.restricts(page)
	bob.moves(project, map[string]any{"parentId": space.Id}).Want(http.StatusOK)
	for _, n := range []noterest.Note{project, page, below} {
		if got := bob.role(n.Id); got != "editor" {
			t.Errorf("in %s, Bob's role is %q", n.Title, got)
		}
	}
}

func TestATokenWithoutSharingChangesNoShareAndNoRestriction(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	top := ann.writes("Top", "")
	closed, open, other := ann.writesBelow(top, "Closed", ""), ann.writesBelow(top, "Open", ""), ann.writesBelow(top, "Other", "")
	ann.restricts(closed)
	ann.shares(open.Id, bob, "viewer")
	anns, bobs := ann.narrowed(auth.Limits{NoSharing: true}), bob.narrowed(auth.Limits{NoSharing: true})

	anns.moves(closed, map[string]any{"parentId": nil}).Problem(http.StatusForbidden, "would-share")
	anns.do("PUT", notes+"/"+top.Id+"/owner", map[string]any{"userId": bob.id}).Problem(http.StatusForbidden, "insufficient-scope")
	bobs.do("DELETE", notes+"/"+open.Id+"/shares/"+bob.id, nil).Problem(http.StatusForbidden, "insufficient-scope")
	anns.moves(closed, map[string]any{"parentId": other.Id}).Want(http.StatusOK)
	if !ann.reads(closed.Id).Restricted || bob.role(open.Id) != "viewer" {
		t.Error("the restriction or the share has ended")
	}
}

func TestCopiedTextBringsOnlyTheFilesOfItsSource(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	for way, copies := range map[string]func(bait noterest.Note) noterest.Note{
		"a duplicate": ann.duplicates,
		"a template": func(bait noterest.Note) noterest.Note {
			from := map[string]any{"body": bait.Body, "parentId": *bait.ParentId, "templateId": bait.Id}
			return read[noterest.Note](ann.do("POST", notes, from).Want(http.StatusCreated))
		},
		"an earlier version": func(bait noterest.Note) noterest.Note {
			emptied := ann.changes(bait, map[string]any{"body": ""})
			return read[noterest.Note](ann.do("POST", notes+"/"+bait.Id+"/revisions/1/restore", nil, ifMatch(emptied.Version)).Want(http.StatusOK))
		},
	} {
		shared := ann.writes("Shared", "")
		ann.shares(shared.Id, bob, "editor")
		secret, given := ann.attaches(ann.writes("Private", ""), "secret.txt", noise(10)), bob.attaches(bob.writes("Private", ""), "given.txt", noise(10))
		made := copies(bob.writesBelow(shared, "Bait", "![](/files/"+secret.Id+") ![](/files/"+given.Id+")"))
		if got := read[noterest.FileList](bob.do("GET", notes+"/"+made.Id+"/files", nil).Want(http.StatusOK)).Items; len(got) != 1 || got[0].Id != given.Id {
			t.Errorf("%s has the files %v", way, got)
		}
	}
}

func TestASuggestionKeepsTheRestrictionsOfItsToken(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "Look.")
	ann.shares(n.Id, bob, "editor")
	outside, token := ann.attaches(ann.writes("Private", ""), "a.txt", noise(10)), ann.narrowed(auth.Limits{Below: n.Id, OnlySuggest: true})
	bob.do("POST", token.suggests(n, "Look", "![](/files/"+outside.Id+")")+"/accept", nil).Want(http.StatusOK)
	for _, who := range []*person{bob, token} {
		who.do("GET", files+outside.Id, nil).Want(http.StatusNotFound)
	}
}

func TestAPublicLinkWritesOnlyIntoThreadsThatItShows(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Offer", "We pay a lot.")
	lena := ann.guestOf(n.Id)
	resolved, suggested := lena.comments("", "How much?").GetId(), ann.suggests(n, "a lot", "little")
	ann.replies(n, resolved, "Confidential")
	ann.do("PATCH", threads(n.Id)+"/"+resolved, map[string]any{"resolved": true}).Want(http.StatusOK)
	for what, ids := range map[string][2]string{
		"a reply in a resolved thread": {resolved, newID()}, "its first comment again": {"", resolved}, "a reply to a suggestion": {strings.TrimPrefix(suggested, threads(n.Id)+"/"), newID()},
	} {
		ask := connect.NewRequest(&notev1.AddGuestCommentRequest{
			WorkspaceId: w.workspace, PersonId: ann.id, NoteId: n.Id, LinkId: lena.link, ThreadId: ids[0], CommentId: ids[1], Name: "Lena", Body: "Hm",
		})
		ask.Header().Set("Authorization", "Bearer "+operatorToken)
		if res, err := lena.calls.AddGuestComment(t.Context(), ask); connect.CodeOf(err) != connect.CodeNotFound {
			t.Errorf("%s is answered %v, %v", what, res, err)
		}
	}
}

func TestGuestsAndTokensForASubtreeDoNotLearnWhoIsInTheWorkspace(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, gwen := w.person("Ann"), w.person("Bob"), w.person("Gwen")
	w.person("Zoe")
	w.db.Exec(t, "update people set guest = true where id = $1", gwen.id)
	board, visitors := w.group("Board", bob).GetGroupId(), w.group("Visitors", gwen).GetGroupId()
	n := ann.writes("Plan", "")
	ann.sharesWithGroup(n.Id, board, "editor")
	ann.sharesWithGroup(n.Id, visitors, "viewer")
	ann.sharesWithGroup(n.Id, "everybody", "viewer")
	text := func(p *person, list string) string {
		return string(p.do("GET", notes+"/"+n.Id+list, nil).Want(http.StatusOK).Body)
	}
	guest := gwen.with(func(c *auth.Claims) { c.Guest = true })
	if got := text(guest, "/groups") + text(guest, "/shares"); strings.Contains(got, "Board") || strings.Contains(got, "everybody") || !strings.Contains(got, "Visitors") {
		t.Errorf("the guest reads %s", got)
	}
	if got := text(ann.narrowed(auth.Limits{Below: n.Id}), "/shares"); strings.Contains(got, "Zoe") {
		t.Errorf("the token reads %s", got)
	}
}

func TestAWebhookForASubtreeSendsNothingAboutANoteThatHasLeftIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	top := ann.writes("Top", "")
	page := ann.writesBelow(top, "Page", "")
	r := ann.subscribes(map[string]any{"noteId": top.Id, "events": []string{"note.changed"}})
	page = ann.changes(page, map[string]any{"body": "x"})
	w.db.Await(t, "select count(*) from webhook_deliveries", 1)
	ann.moves(page, map[string]any{"parentId": nil}).Want(http.StatusOK)
	ann.changes(page, map[string]any{"title": "Private"})
	w.later(time.Minute)
	w.db.Await(t, "select count(*) from webhook_deliveries where due_at is not null", 0)
	r.requireHeard()
}

func TestWebhooksDoNotWakeUpWhenTheirPersonIsReactivated(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann, bob := w.person("Ann"), w.person("Bob")
	ann.subscribes(nil)
	bob.subscribes(nil)
	w.userEvents().say(ann.id, &userv1.UserDeactivated{UserId: ann.id, Version: 2}, &userv1.UserReactivated{UserId: ann.id, Version: 3})
	servicetest.Eventually(t, "Ann is back", func() bool { return w.db.Count(t, "select count(*) from people where active_version = 3") == 1 })
	for who, want := range map[*person]int{ann: 0, bob: 1} {
		if got := read[noterest.WebhookList](who.do("GET", webhooksAt, nil).Want(http.StatusOK)).Items; len(got) != want {
			t.Errorf("%s has %d webhooks", who.name, len(got))
		}
	}
}
