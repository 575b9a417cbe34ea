package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"time"

	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/version"
	"noteworks.dev/services/noteworks/retention"
)

var errNoRoomForDump = errors.New("the backups would take over half of the room")

// dumpBeforeUpgrade dumps the databases before this version's services first migrate them. A start that fails later
// does not cause a second dump, which would have half-migrated data.
func (s *Server) dumpBeforeUpgrade(ctx context.Context) error {
	last, dumpedFor := readVersion(s.options.Data)
	if !s.hadData || s.options.Backups == "" || last == version.Of() || dumpedFor == version.Of() {
		return nil
	}
	say(s.progress, "dumping the databases before the upgrade to "+version.Of())
	size, err := s.postgres.DumpSize()
	if err != nil {
		return err
	}
	free, known := disk.Free(s.options.Data)
	if !known {
		free = math.MaxInt64 / 2
	}
	name := time.Now().UTC().Format(timeInNames) + "-before-" + version.Of() + ".tar.gz"
	path := filepath.Join(s.path(dumpsDir), name)
	err = writeDump(path, size, free, func(to io.Writer) error { return s.postgres.Dump(ctx, to, postgresDir) })
	if errors.Is(err, errNoRoomForDump) {
		const skipped = "skipped the dump: %v (it may need %d MiB, and %d MiB are free)"
		say(s.progress, fmt.Sprintf(skipped, err, size>>20, free>>20))
		return nil
	}
	if err != nil {
		return fmt.Errorf("nothing was migrated, because the dump has failed (--backups off skips it): %w", err)
	}
	say(s.progress, "the dump is in "+path)
	return recordDump(s.options.Data, last)
}

// writeDump writes a dump of at most size bytes to path, and then deletes the oldest ones beside it. The room that it
// may take is shared with the archives in the data folder.
func writeDump(path string, size, free int64, fill func(io.Writer) error) error {
	dir := filepath.Dir(path)
	earlier := dumpsIn(dir)
	expired := earlier[:max(0, len(earlier)-(retention.NightlyKeep-1))]
	data := filepath.Dir(dir)
	own := sizeOf(dir, earlier) + sizeOf(filepath.Join(data, backupsDir), archivesIn(data))
	replaced := sizeOf(dir, expired)
	if !retention.Fits(own-replaced, size, free+replaced) || !retention.Fits(0, size, free) {
		return errNoRoomForDump
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := replaceFile(path, filepath.Join(dir, "unfinished"), fill); err != nil {
		return err
	}
	for _, name := range expired {
		if err := os.Remove(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// dumpsIn returns the names of the dumps in a folder, the oldest first.
func dumpsIn(dir string) []string {
	found, _ := fs.Glob(os.DirFS(dir), "????????T??????Z-before-*.tar.gz") // the pattern is valid
	return found
}

func sizeOf(dir string, names []string) (bytes int64) {
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil {
			bytes += info.Size()
		}
	}
	return bytes
}
