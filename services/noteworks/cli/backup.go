package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"connectrpc.com/connect"
	"github.com/spf13/pflag"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/noteworks/command"
	"noteworks.dev/services/noteworks/retention"
)

func workspaceFlag(o *options, f *pflag.FlagSet) {
	f.StringVar(&o.workspace, "workspace", "default", "slug of the workspace")
}

func archiveFlags(o *options, f *pflag.FlagSet) {
	workspaceFlag(o, f)
	f.DurationVar(&o.waitFor, "wait-for", 0, "how long to wait for a service that cannot be reached at first")
}

func installationFlag(o *options, f *pflag.FlagSet) {
	f.StringVar(&o.installation, "installation", "", "the id that the archive names; by default that of --data")
}

func backupFlags(o *options, f *pflag.FlagSet) {
	archiveFlags(o, f)
	installationFlag(o, f)
	f.IntVar(&o.policy.Keep, "keep", 0,
		"number of archives to keep in the same folder or bucket; older ones are deleted (0 keeps all)")
	f.StringArrayVar(&o.policy.RecoveredFrom, "recovered-from", nil,
		"let --keep also count the archives of this lost installation (may be repeated)")
	f.StringVar(&o.store, "store", "",
		"fail if the nightly archives below this folder would take over half of its room")
	f.StringVar(&o.dataID, "data-id", "", "fail unless the workspace's data has this identity")
	f.BoolVar(&o.salvage, "salvage", false, "write what is left of a workspace whose data is missing")
}

// file returns the name of the archive.
func (o *options) file() (string, error) {
	if len(o.words) != 1 {
		return "", command.Misused("one file is expected, such as notes.zip")
	}
	return o.words[0], nil
}

// service is a target that has a part of the workspace.
type service struct {
	name string
	target
	transfer.Description
}

// services returns the two services that an archive comes from or goes to.
func (s *session) services(ctx context.Context) (user, note service, err error) {
	targets, err := s.targets()
	if err != nil {
		return user, note, err
	}
	found := map[string]service{}
	until := time.Now().Add(s.waitFor)
	for _, t := range targets {
		name, d, err := t.archives.Describe(ctx, s.workspace, "")
		for unanswered(err) && time.Now().Before(until) && retry.Wait(ctx, time.Second/4) {
			name, d, err = t.archives.Describe(ctx, s.workspace, "")
		}
		if err != nil {
			return user, note, t.explain(err)
		}
		found[name] = service{name, t, d}
	}
	user, note = found["user"], found["note"]
	if user.url == "" || note.url == "" {
		return user, note, command.Misused("this needs both user and note: give --server and --token-file once for each of them")
	}
	if _, note.Description, err = note.archives.Describe(ctx, s.workspace, user.Workspace); err != nil {
		return user, note, note.explain(err)
	}
	return user, note, nil
}

func backup(ctx context.Context, s *session) error {
	path, err := s.file()
	if err != nil {
		return err
	}
	if keep := s.policy.Keep; keep < 0 || keep > 0 && !retention.Applies(path) {
		return command.Misused("--keep is a number of archives that are named by their time, such as 20261224T030000Z.zip")
	}
	result, err := s.backUpAndPrune(ctx, path)
	s.recordBackup(ctx, err)
	if err != nil {
		return err
	}
	return s.summarize(path, result)
}

func (s *session) backUpAndPrune(ctx context.Context, path string) (summary, error) {
	user, note, err := s.services(ctx)
	if err != nil {
		return summary{}, err
	}
	written, err := s.backUp(ctx, path, stack{user, note})
	if err != nil {
		return summary{}, err
	}
	result := summaryOf(written)
	if err := written.Close(); err != nil { // before the other archives take memory
		return summary{}, err
	}
	if s.policy.Keep > 0 {
		result.listing, err = prune(ctx, path, s.policy)
	}
	return result, err
}

// recordBackup tells the user service how a backup has ended, for the workspace's owner. Only a backup with --keep
// runs unattended, so the failure of another one is not recorded.
func (s *session) recordBackup(ctx context.Context, failure error) {
	if failure != nil && s.policy.Keep == 0 {
		return
	}
	request := &adminv1.RecordBackupRequest{Workspace: s.workspace}
	switch {
	case failure == nil:
		request.Outcome = adminv1.BackupOutcome_BACKUP_OUTCOME_WRITTEN
	case errors.Is(failure, errNoRoom), disk.IsFull(failure):
		request.Outcome = adminv1.BackupOutcome_BACKUP_OUTCOME_NO_ROOM
	default:
		request.Outcome = adminv1.BackupOutcome_BACKUP_OUTCOME_FAILED
	}
	// An error does not change the backup's result. The owner then sees the age of the last one that was recorded.
	_, _ = askOne(s, func(t target) (*connect.Response[adminv1.RecordBackupResponse], error) {
		return t.backups.RecordBackup(ctx, connect.NewRequest(request))
	})
}

var errDataMissing = errors.New("the workspace's data is missing from a database, so no archive is written")

// backUp writes the archive of a workspace that has its data from the beginning to the end.
func (s *session) backUp(ctx context.Context, path string, from stack) (*archive.Reader, error) {
	if !s.hasData(from) {
		return nil, errDataMissing
	}
	return s.write(ctx, path, func(to io.Writer) error {
		to, err := s.withinRoom(ctx, path, from, to)
		if err != nil {
			return err
		}
		if _, err := s.collect(ctx, from.user, from.note, to); err != nil {
			return err
		}
		user, note, err := s.services(ctx)
		if err == nil && (user.Workspace != from.user.Workspace || !s.hasData(stack{user, note})) {
			return errDataMissing
		}
		return err
	})
}

func (s *session) hasData(in stack) bool {
	expected := s.dataID == "" || in.user.Data.GetIdentity().GetId() == s.dataID
	return s.salvage || expected && len(in.user.People) > 0 && !dataid.Differ(in.user.Data, in.note.Data)
}

// collect writes the archive.
func (s *session) collect(ctx context.Context, user, note service, to io.Writer) (archive.Manifest, error) {
	describe := func(ctx context.Context) (transfer.Description, error) {
		_, d, err := user.archives.Describe(ctx, s.workspace, "")
		if err != nil {
			return d, user.explain(err)
		}
		return d, nil
	}
	from := transfer.Parts{Workspace: user.Workspace, Describe: describe, DumpUser: user.dump, DumpNote: note.dump}
	source := transfer.Source(s.workspace, user.Description, note.Description)
	source.Installation = s.installation
	return transfer.Join(ctx, from, source, io.MultiWriter(to, s.progress.Of("written")))
}

func (s service) dump(ctx context.Context, of transfer.Request, begun func() error, to transfer.Writer) error {
	if err := s.archives.DumpTo(ctx, of, begun, to); err != nil {
		return s.explain(err)
	}
	return nil
}

func verify(ctx context.Context, s *session) error {
	path, err := s.file()
	if err != nil {
		return err
	}
	r, err := s.check(ctx, path)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer func() { _ = r.Close() }() // it was only read
	return s.summarize(path, summaryOf(r))
}

// check opens an archive and reads all of it.
func (s *session) check(ctx context.Context, path string) (*archive.Reader, error) {
	r, err := openArchive(ctx, path)
	if err != nil {
		return nil, err
	}
	if err := r.Verify(io.MultiWriter(interruptible{ctx}, s.progress.Of("checked"))); err != nil {
		return nil, errors.Join(err, r.Close())
	}
	return r, nil
}

// interruptible discards what it gets, and fails when its context has ended.
type interruptible struct {
	ctx context.Context //nolint:containedctx // io.Writer takes none
}

// Write implements io.Writer.
func (i interruptible) Write(data []byte) (int, error) { return len(data), i.ctx.Err() }

// summary is what a command prints about an archive.
type summary struct {
	archive.Manifest
	Bytes int64 `json:"bytes"`
	listing
	report
}

func summaryOf(r *archive.Reader) summary {
	m := r.Manifest
	m.Entries = nil // they may be many, and are in the archive
	return summary{Manifest: m, Bytes: r.Size}
}

// summarize prints what an archive has.
func (s *session) summarize(path string, m summary) error {
	if s.format == "json" {
		return indented(s.out, m)
	}
	count := func(table, one, many string) string {
		if n := m.Counts[table]; n != 1 {
			return fmt.Sprintf("%d %s", n, many)
		}
		return "1 " + one
	}
	say(s.out, "%s is complete: %s, written %s by Noteworks %s.\n", path, command.Printable(m.Workspace.Title), m.CreatedAt.Format(time.RFC3339), command.Printable(m.Program))
	say(s.out, "It has %s.\n", strings.Join([]string{
		count("people", "person", "people"), count("notes", "note", "notes"), count("note_revisions", "earlier version", "earlier versions"),
		count("note_threads", "thread of comments", "threads of comments"), count("note_files", "file", "files"),
	}, ", "))
	for _, a := range m.Held {
		say(s.out, "%s has %d notes, over twice as many as the next archive. It stays until %s.\n",
			a.Name, a.Notes, a.HeldUntil.Format(time.DateOnly))
	}
	s.printReport(m.report)
	return nil
}
