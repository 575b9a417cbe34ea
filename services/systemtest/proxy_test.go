package systemtest

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/client"
)

// certificate writes a certificate for example.com and its subdomains into dir, as notes.pem and
// notes.key. It returns a transport that trusts it.
func certificate(t *testing.T, dir string) *http.Transport {
	t.Helper()
	issuer := httptest.NewTLSServer(nil)
	defer issuer.Close()
	key, err := x509.MarshalPKCS8PrivateKey(issuer.TLS.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	for name, block := range map[string]*pem.Block{
		"notes.pem": {Type: "CERTIFICATE", Bytes: issuer.Certificate().Raw}, "notes.key": {Type: "PRIVATE KEY", Bytes: key},
	} {
		if err := os.WriteFile(filepath.Join(dir, name), pem.EncodeToMemory(block), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	transport := client.Loopback()
	transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool()}
	transport.TLSClientConfig.RootCAs.AddCert(issuer.Certificate())
	return transport
}

// nginx starts the server of a configuration in front of target, and returns a transport that trusts
// its certificate, which is for example.com and its subdomains.
func nginx(t *testing.T, port int, settings string) *http.Transport {
	t.Helper()
	dir := dataDir(t)
	transport := certificate(t, dir)
	settings = regexp.MustCompile(`/etc/ssl`).ReplaceAllString(settings, dir)
	text := "daemon off; pid " + dir + "/pid; error_log stderr; events {} http { access_log off; client_body_temp_path " + dir + "/body; proxy_temp_path " + dir +
		"/proxy; fastcgi_temp_path " + dir + "/f; uwsgi_temp_path " + dir + "/u; scgi_temp_path " + dir + "/s;\n" + settings + "}"
	if err := os.WriteFile(filepath.Join(dir, "nginx.conf"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	servicetest.StartTool(t, "nginx", port, "-e", "stderr", "-p", dir, "-c", filepath.Join(dir, "nginx.conf"))
	return transport
}

// documented returns the manual's configurations for a proxy, for these ports.
func documented(t *testing.T, language string, port int, target string) (all []string) {
	t.Helper()
	page, err := os.ReadFile("../../docs/operate/proxies.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		all = append(all, strings.NewReplacer(
			"listen 443", fmt.Sprintf("listen 127.0.0.1:%d", port), "*:443", fmt.Sprintf("*:%d", port), ":443", fmt.Sprintf("127.0.0.1:%d", port),
			"127.0.0.1:8080", target).Replace(text[1]))
	}
	if len(all) == 0 {
		t.Fatalf("docs/operate/proxies.md has no configuration in %s", language)
	}
	return all
}

// startServing starts the program for people at public, and returns its own address.
func startServing(t *testing.T, public string, changes ...func(*server.Options)) (w *world, target string) {
	t.Helper()
	w = &world{t: t, slug: "default", data: migratedDataDir(t), logs: &servicetest.Log{}}
	options := server.Options{Data: w.data, Web: webDir(t, w.data), URL: public, Workspaces: []server.Workspace{{Slug: "default", Title: "Noteworks"}}}
	options.CheapPasswords = true
	for _, change := range changes {
		change(&options)
	}
	w.stack = server.New(options, config.Map(map[string]string{}), w.logs, w.logs)
	w.must(w.stack.Start(w.ctx()))
	t.Cleanup(func() { w.must(w.stack.Stop(w.ctx())) })
	own, err := url.Parse(w.stack.URL())
	w.must(err)
	return w, "127.0.0.1:" + own.Port()
}

func TestATeamWorksBehindNginxAsTheManualSetsIt(t *testing.T) {
	t.Parallel()
	port := servicetest.ReservePort(t)
	public := fmt.Sprintf("https://notes.example.com:%d", port)
	w, target := startServing(t, public)
	transport := nginx(t, port, documented(t, "nginx", port, target)[0])
	w.teamWorks(public, strings.Replace(public, "notes", "wiki", 1), transport) // another name of the same machine
}

// teamWorks lets the owner at one address share the longest note with somebody at another.
func (w *world) teamWorks(public, elsewhere string, transport http.RoundTripper) {
	w.t.Helper()
	ann := client.New(public, transport)
	email, secret := w.stack.Owner("default")
	w.must(ann.Login(w.ctx(), email, secret))
	bob := client.New(elsewhere, transport)
	code, err := ann.Invite(w.ctx(), "bob@example.com")
	w.must(err)
	w.must(bob.Join(w.ctx(), code, "bob@example.com", "Bob", password))
	live := w.watch(bob, "")
	n, err := ann.Create(w.ctx(), "Plan", strings.Repeat("x", 1<<20))
	w.must(err)
	w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "viewer"))
	w.waitFor(live, "note.v1.NoteShared", n.ID)
	w.assistantAt(public, transport, w.apiToken(ann, "read").Token).calls("read_note", args{"id": n.ID})
}

// hearsOfANote lets the owner sign in at an address, and write a note that a live socket tells of.
func (w *world) hearsOfANote(at string, transport http.RoundTripper) (*client.Client, client.Note) {
	w.t.Helper()
	ann := client.New(at, transport)
	email, secret := w.stack.Owner("default")
	w.must(ann.Login(w.ctx(), email, secret))
	live := w.watch(ann, "")
	n, err := ann.Create(w.ctx(), "Plan", "text")
	w.must(err)
	w.waitFor(live, "note.v1.NoteCreated", n.ID)
	return ann, n
}

func TestATeamWorksBelowAPathWhetherNginxKeepsItOrNot(t *testing.T) {
	t.Parallel()
	for name, target := range map[string]string{"keeps": "http://%s", "removes": "http://%s/"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			port := servicetest.ReservePort(t)
			public := fmt.Sprintf("https://example.com:%d/notes", port)
			w, own := startServing(t, public)
			settings := strings.Replace(documented(t, "nginx", port, own)[0], "location /", "location /notes/", 1)
			transport := nginx(t, port, strings.Replace(settings, "http://"+own, fmt.Sprintf(target, own), 1))
			ann, n := w.hearsOfANote(public, transport)
			w.must(ann.Refresh(w.ctx())) // with the cookie
			var link struct{ URL string }
			_, err := ann.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+n.ID+"/links", nil, map[string]string{"role": "viewer"}, &link)
			w.must(err)
			if !strings.HasPrefix(link.URL, public+"/p/") {
				t.Errorf("the public link is %s", link.URL)
			}
		})
	}
}

func TestATeamWorksOverHTTPSWithoutAProxy(t *testing.T) {
	t.Parallel()
	dir := dataDir(t)
	transport := certificate(t, dir)
	port := servicetest.ReservePort(t)
	public := fmt.Sprintf("https://notes.example.com:%d", port)
	w, _ := startServing(t, public, func(o *server.Options) {
		o.Port, o.Certificate, o.Key = port, filepath.Join(dir, "notes.pem"), filepath.Join(dir, "notes.key")
	})
	w.hearsOfANote(public, transport)
}

func TestNewsComesThroughAProxyThatPassesNoWebSockets(t *testing.T) {
	t.Parallel()
	port := servicetest.ReservePort(t)
	public := fmt.Sprintf("https://notes.example.com:%d", port)
	w, target := startServing(t, public)
	transport := nginx(t, port, fmt.Sprintf(`server {
	listen 127.0.0.1:%d ssl; ssl_certificate /etc/ssl/notes.pem; ssl_certificate_key /etc/ssl/notes.key;
	location / { proxy_pass http://%s; proxy_set_header Host $http_host; }
}`, port, target))
	ann := client.New(public, transport)
	email, secret := w.stack.Owner("default")
	w.must(ann.Login(w.ctx(), email, secret))
	if _, err := ann.Watch(w.ctx(), ""); err == nil {
		t.Fatal("the proxy passes WebSockets")
	}
	type answer struct {
		Frames []struct{ Type, Event, Cursor string }
	}
	asks := func(since string) (got answer) {
		t.Helper()
		_, err := ann.Do(w.ctx(), http.MethodPost, "/api/v1/live/poll", nil, map[string]string{"since": since}, &got)
		w.must(err)
		if len(got.Frames) == 0 {
			t.Fatal("an empty answer")
		}
		return got
	}
	at := asks("").Frames[0].Cursor
	_, err := ann.Create(w.ctx(), "Plan", "text")
	w.must(err)
	// Other events, such as the tasks of the welcome note, may come before or after it.
	servicetest.Eventually(t, "news of the note", func() bool {
		for _, frame := range asks(at).Frames {
			if frame.Event == "note.v1.NoteCreated" {
				return true
			}
			at = cmp.Or(frame.Cursor, at)
		}
		return false
	})
}

func TestPeopleSignInThroughAProxyThatSendsItsOwnHost(t *testing.T) {
	t.Parallel()
	port := servicetest.ReservePort(t)
	public := fmt.Sprintf("https://notes.example.com:%d", port)
	w, target := startServing(t, public)
	transport := nginx(t, port, fmt.Sprintf(`server {
	listen 127.0.0.1:%d ssl; ssl_certificate /etc/ssl/notes.pem; ssl_certificate_key /etc/ssl/notes.key;
	location / { proxy_pass http://%s; }
}`, port, target))
	email, secret := w.stack.Owner("default")
	for name, c := range map[string]struct {
		from http.Header
		want int
	}{
		"its own page":                  {http.Header{"Origin": {public}}, http.StatusOK},
		"its own page, at another name": {http.Header{"Origin": {"https://wiki.example.com"}, "Sec-Fetch-Site": {"same-origin"}}, http.StatusOK},
		"another page":                  {http.Header{"Origin": {"https://evil.example"}, "Sec-Fetch-Site": {"cross-site"}}, http.StatusForbidden},
		"another page, an old browser":  {http.Header{"Origin": {"https://evil.example"}}, http.StatusForbidden},
	} {
		_, err := client.New(public, transport).Do(w.ctx(), http.MethodPost, "/api/v1/auth/login", c.from, map[string]string{"email": email, "password": secret}, nil)
		if got := client.StatusOf(err); err == nil && c.want != http.StatusOK || err != nil && got != c.want {
			t.Errorf("from %s: %v, want %d", name, err, c.want)
		}
	}
}
