package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/noteworks/command"
)

// recoveryFile is in the data folder, from the command recover until a start has restored all its archives. The
// start does the work, because only it has the server's user, options and credentials.
const recoveryFile = "recovery.json"

// recovery is the content of recoveryFile.
type recovery struct {
	// Archives has a path or URL by slug.
	Archives map[string]string `json:"archives"`
	// Begun means that the old database has been put aside.
	Begun bool `json:"begun,omitempty"`
}

var slugPattern = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`)

// RecoverCommand returns the command recover.
func RecoverCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "recover [SLUG=]FILE...", GroupID: command.ForAdministrators,
		Short: "make the next start replace a lost or damaged database from archives",
		Long: "Make the next start put the database aside, and restore these archives into a new one. " +
			"Name one archive for each workspace; the others lose their notes. Noteworks must be stopped.",
	}
	data := c.Flags().String("data", "data", "data directory")
	empty := c.Flags().Bool("empty", false, "restore no archive, and begin without any notes")
	c.RunE = func(c *cobra.Command, args []string) error {
		if *empty == (len(args) > 0) {
			return command.Misused("either archives are expected, such as default=notes.zip, or --empty")
		}
		r, err := parseRecovery(args)
		if err != nil {
			return err
		}
		if err := r.request(*data); err != nil {
			return explainPermission(*data, err)
		}
		out := c.OutOrStdout()
		say(out, "Now start Noteworks as before. It puts what is left of the database aside, and creates a new one.")
		for _, slug := range r.slugs() {
			say(out, "It restores the workspace "+slug+" from "+r.Archives[slug]+".")
		}
		for _, slug := range r.leftOut(*data) {
			say(out, "The workspace "+slug+" gets no archive, so it LOSES ITS NOTES.")
		}
		say(out, "To cancel, delete "+filepath.Join(*data, recoveryFile)+".")
		return nil
	}
	return c
}

func parseRecovery(args []string) (recovery, error) {
	r := recovery{Archives: map[string]string{}}
	for _, arg := range args {
		slug, address, named := strings.Cut(arg, "=")
		if !named || !slugPattern.MatchString(slug) {
			slug, address = defaultSlug, arg
		}
		if address == "" || r.Archives[slug] != "" {
			return r, command.Misused("the workspace %s needs exactly one archive", slug)
		}
		if !isBucket(address) {
			address = absolute(strings.TrimPrefix(address, "file://"))
			if _, err := os.Stat(address); err != nil {
				return r, fmt.Errorf("the archive of the workspace %s: %w", slug, err)
			}
		}
		r.Archives[slug] = address
	}
	return r, nil
}

func (r recovery) slugs() []string { return slices.Sorted(maps.Keys(r.Archives)) }

// leftOut returns the workspaces of a data folder that have no archive, perhaps by a typing mistake.
func (r recovery) leftOut(data string) []string {
	slugs := []string{defaultSlug}
	if known, err := readSecrets(data); err == nil { // the start reports an error
		slugs = slices.AppendSeq(slugs, maps.Keys(known.Workspaces))
	}
	slices.Sort(slugs)
	return slices.DeleteFunc(slices.Compact(slugs), func(slug string) bool { return r.Archives[slug] != "" })
}

// request refuses while Noteworks runs, because a restart weeks later would carry it out.
func (r recovery) request(data string) error {
	held, err := os.Open(filepath.Join(data, lockFile)) // creating it could lock the server's user out
	if err != nil && !wasUsed(data) {
		return fmt.Errorf("no Noteworks has used the data folder %s: choose another one with --data, "+
			"or start Noteworks there first", data)
	}
	if err == nil {
		defer func() { _ = disk.Unlock(held) }() // the end of the process releases it, too
		if err := disk.TryLock(held); err != nil {
			return fmt.Errorf("stop the Noteworks that runs on the data folder %s first: %w", data, err)
		}
	}
	return r.save(data)
}

// save lets every user read the file, because root may write it for the server's user. It has no secrets.
func (r recovery) save(data string) error {
	content, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	path := filepath.Join(data, recoveryFile)
	if err := writePrivate(path, content); err != nil {
		return err
	}
	return os.Chmod(path, 0o644) //nolint:gosec // see above
}

// readRecovery returns nil if nobody has asked for one.
func readRecovery(data string) (*recovery, error) {
	path := filepath.Join(data, recoveryFile)
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	r := &recovery{}
	if err := json.Unmarshal(content, r); err != nil {
		return nil, fmt.Errorf("%s is damaged; run the command recover again: %w", path, err)
	}
	return r, nil
}
