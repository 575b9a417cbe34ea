package server

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/noteworks/cli"
)

const (
	// backupsOff is the value of --backups for none.
	backupsOff = "off"
	// backupHour is the local hour at which a day's backup becomes due.
	backupHour = 3
	// backupCheck is how often the clock is read. A timer for the whole wait would pause while a laptop sleeps.
	backupCheck = time.Minute
	// backupRetry is the pause after a failure.
	backupRetry = 30 * time.Minute
	// backupTimeout ends a backup that hangs, so that it is tried again and the other workspaces get their turn.
	backupTimeout = 12 * time.Hour
	// timeInNames is the layout of a time in the name of a file. Such names sort by time.
	timeInNames = "20060102T150405Z"
)

// parseBackups returns Options.Backups for a value of --backups.
func parseBackups(value, data string) (string, error) {
	switch {
	case value == "":
		return filepath.Join(data, backupsDir), nil
	case strings.EqualFold(value, backupsOff):
		return "", nil
	case strings.HasPrefix(value, "file:///"):
		return strings.TrimPrefix(value, "file://"), nil
	case !strings.Contains(value, "://"):
		return value, nil
	}
	if u, err := url.Parse(value); err != nil || !isBucket(value) || u.Host == "" || u.User != nil {
		return "", errors.New("--backups: it should be a folder, a URL such as s3://BUCKET/PREFIX " +
			"without credentials, or off")
	}
	return value, nil
}

func isBucket(address string) bool { return strings.HasPrefix(address, "s3://") }

// nightly returns the backup of a workspace into its own folder below store.
func (s *Server) nightly(store, slug string) cli.Nightly {
	n := cli.Nightly{Data: s.options.Data, Slug: slug, Installation: s.installation, Folder: store}
	if !isBucket(store) {
		n.Folder, n.Private = absolute(store), isWithin(s.options.Data, store)
	}
	n.Folder = n.Address(slug)
	return n
}

// startBackups backs up in the background, from a minute after the start. A stop cancels a running backup.
func (s *Server) startBackups(ctx context.Context) error {
	if s.options.Backups == "" {
		return nil
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	go func() {
		defer close(done)
		s.keepBackingUp(ctx)
	}()
	s.onStop("the backups", func(within context.Context) error {
		cancel()
		select {
		case <-done:
		case <-within.Done():
		case <-time.After(time.Second): // a disk hangs, and the other parts need the time
		}
		return nil
	})
	return nil
}

func (s *Server) keepBackingUp(ctx context.Context) {
	ticks := s.options.BackupTicks
	if ticks == nil {
		ticks = time.Tick(backupCheck)
	}
	due := map[string]time.Time{}
	if s.recovery != nil { // a backup deletes the oldest archive, which somebody may want to try next
		for slug := range s.secrets.Workspaces {
			due[slug] = time.Now().Round(0).Add(time.Hour)
		}
	}
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-ticks:
			for _, slug := range slices.Sorted(maps.Keys(s.secrets.Workspaces)) {
				if isDue(due[slug], now) && ctx.Err() == nil {
					due[slug] = s.backUp(ctx, slug, now.Round(0))
				}
			}
		}
	}
}

// backUp writes an archive unless the workspace has today's, and returns when to look again.
func (s *Server) backUp(ctx context.Context, slug string, now time.Time) time.Time {
	within, cancel := context.WithTimeout(ctx, backupTimeout)
	defer cancel()
	request := &workspacev1.GetWorkspaceRequest{WorkspaceId: s.secrets.Workspaces[slug].ID}
	_, err := s.workspaces.GetWorkspace(within, connect.NewRequest(request))
	if connect.CodeOf(err) == connect.CodeNotFound { // --workspace once named it, and was refused
		return backupAfter(now)
	}
	n := s.nightly(s.options.Backups, slug)
	newest, _, _ := n.Newest(within) // after an error, the backup fails too, and tells the owner
	if due := backupAfter(newest.Time.In(now.Location())); !isDue(due, now) {
		return due
	}
	if err := n.BackUp(within); err != nil {
		if ctx.Err() == nil {
			s.log.WarnContext(ctx, "the daily backup has failed; trying again in half an hour",
				"workspace", slug, "error", err)
		}
		return now.Add(backupRetry)
	}
	return backupAfter(now)
}

// backupAfter returns the first backupHour after a time, in its zone.
func backupAfter(last time.Time) time.Time {
	year, month, day := last.Date()
	if last.Hour() >= backupHour {
		day++
	}
	return time.Date(year, month, day, backupHour, 0, 0, 0, last.Location())
}

// isDue also holds for a time that is over a day ahead, because then the clock has been wrong.
func isDue(due, now time.Time) bool {
	const longestDay = 25 * time.Hour
	return !now.Before(due) || due.Sub(now) > longestDay
}

// aboutBackups returns the line that the start prints.
func (s *Server) aboutBackups() string {
	store := s.options.Backups
	if store == "" {
		return "Backups are off (--backups)."
	}
	line := fmt.Sprintf("Each workspace is backed up once a day into %s.", store)
	if !isBucket(store) && isWithin(s.options.Data, store) {
		line += " To survive the loss of this disk, name another disk or a bucket with --backups."
	}
	return line
}
