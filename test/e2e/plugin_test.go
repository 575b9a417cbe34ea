//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
)

// terminal runs kubectl with the plugin on its PATH.
type terminal struct {
	*testing.T
	folder string
}

func (c *cluster) terminal(t *testing.T) terminal {
	t.Helper()
	term := terminal{t, t.TempDir()}
	build := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w", "-o", term.folder, "./operator/kubectl-noteworks")
	build.Dir = c.root
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build the plugin: %v\n%s", err, out)
	}
	return term
}

// expect runs a line of the shell, which must end with this status and print these words. It returns the
// standard output.
func (term terminal) expect(line string, status int, words ...string) string {
	term.Helper()
	var out, errOut strings.Builder
	shell := exec.CommandContext(term.Context(), "sh", "-c", line)
	shell.Dir, shell.Stdout, shell.Stderr = term.folder, &out, &errOut
	shell.Env = append(os.Environ(), "PATH="+term.folder+string(filepath.ListSeparator)+os.Getenv("PATH"))
	err := shell.Run()
	said := errOut.String() + out.String()
	term.Logf("$ %s\n%.3000s", line, said)
	if shell.ProcessState.ExitCode() != status {
		term.Fatalf("it should end with %d: %v", status, err)
	}
	for _, want := range words {
		if !strings.Contains(said, want) {
			term.Errorf("it does not say %q", want)
		}
	}
	return out.String()
}

func TestThePluginDoesEveryCommandWithTheCallersRights(t *testing.T) {
	m := thePlatform(t).team(t)
	term := m.terminal(t)
	w := sample(t, m.root, "shared.yaml", newSlug("acme"))
	m.apply(t, w)
	m.ready(t, w, 20*time.Second)
	ann, note, share := m.mainJob(t, w)
	m.requireInJaeger(t, share, []string{"gateway: PUT", "gateway: push note.v1.NoteShared"})

	// Olga is on call, and Bert takes backups. Both have their role in the platform's namespace only.
	term.expect("kubectl noteworks roles -n "+m.namespace+" | kubectl apply -f -", 0)
	for user, role := range map[string]string{"olga": "noteworks-oncall", "bert": "noteworks-backup"} {
		term.expect(fmt.Sprintf("kubectl create rolebinding %s --role %s --user %[1]s -n %[3]s", user, role, m.namespace), 0)
	}
	as := func(user, line string) string {
		return "kubectl noteworks " + line + " --as " + user + " -n " + m.namespace
	}
	// The administrator works in the team's namespace, and the plugin finds the platform.
	admin := func(line string) string { return "kubectl noteworks " + line + " -n " + m.ns }

	term.expect(admin("status"), 0, w.Status.URL, "are ready")
	password := regexp.MustCompile(`kubectl get secret .*`).FindString(term.expect(admin("open acme"), 0, w.Status.URL, "port-forward"))
	must(t, client.New(ann.Base(), nil).Login(t.Context(), w.Spec.Owner.Email, term.expect(password, 0)))
	report := term.expect(admin("report acme"), 0, "Kubernetes v", "Ready=True", "(trace "+w.Status.LastTraceID, "## Log of "+m.namespace+"/noteworks-operator", `"service":"note"`)
	for _, private := range []string{w.Spec.Owner.Email, "hello, Bob", `"actorName"`, "Not read"} {
		if strings.Contains(report, private) {
			t.Errorf("the report has %q", private)
		}
	}

	term.expect(as("olga", "status"), 0, "are ready", "The busiest workspaces", "  "+w.Spec.Slug+" ")
	term.expect(as("olga", "outbox status"), 0, "USER", "NOTE", "connected")
	term.expect(as("olga", "dlq ls"), 0, "no dead letters")
	term.expect(as("olga", "dlq replay --all"), 0, "no dead letters")
	term.expect(as("olga", "dlq show 7"), 1, "7: ")
	term.expect(as("olga", "dlq discard 7"), 1, "7: ")
	term.expect(as("olga", "files move"), 0, "All files")
	term.expect(as("olga", "trace "+share.trace), 0, "  gateway: PUT /api/v1/notes/{id}/shares/{userId}", "        gateway: push note.v1.NoteShared")
	term.expect(as("olga", "trace "+newClick().trace), 1, "there is no trace")
	term.expect(as("olga", "report")+" > report.md && ! grep 'Not read' report.md", 0)
	var link struct{ URL string }
	must(t, json.Unmarshal([]byte(term.expect(as("olga", "reset-password "+w.Spec.Owner.Email+" -o json --workspace "+w.Spec.Slug), 0)), &link))
	const chosen = "a password after the reset"
	must(t, client.New(ann.Base(), nil).ResetPassword(t.Context(), link.URL, chosen))

	term.expect(as("olga", "backup "+w.Spec.Slug+" --file acme.zip"), 1, "create serviceaccounts/token for noteworks-kubectl-backup")
	term.expect(as("bert", "dlq ls"), 1, "create serviceaccounts/token for noteworks-kubectl-oncall")
	term.expect(as("eve", "trace "+share.trace), 1, `cannot list resource "pods"`)
	m.requireSeparateCallers(t)

	hasNote := func(name string) {
		t.Helper()
		restored := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: m.ns, Name: name}}
		m.ready(t, restored, 20*time.Second)
		owner := client.New(m.site(t, restored), nil)
		eventually(t, 20*time.Second, "the owner signs in to "+name, func(ctx context.Context) error { return owner.Login(ctx, w.Spec.Owner.Email, chosen) })
		if read, err := owner.Note(t.Context(), note.ID); err != nil || read.Body != "hello, Bob" {
			t.Errorf("%s has %+v: %v", name, read, err)
		}
	}
	archive := regexp.MustCompile(`acme/\w+\.zip`).FindString(term.expect(admin("backup acme --wait --timeout 2m"), 0, "Complete"))
	copied := newSlug("copy")
	term.expect(admin("restore "+copied+" "+archive+" --wait --timeout 2m"), 0, "Ready")
	hasNote(copied)

	empty := sample(t, m.root, "shared.yaml", "")
	empty.Name = newSlug("empty")
	m.apply(t, empty)
	m.ready(t, empty, 20*time.Second)
	term.expect(as("bert", "backup "+w.Spec.Slug+" --file acme.zip"), 0, "acme.zip is complete")
	term.expect(as("bert", "restore "+empty.Name+" --file acme.zip"), 0, "has everything")
	hasNote(empty.Name)

	own := sample(t, m.root, "dedicated.yaml", newSlug("own"))
	own.Spec.Dedicated = &v1alpha1.Dedicated{Profile: v1alpha1.ProfileDev}
	m.apply(t, own)
	m.ready(t, own, 3*time.Minute)
	term.expect(admin("status "+own.Name), 0, own.Spec.Slug+"-nw are ready")
	term.expect(admin("stream rebuild NOTE --workspace "+own.Name), 0, "Stream NOTE")
	term.expect(admin("reset-password "+own.Spec.Owner.Email+" --workspace "+own.Name), 0, own.Status.URL)
}

// requireSeparateCallers checks that the services, too, keep the two accounts to their own commands.
func (s *stack) requireSeparateCallers(t *testing.T) {
	t.Helper()
	for account, procedure := range map[string]string{
		"noteworks-kubectl-oncall": "archive.v1.ArchiveService/DescribeWorkspace",
		"noteworks-kubectl-backup": "admin.v1.EventService/ListDeadLetters",
	} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+s.service(t, "note", "8082")+"/"+procedure, strings.NewReader("{}"))
		must(t, err)
		req.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + s.token(t, account, "noteworks-note")}}
		res, err := http.DefaultClient.Do(req)
		must(t, err)
		must(t, res.Body.Close())
		if res.StatusCode != http.StatusForbidden {
			t.Errorf("%s calls %s: %s", account, procedure, res.Status)
		}
	}
}
