package transfer

import (
	"context"
	"fmt"
	"strings"
	"time"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/services/noteworks/retention"
)

// Runner runs tasks. *Jobs implements it.
type Runner interface {
	Run(ctx context.Context, t Task) (State, error)
	Cancel(ctx context.Context, ids ...string) error
}

// Kind is the command that a task runs.
type Kind string

// Values of Kind.
const (
	// Backup writes the archive.
	Backup Kind = "backup"
	// Restore fills a new workspace from the archive.
	Restore Kind = "restore"
	// Copy fills the frozen target of a move or a recovery, by way of the archive.
	Copy Kind = "copy"
	// List lists the archive's folder.
	List Kind = "ls"
	// MarkDeleted notes in that folder that its workspace was deleted on purpose.
	MarkDeleted Kind = "mark-deleted"
	// Folders lists the workspaces that have a folder in the platform's store.
	Folders Kind = "folders"
)

// needsStack reports whether the command calls a workspace's services.
func (k Kind) needsStack() bool { return k == Backup || k == Restore || k == Copy }

// Task is the work of one Job.
type Task struct {
	Kind Kind
	// ID is the task's own, and becomes a part of the Job's name.
	ID string
	// User and Note are the internal ports of the workspace's stack.
	User, Note registry.Stack
	Workspace  *v1alpha1.NoteWorkspace
	// Archive is the archive's name in Bucket, or in the platform's store if that is nil.
	Archive string
	Bucket  *v1alpha1.Bucket
	// DataID is the identity that a source must have, and that the target of a Copy gets, with Recoveries.
	DataID     string
	Recoveries []string
	// Urgent tasks do not wait for others, because writes are paused for them.
	Urgent      bool
	TraceParent string

	// Keep is how many archives a Backup keeps. 0 keeps all.
	Keep int32
	// RecoveredFrom are the other installations whose archives it counts.
	RecoveredFrom []string
	// Salvage lets a Backup write what is left of missing data.
	Salvage bool

	// ToID is the workspace that a Copy fills. ToUser and ToNote are its stack in a move.
	ToID           string
	ToUser, ToNote registry.Stack
	// CheckBytes, if set, only checks that a Copy can work. A move needs that much room for its archive.
	CheckBytes int64
}

func (t Task) onlyReadsStorage() bool {
	isRecovery := t.Kind == Copy && t.ToUser.URL == ""
	return isRecovery || t.Kind == Restore || t.Kind == List || t.Kind == Folders
}

const timeInName = "20060102T150405Z"

// ArchiveName returns the name for a backup of this time. Names of later ones sort after it.
func ArchiveName(ws *v1alpha1.NoteWorkspace, at time.Time) string {
	return ws.Name + "/" + at.UTC().Format(timeInName) + ".zip"
}

// AnyArchive returns the name for a task that concerns the whole folder.
func AnyArchive(ws *v1alpha1.NoteWorkspace) string { return ws.Name + "/any.zip" }

// NightlyArchiveName is ArchiveName for a backup of the default schedule.
func NightlyArchiveName(ws *v1alpha1.NoteWorkspace, at time.Time) string {
	return withPurpose(ArchiveName(ws, at), retention.Nightly)
}

// IsArchiveName reports whether ArchiveName or NightlyArchiveName can return name for ws.
func IsArchiveName(ws *v1alpha1.NoteWorkspace, name string) bool {
	stamp, _, _ := strings.Cut(strings.TrimPrefix(name, ws.Name+"/"), "Z")
	at, err := time.Parse(timeInName, stamp+"Z")
	return err == nil && (name == ArchiveName(ws, at) || name == NightlyArchiveName(ws, at))
}

// KeptArchiveName is ArchiveName for an archive that Keep neither counts nor deletes.
func KeptArchiveName(ws *v1alpha1.NoteWorkspace, at time.Time, purpose string) string {
	return withPurpose(ArchiveName(ws, at), purpose)
}

func withPurpose(name, purpose string) string {
	return strings.TrimSuffix(name, ".zip") + "-" + purpose + ".zip"
}

// arguments takes the URLs of the archive and of the platform's store, and the id of this installation.
func arguments(t Task, archive, store, installation string) []string {
	self := "--installation=" + installation
	if t.Kind == List {
		return []string{"archive", string(t.Kind), archive, self}
	}
	if !t.Kind.needsStack() {
		return []string{"archive", string(t.Kind), archive}
	}
	args := []string{
		string(t.Kind), archive, "--workspace", t.Workspace.SlugOrName(), "-o", "json",
		"--server", t.User.URL, "--token-file", accessPath + "/user",
		"--server", t.Note.URL, "--token-file", accessPath + "/note",
		"--wait-for", "30s", // network policies admit a new pod a moment after its start
	}
	switch t.Kind {
	case Restore:
		return append(args, "--if-new", "--compare")
	case Backup:
		for _, id := range t.RecoveredFrom {
			args = append(args, "--recovered-from="+id)
		}
		if retention.HasPurpose(t.Archive, retention.Nightly) && t.Bucket == nil {
			args = append(args, "--store="+store)
		}
		args = append(args, self, "--keep", fmt.Sprint(t.Keep))
		return append(args, "--data-id="+t.DataID, fmt.Sprint("--salvage=", t.Salvage))
	}
	if t.ToUser.URL != "" {
		args = append(args,
			"--to-server", t.ToUser.URL, "--to-token-file", accessPath+"/to-user",
			"--to-server", t.ToNote.URL, "--to-token-file", accessPath+"/to-note")
	}
	for _, id := range t.Recoveries {
		args = append(args, "--recovery", id)
	}
	return append(args, self, "--to-id", t.ToID, "--data-id="+t.DataID, "--check", fmt.Sprint(t.CheckBytes))
}
