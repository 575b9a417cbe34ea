package systemtest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/demo"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

func TestTheDemoFillsOnlyANewWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t, nil)
	var owner demo.Account
	owner.Email, owner.Password = w.stack.Owner("default")
	sample, err := demo.Fill(w.ctx(), w.url(), owner)
	w.must(err)

	sam := client.New(w.url(), nil)
	w.must(sam.Login(w.ctx(), sample.Email, sample.Password))
	notes, err := sam.List(w.ctx(), "")
	w.must(err)
	ids := map[string]string{}
	for _, n := range notes {
		ids[n.Title] = n.ID
	}
	requireSaid(w, w.shown(sam, noteAt(ids["Weekly meeting"], "/threads")), `"quote":"Thursday at 9:00"`, "tablet")
	servicetest.Eventually(t, "the board and the tasks", func() bool {
		board := w.shown(sam, noteAt(ids["🧭 Roadmap"], "/rows?groupBy=Status"))
		return strings.Contains(board, `"value":"Done"`) && strings.Contains(w.shown(sam, "/api/v1/tasks"), "Translate")
	})

	if _, err := demo.Fill(w.ctx(), w.url(), owner); !errors.Is(err, demo.ErrNotNew) {
		t.Errorf("a second time: %v", err)
	}
}

func TestTheDemoWritesEachCommentOnceWhenResponsesAreLost(t *testing.T) {
	t.Parallel()
	w := startWorld(t, nil)
	target, err := url.Parse(w.url())
	w.must(err)
	var writes atomic.Int32
	lossy := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) },
		ModifyResponse: func(res *http.Response) error {
			isWrite := res.Request.Method != http.MethodGet && strings.Contains(res.Request.URL.Path, "/notes")
			if isWrite && writes.Add(1)%2 == 1 {
				res.StatusCode = http.StatusServiceUnavailable
				res.Header.Set("Retry-After", "0")
			}
			return nil
		},
	})
	t.Cleanup(lossy.Close)
	var owner demo.Account
	owner.Email, owner.Password = w.stack.Owner("default")
	sample, err := demo.Fill(w.ctx(), lossy.URL, owner)
	w.must(err)

	sam := client.New(w.url(), nil)
	w.must(sam.Login(w.ctx(), sample.Email, sample.Password))
	notes, err := sam.List(w.ctx(), "")
	w.must(err)
	meeting := notes[slices.IndexFunc(notes, func(n client.Note) bool { return n.Title == "Weekly meeting" })]
	threads := w.shown(sam, noteAt(meeting.ID, "/threads"))
	for _, words := range []string{"Does support know the time?", "Yes, I told them.", "tablet"} {
		if n := strings.Count(threads, words); n != 1 {
			t.Errorf("%q is there %d times", words, n)
		}
	}
}

func TestTheDemoStartsAgainOnDataThatIsInUse(t *testing.T) {
	t.Parallel()
	w := &world{t: t, data: migratedDataDir(t)}
	web := webDir(t, w.data)
	field := func(output, name string) string {
		return regexp.MustCompile(`\n  ` + name + ` +(\S+)`).FindStringSubmatch(output)[1]
	}
	skipped := []string{"--demo added nothing", fmt.Sprintf("reset-password --data %q %s", w.data, demo.SampleEmail)}

	w.serveDemo(web, func(output string) { requireSaid(w, output, demo.SampleEmail+", with the password") })

	w.serveDemo(web, func(output string) {
		requireSaid(w, output, skipped...)
		owner, first := client.New(field(output, "URL"), nil), field(output, "Password")
		w.must(owner.Login(w.ctx(), field(output, "E-mail"), first))
		if n := strings.Count(w.shown(owner, "/api/v1/notes"), `"title":"📘 Handbook"`); n != 1 {
			t.Errorf("there are %d handbooks", n)
		}
		change := map[string]string{"currentPassword": first, "newPassword": "a password of one's own"}
		_, err := owner.Do(w.ctx(), http.MethodPatch, "/api/v1/me", nil, change, nil)
		w.must(err)
	})

	w.serveDemo(web, func(output string) { requireSaid(w, output, skipped...) })
}

// serveDemo runs `noteworks --demo` while use runs, which gets what the command has printed.
func (w *world) serveDemo(web string, use func(output string)) {
	w.t.Helper()
	output := &servicetest.Log{}
	command := server.Command(config.Map(testenv.LongTimeouts(timeout)))
	command.SetArgs([]string{"--demo", "--port", "0", "--data", w.data, "--web", web})
	command.SetOut(output)
	command.SetErr(output)
	ctx, stop := context.WithCancel(w.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- command.ExecuteContext(ctx) }()
	defer func() {
		stop()
		w.must(<-ended)
	}()
	servicetest.Within(w.t, timeout, "the start", func() bool {
		return len(ended) > 0 || strings.Contains(output.String(), "Ctrl-C stops")
	})
	if len(ended) == 0 {
		use(output.String())
	}
}
