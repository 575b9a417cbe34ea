//go:build e2e && tilt

package e2e

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

// This is the short run of .ci/run: see e2e-short in tools/make/cluster.mk.
func TestTiltTutorialWorksInBrowsersForASharedAndADedicatedWorkspace(t *testing.T) {
	d := newDeveloper(t)
	d.up(t)
	step := func(heading string) string { return documented(t, d.root, "docs/tutorial.md", heading) }

	d.shell(t, d.clone, step("3. Apply a workspace")+step("4. Sign in"))
	shared := d.inBrowsers(t, "garden")
	d.requireInJaeger(t, click{trace: shared.Status.LastTraceID},
		[]string{"operator: workspace.v1.WorkspaceService/ApplyWorkspace", "user: publish workspace.v1.WorkspaceApplied", "note: process workspace.v1.WorkspaceApplied"})

	d.shell(t, d.clone, step("9. Give a workspace its own stack"))
	d.inBrowsers(t, "globex")

	save, look, _ := strings.Cut(step("8. Save a Go file"), "kubectl logs")
	d.shell(t, d.clone, save)
	eventually(t, 2*time.Minute, "the saved code runs", func(ctx context.Context) error {
		if out, err := d.command(ctx, t, d.clone, "kubectl logs"+look).CombinedOutput(); err != nil {
			return errors.Join(err, errors.New(string(out)))
		}
		return nil
	})

	remove, _, _ := strings.Cut(step("10. Delete everything"), "kind delete")
	d.shell(t, d.clone, remove)
}

// inBrowsers takes the tutorial's steps in the app, at the URL in the workspace's status.
func (d *developer) inBrowsers(t *testing.T, name string) *v1alpha1.NoteWorkspace {
	t.Helper()
	w := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: d.namespace, Name: name}}
	(&team{platform: d.platform}).ready(t, w, time.Minute)
	owner, err := d.kube.CoreV1().Secrets(d.namespace).Get(t.Context(), w.Status.OwnerSecret, metav1.GetOptions{})
	must(t, err)
	browsers := exec.CommandContext(t.Context(), "npm", "run", "--silent", "e2e")
	browsers.Dir = filepath.Join(d.root, "web")
	browsers.Env = append(os.Environ(), "KIND=cluster", "NO_COLOR=1", "BASE_URL="+w.Status.URL,
		"OWNER_EMAIL="+string(owner.Data["email"]), "OWNER_PASSWORD="+string(owner.Data["password"]))
	began := time.Now()
	if out, err := browsers.CombinedOutput(); err != nil {
		t.Fatalf("at %s: %v\n%s", w.Status.URL, err, tail(string(out)))
	}
	t.Logf("the browsers took %v at %s", time.Since(began).Round(time.Second), w.Status.URL)
	return w
}
