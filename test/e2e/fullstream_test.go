//go:build e2e && upgrade

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"noteworks.dev/test/client"
	"noteworks.dev/test/released"
)

// 0.7.0 is the last release that does not trim its streams.
func TestAReleaseIsUpgradedWithAFullStreamAndHeals(t *testing.T) {
	p := ownPlatform(t)
	old := p.loadRelease(t, released.Of("0.7.0")) + "/noteworks-platform"
	_, err := p.helm("install", release, old, "--wait", "--timeout=10m", "--values", old+"/values-kind.yaml",
		"--set", "global.loadedImages=true,global.nats.streamSize=8Mi")
	must(t, err)
	m := &team{platform: p, ns: p.namespace}
	busy, garden := sample(t, p.root, "shared.yaml", "busy"), sample(t, p.root, "shared.yaml", "garden")
	busy.Name, garden.Name = "busy", "garden"
	m.apply(t, busy)
	m.apply(t, garden)
	m.ready(t, busy, time.Minute)
	m.ready(t, garden, time.Minute)
	const keystrokes = 9000 // more than fit into the stream
	typeKeys(t, p.ownerOf(t, busy), keystrokes)
	ann := p.ownerOf(t, garden)
	_, err = ann.Create(t.Context(), "Seeds", "walrus")
	must(t, err)
	p.shell(t, t.TempDir(), "kubectl logs deployment/noteworks-note | grep -c 'maximum bytes exceeded'")
	if finds(t.Context(), ann, "walrus") == nil {
		t.Fatal("the full stream has taken the new note's event")
	}

	_, err = p.helm("upgrade", release, packed("noteworks-platform"), "--reset-then-reuse-values", "--wait")
	must(t, err)
	p.requireRolledOut(t, "user", "note", "gateway", "operator")
	took := eventually(t, 2*time.Minute, "the search finds the note", func(ctx context.Context) error {
		return finds(ctx, ann, "walrus")
	})
	t.Logf("the note was found %v after the upgrade", took.Round(time.Second))
	p.background(t, "exec kubectl port-forward service/noteworks-jaeger 16686")
	p.inBrowsers(t, garden.Name)

	// Only a consumer that does not process its events can still fill the stream.
	const psql = "kubectl exec noteworks-postgres-0 -- psql --username postgres --dbname notes --command "
	p.background(t, "exec "+psql+"'lock table inbox_mark; select pg_sleep(600)'")
	typeKeys(t, p.ownerOf(t, busy), keystrokes)
	term, status := p.terminal(t), "kubectl noteworks status --namespace "+p.namespace
	p.shell(t, t.TempDir(), "kubectl wait nw garden --for condition=Degraded --timeout 3m")
	term.expect(status, 1, "LiveUpdatesPaused", "the stream NOTE is full, because its consumer note-search")
	p.shell(t, t.TempDir(), psql+
		`"select pg_terminate_backend(pid) from pg_stat_activity where query like 'lock table inbox_mark%'"`)
	eventually(t, 2*time.Minute, "events are published again", func(ctx context.Context) error {
		out, err := p.command(ctx, t, t.TempDir(), "kubectl get nw --output yaml").Output()
		if err == nil && strings.Contains(string(out), "LiveUpdatesPaused") {
			return errors.New("a workspace is degraded")
		}
		return err
	})
	term.expect(status, 0, "All pods")
}

func typeKeys(t *testing.T, typist *client.Client, keystrokes int) {
	t.Helper()
	note, err := typist.Create(t.Context(), "Diary", ".")
	must(t, err)
	for i := range keystrokes {
		edit := map[string]any{"version": note.Version + i, "change": []any{i + 1, []any{0, "x"}}, "key": fmt.Sprint(i)}
		_, err := typist.Do(t.Context(), http.MethodPost, "/api/v1/notes/"+note.ID+"/changes", nil, edit, nil)
		must(t, err)
	}
}

func finds(ctx context.Context, c *client.Client, word string) error {
	found, err := c.List(ctx, "q="+word)
	if err == nil && len(found) == 0 {
		return errors.New("nothing is found")
	}
	return err
}
