package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/internal/transfer"

	"github.com/spf13/pflag"

	"noteworks.dev/services/noteworks/command"
)

func workspaceFlag(o *options, f *pflag.FlagSet) {
	f.StringVar(&o.workspace, "workspace", "default", "slug of the workspace")
}

func archiveFlags(o *options, f *pflag.FlagSet) {
	workspaceFlag(o, f)
	f.DurationVar(&o.waitFor, "wait-for", 0, "how long to wait for a service that cannot be reached at first")
}

func backupFlags(o *options, f *pflag.FlagSet) {
	archiveFlags(o, f)
	f.IntVar(&o.keep, "keep", 0, "number of archives to keep in the same folder or bucket; older ones are deleted (0 keeps all)")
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
		name, d, err := t.archives.Describe(ctx, s.workspace)
		for unanswered(err) && time.Now().Before(until) && retry.Wait(ctx, time.Second/4) {
			name, d, err = t.archives.Describe(ctx, s.workspace)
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
	return user, note, nil
}

func backup(ctx context.Context, s *session) error {
	path, err := s.file()
	if err != nil {
		return err
	}
	if s.keep < 0 || s.keep > 0 && !byTime.MatchString(path) {
		return command.Misused("--keep is a number of archives that are named by their time, such as 20261224T030000Z.zip")
	}
	user, note, err := s.services(ctx)
	if err != nil {
		return err
	}
	written, err := s.write(ctx, path, func(to io.Writer) error {
		_, err := s.collect(ctx, user, note, to)
		return err
	})
	if err != nil {
		return err
	}
	defer func() { _ = written.Close() }() // it was only read
	if err := s.prune(ctx, path); err != nil {
		return err
	}
	return s.summarize(path, written)
}

// collect writes the archive. The note service begins, so that the archive has everybody who wrote or
// got a note in it.
func (s *session) collect(ctx context.Context, user, note service, to io.Writer) (m archive.Manifest, err error) {
	ctx, cancel := context.WithCancel(ctx) // ends the streams
	defer cancel()
	notes, err := note.archives.Dump(ctx, user.Workspace)
	if err != nil {
		return m, note.explain(err)
	}
	people, err := user.archives.Dump(ctx, user.Workspace)
	if err != nil {
		return m, user.explain(err)
	}
	out, err := transfer.NewPack(io.MultiWriter(to, s.progress.Of("written")), archive.Workspace{Slug: s.workspace, Title: user.Title})
	if err != nil {
		return m, err
	}
	for _, from := range []struct {
		service
		dump *transfer.Dump
	}{{user, people}, {note, notes}} {
		if err := out.Add(from.dump); err != nil {
			return m, from.explain(err)
		}
	}
	return out.Close()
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
	return s.summarize(path, r)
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

// summarize prints what an archive has.
func (s *session) summarize(path string, r *archive.Reader) error {
	m := r.Manifest
	if s.format == "json" {
		m.Entries = nil // they may be many, and are in the archive
		return indented(s.out, struct {
			archive.Manifest
			Bytes int64 `json:"bytes"`
		}{m, r.Size})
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
	return nil
}
