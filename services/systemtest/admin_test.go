package systemtest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"noteworks.dev/services/noteworks/cli"
)

// The streams are emptied and refilled by command while one person writes and another watches. The
// watcher misses nothing and sees nothing twice.
func TestStreamsAreRebuiltByCommandWhileSomebodyWatches(t *testing.T) {
	t.Parallel()
	ownWorlds(t, func(w *world) {
		ann, bob := w.owner(), w.signUp("bob")
		live := w.watch(bob, "")
		n, err := ann.Create(w.ctx(), "Hello", "0")
		w.must(err)
		w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "viewer"))
		w.waitFor(live, "note.v1.NoteShared", n.ID)
		for i := range 60 {
			switch i {
			case 20:
				requireSaid(w, w.command("stream", "rebuild", "NOTE"), "Stream NOTE: ", "messages were removed")
			case 40:
				requireSaid(w, w.command("stream", "rebuild", "USER"), "Stream USER: ", "messages were removed")
			}
			n, err = ann.Change(w.ctx(), n.ID, n.Version, "again")
			w.must(err)
		}
		requireEachVersionOnce(w, live, n)
		requireSaid(w, w.command("outbox", "status"), "note     NOTE", "user     USER", "connected")
		requireSaid(w, w.command("dlq", "ls"), "There are no dead letters.")
	})
}

// The operations ports of the single process are chosen at the start. Their addresses are in the
// commands' access file.
func TestOneProcessTellsWhereItsMetricsAndHealthAre(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	content, err := os.ReadFile(filepath.Join(w.data, "admin.json"))
	w.must(err)
	var access cli.Access
	w.must(json.Unmarshal(content, &access))
	for _, service := range []string{"user", "note", "gateway"} {
		resp, err := http.Get(access.Operations[service] + "/readyz")
		w.must(err)
		_ = resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			t.Errorf("%s is ready: %s", service, resp.Status)
		}
		if len(scrape(t, access.Operations[service]+"/metrics")) == 0 {
			t.Errorf("%s tells no metrics", service)
		}
	}
}

// command runs the noteworks command on the stack's machine.
func (w *world) command(words ...string) string {
	w.t.Helper()
	var out, complaint bytes.Buffer
	if status := cli.Run(w.ctx(), append(words, "--data", w.data), &out, &complaint); status != 0 {
		w.t.Fatalf("noteworks %s: status %d: %s", strings.Join(words, " "), status, &complaint)
	}
	return out.String()
}

func requireSaid(w *world, text string, parts ...string) {
	w.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			w.t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}
