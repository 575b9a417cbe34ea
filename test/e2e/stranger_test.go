//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
	"noteworks.dev/test/local"
	"noteworks.dev/test/port"
)

const strangersDomain = "notes.example.org"

func TestWithOnlyADomainAStrangerReadsNothing(t *testing.T) {
	t.Run("on a cluster", func(t *testing.T) {
		p := ownPlatform(t)
		p.shell(t, p.root, "helm install noteworks "+platformChart()+" --wait --set global.baseDomain="+strangersDomain)
		m := p.team(t)
		w := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Name: "acme"}}
		w.Spec.Owner.Email = "ann@example.org"
		m.apply(t, w)
		m.ready(t, w, 2*time.Minute)
		first, err := m.kube.CoreV1().Secrets(m.ns).Get(t.Context(), w.Status.OwnerSecret, metav1.GetOptions{})
		must(t, err)
		at := door{p.service(t, "gateway", "http"), "acme." + strangersDomain}
		at.keepsStrangersOut(t, "ann@example.org", string(first.Data["password"]))
	})
	t.Run("on one machine, which was local at first", func(t *testing.T) {
		data, err := os.MkdirTemp("", "noteworks-e2e-") // PostgreSQL's account cannot enter t.TempDir
		must(t, err)
		t.Cleanup(func() { _ = os.RemoveAll(data) })
		must(t, os.Chmod(data, 0o755))
		c, err := theCluster()
		must(t, err)
		program := local.At(filepath.Join(c.root, "bin/noteworks")).In(c.root)
		first, err := program.Start(t.Context(), data, io.Discard)
		must(t, err)
		_, err = first.Stop()
		must(t, err)
		address, err := port.ReserveAddress()
		must(t, err)
		s, err := program.Start(t.Context(), data, io.Discard, "--listen", address, "--url", "https://"+strangersDomain)
		must(t, err)
		t.Cleanup(func() { _, _ = s.Stop() })
		door{address, strangersDomain}.keepsStrangersOut(t, s.Email, s.Password)
	})
}

// door is a workspace's host, and the address on this machine that leads there.
type door struct{ address, host string }

func (d door) transport() http.RoundTripper {
	return &http.Transport{DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, d.address)
	}}
}

// keepsStrangersOut shares a note with everybody, invites a guest to it, and tries each way in.
func (d door) keepsStrangersOut(t *testing.T, ownerEmail, ownerPassword string) {
	const secret = "salaries"
	ctx, owner := t.Context(), client.New("http://"+d.host, d.transport())
	eventually(t, time.Minute, "the owner signs in", func(ctx context.Context) error {
		return owner.Login(ctx, ownerEmail, ownerPassword)
	})
	note, err := owner.Create(ctx, secret, secret)
	must(t, err)
	path := "/api/v1/notes/" + note.ID
	_, err = owner.Do(ctx, http.MethodPut, path+"/groups/everybody", nil, map[string]string{"role": "editor"}, nil)
	must(t, err)
	_, err = owner.Do(ctx, http.MethodPost, "/api/v1/invitations", nil, map[string]any{
		"email": "guest@example.org", "guest": true, "share": map[string]string{"noteId": note.ID, "role": "viewer"},
	}, nil)
	must(t, err)

	signUp := func(email, more string) string {
		const way = `POST /api/v1/auth/register {"email":%q,"name":"Eve","password":%q%s}`
		return fmt.Sprintf(way, email, password, more)
	}
	ways := []string{
		signUp("eve@example.com", ""), signUp("ceo@example.org", ""), signUp("guest@example.org", ""),
		signUp("guest@example.org", `,"invitation":"guessed"`),
		`POST /api/v1/auth/send-invitation {"email":"ceo@example.org"}`,
		`POST /api/v1/auth/invitation {"code":""}`,
		fmt.Sprintf(`POST /api/v1/auth/login {"email":%q,"password":"password"}`, ownerEmail),
		`POST /api/v1/auth/refresh`,
		`POST /api/v1/links/open {"secret":"` + note.ID + `"}`,
		`POST /scim/v2/Users {"userName":"eve@example.com"}`,
		`POST /mcp {"jsonrpc":"2.0","id":1,"method":"tools/list"}`,
		"GET " + path, "GET " + path + "/invitations", "GET /api/v1/notes?q=" + secret, "GET /api/v1/users",
		"GET /api/v1/invitations", "GET /api/v1/archive",
	}
	for _, host := range []string{d.host, "localhost:8080", "acme.localhost:8080", "127.0.0.1"} {
		for _, way := range ways {
			status, answer := d.try(t, host, way)
			if status < 400 || status >= 500 || strings.Contains(answer, secret) {
				t.Errorf("%s at %s: %d %s", way, host, status, answer)
			}
		}
	}
	var people struct{ Items []json.RawMessage }
	_, err = owner.Do(ctx, http.MethodGet, "/api/v1/users", nil, nil, &people)
	if err != nil || len(people.Items) != 1 {
		t.Errorf("the people are %s: %v", people.Items, err)
	}
	code, err := owner.Invite(ctx, "bob@example.org")
	must(t, err)
	bob := client.New(owner.Base(), d.transport())
	must(t, bob.Join(ctx, code, "bob@example.org", "Bob", password))
	_, err = bob.Note(ctx, note.ID)
	must(t, err)
}

// try sends a request without credentials. way is its method, its path, and its body if it has one.
func (d door) try(t *testing.T, host, way string) (status int, answer string) {
	t.Helper()
	method, rest, _ := strings.Cut(way, " ")
	path, body, _ := strings.Cut(rest, " ")
	request, err := http.NewRequestWithContext(t.Context(), method, "http://"+host+path, strings.NewReader(body))
	must(t, err)
	request.Header.Set("Content-Type", "application/json")
	request.Close = true
	response, err := d.transport().RoundTrip(request)
	must(t, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	must(t, err)
	if response.StatusCode == http.StatusTooManyRequests {
		t.Errorf("%s was only slowed down", way)
	}
	return response.StatusCode, string(text)
}
