package systemtest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/test/testenv"
)

// The operator restores with these flags, and opens the workspace only after a result with counts.
func TestARestoreFailsIfTheWorkspaceThenDiffersFromItsArchive(t *testing.T) {
	t.Parallel()
	w, to := newWorkspace(t), newRestoreTarget(t)
	_, err := w.owner().Create(w.ctx(), "Plan", "text")
	w.must(err)
	path, _ := w.backup(w.slug)
	other := w.rewritten(path, "data/notes.jsonl", `"title"`, ` "title"`) // the space is not read back
	other = w.rewritten(other, "data/audit_entries.jsonl", `"action"`, ` "action"`)
	restore := []string{
		"restore", other, "--workspace", to.slug, "--data", w.data, "-o", "json",
		"--if-new", "--compare", "--compare-for", "0",
	}

	var out, complaint bytes.Buffer
	status := cli.Run(w.ctx(), restore, &out, &complaint)
	const want = "differs from the archive in data/audit_entries.jsonl, data/notes.jsonl"
	if status != 1 || out.Len() > 0 || !strings.Contains(complaint.String(), want) {
		t.Errorf("status %d: %s%s", status, &out, &complaint)
	}
	if status := cli.Run(w.ctx(), restore, &out, &complaint); status != 0 || strings.TrimSpace(out.String()) != "{}" {
		t.Errorf("the second attempt takes the workspace for restored: status %d, %s", status, &out)
	}
}

func TestAJobThatWaitedInAnArchiveIsDoneAndIsNoDifference(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies whole workspaces several times")
	w, to := newWorkspace(t), newRestoreTarget(t)
	ann, bob := w.owner(), w.signUp("bob")
	n, err := ann.Create(w.ctx(), "Plan", "For [@All](/groups/everybody)")
	w.must(err)
	w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "viewer"))
	path, m := w.backup(w.slug)
	path = w.rewritten(path, "data/jobs.jsonl", "", fmt.Sprintf(
		`{"kind":"notify-groups","args":{"kind":"mention","note":%q,"by":%q,"groups":[null],"at":%q}}`+"\n", n.ID, ann.User().ID, m.CreatedAt.Format(time.RFC3339)))

	requireSaid(w, w.command("restore", path, "--workspace", to.slug, "--compare", "--compare-for", "0"),
		"has everything of")
	if _, done := w.backup(to.slug); done.Counts["notifications"] != m.Counts["notifications"]+1 {
		t.Errorf("there are %d notifications, and were %d before the job", done.Counts["notifications"], m.Counts["notifications"])
	}
	requireSaid(w, w.command("restore", path, "--workspace", to.slug, "--if-new", "--compare"), "has everything of")
}

// newRestoreTarget returns a workspace that has its welcome note, which could otherwise arrive during the restore.
func newRestoreTarget(t *testing.T) *world {
	t.Helper()
	w := newWorkspace(t)
	w.backup(w.slug)
	return w
}

// rewritten returns a valid copy of an archive, with a text replaced in one entry.
func (w *world) rewritten(path, entry, old, replacement string) string {
	w.t.Helper()
	from, err := archive.Open(path)
	w.must(err)
	file, err := os.Create(filepath.Join(w.t.TempDir(), "rewritten.zip"))
	w.must(err)
	to := archive.NewWriter(file, archive.Manifest{Program: from.Manifest.Program, CreatedAt: from.Manifest.CreatedAt, Workspace: from.Manifest.Workspace})
	for _, e := range from.Manifest.Entries {
		var content bytes.Buffer
		w.must(from.Read(e, &content))
		text := content.String()
		if e.Name == entry {
			text = strings.ReplaceAll(text, old, replacement)
		}
		into, err := to.Create(e.Name, from.Modified(e), false)
		w.must(err)
		_, err = into.Write([]byte(text))
		w.must(err)
	}
	_, err = to.Close()
	w.must(errors.Join(err, file.Close(), from.Close()))
	return file.Name()
}
