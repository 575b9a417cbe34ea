package systemtest

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/client"
	"noteworks.dev/test/port"
	"noteworks.dev/test/testenv"
)

// timeout is the time limit of each wait.
const timeout = servicetest.Timeout

// world is a workspace on a running stack, with helpers for the tests.
type world struct {
	t         testing.TB
	slug      string
	data      string
	stack     *server.Server
	collector *collector
	logs      *servicetest.Log
	now       func() time.Time // the services' clock, if a launcher has set one
	// adjust changes the options of each start, if a launcher has set it.
	adjust func(*server.Options)
}

// The stacks that tests share: the services in this process, and as separate programs.
//
//nolint:gochecknoglobals // TestMain stops them
var (
	oneProcess     = testenv.Share(func(t testing.TB) *world { return startWorld(t, nil) })
	threeProcesses = testenv.Share(func(t testing.TB) *world { return startWorld(t, launchPrograms(t)) })
)

func TestMain(m *testing.M) {
	s3test.UseCredentials() // also so that no client looks for them elsewhere
	code := testenv.Main(m, oneProcess, threeProcesses, target)
	_, _ = os.RemoveAll(programsDir()), os.RemoveAll(templateDir())
	os.Exit(code)
}

// newWorkspace gives t a workspace on the shared stack.
func newWorkspace(t *testing.T) *world {
	t.Helper()
	return oneProcess.Get(t).newWorkspace(t)
}

// worlds runs a test with both forms of the shared stack.
func worlds(t *testing.T, story func(w *world)) {
	t.Helper()
	t.Run("one process", func(t *testing.T) {
		t.Parallel()
		story(newWorkspace(t))
	})
	t.Run("three processes", func(t *testing.T) {
		t.Parallel()
		testenv.Long(t, "it builds the services")
		story(threeProcesses.Get(t).newWorkspace(t))
	})
}

// ownWorlds is worlds for a test that needs a stack of its own.
func ownWorlds(t *testing.T, story func(w *world)) {
	t.Helper()
	t.Run("one process", func(t *testing.T) {
		t.Parallel()
		story(startWorld(t, nil))
	})
	t.Run("three processes", func(t *testing.T) {
		t.Parallel()
		story(startWorld(t, launchPrograms(t)))
	})
}

// newWorkspace creates another workspace on the stack of w, and waits until the note service knows it.
func (w *world) newWorkspace(t testing.TB) *world {
	t.Helper()
	other := *w
	other.t = t
	other.slug = newSlug()
	w.logs.ShowWarningsOnFailure(t)
	email, password := other.firstOwner()
	applied := newClick()
	other.apply(applied, &workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: uuid.NewString(), Slug: other.slug, Title: "Noteworks",
		Owner: &workspacev1.Owner{Email: email, Name: "Owner", InitialPassword: password},
	})
	w.collector.requirePaths(t, applied.trace, []string{"note: process workspace.v1.WorkspaceApplied"})
	return &other
}

func newSlug() string { return "w" + strings.ToLower(rand.Text()[:12]) }

// url returns the workspace's address.
func (w *world) url() string {
	return strings.Replace(w.stack.URL(), "localhost", w.host(), 1)
}

// host returns the workspace's host name.
func (w *world) host() string {
	return strings.TrimPrefix(w.slug+".localhost", "default.")
}

// firstOwner returns the credentials with which the workspace was created.
func (w *world) firstOwner() (email, password string) {
	if w.slug == "default" {
		return w.stack.Owner(w.slug)
	}
	return "owner@" + w.slug + ".example", "the first password of " + w.slug[1:6]
}

type launcher = func(context.Context, string, map[string]string) (func(context.Context) error, error)

// startWorld starts a stack with the workspaces default and other, for a test that breaks or configures it,
// or uses its data folder. launch is nil for services in this process.
func startWorld(t testing.TB, launch func(*world) launcher) *world {
	t.Helper()
	w := &world{t: t, slug: "default", data: migratedDataDir(t), collector: startCollector(t)}
	err := w.start(launch)
	for range 2 { // separate programs bind their ports again, and one may be taken by then
		if err == nil || launch == nil || !strings.Contains(err.Error()+w.logs.String(), "address already in use") {
			break
		}
		err = w.start(launch)
	}
	if err != nil {
		t.Fatalf("start the stack: %v\n%s", err, w.logs)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		if err := w.stack.Stop(ctx); err != nil {
			t.Errorf("stop the stack: %v", err)
		}
		w.logs.RequireNoErrors(t)
	})
	return w
}

func (w *world) start(launch func(*world) launcher) error {
	w.t.Helper()
	w.logs = &servicetest.Log{}
	o := server.Options{
		Data: w.data, Web: webDir(w.t, w.data), CheapPasswords: true, NATSPort: servicetest.ReservePort(w.t),
		Workspaces: []server.Workspace{{Slug: "default", Title: "Noteworks"}, {Slug: "other", Title: "Others"}},
	}
	settings := w.collector.settings()
	if launch != nil {
		o.Launch = patiently(launch(w))
	} else {
		o.Launch = patiently(w.inThisProcess())
		settings["FILES_URL"] = "file://" + w.filesDir()
	}
	o.Now = w.now
	if w.adjust != nil {
		w.adjust(&o)
	}
	w.stack = server.New(o, config.Map(settings), w.logs, w.logs)
	ctx, cancel := context.WithTimeout(context.Background(), 3*timeout)
	defer cancel()
	return w.stack.Start(ctx)
}

// inThisProcess launches the services as the stack does by default, but leaves files in the database.
func (w *world) inThisProcess() launcher {
	return func(ctx context.Context, service string, settings map[string]string) (func(context.Context) error, error) {
		return w.stack.LaunchInProcess(ctx, service, settings)
	}
}

// patiently gives the services long timeouts, which launch may replace.
func patiently(launch launcher) launcher {
	return func(ctx context.Context, service string, settings map[string]string) (func(context.Context) error, error) {
		maps.Copy(settings, testenv.LongTimeouts(timeout))
		return launch(ctx, service, settings)
	}
}

// withFilesInAFolder is inThisProcess with the files in filesDir.
func (w *world) withFilesInAFolder() launcher {
	return func(
		ctx context.Context, service string, settings map[string]string,
	) (func(context.Context) error, error) {
		settings["FILES_URL"] = "file://" + w.filesDir()
		return w.stack.LaunchInProcess(ctx, service, settings)
	}
}

// filesDir returns the folder where one process stores files. Three processes have them in the database.
func (w *world) filesDir() string {
	w.t.Helper()
	dir := filepath.Join(w.data, "files")
	w.must(os.MkdirAll(dir, 0o700))
	return dir
}

const jaegerURL = "https://jaeger.example.org"

// settings are those of every service under test. It exports every trace to this collector quickly.
func (c *collector) settings() map[string]string {
	return map[string]string{
		"OTEL_EXPORTER_OTLP_ENDPOINT": c.url,
		"OTEL_BSP_SCHEDULE_DELAY":     "50",
		"JAEGER_URL":                  jaegerURL + "/",
		"LOG_LEVEL":                   "info",
		"PUSH_SERVICES":               "127.0.0.1", // not those of the browsers' makers
		// All tests on a shared stack have one address.
		"RATE_LIMIT_ADDRESS_PER_MINUTE": "100000",
		"RATE_LIMIT_ADDRESS_BURST":      "100000",
	}
}

// dataDir returns a directory outside t.TempDir, because PostgreSQL's account cannot enter that one
// when the tests run as root.
func dataDir(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "noteworks-systemtest-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if err := os.Chmod(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	return dir
}

// webDir creates a page that replaces the built web app, which has its own tests.
func webDir(t testing.TB, dir string) string {
	t.Helper()
	web := filepath.Join(dir, "web")
	if err := os.MkdirAll(web, 0o755); err != nil {
		t.Fatal(err)
	}
	page := `<!doctype html><meta charset="utf-8"><meta name="csp-nonce" content="__CSP_NONCE__"><title>Noteworks</title>`
	for name, content := range map[string]string{
		"index.html": page, "link.html": page + "<!--preview-->",
		"site.html": `<html lang="en"><!--head--><!--main-->`,
	} {
		if err := os.WriteFile(filepath.Join(web, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return web
}

// programsDir returns the directory of this run's programs.
func programsDir() string {
	return filepath.Join(os.TempDir(), fmt.Sprintf("noteworks-programs-%d", os.Getpid()))
}

// buildPrograms builds the three services, once per run of the tests.
var buildPrograms = sync.OnceValue(func() error { //nolint:gochecknoglobals // the once of the run
	out, err := exec.Command("go", "build", "-o", programsDir()+"/", "noteworks.dev/services/user", "noteworks.dev/services/note", "noteworks.dev/services/gateway").CombinedOutput()
	if err != nil {
		return fmt.Errorf("build the services: %w\n%s", err, out)
	}
	return nil
})

// launchPrograms starts each service as a separate program, configured only by its environment.
func launchPrograms(t testing.TB) func(*world) launcher {
	t.Helper()
	testenv.Long(t, "it builds the services")
	if err := buildPrograms(); err != nil {
		t.Fatal(err)
	}
	return func(w *world) launcher {
		return func(ctx context.Context, service string, settings map[string]string) (func(context.Context) error, error) {
			w.stack.CloseListeners()
			ops, err := opsAddress(settings)
			if err != nil {
				return nil, err
			}
			cmd := exec.Command(filepath.Join(programsDir(), service))
			cmd.Stdout, cmd.Stderr = w.logs, w.logs
			for k, v := range settings {
				cmd.Env = append(cmd.Env, k+"="+v)
			}
			for k, v := range w.collector.settings() {
				cmd.Env = append(cmd.Env, k+"="+v)
			}
			cmd.Env = append(cmd.Env, "OPS_ADDR="+ops, "OTEL_SERVICE_NAME="+service)
			if err := cmd.Start(); err != nil {
				return nil, err
			}
			exited := make(chan error, 1)
			go func() { exited <- cmd.Wait() }()
			end := func(ctx context.Context) error {
				_ = cmd.Process.Signal(os.Interrupt) // it fails if the process has already ended
				select {
				case err := <-exited:
					return err
				case <-ctx.Done():
					_ = cmd.Process.Kill()
					return ctx.Err()
				}
			}
			if err := ready(ctx, "http://"+ops+"/readyz", exited); err != nil {
				return nil, errors.Join(err, end(ctx))
			}
			return end, nil
		}
	}
}

// opsAddress returns the address from the settings if it has a port. Otherwise only the program
// knows the port.
func opsAddress(settings map[string]string) (string, error) {
	if given := settings["OPS_ADDR"]; !strings.HasSuffix(given, ":0") {
		return given, nil
	}
	return port.ReserveAddress()
}

func ready(ctx context.Context, url string, exited chan error) error {
	for tick := time.NewTicker(20 * time.Millisecond); ; {
		resp, err := http.Get(url)
		if err == nil {
			_ = resp.Body.Close()
			if resp.StatusCode == http.StatusOK {
				return nil
			}
		}
		select {
		case err := <-exited:
			exited <- err // for end
			return fmt.Errorf("ended before it was ready: %w", err)
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
	}
}

// ctx limits one test.
func (w *world) ctx() context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), 3*timeout)
	w.t.Cleanup(cancel)
	return ctx
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// owner signs in the owner of the workspace.
func (w *world) owner() *client.Client {
	w.t.Helper()
	c := client.New(w.url(), nil)
	email, password := w.firstOwner()
	w.must(c.Login(w.ctx(), email, password))
	return c
}

// elsewhere signs the owner in once more, and returns the id of that session.
func (w *world) elsewhere() string {
	w.t.Helper()
	var list struct {
		Items []struct {
			ID      string
			Current bool
		}
	}
	_, err := w.owner().Do(w.ctx(), http.MethodGet, "/api/v1/me/sessions", nil, nil, &list)
	w.must(err)
	for _, one := range list.Items {
		if one.Current {
			return one.ID
		}
	}
	w.t.Fatal("the session is not in its list")
	return ""
}

// signUp registers a new person in the workspace.
func (w *world) signUp(name string) *client.Client {
	w.t.Helper()
	c := client.New(w.url(), nil)
	w.must(c.Register(w.ctx(), name+"@example.com", name, "correct horse battery staple"))
	return c
}

// watch opens a person's live socket for the rest of the test.
func (w *world) watch(c *client.Client, since string) *client.Live {
	w.t.Helper()
	l, err := c.Watch(w.ctx(), since)
	w.must(err)
	w.t.Cleanup(l.Close)
	return l
}

// stayConnected opens a socket and discards its frames. The gateway closes one that nobody reads after 20 s.
func (w *world) stayConnected(c *client.Client) {
	w.t.Helper()
	l := w.watch(c, "")
	go func() {
		for {
			if _, err := l.Next(w.t.Context()); err != nil {
				return
			}
		}
	}()
}

// waitFor returns the first frame of an event of a note.
func (w *world) waitFor(l *client.Live, event, noteID string) client.Frame {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	for {
		f, err := l.Next(ctx)
		if err != nil {
			w.t.Fatalf("wait for %s of %s: %v", event, noteID, err)
		}
		if f.Event != event {
			continue
		}
		fact, err := f.Fact()
		w.must(err)
		if fact.NoteID == noteID {
			return f
		}
	}
}

// click is a trace that begins in the browser.
type click struct{ trace, span string }

func newClick() click {
	id := make([]byte, 24)
	_, _ = rand.Read(id) // never fails
	return click{hex.EncodeToString(id[:16]), hex.EncodeToString(id[16:])}
}

func (c click) header() http.Header {
	return http.Header{"Traceparent": {"00-" + c.trace + "-" + c.span + "-01"}}
}
