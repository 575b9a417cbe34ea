package server

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/services/noteworks/retention"
)

// listingTimeout limits the search for archives, which may be in a bucket.
const listingTimeout = time.Minute

// refuseAbsent returns the error for a used data folder without its database. It says how to get the notes back.
func (s *Server) refuseAbsent(ctx context.Context, reason string) error {
	return s.refuse(ctx, "has been used, but its database is missing: "+reason)
}

// refuseEarlierArchives keeps a new data folder from opening empty if its workspaces have archives, as after the loss
// of a disk.
func (s *Server) refuseEarlierArchives(ctx context.Context) error {
	if s.hadData || s.recovery != nil || s.options.Backups == "" {
		return nil
	}
	within, cancel := context.WithTimeout(ctx, listingTimeout)
	defer cancel()
	for _, slug := range s.knownSlugs() {
		place := s.nightly(s.options.Backups, slug)
		place.Private = true // whichever installation they name
		_, found, err := place.Newest(within)
		if err != nil {
			return fmt.Errorf("--backups: cannot tell whether %s has archives to recover from: %w", place.Folder, err)
		}
		if found {
			return s.refuse(ctx, "is new, but "+s.options.Backups+" has archives of its workspaces")
		}
	}
	return nil
}

// refuse takes the end of a sentence about the data folder.
func (s *Server) refuse(ctx context.Context, problem string) error {
	data := s.path("")
	lines := []string{
		"the data folder " + data + " " + problem + ". Nothing was changed.",
		"",
		"If the database is elsewhere, such as on a disk that is not mounted, put it back and start again.",
		"",
	}
	command := quoted(os.Args[0]) + " recover --data " + quoted(data)
	var found, lacking []string
	for _, slug := range s.knownSlugs() {
		address, about := s.describeNewest(ctx, slug)
		lines = append(lines, "The workspace "+slug+" "+about+".")
		if address == "" {
			lacking = append(lacking, slug+"=ARCHIVE.zip")
		} else {
			found = append(found, quoted(slug+"="+address))
		}
	}
	if len(found) == 0 {
		lines = append(lines, "", "If you have an archive elsewhere, name it in this command:", "",
			"  "+command+" "+strings.Join(lacking, " "),
			"", "Or begin again without any notes:", "", "  "+command+" --empty")
	} else {
		lines = append(lines, "", "To get the notes back, without what was written since then:", "",
			"  "+command+" "+strings.Join(found, " "))
	}
	if len(found) > 0 && len(lacking) > 0 {
		lines = append(lines, "", "The others then lose their notes, unless you add "+strings.Join(lacking, " ")+".")
	}
	if !s.hadData {
		lines = append(lines, "", "If this is another installation, give it another place for --backups, "+
			"or run that command with --empty in place of the archives.")
	}
	if dumps := dumpsIn(s.path(dumpsDir)); len(dumps) > 0 {
		lines = append(lines, "", "The databases from before the last upgrade are in a dump. Instead of a recovery, "+
			"you can move nats and postgres out of the data folder, and unpack it there: "+
			filepath.Join(s.path(dumpsDir), dumps[len(dumps)-1]))
	}
	return errors.New(strings.Join(append(lines, "", "Then start Noteworks as before."), "\n"))
}

// knownSlugs returns the workspaces that the data folder has had, as far as one can tell without its database.
func (s *Server) knownSlugs() []string {
	slugs := append(slices.Collect(maps.Keys(s.secrets.Workspaces)), defaultSlug)
	for _, w := range s.options.Workspaces {
		slugs = append(slugs, w.Slug)
	}
	for _, archive := range archivesIn(s.options.Data) {
		slugs = append(slugs, path.Dir(archive))
	}
	slugs = slices.DeleteFunc(slugs, func(slug string) bool { return !slugPattern.MatchString(slug) })
	return slices.Compact(slices.Sorted(slices.Values(slugs)))
}

// describeNewest returns the address of the archive to recover a workspace from, or "", and the end of a sentence.
func (s *Server) describeNewest(ctx context.Context, slug string) (address, about string) {
	ctx, cancel := context.WithTimeout(ctx, listingTimeout)
	defer cancel()
	places := []cli.Nightly{s.nightly(s.path(backupsDir), slug)}
	if s.options.Backups != "" {
		places = append(places, s.nightly(s.options.Backups, slug))
	}
	address, newest, err := newestIn(ctx, places)
	whose := ""
	if address == "" && err == nil { // in a copy of the data folder, they all name the original
		places[len(places)-1].Private = true
		address, newest, err = newestIn(ctx, places)
		whose = ", by another installation or before this folder was copied"
	}
	switch {
	case err != nil:
		return "", fmt.Sprintf("may have archives, but they cannot be listed (%v)", err)
	case address == "":
		return "", "has no archive in " + places[len(places)-1].Folder
	}
	at := newest.Time.Format("2006-01-02 15:04 MST")
	return address, fmt.Sprintf("was last backed up at %s%s (notes: %d)", at, whose, newest.Notes)
}

func newestIn(ctx context.Context, places []cli.Nightly) (address string, newest retention.Archive, _ error) {
	for _, place := range places {
		a, found, err := place.Newest(ctx)
		if err != nil {
			return "", newest, err
		}
		if found && a.Time.After(newest.Time) {
			address, newest = place.Address(a.Name), a
		}
	}
	return address, newest, nil
}
