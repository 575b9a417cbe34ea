//go:build e2e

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
)

func TestAConsumerThatFillsItsStreamIsReportedUntilItContinues(t *testing.T) {
	p := ownPlatform(t)
	_, err := p.helm("install", release, packed("noteworks-platform"), "--wait", "--timeout=10m",
		"--values", "charts/noteworks-platform/values-kind.yaml",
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
