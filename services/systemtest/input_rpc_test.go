package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	_ "noteworks.dev/services/api/gen/admin/v1"   // registers its descriptors
	_ "noteworks.dev/services/api/gen/archive/v1" // likewise
	_ "noteworks.dev/services/api/gen/note/v1"    // likewise
	_ "noteworks.dev/services/api/gen/user/v1"    // likewise
	"noteworks.dev/test/testenv"
)

// procedure is a method in the proto files, with the internal port that serves it.
type procedure struct {
	protoreflect.MethodDescriptor
	url string
	// callers are the tokens of allowed callers, others those of the rest.
	callers, others map[string]string
}

// TestNoProcedureTakesABadCall sends invalid calls to every procedure of the proto files, on the
// internal ports.
func TestNoProcedureTakesABadCall(t *testing.T) {
	t.Parallel()
	a := attack(t)
	for _, p := range testenv.Sample(t, a.procedures(), 7) {
		if len(p.callers) == 0 {
			t.Errorf("nobody may call %s", p.url)
		}
		strangers := map[string]string{"nobody": "", "a word": "x", "a person's token": a.ann.Token(), "a token too long": strings.Repeat("x", 1<<14)}
		for name, token := range p.callers {
			strangers["with more after the token of "+name] = token + "x"
		}
		if p.Name() == "FindForward" { // anybody may ask
			clear(strangers)
		}
		for who, token := range strangers {
			a.requireCode(p, who, a.ask(p, token, "application/json", "{}", nil), "unauthenticated")
		}
		for who, token := range p.others {
			a.requireCode(p, who, a.ask(p, token, "application/json", "{}", nil), "permission_denied")
		}
		for _, token := range p.callers {
			// There an empty request can be valid; they have their own tests.
			if own := p.ParentFile().Package(); own != "admin.v1" && own != "archive.v1" {
				a.attackProcedure(p, token)
			}
		}
	}
	a.requireUnharmed()
}

// attackProcedure sends invalid calls with a valid token.
func (a *attacked) attackProcedure(p procedure, token string) {
	a.t.Helper()
	a.attackFields(p, token)
	for what, body := range map[string]string{
		"nothing": "", "half": "{", "a list": "[]", "null": "null", "10,000 levels": strings.Repeat(`{"a":`, 10_000) + "1" + strings.Repeat("}", 10_000), "no UTF-8": "{\"workspaceId\":\"\xff\"}",
		"two": "{}{}", "NaN": "NaN", "a BOM": "\ufeff{}",
	} {
		a.requireCode(p, what, a.ask(p, token, "application/json", body, nil), "invalid_argument")
	}
	a.requireCode(p, "no message", a.ask(p, token, "application/proto", "\xff\xff\xff\xff", nil), "invalid_argument")
	a.requireCode(p, "no gzip", a.ask(p, token, "application/json", "{}", http.Header{"Content-Encoding": {"gzip"}}), "invalid_argument")
	a.requireCode(p, "an encoding nobody knows", a.ask(p, token, "application/json", "{}", http.Header{"Content-Encoding": {"br"}}), "unimplemented")
	a.requireCode(p, "a gzip bomb", a.ask(p, token, "application/json", packed(a.t, 40<<20)["gzip"], http.Header{"Content-Encoding": {"gzip"}}), "resource_exhausted")
	a.requireCode(p, "over 1 MiB", a.ask(p, token, "application/json", `{"workspaceId":"`+strings.Repeat("x", 1<<20)+`"}`, nil), "resource_exhausted")
	a.requireCode(p, "a timeout that is none", a.ask(p, token, "application/json", "{}", http.Header{"Connect-Timeout-Ms": {"soon"}}), "invalid_argument")
	a.requireCode(p, "a protocol of tomorrow", a.ask(p, token, "application/json", "{}", http.Header{"Connect-Protocol-Version": {"9"}}), "invalid_argument")
	for _, kind := range []string{"text/plain", "application/xml", "application/x-www-form-urlencoded", ""} {
		if got := a.ask(p, token, kind, "{}", nil); got.status != http.StatusUnsupportedMediaType {
			a.t.Errorf("%s as %q: %d %.200s", p.url, kind, got.status, got.text)
		}
	}
}

// attackFields breaks each field of a valid message, and truncates one after each of its bytes.
func (a *attacked) attackFields(p procedure, token string) {
	a.t.Helper()
	refusals := []string{"invalid_argument", "not_found", "failed_precondition", "already_exists"}
	if p.Name() == "ExchangeToken" || p.Name() == "GetLinkPreview" { // their messages have the credential
		refusals = append(refusals, "unauthenticated")
	}
	if got := a.ask(p, token, "application/json", inJSON(a.t, a.goodMessage(p)), nil); got.status != http.StatusOK {
		a.requireCode(p, "a good message about what is not there", got, "not_found")
	}
	for _, w := range wrongs(p.Input()) {
		got := a.ask(p, token, "application/json", w.in(a.t, a.goodMessage(p)), nil)
		switch {
		case !w.odd:
			a.requireCode(p, w.String(), got, "invalid_argument")
		case p.Name() == "CheckOwner" && w.at[0] == "password" && got.status == http.StatusOK: // any text is a guess
			if strings.Contains(got.text, `"passwordWorks":true`) {
				a.t.Errorf("%s works as the owner's password", w)
			}
		case w.at[0] == "segment" && got.status == http.StatusOK: // any other than the present one is an old address
		case p.Name() == "FindForward":
			if got.status != http.StatusOK || got.text != "{}" && w.raw != `"a.b"` { // that one is a host, which SetForward has accepted
				a.t.Errorf("%s is forwarded: %d %.200s", w, got.status, got.text)
			}
		case w.String() == "topId as nothing", w.String() == "newId as nothing": // they are optional
		case got.status != http.StatusOK || w.isNoText() || strings.HasSuffix(w.at[len(w.at)-1], "Id"):
			a.requireCode(p, w.String(), got, refusals...)
		}
	}
	message := dynamicpb.NewMessage(p.Input())
	a.must(protojson.Unmarshal([]byte(inJSON(a.t, a.goodMessage(p))), message))
	wire, err := proto.Marshal(message)
	a.must(err)
	for n := range wire {
		if got := a.ask(p, token, "application/proto", string(wire[:n]), nil); got.status != http.StatusOK {
			a.requireCode(p, fmt.Sprintf("%d of %d bytes", n, len(wire)), got, refusals...)
		}
	}
}

// goodMessage returns a new valid message each time. It changes only a workspace of its own.
func (a *attacked) goodMessage(p procedure) map[string]any {
	a.t.Helper()
	own := uuid.NewString()
	in := a.claims(a.ann.Token()).WorkspaceID
	good := map[protoreflect.Name]map[string]any{
		"ApplyWorkspace": {
			"workspaceId": own, "slug": "w-" + own, "title": "Own", "host": own + ".example.org", "administrator": "team",
			"owner": map[string]any{"email": "owner@example.org", "name": "Owner", "initialPassword": password},
			"policy": map[string]any{
				"signUp": "SIGN_UP_INVITATION", "emailDomains": []any{"example.org"}, "limits": map[string]any{"members": 5, "notes": 5, "bytes": "5", "requestsPerMinute": 5},
				"retention": map[string]any{"trashDays": 5, "revisionDays": 5},
			},
		},
		"GetWorkspace": {"workspaceId": in}, "ReleaseWorkspace": {"workspaceId": own}, "DeleteWorkspace": {"workspaceId": own}, "GetUsage": {"workspaceId": in},
		"FindPersonByEmail": {"workspaceId": in, "email": a.bob.User().Email}, "GetPerson": {"workspaceId": in, "userId": a.bob.User().ID},
		"SetForward":        {"workspaceId": own, "hosts": []any{own + ".example.org"}, "target": "http://gateway:8084"},
		"FindForward":       {"host": "nobody.example.org"},
		"FreezeWorkspace":   {"workspaceId": own},
		"IdentifyData":      {"workspaceId": own, "identity": map[string]any{"id": own, "recoveries": []any{"first"}}},
		"RestrictWorkspace": {"workspaceId": own, "suspend": true, "forbidPublicLinks": true},
		"GetHealth":         {},
		"CheckOwner":        {"workspaceId": in, "password": password},
		"GetGroup":          {"workspaceId": in, "groupId": a.ids["groupId"]},
		"ListPublishers":    {"workspaceId": in, "noteIds": []any{a.ids["id"]}},
		"ListAcquaintances": {"workspaceId": in, "personId": a.gwen.User().ID},
		"GetLinkPreview":    {"workspaceId": in, "secret": "NOBODYHASTHISLINK"},
		"ListReaders":       {"workspaceId": in, "noteId": a.ids["id"], "personIds": []any{a.ann.User().ID}},
		"AddGuestComment": { // on a note that does not exist
			"workspaceId": in, "noteId": own, "personId": a.ann.User().ID, "linkId": a.ids["linkId"], "name": "Lena", "commentId": threadID, "body": "Hm",
		},
		"GetSharedNote":            {"workspaceId": in, "noteId": a.ids["id"], "personId": a.ann.User().ID},
		"ListSharedPages":          {"workspaceId": in, "noteId": a.ids["id"], "personId": a.ann.User().ID},
		"GetSharedPiece":           {"workspaceId": in, "noteId": a.ids["id"], "personId": a.ann.User().ID, "fileId": a.ids["fileId"]},
		"CountUnreadNotifications": {"workspaceId": in, "personId": a.bob.User().ID},
		"GetUnreadNotification":    {"workspaceId": in, "personId": a.bob.User().ID, "notificationId": own},
		"ExchangeToken":            {"workspaceId": in, "apiToken": a.program, "clientAddress": "203.0.113.9"},
	}[p.Name()]
	if good == nil {
		a.t.Fatalf("the test has no message for %s", p.FullName())
	}
	return good
}

// procedures returns all procedures in the proto files. It finds out their allowed callers with an
// empty call.
func (a *attacked) procedures() []procedure {
	a.t.Helper()
	ports := map[string]string{"user": a.settings.of["note"]["USER_RPC_URL"], "note": a.settings.of["user"]["NOTE_RPC_URL"]}
	owners := map[protoreflect.FullName][]string{"user.v1": {"user"}, "workspace.v1": {"user"}, "note.v1": {"note"}, "admin.v1": {"user", "note"}, "archive.v1": {"user", "note"}}
	ownersOf := func(m protoreflect.MethodDescriptor) []string {
		if name := m.Parent().FullName(); name == "admin.v1.PersonService" || name == "admin.v1.BackupService" {
			return []string{"user"}
		}
		if m.Parent().FullName() == "admin.v1.LoadService" {
			return []string{"note"}
		}
		return owners[m.ParentFile().Package()]
	}
	var all []procedure
	protoregistry.GlobalFiles.RangeFiles(func(file protoreflect.FileDescriptor) bool {
		for i := range file.Services().Len() {
			methods := file.Services().Get(i).Methods()
			for j := range methods.Len() {
				if methods.Get(j).IsStreamingServer() {
					continue // Connect has another format for them
				}
				for _, owner := range ownersOf(methods.Get(j)) {
					all = append(all, a.procedure(methods.Get(j), ports[owner], a.settings.of[owner]["RPC_CALLERS"]))
				}
			}
		}
		return true
	})
	if len(all) < 15 {
		a.t.Fatalf("only %d procedures found", len(all))
	}
	return all
}

func (a *attacked) procedure(m protoreflect.MethodDescriptor, port, callers string) procedure {
	a.t.Helper()
	p := procedure{m, port + "/" + string(m.Parent().FullName()) + "/" + string(m.Name()), map[string]string{}, map[string]string{}}
	for entry := range strings.SplitSeq(callers, ",") {
		name, token, _ := strings.Cut(entry, "=")
		if a.ask(p, token, "application/json", "{}", nil).status == http.StatusForbidden {
			p.others[name] = token
		} else {
			p.callers[name] = token
		}
	}
	return p
}

// ask makes one call with Connect's protocol.
func (a *attacked) ask(p procedure, token, contentType, body string, header http.Header) answered {
	a.t.Helper()
	req, err := http.NewRequestWithContext(a.t.Context(), http.MethodPost, p.url, bytes.NewReader([]byte(body)))
	a.must(err)
	maps.Copy(req.Header, header)
	req.Header.Set("Content-Type", contentType)
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := loopback.RoundTrip(req)
	a.must(err)
	defer func() { _ = resp.Body.Close() }()
	text, err := io.ReadAll(resp.Body)
	a.must(err)
	return answered{resp.StatusCode, resp.Header, string(text)}
}

// requireCode requires a Connect error with one of the codes and without internal details.
func (a *attacked) requireCode(p procedure, what string, got answered, codes ...string) {
	a.t.Helper()
	var e struct{ Code, Message string }
	err := json.Unmarshal([]byte(got.text), &e)
	switch {
	case err != nil || got.status == http.StatusOK || !slices.Contains(codes, e.Code):
		a.t.Errorf("%s: %s: answered %d %.300s, not %v", p.url, what, got.status, got.text, codes)
	case insides.MatchString(e.Message):
		a.t.Errorf("%s: %s: tells of its insides by %q: %s", p.url, what, insides.FindString(e.Message), e.Message)
	}
}
