package server

import (
	"net/http"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
)

func TestASiteAnswers503UnlessTheServiceSaysThatItsPageIsGone(t *testing.T) {
	t.Parallel()
	w := startWithLink(t)
	for _, status := range []int{400, 404, 500, 504} {
		for _, operation := range []string{"open", "pages", "sites"} {
			w.user.handle("/api/v1/links/"+operation, func(rw http.ResponseWriter, _ *http.Request) {
				rw.WriteHeader(status)
			})
		}
		for path, accept := range map[string]string{"/s/a/": "text/html", "/s/a/llms.txt": "", "/robots.txt": ""} {
			a := w.call(http.MethodGet, path, http.Header{"Accept": {accept}}, nil)
			if a.status != http.StatusServiceUnavailable || a.header.Get("Retry-After") == "" {
				t.Errorf("%s after %d: %d %v", path, status, a.status, a.header)
			}
		}
	}
}

func TestVisitorsDoNotUseUpTheRequestsOfTheTeam(t *testing.T) {
	t.Parallel()
	w := startWithLink(t)
	ann := w.person(here)
	w.apply(policy{RequestsPerMinute: 2})
	for _, path := range []string{"/s/a/b", "/api/v1/links/sites"} {
		servicetest.Eventually(t, "the visitors' limit", func() bool {
			return w.call(http.MethodGet, path, nil, nil).status == http.StatusTooManyRequests
		})
	}
	if a := w.call(http.MethodGet, "/api/v1/notes", bearer(ann.token), nil); a.status != http.StatusOK {
		t.Errorf("a member gets %d %s", a.status, a.body)
	}
}
