package released

import (
	"archive/zip"
	"bytes"
	"context"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	project "noteworks.dev"
	"noteworks.dev/services/noteworks/cli"
	noteworks "noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// timeout is the time limit of each wait.
const timeout = 4 * time.Minute

// keys are the credentials in a release's data.
type keys struct {
	// Written is a time just after the last change of the data.
	Written time.Time `json:"written"`
	// Passwords are those of the active people, by e-mail address.
	Passwords map[string]string `json:"passwords"`
	// Tokens are API tokens, by scope. Links are the secrets of public links, by role.
	Tokens     map[string]string `json:"tokens"`
	Links      map[string]string `json:"links"`
	Invitation string            `json:"invitation"`
	// Company is nil before b2677758.
	Company *company `json:"company,omitempty"`
	// HasProject is false before 0.6.0.
	HasProject bool `json:"hasProject,omitempty"`
}

func TestDataOfAReleaseOpensWholeAndASecondStartChangesNothing(t *testing.T) {
	t.Parallel()
	eachRelease(t, "data.tar.xz", func(t *testing.T, release string) {
		m := machineAt(t, release)
		m.unpack()
		m.start()
		m.awaitIndex()
		first := answers(t, m.stack.URL(), m.keys, m.answered())
		m.stop()
		m.start()
		second := answers(t, m.stack.URL(), m.keys, first)
		if added := missing("", second, first); len(added) > 0 {
			t.Errorf("the second start changed:\n%s", strings.Join(added, "\n"))
		}
	})
}

// The releases with an archive have the data of story_test.go.
func TestPeopleGoOnWithTheDataOfARelease(t *testing.T) {
	t.Parallel()
	eachRelease(t, "archive.zip", func(t *testing.T, release string) {
		m := machineAt(t, release)
		m.unpack()
		m.start()
		if m.keys.Company != nil {
			goOnWithOtherPrograms(t, m.stack.URL(), m.keys, time.Now().Add(-m.behind))
		}
		goOn(t, m.stack.URL(), m.keys)
		if said := m.command("dlq", "ls", "-o", "json"); strings.Contains(said, "eventId") {
			t.Errorf("events were given up: %s", said)
		}
	})
}

func TestAnArchiveOfAReleaseIsRestoredWholeAndPeopleGoOn(t *testing.T) {
	t.Parallel()
	eachRelease(t, "archive.zip", func(t *testing.T, release string) {
		m := machineAt(t, release)
		m.start()
		// The operator compares, too.
		said := m.command("restore", filepath.Join(release, "archive.zip"), "--compare", "--compare-for", "10s")
		m.reopenSignUp(said)
		expected := m.answered()
		for _, seen := range expected {
			for _, path := range []string{auditUntil(m.keys.Written), "/api/v1/me/apps", "/api/v1/webhooks"} { // in no archive
				delete(seen, path)
			}
		}
		answers(t, m.stack.URL(), m.keys, expected)
		goOn(t, m.stack.URL(), m.keys)
	})
}

// reopenSignUp requires that an archive without rules admits no stranger. The owner then chooses the rule that
// the release's workspace had.
func (m *machine) reopenSignUp(report string) {
	m.t.Helper()
	from, err := zip.OpenReader(filepath.Join(m.release, "archive.zip"))
	must(m.t, err)
	defer func() { _ = from.Close() }()
	if _, err := fs.Stat(from, "rules.json"); err == nil {
		return
	}
	if !strings.Contains(report, "are unknown") {
		m.t.Errorf("the restore does not say that it lacks the rules: %s", report)
	}
	err = client.New(m.stack.URL(), nil).Register(m.t.Context(), "stranger@example.org", "Stranger", password)
	if err == nil || !strings.Contains(err.Error(), "invitation-needed") {
		m.t.Fatalf("a stranger signs up: %v", err)
	}
	owner := person{client.New(m.stack.URL(), nil), m.t}
	must(m.t, owner.Login(m.t.Context(), ownerEmail, m.keys.Passwords[ownerEmail]))
	owner.sends(http.MethodPut, "/api/v1/admission", fields{"signUp": "open"})
}

// machine runs today's stack on one data folder, at the time when a release's data was written.
type machine struct {
	t             *testing.T
	release, data string
	keys          keys
	behind        time.Duration // how far its clock is behind
	stack         *noteworks.Server
	notesURL      string // of the note service's database
}

func machineAt(t *testing.T, release string) *machine {
	t.Helper()
	testenv.Long(t, "it needs xz, and migrates the data of a release")
	testenv.InstallPostgres(t)
	k := readJSON[keys](t, filepath.Join(release, "keys.json"))
	return &machine{t: t, release: release, data: filepath.Join(openDir(t), "data"), keys: k, behind: time.Since(k.Written)}
}

// unpack fills the data folder with the release's.
func (m *machine) unpack() {
	m.t.Helper()
	run(m.t, exec.CommandContext(m.t.Context(), "tar", "-xf", filepath.Join(m.release, "data.tar.xz"), "-C", filepath.Dir(m.data)))
}

// answered returns what the release's program answered about its data, with today's version.
func (m *machine) answered() views {
	m.t.Helper()
	all := readJSON[views](m.t, filepath.Join(m.release, "data.json"))
	for _, seen := range all {
		if me, _ := seen["/api/v1/me"].(map[string]any); me["version"] != nil {
			me["version"] = project.Version()
		}
	}
	return all
}

func (m *machine) start() {
	m.t.Helper()
	m.stack = noteworks.New(noteworks.Options{
		Data: m.data, Web: webDir(m.t), Workspaces: []noteworks.Workspace{{Slug: "default", Title: "Noteworks"}},
		Now: func() time.Time { return time.Now().Add(-m.behind) }, Launch: m.launch,
	}, quiet, m.t.Output(), m.t.Output())
	ctx, cancel := context.WithTimeout(m.t.Context(), timeout)
	defer cancel()
	must(m.t, m.stack.Start(ctx))
	m.t.Cleanup(m.stop)
}

func (m *machine) launch(
	ctx context.Context, service string, settings map[string]string,
) (func(context.Context) error, error) {
	maps.Copy(settings, testenv.LongTimeouts(timeout))
	if service == "note" {
		m.notesURL = settings["DATABASE_URL"]
	}
	return m.stack.LaunchInProcess(ctx, service, settings)
}

// awaitIndex waits until the notes are indexed by today's rules, which adds fields to some answers.
func (m *machine) awaitIndex() {
	m.t.Helper()
	conn, err := pgx.Connect(m.t.Context(), m.notesURL)
	must(m.t, err)
	defer func() { _ = conn.Close(m.t.Context()) }()
	_, err = conn.Exec(m.t.Context(), "set noteworks.sweep = on; set noteworks.jobs = on")
	must(m.t, err)
	const first = "select coalesce((" + testenv.PendingJobs + " union all " + testenv.PendingIndexing +
		" limit 1), '')"
	eventually(m.t, func() (complaint string) {
		must(m.t, conn.QueryRow(m.t.Context(), first, "reindex%").Scan(&complaint))
		return complaint
	})
}

// quiet is an environment in which only warnings and errors are logged, and webhooks reach this machine.
func quiet(name string) (string, bool) {
	value, set := map[string]string{"LOG_LEVEL": "warn", "OUTBOUND_PRIVATE_NETWORKS": "127.0.0.1/32"}[name]
	return value, set
}

func (m *machine) stop() {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if err := m.stack.Stop(ctx); err != nil {
		m.t.Error(err)
	}
}

// command runs a command of noteworks that has to succeed, and returns what it prints.
func (m *machine) command(args ...string) string {
	m.t.Helper()
	var out bytes.Buffer
	if status := cli.Run(m.t.Context(), append(args, "--data", m.data), &out, &out); status != 0 {
		m.t.Fatalf("noteworks %v: status %d\n%s", args, status, &out)
	}
	return out.String()
}

// openDir is a temporary folder that other accounts may enter, since root's PostgreSQL runs as one.
func openDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "noteworks-released-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })  // the system clears its temporary folder
	if err := os.Chmod(dir, 0o755); err != nil { //nolint:gosec // see above
		t.Fatal(err)
	}
	return dir
}

// webDir returns a folder that replaces the built web app.
func webDir(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "index.html"), []byte(`<!doctype html><meta name="csp-nonce" content="__CSP_NONCE__">`), 0o644))
	return dir
}
