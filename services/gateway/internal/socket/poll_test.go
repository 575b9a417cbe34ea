package socket_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/socket"
	"noteworks.dev/services/internal/testing/servicetest"
)

// poller is a browser without WebSocket.
type poller struct {
	w     *world
	url   string
	token string
	since string
}

func (w *world) poller(token string) *poller {
	w.t.Helper()
	srv := httptest.NewServer(http.HandlerFunc(w.sockets.Poll))
	w.t.Cleanup(srv.Close)
	return &poller{w: w, url: srv.URL, token: token}
}

func (p *poller) ask(body string) (status int, code string, frames []frame) {
	p.w.t.Helper()
	r, err := http.NewRequestWithContext(p.w.t.Context(), http.MethodPost, p.url, strings.NewReader(body))
	if err != nil {
		p.w.t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+p.token)
	r.Header.Set("Content-Type", "application/json")
	res, err := http.DefaultClient.Do(r)
	if err != nil {
		p.w.t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	var answer struct {
		Code   string
		Frames []frame
	}
	if err := json.NewDecoder(res.Body).Decode(&answer); err != nil {
		p.w.t.Fatal(err)
	}
	return res.StatusCode, answer.Code, answer.Frames
}

// polls returns the types of the frames, and keeps their last cursor.
func (p *poller) polls(more string) string {
	p.w.t.Helper()
	status, code, frames := p.ask(`{"since":"` + p.since + `","brief":true` + more + `}`)
	if status != http.StatusOK {
		p.w.t.Fatalf("answered %d %s", status, code)
	}
	var types []string
	for _, f := range frames {
		types = append(types, f.Type)
		if f.Cursor != "" {
			p.since = f.Cursor
		}
	}
	return strings.Join(types, " ")
}

func TestAPollAnswersWhenThereIsNews(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	ann := w.poller("ann")
	if got := ann.polls(""); got != "ready" {
		t.Fatalf("at first: %s", got)
	}
	w.happen(`{"n":1}`, "ann") // between two polls
	if got := ann.polls(""); got != "ready event" {
		t.Errorf("what was missed: %s", got)
	}
	told := make(chan string)
	go func() { told <- ann.polls(`,"note":"` + note + `"`) }()
	servicetest.Eventually(t, "the poll", func() bool { return w.sockets.Sockets() == 1 })
	w.happen(`{"n":2}`, "ann")
	if got := <-told; !strings.Contains(got, "event") {
		t.Errorf("while it waits: %s", got)
	}
	if w.sockets.Sockets() != 0 {
		t.Errorf("%d sockets are left", w.sockets.Sockets())
	}
}

func TestAPollIsRefusedLikeASocket(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	for _, c := range []struct {
		token, body string
		status      int
		code        string
	}{
		{"expired", `{}`, 401, "token-expired"},
		{"ann@" + note, `{}`, 401, "wrong-workspace"},
		{"ann", `{"since":1}`, 400, "malformed-frame"},
		{"ann", `{"note":"x"}`, 400, "malformed-frame"},
		{"ann", `{"since":"` + strings.Repeat("x", 5000) + `"}`, 400, "frame-too-large"},
	} {
		if status, code, _ := w.poller(c.token).ask(c.body); status != c.status || code != c.code {
			t.Errorf("%s with %.20s: %d %s, want %d %s", c.token, c.body, status, code, c.status, c.code)
		}
	}
}
