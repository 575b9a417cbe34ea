package embeddedpg_test

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"noteworks.dev/services/internal/embeddedpg"
)

// The copy has all faults at once: this process as its owner, open modes, no empty folders, and the lock
// file and the socket's path of a server that still runs.
func TestACopyStartsAndLeavesItsRunningOriginalAlone(t *testing.T) {
	t.Parallel()
	original := start(t, dataDir(t))
	conn := connect(t, original.AdminURL())
	mustExec(t, conn, "create table kept as select 1")
	mustExec(t, conn, "checkpoint")
	copied := filepath.Join(filepath.Dir(original.DataDir()), "copy")
	original.Freeze()
	err := fs.WalkDir(os.DirFS(original.DataDir()), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(original.DataDir(), name))
		must(t, err)
		must(t, os.MkdirAll(filepath.Dir(filepath.Join(copied, name)), 0o755))
		return os.WriteFile(filepath.Join(copied, name), content, 0o644)
	})
	original.Thaw()
	must(t, err)

	second := start(t, copied)
	for _, s := range []*embeddedpg.Server{second, original} {
		conn := connect(t, s.AdminURL())
		mustExec(t, conn, "checkpoint")
		if n := count(t, conn, "select count(*) from kept"); n != 1 {
			t.Errorf("%d rows in %s", n, s.DataDir())
		}
	}
}

func TestAnUnpackedDumpIsADataDirectoryAndTheServerGoesOn(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	mustExec(t, connect(t, s.AdminURL()), "create table kept as select 1")
	most, err := s.DumpSize()
	must(t, err)
	var dump bytes.Buffer
	must(t, s.Dump(t.Context(), &dump, "unpacked"))
	mustExec(t, connect(t, s.AdminURL()), "drop table kept")
	if int64(dump.Len()) > most {
		t.Errorf("the dump has %d bytes, and at most %d were expected", dump.Len(), most)
	}

	above := filepath.Dir(s.DataDir())
	unpack := exec.CommandContext(t.Context(), "tar", "-xzf", "-", "-C", above)
	unpack.Stdin = &dump
	must(t, unpack.Run())
	conn := connect(t, start(t, filepath.Join(above, "unpacked")).AdminURL())
	if n := count(t, conn, "select count(*) from kept"); n != 1 {
		t.Errorf("%d rows, want 1", n)
	}
}

func TestMissingNamesWhatAClusterLacksAndPutAsideKeepsTheRest(t *testing.T) {
	t.Parallel()
	const whole = "mkdir -p pg/cluster/global pg/cluster/base; touch pg/cluster/PG_VERSION pg/cluster/global/pg_control"
	for script, c := range map[string]struct{ reason, kept string }{
		"true":                              {"pg does not exist", ""},
		"mkdir pg":                          {"pg/cluster does not exist", ""},
		"ln -s /nowhere pg":                 {"pg is a link to /nowhere, which does not exist", "pg.old"},
		whole + "; rm -r pg/cluster/global": {"pg_control does not exist", "pg/old/cluster/base"},
		whole:                               {"", "pg/old/cluster/base"},
		whole + "; mv pg next; mkdir pg; mv next pg": {"", ""}, // an interrupted upgrade
	} {
		dir := t.TempDir()
		shell := exec.CommandContext(t.Context(), "sh", "-ec", script)
		shell.Dir = dir
		must(t, shell.Run())
		reason, err := embeddedpg.Missing(filepath.Join(dir, "pg"))
		if err != nil || !strings.HasSuffix(reason, c.reason) || c.reason == "" && reason != "" {
			t.Errorf("%s: %q, %v", script, reason, err)
		}
		_, err = embeddedpg.PutAside(filepath.Join(dir, "pg"), "old")
		if _, lost := os.Lstat(filepath.Join(dir, c.kept)); err != nil || lost != nil {
			t.Errorf("%s: put aside: %v, %v", script, err, lost)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
