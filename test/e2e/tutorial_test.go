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
	"noteworks.dev/test/client"
)

// This is the short run of .ci/run: see e2e-short in tools/make/cluster.mk.
func TestTiltTutorialWorksInBrowsersForASharedAndADedicatedWorkspace(t *testing.T) {
	d := newDeveloper(t)
	d.up(t)
	step := func(heading string) string { return documented(t, d.root, "docs/start/tutorial.md", heading) }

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

	ann := d.ownerOf(t, shared)
	d.shell(t, d.clone, step("10. Move a workspace"))
	eventually(t, 20*time.Second, "the session goes on", ann.Refresh)
	found, err := ann.List(t.Context(), "q=beans")
	if must(t, err); len(found) != 1 {
		t.Errorf("after the move, the search finds %+v", found)
	}
	_, err = ann.Create(t.Context(), "Moved", "")
	must(t, err)

	remove, _, _ := strings.Cut(step("11. Delete everything"), "kind delete")
	d.shell(t, d.clone, remove)
}

// inBrowsers takes the tutorial's steps in the app, at the URL in the workspace's status.
func (d *developer) inBrowsers(t *testing.T, name string) *v1alpha1.NoteWorkspace {
	t.Helper()
	w := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: d.namespace, Name: name}}
	(&team{platform: d.platform}).ready(t, w, time.Minute)
	// Chromium aborts its requests whenever this machine gains or loses the network interface of a pod.
	d.shell(t, d.clone, "kubectl wait nw --all --for jsonpath='{.status.archives.listing}' --timeout 2m")
	owner, err := d.kube.CoreV1().Secrets(d.namespace).Get(t.Context(), w.Status.OwnerSecret, metav1.GetOptions{})
	must(t, err)
	browsers := exec.CommandContext(t.Context(), "npm", "run", "--silent", "e2e", "--", "tutorial")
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

func (d *developer) ownerOf(t *testing.T, w *v1alpha1.NoteWorkspace) *client.Client {
	t.Helper()
	owner, err := d.kube.CoreV1().Secrets(d.namespace).Get(t.Context(), w.Status.OwnerSecret, metav1.GetOptions{})
	must(t, err)
	c := client.New(w.Status.URL, nil)
	must(t, c.Login(t.Context(), string(owner.Data["email"]), string(owner.Data["password"])))
	return c
}
