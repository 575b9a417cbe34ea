package server_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/user/internal/audit"
)

const scimUsers, scimGroups = "/scim/v2/Users", "/scim/v2/Groups"

// provisioner is an identity provider with the workspace's token.
type provisioner struct{ *browser }

func (w *world) provisioner(owner *browser) provisioner {
	b := w.browser(w.slug)
	b.token = read[struct{ Token string }](owner.post("/api/v1/scim-token", nil).Want(http.StatusCreated)).Token
	return provisioner{b}
}

type resource struct {
	ID, UserName, DisplayName, ExternalID, ScimType string
	Active                                          bool
	Emails, Members                                 []struct{ Value string }
	TotalResults                                    int
	Resources                                       []resource
}

func (p provisioner) send(method, path, body string, status int) resource {
	p.w.t.Helper()
	var content any
	if body != "" {
		content = body
	}
	got := p.do(method, path, content, func(r *http.Request) { r.Header.Set("Content-Type", "application/scim+json; charset=utf-8") }).Want(status)
	if status == http.StatusNoContent {
		return resource{}
	}
	return read[resource](got)
}

func (p provisioner) change(path, operations string, status int) resource {
	p.w.t.Helper()
	return p.send(http.MethodPatch, path, `{"schemas":["urn:ietf:params:scim:api:messages:2.0:PatchOp"],"Operations":[`+operations+`]}`, status)
}

func (p provisioner) find(path, filter string) []resource {
	p.w.t.Helper()
	return p.send(http.MethodGet, path+"?startIndex=1&count=100&filter="+url.QueryEscape(filter), "", http.StatusOK).Resources
}

func (p provisioner) requireMembers(group string, want ...string) {
	p.w.t.Helper()
	var got []string
	for _, m := range p.send(http.MethodGet, group, "", http.StatusOK).Members {
		got = append(got, m.Value)
	}
	if strings.Join(got, " ") != strings.Join(want, " ") {
		p.w.t.Errorf("the members are %v, not %v", got, want)
	}
}

func TestEntraProvisionsPeopleAndGroups(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, bob := w.owner(w.slug), w.signUp("Bob")
	entra := w.provisioner(owner)
	if got := entra.find(scimUsers, `userName eq "9a1d0c5e-7b1f-4c0e-8d53-0f6a3b2c1d4e"`); got == nil || len(got) > 0 { // its test of the connection
		t.Fatalf("found %v", got)
	}
	ann := entra.send(http.MethodPost, scimUsers, `{"schemas":["urn:ietf:params:scim:schemas:core:2.0:User","urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"],
		"externalId":"ann","userName":"CORP\\Ann_Ü","active":true,"emails":[{"type":"other","value":"home@example.org"},{"primary":"True","type":"work","value":"Ann@example.org"}],
		"meta":{"resourceType":"User"},"name":{"formatted":"Ann Lee","familyName":"Lee","givenName":"Ann"},"roles":[],"title":null,
		"urn:ietf:params:scim:schemas:extension:enterprise:2.0:User":{"department":"Sales"}}`, http.StatusCreated)
	for filter, id := range map[string]string{
		`userName eq "corp\\ann_Ü"`: ann.ID, `externalId eq "ann"`: ann.ID, `emails[type eq "work"].value eq "ann@example.org"`: ann.ID, `UserName Eq "BOB@example.org"`: bob.user.ID,
	} {
		if got := entra.find(scimUsers, filter); len(got) != 1 || got[0].ID != id {
			t.Errorf("%s finds %+v", filter, got)
		}
	}
	ann = entra.change(scimUsers+"/"+ann.ID, `{"op":"Add","path":"emails[type eq \"work\"].value","value":"poe@example.org"},{"op":"Replace","path":"name.familyName","value":"Poe"},
		{"op":"Add","path":"emails[type eq \"home\"].value","value":"home@example.org"},
		{"op":"Add","path":"urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:manager","value":"x"}`, http.StatusOK)
	if ann.DisplayName != "Ann Poe" || ann.Emails[0].Value != "poe@example.org" || ann.UserName != `CORP\Ann_Ü` {
		t.Errorf("changed to %+v", ann)
	}

	id := entra.send(http.MethodPost, scimGroups, `{"externalId":"8aa1","displayName":"Sales","members":[],"meta":{"resourceType":"Group"}}`, http.StatusCreated).ID
	sales := scimGroups + "/" + id
	entra.change(sales, `{"op":"Add","path":"members","value":[{"$ref":null,"value":"`+ann.ID+`"},{"$ref":null,"value":"`+bob.user.ID+`"}]}`, http.StatusNoContent)
	entra.change(sales, `{"op":"Remove","path":"members","value":[{"$ref":null,"value":"`+ann.ID+`"}]},{"op":"Remove","path":"members","value":[]}`, http.StatusNoContent)
	entra.requireMembers(sales, bob.user.ID)
	if len(entra.find(scimGroups, `id eq "`+id+`" and members eq "`+bob.user.ID+`"`)) != 1 || len(entra.find(scimGroups, `members[value eq "`+ann.ID+`"]`)) != 0 {
		t.Error("a filter does not know the members")
	}
	if got := entra.send(http.MethodGet, sales+"?excludedAttributes=members", "", http.StatusOK); got.Members != nil || got.ExternalID != "8aa1" {
		t.Errorf("without members: %+v", got)
	}

	entra.change(scimUsers+"/"+bob.user.ID, `{"op":"Add","path":"externalId","value":"bob"}`, http.StatusOK)
	requireTypes(t, w.since(func() {
		entra.change(scimUsers+"/"+bob.user.ID, `{"op":"Replace","path":"active","value":"False"}`, http.StatusOK)
	}), "user.v1.UserDeactivated user.v1.SessionsRevoked")
	entra.send(http.MethodDelete, sales, "", http.StatusNoContent)
	entra.change(sales, `{"op":"Replace","path":"displayName","value":"Gone"}`, http.StatusNotFound)
}

func TestOktaProvisionsPeopleAndGroups(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	okta := w.provisioner(owner)
	person := func(family string) string {
		return `{"schemas":["urn:ietf:params:scim:schemas:core:2.0:User"],"userName":"ann@example.org","name":{"givenName":"Ann","familyName":"` + family + `"},
			"emails":[{"primary":true,"value":"ann@example.org","type":"work"}],"locale":"en-US","externalId":"00u1","groups":[],"password":"` + password + `","active":true}`
	}
	id := okta.send(http.MethodPost, scimUsers, person("Lee"), http.StatusCreated).ID
	ann := scimUsers + "/" + id
	if got := okta.send(http.MethodPost, scimUsers, person("Lee"), http.StatusConflict); got.ScimType != "uniqueness" {
		t.Errorf("a second time: %+v", got)
	}
	if got := okta.send(http.MethodPut, ann, person("Poe"), http.StatusOK); got.DisplayName != "Ann Poe" {
		t.Errorf("replaced by %+v", got)
	}
	w.browser(w.slug).login("ann@example.org", password).Problem(http.StatusUnauthorized, "wrong-credentials")
	if got := okta.send(http.MethodGet, scimUsers+"?startIndex=2&count=1", "", http.StatusOK); got.TotalResults != 2 || len(got.Resources) != 1 || got.Resources[0].ID != id {
		t.Errorf("the second page is %+v", got)
	}

	group := okta.send(http.MethodPost, scimGroups, `{"displayName":"Sales","members":null}`, http.StatusCreated).ID
	sales := scimGroups + "/" + group
	okta.change(sales, `{"op":"replace","value":{"id":"`+group+`","displayName":"Trade"}},{"op":"add","path":"members","value":[{"value":"`+id+`","display":"ann"}]}`, http.StatusNoContent)
	okta.change(sales, `{"op":"remove","path":"members[value eq \"`+id+`\"]"},{"op":"add","path":"members","value":[{"value":"`+owner.user.ID+`"}]}`, http.StatusNoContent)
	okta.requireMembers(sales, owner.user.ID)
	okta.send(http.MethodPut, sales, `{"displayName":"Trade","members":[{"value":"`+id+`"}]}`, http.StatusOK)
	okta.requireMembers(sales, id)

	if okta.change(ann, `{"op":"replace","value":{"active":false}}`, http.StatusOK).Active || !okta.send(http.MethodPut, ann, person("Poe"), http.StatusOK).Active {
		t.Error("active does not follow")
	}
	owner.do(http.MethodDelete, "/api/v1/users/"+id+"?successor="+owner.user.ID, nil).Want(http.StatusNoContent)
	if okta.send(http.MethodPut, ann, person("Ray"), http.StatusOK).Active {
		t.Error("a change of the name has let somebody in who has left")
	}
}

func TestDeletingBySCIMStartsTheLeavingAndDestroysNothing(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	p := w.provisioner(owner)
	const ann = `{"userName":"ann@example.org","externalId":"1"}`
	id := p.send(http.MethodPost, scimUsers, ann, http.StatusCreated).ID
	requireTypes(t, w.since(func() { p.send(http.MethodDelete, scimUsers+"/"+id, "", http.StatusNoContent) }), "user.v1.UserDeactivated user.v1.SessionsRevoked")
	p.send(http.MethodGet, scimUsers+"/"+id, "", http.StatusNotFound)
	if got := owner.statusOf(id); got.Leaving != "started" || got.SealedUntil != "" {
		t.Errorf("she is %+v", got)
	}
	p.send(http.MethodPost, scimUsers, `{"userName":"ann@example.org","externalId":"another"}`, http.StatusConflict)
	if got := p.send(http.MethodPost, scimUsers, ann, http.StatusCreated); got.ID != id || !got.Active || owner.statusOf(id).Leaving != "" {
		t.Errorf("she is back as %+v", got)
	}

	theOwner := scimUsers + "/" + owner.user.ID
	p.send(http.MethodDelete, theOwner, "", http.StatusConflict)
	p.change(theOwner, `{"op":"replace","path":"active","value":false}`, http.StatusConflict)
	p.change(theOwner, `{"op":"replace","path":"userName","value":"thief@example.org"}`, http.StatusConflict)
	for _, path := range []string{"users/", "ServiceProviderConfig", "ResourceTypes", "ResourceTypes/User", "Schemas", "Schemas/urn:ietf:params:scim:schemas:core:2.0:Group"} {
		p.send(http.MethodGet, "/scim/v2/"+path, "", http.StatusOK)
	}
	next := w.provisioner(owner)
	p.send(http.MethodGet, scimUsers, "", http.StatusUnauthorized)
	owner.do(http.MethodDelete, "/api/v1/scim-token", nil).Want(http.StatusNoContent)
	next.send(http.MethodGet, scimUsers, "", http.StatusUnauthorized)
}

func TestSCIMNeitherAddsNorRemovesGuests(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, bob := w.owner(w.slug), w.signUp("Bob")
	p, gwen := w.provisioner(owner), owner.guest("gwen@example.org", 0)
	id := p.send(http.MethodPost, scimGroups, `{"displayName":"Sales"}`, http.StatusCreated).ID
	sales, herself := scimGroups+"/"+id, `[{"value":"`+gwen.user.ID+`"}]`
	p.send(http.MethodPost, scimGroups, `{"displayName":"Guests","members":`+herself+`}`, http.StatusBadRequest)
	p.change(sales, `{"op":"add","path":"members","value":`+herself+`}`, http.StatusBadRequest)

	owner.patch("/api/v1/groups/"+id, fields{"add": []string{gwen.user.ID}}).Want(http.StatusOK)
	p.send(http.MethodPut, sales, `{"displayName":"Sales","members":[{"value":"`+bob.user.ID+`"}]}`, http.StatusOK)
	p.change(sales, `{"op":"remove","path":"members"},{"op":"remove","path":"members","value":`+herself+`}`, http.StatusNoContent)
	if got := owner.group(id).names(); len(got) != 1 || got[0] != gwen.user.Name {
		t.Errorf("the members are %v", got)
	}
}

func TestSCIMReactivatesOnlyPeopleWhomItDeactivated(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	p := w.provisioner(owner)
	for name, keepOut := range map[string]func(id string) answer{
		"lea": func(id string) answer {
			return owner.do(http.MethodDelete, "/api/v1/users/"+id+"?successor="+owner.user.ID, nil)
		},
		"dan": func(id string) answer { return owner.post("/api/v1/users/"+id+"/deactivate", nil) },
	} {
		id, body := w.signUp(name).user.ID, `{"userName":"`+name+`@example.org","externalId":"`+name+`","active":true}`
		at := scimUsers + "/" + id
		p.send(http.MethodPut, at, body, http.StatusOK)
		keepOut(id).Want(http.StatusNoContent)
		if p.send(http.MethodPut, at, body, http.StatusOK).Active {
			t.Errorf("a PUT has let %s in", name)
		}
		p.send(http.MethodDelete, at, "", http.StatusNoContent)
		if p.send(http.MethodPost, scimUsers, body, http.StatusCreated).Active || p.send(http.MethodPut, at, body, http.StatusOK).Active {
			t.Errorf("creating %s again has let them in", name)
		}
		w.browser(w.slug).login(name+"@example.org", password).Want(http.StatusUnauthorized)

		owner.post("/api/v1/users/"+id+"/reactivate", nil).Want(http.StatusNoContent)
		if p.change(at, `{"op":"replace","value":{"active":false}}`, http.StatusOK).Active || !p.send(http.MethodPut, at, body, http.StatusOK).Active {
			t.Errorf("active does not follow after the owner has reactivated %s", name)
		}
	}
}

func TestSCIMGivesNobodyTheAccountOfAPersonWithoutAnExternalID(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, lea := w.owner(w.slug), w.signUp("Lea")
	p := w.provisioner(owner)
	p.send(http.MethodDelete, scimUsers+"/"+lea.user.ID, "", http.StatusNoContent)
	const colleague = `{"userName":"lea@example.org","externalId":"new"}`
	p.send(http.MethodPost, scimUsers, colleague, http.StatusConflict)
	p.send(http.MethodPost, scimUsers, `{"userName":"lea@example.org"}`, http.StatusConflict)
	lea.login("lea@example.org", password).Want(http.StatusUnauthorized)

	owner.post("/api/v1/users/"+lea.user.ID+"/reactivate", nil).Want(http.StatusNoContent) // it is Lea after all
	if got := p.send(http.MethodPost, scimUsers, colleague, http.StatusCreated); got.ID != lea.user.ID {
		t.Errorf("she is back as %+v", got)
	}
}

func TestSCIMAdoptsAMemberWithAnotherUserNameAndDeactivatesThem(t *testing.T) {
	t.Parallel()
	idp := startProvider(t)
	w := startWorld(t, idp.using())
	owner, ann := w.owner("default"), w.browser("default").visit().mustSignIn(idp)
	entra := w.provisioner(owner)
	person := func(userName, email string) string {
		return `{"userName":"` + userName + `","emails":[{"type":"work","value":"` + email + `"}]}`
	}
	if got := entra.send(http.MethodPost, scimUsers, person("alee@corp.example", "ann@example.org"), http.StatusCreated); got.ID != ann.user.ID {
		t.Errorf("she is created as %+v", got)
	}
	entra.send(http.MethodPost, scimUsers, person("another@corp.example", "ann@example.org"), http.StatusConflict)
	entra.send(http.MethodPost, scimUsers, person("boss", ownerEmail("default")), http.StatusCreated)
	owner.get("/api/v1/me").Want(http.StatusOK)
	ann.get("/api/v1/me").Want(http.StatusOK)
	entra.change(scimUsers+"/"+entra.find(scimUsers, `userName eq "alee@corp.example"`)[0].ID, `{"op":"Replace","path":"active","value":"False"}`, http.StatusOK)
	ann.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")

	gone := w.signUp("Lea") // a new colleague may get her address
	owner.post("/api/v1/users/"+gone.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	entra.send(http.MethodPost, scimUsers, person("lray@corp.example", "lea@example.org"), http.StatusConflict)
}

func TestAdoptingTakesTheAccountFromWhoeverSignedUpWithTheAddress(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	p := w.provisioner(owner)
	for name, adopt := range map[string]func(at, body string){
		"post":  func(_, body string) { p.send(http.MethodPost, scimUsers, body, http.StatusCreated) },
		"put":   func(at, body string) { p.send(http.MethodPut, at, body, http.StatusOK) },
		"patch": func(at, _ string) { p.change(at, `{"op":"add","path":"externalId","value":"1"}`, http.StatusOK) },
	} {
		stranger := w.signUp(name)
		here, token := stranger.place().ID, stranger.createToken("write")
		adopt(scimUsers+"/"+stranger.user.ID, `{"userName":"`+name+`","emails":[{"value":"`+name+`@example.org"}]}`)
		stranger.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
		stranger.login(name+"@example.org", password).Problem(http.StatusUnauthorized, "wrong-credentials")
		w.requireRefused(here, token.Token, "invalid-token")
	}
	for _, action := range []audit.Action{audit.PasswordChanged, audit.TokenEnded} {
		entries := owner.audited("action=" + string(action))
		if len(entries) != 3 || slices.ContainsFunc(entries, func(e audit.Entry) bool { return e.ActorID != "" }) {
			t.Errorf("want three entries without an actor, got %+v", entries)
		}
	}
}

func TestAdoptingSparesAMemberWhoHasSignedInAtTheProvider(t *testing.T) {
	t.Parallel()
	idp := startProvider(t)
	w := startWorld(t, idp.using())
	owner, ann := w.owner("default"), w.browser("default").visit().mustSignIn(idp)
	ann.resets(owner.allowed(ann.browser), newPassword).Want(http.StatusOK)
	w.provisioner(owner).send(http.MethodPost, scimUsers, `{"userName":"alee","emails":[{"value":"ann@example.org"}]}`, http.StatusCreated)
	ann.get("/api/v1/me").Want(http.StatusOK)
	ann.login("ann@example.org", newPassword).Want(http.StatusOK)
}

func TestAnAddressFollowsTheUserNameOnlyWithoutEmails(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	p := w.provisioner(w.owner(w.slug))
	const deleted = "283405f5083a4f1b9c0e5d6a7b8c9d0e"
	for _, c := range []struct{ created, userName, want string }{
		{`{"userName":"ann@example.org","emails":[{"type":"work","value":"ann@example.org"}]}`, "alee@example.org", "ann@example.org"},
		{`{"userName":"bob@example.org","emails":[{"type":"work","value":"bob@example.org"}]}`, deleted + "bob@example.org", "bob@example.org"},
		{`{"userName":"cem@example.org"}`, deleted + "cem@example.org", "cem@example.org"},
		{`{"userName":"dan@example.org"}`, "daniel@example.org", "daniel@example.org"},
	} {
		at := scimUsers + "/" + p.send(http.MethodPost, scimUsers, c.created, http.StatusCreated).ID
		if got := p.change(at, `{"op":"Replace","path":"userName","value":"`+c.userName+`"}`, http.StatusOK); got.Emails[0].Value != c.want {
			t.Errorf("%s became %+v", c.created, got)
		}
	}
}

func TestSCIMTakesAnyNameAndKnowsNoManagers(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	p := w.provisioner(w.owner(w.slug))
	ann := p.send(http.MethodPost, scimUsers, `{"userName":"ann@example.org","displayName":"\u200eAnn\tLee"}`, http.StatusCreated)
	if ann.DisplayName != "Ann Lee" || len(p.find(scimUsers, `id eq "`+ann.ID+`" and manager eq "`+ann.ID+`"`)) > 0 {
		t.Errorf("she is %+v, or has a manager", ann)
	}
	long := strings.Repeat("é", 300)
	got := p.change(scimUsers+"/"+ann.ID, `{"op":"replace","value":{"displayName":"`+long+`","name.givenName":"`+long+`","active":false}}`, http.StatusOK)
	if got.Active || got.DisplayName != strings.Repeat("é", 100) {
		t.Errorf("she is %+v", got)
	}
	p.send(http.MethodPost, scimGroups, `{"displayName":"`+long+`"}`, http.StatusCreated)
	if len(p.find(scimGroups, `displayName eq "`+long+`"`)) != 1 {
		t.Error("a group is not found by the name that it was given")
	}
}
