package server_test

import (
	"path/filepath"
	"testing"
	"time"

	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/server"
)

// withTwoFiles starts a service with two files in a folder, and deletes the note of one.
func withTwoFiles(t *testing.T, folder string, retention time.Duration) *world {
	t.Helper()
	w := startWorld(t, storedAt("file://"+folder), func(c *server.Config) { c.FilesRetention = retention })
	w.db.Exec(t, `insert into workspaces values ($1, 'team', 'Team', 1)`, w.workspace)
	ann := w.person("Ann")
	kept, deleted := ann.writes("Kept", ""), ann.writes("Deleted", "")
	ann.attaches(kept, "kept.txt", []byte("kept"))
	ann.attaches(deleted, "deleted.txt", []byte("deleted"))
	w.moved()
	ann.trashes(deleted.Id)
	ann.destroys(deleted.Id)
	w.tidied(0, w.workspace)
	w.db.Await(t, "select count(*) from file_objects where state = 'unused'", 1)
	return w
}

// requireObjectsAfter moves the clock, runs the job that deletes objects, and counts those in a folder.
func (w *world) requireObjectsAfter(wait time.Duration, folder string, want int) {
	w.t.Helper()
	w.clock.Move(wait)
	err := w.db.DB.InWorkspace(w.t.Context(), w.workspace, func(tx *gorm.DB) error {
		return job.Add(tx, storage.DeleteObjects{})
	})
	if err != nil {
		w.t.Fatal(err)
	}
	w.noJobs()
	if found, err := filepath.Glob(filepath.Join(folder, w.workspace, "*")); err != nil || len(found) != want {
		w.t.Fatalf("the folder has %d objects, not %d: %v", len(found), want, err)
	}
}

func (w *world) deleteWorkspace() {
	w.t.Helper()
	w.userEvents().say(w.workspace, &workspacev1.WorkspaceDeleted{WorkspaceId: w.workspace})
	servicetest.Eventually(w.t, "no object is used", func() bool {
		return w.db.Count(w.t, "select count(*) from file_objects where state = 'used'") == 0
	})
}

func TestACopyOfTheDatabaseDeletesNoFilesOfTheOriginal(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]string{"with its own folder": "file://" + t.TempDir(), "without a folder": ""} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			original := t.TempDir()
			w := withTwoFiles(t, original, 0)
			w.cfg.FilesURL = url // a copy has the same rows, and other settings
			w.restart()

			w.moves()
			w.deleteWorkspace()
			w.requireObjectsAfter(48*time.Hour, original, 2)
		})
	}
}

func TestAfterAMoveThePreviousFolderIsEmptiedIfASettingNamesIt(t *testing.T) {
	t.Parallel()
	previous, next := t.TempDir(), t.TempDir()
	w := withTwoFiles(t, previous, 0)
	w.cfg.FilesURL, w.cfg.FilesPreviousURL = "file://"+next, "file://"+previous
	w.restart()

	w.moves()
	w.requireObjectsAfter(25*time.Hour, previous, 0)
	w.requireObjectsAfter(0, next, 1)
}

func TestDeletedFilesStayAsLongAsTheDatabaseCanBeRecovered(t *testing.T) {
	t.Parallel()
	const retention = 30 * 24 * time.Hour
	folder := t.TempDir()
	w := withTwoFiles(t, folder, retention)
	w.requireObjectsAfter(retention, folder, 2)
	w.requireObjectsAfter(25*time.Hour, folder, 1)

	w.deleteWorkspace()
	w.requireObjectsAfter(retention-time.Hour, folder, 1)
	w.requireObjectsAfter(2*time.Hour, folder, 0)
}

func TestACopyWithTheSameFolderDeletesNothingWhileTheOriginalUsesIt(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	w := withTwoFiles(t, folder, 0)
	w.requireObjectsAfter(0, folder, 2)
	w.cfg.InstallationID = "copy"
	w.restart()

	w.deleteWorkspace()
	w.requireObjectsAfter(47*time.Hour, folder, 2)
	w.requireObjectsAfter(2*time.Hour, folder, 0) // the original is gone
}
