package server_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/api/audience"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/testenv"
)

// group creates a group in the user service.
func (w *world) group(name string, members ...*person) *userv1.Group {
	w.t.Helper()
	g := &userv1.Group{GroupId: newID(), Name: name, MemberIds: ids(members...), Version: 1}
	w.user.mu.Lock()
	defer w.user.mu.Unlock()
	w.user.groups[w.workspace+g.GetGroupId()] = g
	return g
}

// groupChanged is the event about a group's new members.
func groupChanged(g *userv1.Group, version int32, members ...*person) *userv1.GroupChanged {
	return &userv1.GroupChanged{GroupId: g.GetGroupId(), Name: g.GetName(), MemberIds: ids(members...), Version: version}
}

func (p *person) sharesWithGroup(noteID, group, role string) noterest.GroupShare {
	p.t.Helper()
	return read[noterest.GroupShare](p.do("PUT", notes+"/"+noteID+"/groups/"+group, map[string]any{"role": role}).Want(http.StatusOK))
}

func (p *person) unsharesWithGroup(noteID, group string) {
	p.t.Helper()
	p.do("DELETE", notes+"/"+noteID+"/groups/"+group, nil).Want(http.StatusNoContent)
}

// role returns the person's role in a note, or "" if they cannot see it.
func (p *person) role(noteID string) string {
	p.t.Helper()
	a := p.do("GET", notes+"/"+noteID, nil)
	if a.Status == http.StatusNotFound {
		return ""
	}
	return string(read[noterest.Note](a.Want(http.StatusOK)).Role)
}

func (p *person) soonHas(role, noteID string) {
	p.t.Helper()
	servicetest.Eventually(p.t, fmt.Sprintf("%s as %q", p.name, role), func() bool { return p.role(noteID) == role })
}

func TestAGroupSeesWhatIsSharedWithIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cem, eve := w.person("Ann"), w.person("Bob"), w.person("Cem"), w.person("Eve")
	g := w.group("Design", bob, cem, ann) // the owner, too
	n := ann.writes("Plan", "text", "tag")
	ann.shares(n.Id, cem, "editor")

	share := ann.sharesWithGroup(n.Id, g.GetGroupId(), "commenter")
	if share.Name != "Design" || share.Members != 3 || share.Role != "commenter" || share.SharedBy.Id != ann.id {
		t.Errorf("share: %+v", share)
	}
	for who, want := range map[*person]string{ann: "owner", bob: "commenter", cem: "editor", eve: ""} {
		if got := who.role(n.Id); got != want {
			t.Errorf("%s is %q, want %q", who.name, got, want)
		}
	}
	if l := bob.lists("?tag=tag&view=shared"); len(l.Items) != 1 {
		t.Errorf("bob's list: %+v", l.Items)
	}
	design := "group:" + g.GetGroupId() + ":1" // of its members, the events concern only bob
	shared := allAbout[*notev1.NoteShared](w.heard, n.Id, 2)[1]
	if m := decode[*notev1.NoteShared](t, shared); m.GetPersonId() != "" || m.GetRole() != "commenter" || m.GetEntry().GetTitle() != "Plan" || !same(shared.Audience, []string{design, "-" + ann.id, "-" + cem.id}) {
		t.Errorf("NoteShared %v for %v", m, shared.Audience)
	}
	if _, e := about[*notev1.NoteGroupsChanged](w.heard, n.Id); !same(e.Audience, ids(ann, cem)) {
		t.Errorf("NoteGroupsChanged for %v, want those whose role stays", e.Audience)
	}

	ann.unsharesWithGroup(n.Id, g.GetGroupId())
	if bob.role(n.Id) != "" || cem.role(n.Id) != "editor" {
		t.Errorf("afterwards bob is %q and cem %q", bob.role(n.Id), cem.role(n.Id))
	}
	if m, e := about[*notev1.NoteUnshared](w.heard, n.Id); m.GetPersonId() != "" || !same(e.Audience, []string{design, "-" + ann.id, "-" + cem.id}) {
		t.Errorf("NoteUnshared %v for %v", m, e.Audience)
	}
}

func TestTheHighestRoleCounts(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	editors, viewers := w.group("Editors", bob).GetGroupId(), w.group("Viewers", bob).GetGroupId()
	n := ann.writes("Plan", "")
	at := notes + "/" + n.Id + "/shares/" + bob.id
	is := func(want string) {
		t.Helper()
		if got := bob.role(n.Id); got != want {
			t.Fatalf("bob is %q, want %q", got, want)
		}
	}
	ann.sharesWithGroup(n.Id, editors, "editor")
	ann.sharesWithGroup(n.Id, viewers, "viewer")
	is("editor")
	if share := ann.shares(n.Id, bob, "commenter"); share.Role != "editor" || *share.OwnRole != "commenter" || len(*share.Groups) != 2 {
		t.Errorf("share: %+v", share)
	}
	is("editor")
	ann.unsharesWithGroup(n.Id, editors)
	is("commenter")
	ann.do("DELETE", at, nil).Want(http.StatusNoContent)
	is("viewer")
	ann.do("DELETE", at, nil).Problem(http.StatusConflict, "shared-with-group")
	bob.do("DELETE", at, nil).Problem(http.StatusConflict, "shared-with-group")
	ann.sharesWithGroup(n.Id, viewers, "editor")
	is("editor")
	ann.unsharesWithGroup(n.Id, viewers)
	is("")
	if n := w.db.Count(t, "select count(*) from scope_roles where principal_id = $1", bob.id); n != 0 {
		t.Errorf("%d rows are left", n)
	}
}

func TestMembersFollowTheGroup(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	ann, bob, cem := w.person("Ann"), w.person("Bob"), w.person("Cem")
	g := w.group("Design", bob)
	n, m := ann.writes("Plan", ""), ann.writes("Budget", "")
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "editor")
	ann.sharesWithGroup(m.Id, g.GetGroupId(), "viewer")

	user.say(w.workspace, groupChanged(g, 3, cem))
	cem.soonHas("editor", n.Id)
	cem.soonHas("viewer", m.Id)
	bob.soonHas("", n.Id)
	bob.soonHas("", m.Id)
	w.heard.until("AccessChanged", func(all []event.Event) bool {
		return slices.ContainsFunc(all, func(e event.Event) bool { return e.Type == "note.v1.AccessChanged" && same(e.Audience, ids(bob, cem)) })
	})

	user.say(w.workspace, groupChanged(g, 2, bob), // late
		&userv1.GroupDeleted{GroupId: g.GetGroupId()}, groupChanged(g, 4, bob))
	cem.soonHas("", n.Id)
	if shares := read[noterest.GroupShareList](ann.do("GET", notes+"/"+n.Id+"/groups", nil).Want(http.StatusOK)); len(shares.Items) != 0 {
		t.Errorf("still shared with %+v", shares.Items)
	}
	if bob.role(n.Id) != "" {
		t.Error("a late event let bob in again")
	}
}

func TestEverybodyIncludesThoseWhoJoinLater(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	ann, bob, late := w.person("Ann"), w.person("Bob"), w.stranger("Late")
	n := ann.writes("Plan", "")
	if share := ann.sharesWithGroup(n.Id, "everybody", "viewer"); share.GroupId != "everybody" || share.Name != "" || share.Members != 2 {
		t.Errorf("share: %+v", share)
	}
	if bob.role(n.Id) != "viewer" || late.role(n.Id) != "" {
		t.Errorf("bob is %q, late is %q", bob.role(n.Id), late.role(n.Id))
	}
	user.say(w.workspace, &userv1.UserRegistered{UserId: late.id, Name: "Late", Role: "member", Version: 1})
	late.soonHas("viewer", n.Id)
	list := read[noterest.ShareList](ann.do("GET", notes+"/"+n.Id+"/shares", nil).Want(http.StatusOK))
	if len(list.Items) != 2 || list.Items[0].OwnRole != nil || (*list.Items[0].Groups)[0] != "everybody" {
		t.Errorf("shares: %+v", list.Items)
	}
	user.say(w.workspace, &userv1.UserDeleted{UserId: bob.id, ActorId: ann.id, SuccessorId: ann.id, Version: 2})
	bob.soonHas("", n.Id)
	ann.sharesWithGroup(n.Id, "everybody", "editor")
	if bob.role(n.Id) != "" || late.role(n.Id) != "editor" {
		t.Errorf("bob is %q, late is %q", bob.role(n.Id), late.role(n.Id))
	}
}

func TestWhoCannotShareWithAGroup(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, eve, stranger := w.person("Ann"), w.person("Bob"), w.person("Eve"), w.personOf(newID(), "Elsewhere")
	g := w.group("Design", bob, eve).GetGroupId()
	n := ann.writes("Plan", "")
	ann.shares(n.Id, bob, "commenter")
	at, viewer := notes+"/"+n.Id+"/groups/", map[string]any{"role": "viewer"}
	for _, c := range []struct {
		who    *person
		group  string
		body   any
		status int
		code   string
	}{
		{bob, g, viewer, http.StatusForbidden, "role-too-low"},
		{eve, g, viewer, http.StatusNotFound, "not-found"},
		{stranger, g, viewer, http.StatusNotFound, "not-found"},
		{ann, newID(), viewer, http.StatusNotFound, "group-not-found"},
		{ann, w.workspace, viewer, http.StatusNotFound, "group-not-found"},
		{ann, "Everybody", viewer, http.StatusNotFound, "group-not-found"},
		{ann, strings.ToUpper(g), viewer, http.StatusNotFound, "group-not-found"},
		{ann, g, map[string]any{"role": "owner"}, http.StatusBadRequest, "invalid-role"},
	} {
		c.who.in(t).do("PUT", at+c.group, c.body).Problem(c.status, c.code)
	}
	ann.do("DELETE", at+g, nil).Problem(http.StatusNotFound, "share-not-found")
	ann.sharesWithGroup(n.Id, g, "viewer")
	bob.do("DELETE", at+g, nil).Problem(http.StatusForbidden, "role-too-low")
	stranger.do("GET", notes+"/"+n.Id+"/groups", nil).Problem(http.StatusNotFound, "not-found")
	if eve.role(n.Id) != "viewer" {
		t.Error("eve does not see the note")
	}
}

// crowd adds people to the service's copy, and returns their ids.
func (w *world) crowd(n int) []string {
	w.t.Helper()
	all := make([]string, n)
	for i := range all {
		all[i] = newID()
	}
	w.db.Exec(w.t, `insert into people (workspace_id, id, name, name_version) select $1, unnest($2::uuid[]), 'Somebody', 1`, w.workspace, all)
	return all
}

func TestANoteHasAThousandSharesWithPeopleAndAnyNumberOfReaders(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob, cem := w.person("Ann"), w.person("Bob"), w.person("Cem")
	n := ann.writes("Plan", "")
	w.db.Exec(t, `with g as (insert into grants select $1, $2, unnest($3::uuid[]), false, 1, $1, now() returning principal_id)
		insert into scope_roles select $1, $2, principal_id, false, 1 from g`, w.workspace, n.Id, w.crowd(999))
	ann.shares(n.Id, bob, "viewer")
	ann.do("PUT", notes+"/"+n.Id+"/shares/"+cem.id, map[string]any{"role": "viewer"}).Problem(http.StatusConflict, "too-many-shares")
	ann.shares(n.Id, bob, "editor") // another role at the limit

	w.crowd(2_000)
	if got := ann.sharesWithGroup(n.Id, "everybody", "commenter"); got.Members != 3_002 {
		t.Errorf("everybody is %d people", got.Members)
	}
	cem.discusses(bob.changes(bob.reads(n.Id), map[string]any{"body": "text"}), "", "Hello")
	ann.unsharesWithGroup(n.Id, "everybody")
	if rows := w.db.Count(t, "select count(*) from scope_roles"); rows != 1_001 {
		t.Errorf("%d roles are stored", rows)
	}
}

func TestTheDifferencesOfAGroupMayArriveInAnyOrder(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	ann, bob, cem, dan, eve := w.person("Ann"), w.person("Bob"), w.person("Cem"), w.person("Dan"), w.person("Eve")
	g := w.group("Design", bob)
	n := ann.writes("Plan", "")
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer")
	update := func(version int32, name string, added, removed []string) *userv1.GroupUpdated {
		return &userv1.GroupUpdated{GroupId: g.GetGroupId(), Name: name, Version: version, AddedIds: added, RemovedIds: removed}
	}

	user.say(w.workspace, update(4, "Studio", ids(dan), ids(cem)), update(3, "Design", ids(cem), ids(bob, dan)), update(1, "Design", ids(bob), nil),
		update(2, "Design", ids(eve), nil))
	eve.soonHas("viewer", n.Id)
	if bob.role(n.Id) != "" || cem.role(n.Id) != "" || dan.role(n.Id) != "viewer" {
		t.Errorf("bob is %q, cem %q and dan %q", bob.role(n.Id), cem.role(n.Id), dan.role(n.Id))
	}
	user.say(w.workspace, groupChanged(g, 3, cem, bob)) // from a replica of an earlier release
	eve.soonHas("", n.Id)
	if cem.role(n.Id) != "" || dan.role(n.Id) != "viewer" {
		t.Errorf("an older list has made cem %q and dan %q", cem.role(n.Id), dan.role(n.Id))
	}
	if got := ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer"); got.Name != "Studio" {
		t.Errorf("the group is called %s", got.Name)
	}
}

func TestEachLaneHasAChangeOfMembersBeforeTheEventsThatNameIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cem := w.person("Ann"), w.person("Bob"), w.person("Cem")
	g := w.group("Design", bob)
	n := ann.writes("Plan", "")
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer")
	w.userEvents().say(w.workspace, &userv1.GroupUpdated{GroupId: g.GetGroupId(), Version: 2, AddedIds: ids(cem), RemovedIds: ids(bob)})
	cem.soonHas("viewer", n.Id)
	ann.changes(n, map[string]any{"body": "text"})

	_, edit := about[*notev1.NoteChanged](w.heard, n.Id)
	if !same(edit.Audience, []string{ann.id, "group:" + g.GetGroupId() + ":2"}) {
		t.Errorf("the audience is %v", edit.Audience)
	}
	if !slices.ContainsFunc(allAbout[*notev1.MembersChanged](w.heard, cem.id, event.Lanes), func(e event.Event) bool {
		m := decode[*notev1.MembersChanged](t, e)
		return e.Lane == edit.Lane && e.Position < edit.Position && m.GetRevision() == 2 && same(m.GetJoinedIds(), ids(cem)) && same(m.GetLeftIds(), ids(bob))
	}) {
		t.Error("the edit's lane lacks the difference")
	}
	got := read[[]audience.Membership](cem.do("GET", audience.MembershipsPath, nil).Want(http.StatusOK))
	if want := (audience.Membership{Group: g.GetGroupId(), Since: 2, Until: 2}); len(got) != 1 || got[0] != want {
		t.Errorf("cem's groups are %+v", got)
	}
}

func TestWhoLeavesAGroupLosesEveryWayToItsNotes(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	g := w.group("Design", bob)
	n := ann.writes("Secret", "text", "secret")
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "editor")
	bob.do("PUT", notes+"/"+n.Id+"/pin", nil).Want(http.StatusNoContent)
	f := ann.attaches(n, "a.txt", []byte("text"))
	w.indexed(n)
	requireWays := func(open bool) {
		t.Helper()
		for _, path := range []string{"", "/threads", "/revisions", "/revisions/1", "/changes", "/shares", "/groups", "/files", "/notifications"} {
			if a := bob.do("GET", notes+"/"+n.Id+path, nil); a.Status != map[bool]int{true: http.StatusOK, false: http.StatusNotFound}[open] {
				t.Errorf("%s: %d", a.What, a.Status)
			}
		}
		for path, sign := range map[string]string{
			notes: n.Id, notes + "?view=shared": n.Id, notes + "?view=pinned": n.Id, notes + "?tag=secret": n.Id, notes + "?q=secret": n.Id,
			"/api/v1/tags": "secret", "/api/v1/notifications": n.Id, "/api/v1/files/" + f.Id: "text", "/api/v1/export": "Secret.md",
		} {
			if a := bob.do("GET", path, nil); strings.Contains(string(a.Body), sign) != open {
				t.Errorf("%s: %d %.200q", a.What, a.Status, a.Body)
			}
		}
	}
	requireWays(true)
	w.userEvents().say(w.workspace, &userv1.GroupUpdated{GroupId: g.GetGroupId(), Version: 2, RemovedIds: ids(bob)})
	bob.soonHas("", n.Id)
	requireWays(false)
}

func TestAnEditThatWaitsWhileItsAuthorLeavesTheGroupIsRejected(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	g := w.group("Design", bob).GetGroupId()
	n := ann.writes("Plan", "")
	ann.sharesWithGroup(n.Id, g, "editor")
	for path, body := range map[string]map[string]any{
		"/changes": {"version": 1, "change": []any{[]any{0, "!"}}, "key": "k"}, "/threads": {"body": "Hello"},
	} {
		w.db.Exec(t, `update memberships set member = true`)
		w.holding(n, `update memberships set member = false`, nil, func() answer { return bob.do("POST", notes+"/"+n.Id+path, body) }).
			Problem(http.StatusNotFound, "not-found")
	}
}

func TestAJobNotifiesALargeGroupOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob, cem := w.person("Ann"), w.person("Bob"), w.person("Cem")
	g := w.group("All hands", ann, bob, cem)
	g.MemberIds = append(g.MemberIds, w.crowd(1_500)...)
	n := ann.writes("Plan", "")
	ann.shares(n.Id, cem, "viewer")
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "commenter")
	const all = "[@All](/groups/everybody)"
	bob.discusses(n, "", all)
	w.noJobs()
	w.db.Exec(t, `update river_job set state = 'available', finalized_at = null where kind = 'notify-groups'`) // as after a crash
	w.noJobs()
	if shares, mentions := w.db.Count(t, "select count(*) from notifications where kind = 'share'"),
		w.db.Count(t, "select count(*) from notifications where comment_id is not null"); shares != 1_502 || mentions != 1_502 {
		t.Errorf("%d were notified of the share, and %d of the comment", shares, mentions)
	}
	cem.requireInbox("who saw it before", "mention by Bob: "+all, "share by Ann")
}

func TestThePeopleOfANoteComeInPagesAndAreFoundByName(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, _ := w.person("Ann"), w.person("Bob"), w.person("Özlem (CEO)")
	w.crowd(120)
	n := ann.writes("Plan", "")
	ann.sharesWithGroup(n.Id, "everybody", "viewer")
	ann.shares(n.Id, bob, "editor")
	list := func(query string) noterest.ShareList {
		return read[noterest.ShareList](ann.do("GET", notes+"/"+n.Id+"/shares?"+query, nil).Want(http.StatusOK))
	}
	first := list("limit=100")
	if rest := list("limit=100&cursor=" + *first.NextCursor); len(first.Items) != 100 || len(rest.Items) != 22 || rest.NextCursor != nil {
		t.Errorf("%d and %d people", len(first.Items), len(rest.Items))
	}
	if own := list("own=true").Items; len(own) != 1 || own[0].UserId != bob.id || len(*own[0].Groups) != 1 {
		t.Errorf("with a share of their own: %+v", own)
	}
	if found := list("q=" + url.QueryEscape("özlem (c")).Items; len(found) != 1 || found[0].Name != "Özlem (CEO)" {
		t.Errorf("found %+v", found)
	}
}

func TestFifteenHundredPeopleWhoJoinLater(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it adds 1,500 people")
	w := startWorld(t)
	user, ann := w.userEvents(), w.person("Ann")
	n := ann.writes("Handbook", "")
	ann.sharesWithGroup(n.Id, "everybody", "editor")
	var (
		people []*person
		joined []proto.Message
	)
	for i := range 1_500 {
		p := w.stranger(fmt.Sprint("Person ", i))
		people, joined = append(people, p), append(joined, &userv1.UserRegistered{UserId: p.id, Name: p.name, Role: "member", Version: 1})
	}
	for some := range slices.Chunk(joined, 100) {
		user.say(w.workspace, some...)
	}
	w.db.Await(t, "select count(*) from people", 1+len(people))
	last := people[len(people)-1]

	// The note takes edits and comments, and the share can be taken away.
	last.discusses(last.changes(last.reads(n.Id), map[string]any{"body": "text"}), "", "Hello")
	if _, e := about[*notev1.NoteChanged](w.heard, n.Id); !same(e.Audience, []string{ann.id, "everybody"}) {
		t.Errorf("the edit is for %d principals", len(e.Audience))
	}
	ann.unsharesWithGroup(n.Id, "everybody")
	if last.role(n.Id) != "" {
		t.Error("the share was not taken away")
	}

	// A new note can be shared with everybody.
	news := ann.writes("News", "")
	if ann.sharesWithGroup(news.Id, "everybody", "viewer"); last.role(news.Id) != "viewer" {
		t.Error("a new note is not shared with everybody")
	}

	// People who are replaced in a group lose its notes.
	before, after := people[:700], people[700:1_400]
	g := w.group("Team", before...)
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer")
	user.say(w.workspace, &userv1.GroupUpdated{GroupId: g.GetGroupId(), Version: 2, AddedIds: ids(after...), RemovedIds: ids(before...)})
	after[0].soonHas("viewer", n.Id)
	for i := 0; i < len(before); i += 23 {
		if before[i].role(n.Id) != "" || after[i].role(n.Id) != "viewer" {
			t.Fatalf("%s is %q, and %s is %q", before[i].name, before[i].role(n.Id), after[i].name, after[i].role(n.Id))
		}
	}
	if got := ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer"); got.Members != len(after) {
		t.Errorf("the group has %d members", got.Members)
	}
}
