//go:build e2e && tilt

package e2e

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"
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
