package systemtest

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
)

// object keeps the order of its members, so that a test can break one of them.
type object []member

type member struct {
	name  string
	value any
}

func (o object) String() string {
	var parts []string
	for _, m := range o {
		value, _ := json.Marshal(m.value) // plain values
		parts = append(parts, fmt.Sprintf("%q:%s", m.name, value))
	}
	return "{" + strings.Join(parts, ",") + "}"
}

// with returns o with raw JSON as a member's value.
func (o object) with(name, raw string) string {
	var parts []string
	for _, m := range slices.Concat(o.without(name), object{{name, json.RawMessage("null")}}) {
		value, _ := json.Marshal(m.value)
		if m.name == name {
			value = []byte(raw)
		}
		parts = append(parts, fmt.Sprintf("%q:%s", m.name, value))
	}
	return "{" + strings.Join(parts, ",") + "}"
}

// set returns o with another value for a member.
func (o object) set(name string, value any) object {
	o = slices.Clone(o)
	o[slices.IndexFunc(o, func(m member) bool { return m.name == name })].value = value
	return o
}

func (o object) without(name string) object {
	return slices.DeleteFunc(slices.Clone(o), func(m member) bool { return m.name == name })
}

const (
	password = "correct horse battery staple"
	threadID = "0190aaaa-0000-7000-8000-000000000002" // of a new thread or comment
	// pointOnP256 is the public key of the private key 1.
	pointOnP256 = "BGsX0fLhLEJH-Lzm5WOkQPJ3A32BLeszoPShOUXYmMKWT-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU"
)

// goodBodies returns valid bodies. The list must contain every operation with a body. attack adds the
// secret of its public link.
func goodBodies(t *testing.T, all []operation) map[string]object {
	t.Helper()
	good := map[string]object{
		"register":             {{"email", "eve@example.com"}, {"name", "Eve"}, {"password", password}},
		"login":                {{"email", "bob@example.com"}, {"password", password}},
		"sendPasswordReset":    {{"email", "bob@example.com"}},
		"resetPassword":        {{"code", "0190aaaa-0000-7000-8000-000000000001.code"}, {"password", password}, {"endTokensAndLinks", true}},
		"updateMe":             {{"name", "Renamed"}, {"currentPassword", password}, {"newPassword", "another horse battery staple"}},
		"createToken":          {{"name", "Backup"}, {"scope", "read"}, {"expiresInDays", 30}},
		"offerFactor":          {{"currentPassword", password}},
		"addFactor":            {{"name", "Phone"}, {"factorCode", "000000"}},
		"removeFactor":         {{"currentPassword", password}},
		"renewRecoveryCodes":   {{"currentPassword", password}},
		"setFactorRule":        {{"rule", "optional"}},
		"readAppRequest":       {{"request", appRequest()}},
		"connectApp":           {{"request", appRequest()}, {"access", "read"}},
		"setAppRule":           {{"rule", "allowed"}},
		"subscribe":            {{"endpoint", "http://127.0.0.1:1/"}, {"p256dh", pointOnP256}, {"auth", "AAAAAAAAAAAAAAAAAAAAAA"}},
		"requestEmailChange":   {{"email", "new@example.com"}, {"currentPassword", password}},
		"confirmEmailChange":   {{"code", "code"}},
		"updateUser":           {{"admin", true}},
		"handOverWorkspace":    {{"userId", threadID}},
		"handOverSealedNotes":  {{"userId", threadID}},
		"setOwner":             {{"userId", threadID}},
		"createInvitation":     {{"email", "carol@example.com"}},
		"openInvitation":       {{"code", "code"}},
		"sendInvitation":       {{"email", "carol@example.com"}},
		"setPendingShare":      {{"role", "viewer"}},
		"setAdmission":         {{"signUp", "open"}, {"emailDomains", []string{"example.com"}}},
		"createJoinLink":       {{"expiresInDays", 7}},
		"createNote":           {{"title", "New"}, {"body", "text"}, {"tags", []string{"a"}}},
		"createWebhook":        {{"url", nowhere(t)}, {"format", "json"}, {"events", []string{"note.trashed"}}},
		"importNotes":          {{"items", []map[string]any{{"title": "New", "body": "text"}}}},
		"moveNote":             {{"parentId", nil}, {"after", nil}},
		"duplicateNote":        {{"title", "Copy"}, {"below", true}},
		"verifyNote":           {{"months", 3}, {"version", 1}},
		"retireNote":           {{"replacementId", ""}},
		"updateNote":           {{"title", "Changed"}, {"body", "text"}, {"tags", []string{"a"}}},
		"changeText":           {{"version", 1}, {"change", []any{5, []any{0, "!"}}}, {"key", "k"}},
		"mergeText":            {{"version", 1}, {"base", "first"}, {"edits", []any{map[string]any{"change": []any{5, []any{0, " more"}}, "key": "late"}}}},
		"createThread":         {{"body", "Why?"}, {"id", threadID}, {"anchor", map[string]int{"version": 2, "from": 0, "to": 2}}},
		"updateThread":         {{"resolved", true}},
		"createComment":        {{"body", "Because."}, {"id", threadID}},
		"setNotificationLevel": {{"level", "everything"}},
		"readNotifications":    {{"until", "00000000-0000-0000-0000-000000000000"}},
		"setTimeZone":          {{"timeZone", "Europe/Berlin"}},
		"updateTask":           {{"ref", "1.1.1.0000000000000000"}, {"done", true}, {"due", "2027-01-15"}},
		"setProperty":          {{"name", "fit"}, {"value", "S"}, {"previous", ""}, {"remove", false}, {"newName", ""}},
		"updateComment":        {{"body", "Changed"}},
		"react":                {{"emojis", []string{"👍"}}},
		"shareNote":            {{"role", "viewer"}},
		"shareWithGroup":       {{"role", "viewer"}},
		"createLink":           {{"role", "viewer"}, {"expiresInDays", 30}, {"password", password}, {"preview", false}},
		"openLink":             {{"secret", ""}, {"password", password}, {"pass", "1.x"}},
		"listLinkedPages":      {{"secret", ""}, {"pass", "1.x"}, {"q", "plan"}},
		"getLinkedFile":        {{"secret", ""}, {"pass", "1.x"}, {"id", threadID}},
		"commentByLink":        {{"secret", ""}, {"pass", "1.x"}, {"id", threadID}, {"threadId", threadID}, {"name", "Lena"}, {"body", "Hm"}},
		"checkSignIn":          {{"attempt", "x"}, {"answer", "code=x"}},
		"createGroup":          {{"name", "Sales"}, {"source", ""}, {"members", []string{}}},
		"updateGroup":          {{"name", "Renamed"}, {"source", ""}, {"add", []string{}}, {"remove", []string{}}},
	}
	for _, o := range all {
		if (o.body != nil) != (good[o.id] != nil) {
			t.Fatalf("%s: the test has no body for it, or one too many", o.id)
		}
		for _, m := range good[o.id] {
			if o.body.Properties[m.name] == nil {
				t.Fatalf("%s: the test's body has %s, the file's has not", o.id, m.name)
			}
		}
	}
	return good
}

// appRequest returns the query of an app that has registered an address on the loopback interface.
func appRequest() string {
	const back = "http://127.0.0.1/back"
	return url.Values{
		"client_id": {"nwc_" + base64.RawURLEncoding.EncodeToString([]byte(`{"redirect_uris":["`+back+`"]}`))}, "redirect_uri": {back},
		"response_type": {"code"}, "code_challenge_method": {"S256"}, "code_challenge": {strings.Repeat("A", 43)},
	}.Encode()
}
