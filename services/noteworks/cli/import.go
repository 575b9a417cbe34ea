package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/noteworks/importer"
)

// WebDir returns the directory of the built web app.
func WebDir() string { return program.Beside("web", filepath.Join("web", "dist")) }

func importFlags(o *options, f *flag.FlagSet) {
	f.StringVar(&o.url, "url", "", "address of the workspace, such as https://team.example.org; --token-file then names a file with an API token")
	f.StringVar(&o.below, "below", "", "id or address of the note that the notes come below (default: the top)")
	f.BoolVar(&o.flat, "flat", false, "make tags of folders, and no tree")
	f.StringVar(&o.node, "node", "node", "Node.js, which runs the importer faster; empty for the built-in engine")
	f.BoolVar(&o.preview, "preview", false, "only show what would be imported")
	f.StringVar(&o.web, "web", WebDir(), "directory of the built web app, which has the importer")
}

var noteID = regexp.MustCompile(`[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

func importNotes(ctx context.Context, s *session) error {
	if len(s.words) == 0 {
		return misused("name the files or folders to import")
	}
	u, err := url.Parse(s.url)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return misused("--url %q: it should be the address of the workspace, such as https://team.example.org", s.url)
	}
	if len(s.tokenFiles) != 1 || len(s.servers) > 0 {
		return misused("--token-file should name one file, with an API token of the person whose notes they become")
	}
	below := noteID.FindString(s.below)
	if below == "" && s.below != "" {
		return misused("--below %q: it should be the id or the address of a note", s.below)
	}
	token, err := os.ReadFile(s.tokenFiles[0])
	if err != nil {
		return fmt.Errorf("read the token: %w", err)
	}
	node := importer.FindNode(ctx, s.node)
	if node == "" && s.node != "" {
		say(s.stderr, "Node.js 20.16 or later was not found. Without it, web pages take up to twenty times longer.\n")
	}
	result, err := importer.Run(ctx, filepath.Join(s.web, "import.js"), s.words, importer.Target{
		URL: strings.TrimSuffix(s.url, "/"), Token: strings.TrimSpace(string(token)), Preview: s.preview, Progress: s.progress.share,
		Below: below, Flat: s.flat, Node: node,
	})
	if err != nil {
		return err
	}
	if s.format == "json" {
		if err := indented(s.out, result); err != nil {
			return err
		}
	} else {
		s.report(result)
	}
	switch lost := slices.ContainsFunc(result.Problems, importer.Problem.Lost); {
	case result.Failure != "":
		return fmt.Errorf("the import has stopped, and the command can be repeated: %s", result.Failure)
	case lost:
		return errors.New("not everything could be imported")
	}
	return nil
}

func (s *session) report(r importer.Result) {
	if len(r.Problems) > 0 {
		t := newTable("NOT IMPORTED AS IT WAS", "WHY")
		for _, p := range r.Problems {
			t.row(p.Path, p.Text)
		}
		t.print(s.out)
		say(s.out, "\n")
	}
	say(s.out, "New notes: %d. Already here, and left as they are: %d. Other files: %d.\n", r.Notes, r.Known, r.Files)
	if r.Folders > 0 {
		say(s.out, "Folders, which become notes: %d.\n", r.Folders)
	}
	if !s.preview {
		say(s.out, "Imported notes: %d.\n", r.Imported)
	}
}
