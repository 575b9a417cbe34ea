package systemtest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"noteworks.dev/test/testenv"
)

// TestSCIMTakesNoBadInput has the bodies of the other tests, but not their strictness: SCIM ignores unknown attributes
// and the case of names, and null means "none".
func TestSCIMTakesNoBadInput(t *testing.T) {
	t.Parallel()
	a := attack(t)
	var own, other struct{ Token string }
	a.code(a.ann, http.MethodPost, "/api/v1/scim-token", nil, &own)
	a.code(a.mallory, http.MethodPost, "/api/v1/scim-token", nil, &other)
	limit := testenv.TimeLimit(t, 5*time.Second)
	refuses := func(what, token string, l letter, status int) {
		t.Helper()
		began := time.Now()
		got := a.send(token, l)
		var e struct{ Status, Detail string }
		err := json.Unmarshal([]byte(got.text), &e)
		isRefusal := err == nil && got.status == status && e.Status == fmt.Sprint(status) && e.Detail != ""
		if !isRefusal || time.Since(began) > limit {
			t.Errorf("%s %.80s, %s: answered %d after %v: %.300s", l.method, l.path, what, got.status, time.Since(began), got.text)
		}
	}
	bob, group := "/scim/v2/Users/"+a.bob.User().ID, "/scim/v2/Groups/"+a.editors
	user, team := object{{"userName", "eve@example.com"}, {"displayName", "Eve"}}, object{{"displayName", "Team"}}
	patch := object{{"Operations", []fields{{"op": "add", "path": "displayName", "value": "Eve"}}}}
	for _, one := range []struct {
		method, path string
		good         object
	}{{"POST", "/scim/v2/Users", user}, {"PUT", bob, user}, {"PATCH", bob, patch}, {"POST", "/scim/v2/Groups", team}, {"PUT", group, team}, {"PATCH", group, patch}} {
		to, bad := letter{method: one.method, path: one.path}, badJSON(one.good)
		for what, raw := range badTexts() {
			bad[what] = one.good.with(one.good[0].name, raw)
		}
		for _, raw := range []string{"null", "1", "true", "{}", "[[]]", `""`, `"` + strings.Repeat("x", 255) + `"`} {
			if len(raw) < 255 || one.good[0].name != "displayName" { // a long name is cut
				bad[raw] = one.good.with(one.good[0].name, raw)
			}
		}
		for what, body := range bad {
			refuses(what, own.Token, to.inHand(body), http.StatusBadRequest)
		}
		for what, token := range map[string]string{"no token": "", "the other's": other.Token, "the owner's": a.ann.Token(), "an API token": a.program} {
			refuses(what, token, to.inHand(one.good.String()), http.StatusUnauthorized)
		}
	}
	for _, operation := range []string{
		`{"op":"move","path":"members"}`, `{"op":"remove"}`, `{"op":"add","path":"members[","value":[]}`, `{"op":"add","path":"members","value":["x"]}`,
		`{"op":"add","path":"members","value":[{"value":"x"}]}`, `{"op":"add","path":"members","value":[{"value":"` + a.mallory.User().ID + `"}]}`,
		`{"op":"remove","path":"members[value ne \"x\"]"}`, `{"op":"remove","path":"members"},{"op":"remove","path":"displayName"}`,
	} {
		refuses(operation, own.Token, letter{method: http.MethodPatch, path: group}.inHand(`{"Operations":[`+operation+`]}`), http.StatusBadRequest)
	}
	for _, filter := range []string{`userName`, `userName eq`, `password_hash eq "x"`, `userName co "b"`, `id eq "x" or id pr`, `id eq "x"; drop table people`, "id eq \"\x00\"", "id eq \"\xff\"", strings.Repeat("(", 500) + "id pr"} {
		for _, path := range []string{"/scim/v2/Users", "/scim/v2/Groups"} {
			refuses(filter, own.Token, letter{method: http.MethodGet, path: path + "?filter=" + url.QueryEscape(filter)}, http.StatusBadRequest)
		}
	}
	for _, id := range []string{"x", a.mallory.User().ID, a.gwen.User().ID} {
		refuses("nobody", own.Token, letter{method: http.MethodDelete, path: "/scim/v2/Users/" + id}, http.StatusNotFound)
	}
	a.requireRefusal("the token at the API", a.send(own.Token, letter{method: http.MethodGet, path: "/api/v1/users"}), http.StatusUnauthorized)
	a.requireUnharmed()
}
