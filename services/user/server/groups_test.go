package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

type group struct {
	ID, Name    string
	MemberCount int
	Members     []user
}

func (b *browser) createGroup(name string, members ...string) group {
	b.w.t.Helper()
	var made group
	b.post("/api/v1/groups", map[string]any{"name": name, "members": append([]string{}, members...)}).Want(http.StatusCreated).Decode(&made)
	return made
}

func (b *browser) group(id string) group {
	b.w.t.Helper()
	var found group
	b.get("/api/v1/groups/" + id).Want(http.StatusOK).Decode(&found)
	return found
}

func (b *browser) groups() []group {
	b.w.t.Helper()
	var list struct{ Items []group }
	b.get("/api/v1/groups").Want(http.StatusOK).Decode(&list)
	return list.Items
}

func (g group) names() (all []string) {
	for _, m := range g.Members {
		all = append(all, m.Name)
	}
	return all
}

func TestTheOwnerPutsPeopleIntoGroups(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann, bob := w.owner(w.slug), w.signUp("Ann"), w.signUp("Bob")

	var made group
	events := w.since(func() { made = owner.createGroup(" Design  ", bob.user.ID, ann.user.ID, ann.user.ID) })
	requireTypes(t, events, "user.v1.GroupUpdated")
	if made.Name != "Design" || made.MemberCount != 2 {
		t.Errorf("created %+v", made)
	}
	if names := ann.group(made.ID).names(); !slices.Equal(names, []string{"Ann", "Bob"}) {
		t.Errorf("its members are %v", names)
	}

	change := map[string]any{"name": "Designers", "add": []string{owner.user.ID}, "remove": []string{bob.user.ID}}
	events = w.since(func() {
		owner.patch("/api/v1/groups/"+made.ID, change).Want(http.StatusOK)
		owner.patch("/api/v1/groups/"+made.ID, change).Want(http.StatusOK) // a repetition changes nothing
	})
	requireTypes(t, events, "user.v1.GroupUpdated")
	if fmt.Sprint(events[0].Data["addedIds"], events[0].Data["removedIds"]) != fmt.Sprint(change["add"], change["remove"]) || events[0].Data["version"] != 2.0 || events[0].Data["name"] != "Designers" {
		t.Errorf("published %v", events[0].Data)
	}
	if all := bob.groups(); len(all) != 1 || all[0].Name != "Designers" || all[0].MemberCount != 2 {
		t.Errorf("listed %+v", all)
	}

	events = w.since(func() { owner.do(http.MethodDelete, "/api/v1/groups/"+made.ID, nil).Want(http.StatusNoContent) })
	requireTypes(t, events, "user.v1.GroupDeleted")
	if all := owner.groups(); len(all) != 0 {
		t.Errorf("still listed: %+v", all)
	}
}

func TestADeletedPersonIsInNoGroup(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann, bob := w.owner(w.slug), w.signUp("Ann"), w.signUp("Bob")
	made := owner.createGroup("Design", ann.user.ID, bob.user.ID)
	owner.do(http.MethodDelete, "/api/v1/users/"+ann.user.ID, nil).Want(http.StatusNoContent)
	if names := owner.group(made.ID).names(); !slices.Equal(names, []string{"Bob"}) {
		t.Errorf("its members are %v", names)
	}
}

func TestWhatCannotBecomeOfAGroup(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	w.apply(acme)
	owner, ann, stranger := w.owner(w.slug), w.signUp("Ann"), w.owner(acme)
	made := owner.createGroup("Design", ann.user.ID)
	owner.createGroup("Sales")
	at := "/api/v1/groups/" + made.ID
	many := make([]string, 20_001)
	for i := range many {
		many[i] = fmt.Sprintf("00000000-0000-7000-8000-%012d", i)
	}

	for name, c := range map[string]struct {
		who          *browser
		method, path string
		body         any
		status       int
		code         string
	}{
		"a member creates":     {ann, http.MethodPost, "/api/v1/groups", map[string]any{"name": "Mine"}, http.StatusForbidden, "owner-only"},
		"a member changes":     {ann, http.MethodPatch, at, map[string]any{"name": "Mine"}, http.StatusForbidden, "owner-only"},
		"a member deletes":     {ann, http.MethodDelete, at, nil, http.StatusForbidden, "owner-only"},
		"no name":              {owner, http.MethodPost, "/api/v1/groups", map[string]any{"name": " \t"}, http.StatusBadRequest, "name-missing"},
		"a long name":          {owner, http.MethodPost, "/api/v1/groups", map[string]any{"name": strings.Repeat("ä", 101)}, http.StatusBadRequest, "name-too-long"},
		"a name twice":         {owner, http.MethodPost, "/api/v1/groups", map[string]any{"name": "DESIGN"}, http.StatusConflict, "group-name-taken"},
		"another's name":       {owner, http.MethodPatch, at, map[string]any{"name": "sales"}, http.StatusConflict, "group-name-taken"},
		"a stranger in it":     {owner, http.MethodPatch, at, map[string]any{"add": []string{stranger.user.ID}}, http.StatusNotFound, "not-found"},
		"no id in it":          {owner, http.MethodPatch, at, map[string]any{"add": []string{"x"}}, http.StatusBadRequest, "invalid-user-id"},
		"too many in it":       {owner, http.MethodPatch, at, map[string]any{"add": many}, http.StatusConflict, "too-many-members"},
		"another workspace's":  {stranger, http.MethodGet, at, nil, http.StatusNotFound, "not-found"},
		"a stranger changes":   {stranger, http.MethodPatch, at, map[string]any{"name": "Mine"}, http.StatusNotFound, "not-found"},
		"a stranger deletes":   {stranger, http.MethodDelete, at, nil, http.StatusNotFound, "not-found"},
		"an id in capitals":    {owner, http.MethodGet, "/api/v1/groups/" + strings.ToUpper(made.ID), nil, http.StatusNotFound, "not-found"},
		"a field without name": {owner, http.MethodPatch, at, map[string]any{"members": []string{}}, http.StatusBadRequest, "unknown-field"},
	} {
		t.Run(name, func(t *testing.T) { c.who.do(c.method, c.path, c.body).Problem(c.status, c.code) })
	}
	if names := owner.group(made.ID).names(); !slices.Equal(names, []string{"Ann"}) {
		t.Errorf("its members became %v", names)
	}
}

func TestTheNoteServiceAsksForAGroup(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann := w.owner(w.slug), w.signUp("Ann")
	made := owner.createGroup("Design", ann.user.ID)
	client, options := rpc.NewClient(rpc.Config{URL: "http://" + w.server.RPCAddr(), Token: noteToken, Timeout: timeout}, telemetry.Discard())
	t.Cleanup(client.CloseIdleConnections)
	directory := userv1connect.NewDirectoryServiceClient(client, "http://"+w.server.RPCAddr(), options...)
	workspace := w.published()[0].Workspace

	found, err := directory.GetGroup(t.Context(), connect.NewRequest(&userv1.GetGroupRequest{WorkspaceId: workspace, GroupId: made.ID}))
	if err != nil || found.Msg.GetName() != "Design" || !slices.Equal(found.Msg.GetMemberIds(), []string{ann.user.ID}) || found.Msg.GetVersion() != 1 {
		t.Errorf("found %v, %v", found, err)
	}
	_, err = directory.GetGroup(t.Context(), connect.NewRequest(&userv1.GetGroupRequest{WorkspaceId: workspace, GroupId: workspace}))
	if codeOf(err) != connect.CodeNotFound {
		t.Errorf("for no group: %v", err)
	}
}

func TestTwentyThousandMembersTravelInEventsThatFitAndAreListedInPages(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it adds 20,000 people")
	w := startWorld(t)
	owner := w.owner("default")
	var all []string
	err := w.db.Superuser.QueryRow(t.Context(), `
with added as (
	insert into people select p.* from people like_this, generate_series(1, 20000) i, jsonb_populate_record(null::people,
		to_jsonb(like_this) || jsonb_build_object('id', md5(i::text)::uuid, 'email', i || '@example.org', 'role', 'member')) p
	where like_this.id = $1 returning id
) select array_agg(id::text) from added`, owner.user.ID).Scan(&all)
	if err != nil {
		t.Fatal(err)
	}
	w.db.Exec(t, "analyze people")
	var made group
	requireTypes(t, w.since(func() { made = owner.createGroup("All hands", all...) }), "user.v1.GroupUpdated user.v1.GroupUpdated")
	if n := w.db.Count(t, `select count(distinct p) from audit_entries, string_to_table(details ->> 'people', ' ') p where action = 'member.added'`); n != len(all) {
		t.Errorf("the audit log names %d of them", n)
	}

	type page struct {
		Items      []struct{ ID string }
		NextCursor string
	}
	var first, second, one page
	owner.get("/api/v1/users?limit=100&group=" + made.ID).Want(http.StatusOK).Decode(&first)
	owner.get("/api/v1/users?limit=100&group=" + made.ID + "&cursor=" + first.NextCursor).Want(http.StatusOK).Decode(&second)
	if len(first.Items) != 100 || len(second.Items) != 100 || first.Items[0] == second.Items[0] {
		t.Errorf("pages of %d and %d", len(first.Items), len(second.Items))
	}
	if owner.get("/api/v1/users?ids=" + owner.user.ID).Want(http.StatusOK).Decode(&one); len(one.Items) != 1 || one.Items[0].ID != owner.user.ID {
		t.Errorf("by id: %+v", one.Items)
	}
	if owner.get("/api/v1/users?group=" + made.ID + "&ids=" + owner.user.ID).Want(http.StatusOK).Decode(&one); len(one.Items) != 0 {
		t.Error("somebody else is listed as a member")
	}
}
