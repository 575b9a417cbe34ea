package scim

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
)

func FuzzOperations(f *testing.F) {
	f.Add(`{"userName":"ann@example.org","name":{"givenName":"Ann"},"emails":[{"value":"a@b.org","primary":true}]}`)
	f.Add(`{"Operations":[{"op":"Replace","path":"emails[type eq \"work\"].value","value":"a@b.org"}]}`)
	f.Add(`{"Operations":[{"op":"replace","value":{"active":"False"}},{"op":"remove","path":"name.familyName"}]}`)
	f.Fuzz(func(t *testing.T, body string) {
		for _, method := range []string{http.MethodPut, http.MethodPatch} {
			r := request{Request: httptest.NewRequestWithContext(t.Context(), method, "/", strings.NewReader(body))}
			operations, err := r.operations()
			if err == nil {
				_, err = specOf(person.Person{}, method == http.MethodPut, operations)
			}
			if err != nil && errs.KindOf(err) == errs.KindInternal {
				t.Errorf("%s: bad input counts as our fault: %v", method, err)
			}
		}
	})
}

func FuzzFilter(f *testing.F) {
	f.Add(`userName eq "ann@example.org" and externalId eq "a\"b"`)
	f.Add(`emails[type eq "work"].value eq "a@b.org"`)
	f.Fuzz(func(t *testing.T, filter string) {
		r := request{Request: &http.Request{URL: &url.URL{RawQuery: url.Values{"filter": {filter}}.Encode()}}}
		q, err := r.query("username", "externalid", "emails")
		if err == nil && filter != "" && len(q.Equal) == 0 {
			t.Error("the filter is ignored, so everybody would be listed")
		}
	})
}
