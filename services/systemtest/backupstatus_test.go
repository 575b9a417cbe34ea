package systemtest

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/noteworks/cli"
)

func TestTheOwnerSeesHowTheLastBackupEnded(t *testing.T) {
	t.Parallel()
	w, folder := startIdentified(t), t.TempDir()
	ann := w.owner()
	status := func() (s userrest.BackupStatus) {
		_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/backup", nil, nil, &s)
		w.must(err)
		return s
	}
	fail := func(args ...string) {
		args = append([]string{"backup", filepath.Join(folder, "missing", "20261224T030000Z.zip")}, args...)
		if cli.Run(w.ctx(), append(args, "--data", w.data), io.Discard, io.Discard) == 0 {
			t.Fatal("a backup into a missing folder has succeeded")
		}
	}
	fail()
	if s := status(); s != (userrest.BackupStatus{}) {
		t.Errorf("a new workspace, after a typing mistake in a command: %+v", s)
	}
	fail("--keep", "3")
	w.exec("user", "update workspaces set created_at = created_at - interval '49 hours'")
	if s := status(); s.Failure == nil || !s.Overdue || s.BackedUpAt != nil {
		t.Errorf("after two days of failures: %+v", s)
	}
	before := time.Now().Add(-time.Second)
	w.command("backup", filepath.Join(folder, "notes.zip"))
	if s := status(); s.Failure != nil || s.Overdue || s.BackedUpAt == nil || s.BackedUpAt.Before(before) {
		t.Errorf("after a backup: %+v", s)
	}
	w.refused(w.signUp("Ben"), "owner-only", http.MethodGet, "/api/v1/backup", nil)
}

func TestASecondInstallationDeletesNoArchiveOfTheFirstUnlessItWasRecoveredFromIt(t *testing.T) {
	t.Parallel()
	w, folder := startWorld(t, nil), t.TempDir()
	backUp := func(name, installation string, more ...string) (left []string) {
		args := []string{"backup", filepath.Join(folder, name), "--keep", "1", "--installation", installation}
		w.command(append(args, more...)...)
		entries, err := os.ReadDir(folder)
		w.must(err)
		for _, e := range entries {
			left = append(left, e.Name())
		}
		return left
	}
	const first, second, third = "20261221T030000Z.zip", "20261222T030000Z.zip", "20261223T030000Z.zip"
	backUp(first, "original")
	if left := backUp(second, "other"); !slices.Equal(left, []string{first, second}) {
		t.Errorf("a copy leaves %v", left)
	}
	if left := backUp(third, "other", "--recovered-from", "original"); !slices.Equal(left, []string{third}) {
		t.Errorf("a successor leaves %v", left)
	}
}
