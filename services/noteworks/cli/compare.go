package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/internal/version"

	"noteworks.dev/services/noteworks/command"
)

// compareWith reads the restored workspace as for a backup, and compares it with the archive. The first
// difference may only mean that a service has not handled its events yet.
func (s *session) compareWith(ctx context.Context, from *archive.Reader, user, note service) error {
	const pause = 2 * time.Second
	for began := time.Now(); ; {
		different, err := s.readBack(ctx, from, stack{user, note})
		if err != nil {
			return err
		}
		if len(different) == 0 {
			return nil
		}
		if time.Since(began) > s.compareFor {
			return fmt.Errorf("the restored workspace differs from the archive in %s", strings.Join(different[:min(3, len(different))], ", "))
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// readBack returns the differences between a workspace and an archive that no adjustment explains.
func (s *session) readBack(ctx context.Context, from *archive.Reader, in stack) ([]string, error) {
	now, err := s.collect(ctx, in.user, in.note, io.Discard)
	if err != nil || len(differences(from.Manifest, now)) == 0 {
		return nil, err
	}
	allowed, err := adjustmentsOf(from, time.Now())
	if err != nil {
		return nil, err
	}
	before, err := allowed.applyToArchive(from)
	if err != nil {
		return nil, err
	}
	for _, part := range []service{in.user, in.note} {
		if err := allowed.applyToService(ctx, part, in.user.Workspace, &now); err != nil {
			return nil, part.explain(err)
		}
	}
	return differences(before, now), nil
}

// differences returns the restored entries that are not equal. Another version of the program may write
// other fields: then only the files and the number of everything else have to be equal.
func differences(before, after archive.Manifest) []string {
	var found []string
	anyCount, anyHash := changedByRestore(before)
	for table, n := range before.Counts {
		if after.Counts[table] != n && !slices.Contains(anyCount, table) {
			found = append(found, fmt.Sprintf("the number of %s (%d instead of %d)", table, after.Counts[table], n))
		}
	}
	same := before.Program == version.Of()
	for table := range after.Counts { // builds from source have the same name
		if _, had := before.Counts[table]; !had {
			same = false
		}
	}
	hashes := make(map[string]string, len(after.Entries))
	for _, e := range after.Entries {
		hashes[e.Name] = e.SHA256
	}
	for _, e := range before.Entries {
		changes := slices.ContainsFunc(anyHash, func(table string) bool { return e.Name == transfer.TableEntry(table) })
		compared := strings.HasPrefix(e.Name, "files/") || same && strings.HasPrefix(e.Name, "data/") && !changes
		if compared && hashes[e.Name] != e.SHA256 {
			found = append(found, command.Printable(e.Name))
		}
	}
	return found
}

// jobs is the table of background work that waits, and earlierJobs its name in the archives of earlier releases.
const jobs, earlierJobs = "jobs", "chores"

// changedByRestore returns the tables whose number of rows or hash may differ from an archive's. Tables of
// earlier releases are converted into others. Jobs come and go at any time, and a restore causes some. Those
// in the archive run after the restore: they remove grants, notify people, give the notes of a deleted
// person to another one, and split the trees of a leaver.
func changedByRestore(m archive.Manifest) (count, hash []string) {
	always := []string{jobs, earlierJobs, "note_access", "note_groups"}
	if m.Counts[jobs]+m.Counts[earlierJobs] == 0 {
		return always, always
	}
	count = slices.Concat(always, []string{"grants", "note_marks", "notifications"})
	return count, slices.Concat(count, []string{"notes", "places"})
}
