// Package package_test tries what `make package` makes as its users do: elsewhere, without Go, Node or a checkout.
package package_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/test/client"
	"noteworks.dev/test/local"
	"noteworks.dev/test/testenv"
)

func TestAPackageServesATeamAndNoStranger(t *testing.T) {
	t.Parallel()
	testenv.Make(t, testenv.WebApp)
	testenv.InstallPostgres(t)
	ctx := t.Context()
	command(t, "../..", "make", "package", "VERSION=0.0.0-test")
	archives, err := filepath.Glob("../../dist/noteworks_0.0.0-test_*.tar.gz")
	if err != nil || len(archives) != 1 {
		t.Fatalf("there are the archives %v, error %v", archives, err)
	}
	t.Cleanup(func() { _ = os.Remove(archives[0]) }) // it is of no use to anybody
	archive, err := filepath.Abs(archives[0])
	if err != nil {
		t.Fatal(err)
	}
	home := t.TempDir()
	command(t, home, "tar", "-xzf", archive, "--strip-components=1")

	program := local.At(filepath.Join(home, "noteworks")).With("PATH=/usr/bin:/bin")
	data := filepath.Join(t.TempDir(), "data")
	start := func(args ...string) *local.Stack {
		t.Helper()
		stack, err := program.Start(ctx, data, t.Output(), append(args, "--url", "https://notes.example.org")...)
		must(t, err)
		t.Cleanup(func() { stop(t, stack) })
		return stack
	}
	stack := start("--owner", "Ann Lee <ann@example.org>", "--title", "Our notes")
	ann, bob := client.New(stack.URL, nil), client.New(stack.URL, nil)
	must(t, ann.Login(ctx, "ann@example.org", stack.Password))
	if err := bob.Register(ctx, "eve@example.org", "Eve", password); client.StatusOf(err) != http.StatusForbidden {
		t.Fatalf("a stranger signs up: %v", err)
	}
	var link struct{ Code string }
	_, err = ann.Do(ctx, http.MethodPost, "/api/v1/join-links", nil, map[string]int{"expiresInDays": 1}, &link)
	must(t, err)
	must(t, bob.Join(ctx, link.Code, "bob@example.org", "Bob", password))
	live, err := bob.Watch(ctx, "")
	must(t, err)
	t.Cleanup(live.Close)
	note, err := ann.Create(ctx, "Hello", "hello, Bob")
	must(t, err)
	must(t, ann.Share(ctx, note.ID, bob.User().ID, "editor"))
	for {
		frame, err := live.Next(ctx)
		must(t, err)
		if fact, err := frame.Fact(); err == nil && fact.NoteID == note.ID {
			break
		}
	}
	seen, err := bob.Note(ctx, note.ID)
	must(t, err)
	if seen.Body != "hello, Bob" {
		t.Errorf("Bob reads %q", seen.Body)
	}

	// The services allow 20 guesses at once, and one more every 6 s.
	for guesses := 1; client.StatusOf(bob.Login(ctx, "bob@example.org", "a guessed password")) != http.StatusTooManyRequests; guesses++ {
		if guesses == 40 {
			t.Fatal("a password can be guessed 40 times in a row")
		}
	}

	if said, err := program.Command(ctx, "reset-password", "--data", data, "eve@example.org").CombinedOutput(); err == nil || !strings.Contains(string(said), "Nobody") {
		t.Errorf("a link for a stranger: %v, %s", err, said)
	}
	said, err := program.Command(ctx, "reset-password", "--data", data, "Ann@Example.org").Output()
	must(t, err)
	reset := regexp.MustCompile(`https://notes\.example\.org/reset-password#\S+`).FindString(string(said))
	must(t, ann.ResetPassword(ctx, reset, password))
	var log struct {
		Items []struct{ ObjectName, Agent string }
	}
	_, err = ann.Do(ctx, http.MethodGet, "/api/v1/audit?action=reset.allowed", nil, nil, &log)
	must(t, err)
	if len(log.Items) != 1 || log.Items[0].ObjectName != "Ann Lee" || !strings.Contains(log.Items[0].Agent, "reset-password") {
		t.Errorf("the audit log has %+v", log.Items)
	}

	stop(t, stack)
	stack = start("--sign-up", "open")
	if stack.Email != "ann@example.org" || stack.Password != "" {
		t.Errorf("after a new password, the start prints %s and %q", stack.Email, stack.Password)
	}
	eve := client.New(stack.URL, nil)
	must(t, eve.Register(ctx, "eve@example.org", "Eve", password))
	var workspace struct{ Title string }
	_, err = eve.Do(ctx, http.MethodGet, "/api/v1/workspace", nil, nil, &workspace)
	must(t, err)
	if workspace.Title != "Our notes" {
		t.Errorf("without --title, the workspace is called %q", workspace.Title)
	}
}

const password = "the owl of minerva"

func stop(t *testing.T, stack *local.Stack) {
	t.Helper()
	if _, err := stack.Stop(); err != nil {
		t.Error(err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func command(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	c := exec.CommandContext(t.Context(), name, args...)
	c.Dir = dir
	if said, err := c.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", c, err, said)
	}
}
