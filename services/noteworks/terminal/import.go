package terminal

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/noteworks/importer"

	"noteworks.dev/services/noteworks/command"
)

// WebDir returns the directory of the built web app.
func WebDir() string { return program.Beside("web", filepath.Join("web", "dist")) }

// importOptions are the flags of import.
type importOptions struct {
	url, tokenFile, web, below, node, encoding string
	preview, flat, rows                        bool
	copy, deleted                              bool
}

func (s *session) importNotes() *cobra.Command {
	var o importOptions
	c := &cobra.Command{
		Use: "import FILE...", Short: "import notes from Markdown, Notion, Confluence, Evernote, Word and more",
		RunE: func(c *cobra.Command, paths []string) error { return s.runImport(c.Context(), o, paths) },
	}
	f := c.Flags()
	f.StringVar(&o.url, "url", "", "address of the workspace (default: the one that you are signed in to)")
	f.StringVar(&o.tokenFile, "token-file", "", "file with an API token of the person who imports")
	f.StringVar(&o.below, "below", "", "id or address of the parent note (default: the top level)")
	f.BoolVar(&o.flat, "flat", false, "turn folders into tags instead of a tree")
	f.BoolVar(&o.rows, "rows", false, "make a note of each row of a CSV file")
	f.StringVar(&o.encoding, "encoding", "", "encoding of files that are not Unicode (default: windows-1252)")
	f.BoolVar(&o.copy, "copy", false, "also import notes that 0.7.0 or earlier has imported at another place")
	f.BoolVar(&o.deleted, "deleted", false, "also import notes that were deleted since an earlier import")
	f.StringVar(&o.node, "node", "node", "Node.js, which runs the importer faster; empty for the built-in engine")
	f.BoolVar(&o.preview, "preview", false, "only show what would be imported")
	f.StringVar(&o.web, "web", WebDir(), "directory of the built web app, which has the importer")
	for _, released := range []string{"data", "server"} {
		f.String(released, "", "has no effect")
		f.Lookup(released).Hidden = true
	}
	f.Bool("unpublished", false, "has no effect")
	f.Lookup("unpublished").Hidden = true
	return c
}

var idInText = regexp.MustCompile(`[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

func (s *session) runImport(ctx context.Context, o importOptions, paths []string) error {
	if len(paths) == 0 {
		return command.Misused("name the files or folders to import")
	}
	below := idInText.FindString(o.below)
	if below == "" && o.below != "" {
		return command.Misused("--below %q: it should be the id or the address of a note", o.below)
	}
	encoding, known := importer.EncodingName(o.encoding)
	if !known && o.encoding != "" {
		return command.Misused("--encoding %q: it should be a name such as windows-1250, shift_jis or gbk", o.encoding)
	}
	to, err := s.importAccount(o)
	if err != nil {
		return err
	}
	node := importer.FindNode(ctx, o.node)
	if node == "" && o.node != "" {
		s.tell("Node.js 26 or later was not found. Without it, web pages take up to twenty times longer.")
	}
	result, err := importer.Run(ctx, filepath.Join(o.web, "import.js"), paths, importer.Target{
		URL: to.URL, Token: to.Token, Preview: o.preview, Progress: command.ProgressOn(s.Err).Share,
		Below: below, Flat: o.flat, Rows: o.rows, Node: node, Encoding: encoding,
		Copy: o.copy, Deleted: o.deleted, Warn: func(line string) { s.tell("%s", line) },
	})
	if err != nil {
		return err
	}
	if err := s.result(result, importReport(result, o.preview)); err != nil {
		return err
	}
	switch lost := slices.ContainsFunc(result.Problems, importer.Problem.Lost); {
	case result.Failure != "":
		return fmt.Errorf("the import has stopped, and the command can be repeated: %s", result.Failure)
	case lost:
		return errors.New("not everything could be imported")
	}
	return nil
}

// importAccount returns the account that the flags name, or else that of the other commands.
func (s *session) importAccount(o importOptions) (account, error) {
	address := strings.TrimSuffix(o.url, "/")
	if o.url == "" && o.tokenFile == "" {
		return s.accountAt(address)
	}
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return account{}, command.Misused(
			"--url %q: it should be the address of the workspace, such as https://team.example.org", o.url)
	}
	if o.tokenFile == "" {
		return s.accountAt(address)
	}
	token, err := os.ReadFile(o.tokenFile)
	if err != nil {
		return account{}, fmt.Errorf("read the token: %w", err)
	}
	return account{URL: address, Token: strings.TrimSpace(string(token))}, nil
}

// accountAt returns the account that is signed in, unless address names another workspace.
func (s *session) accountAt(address string) (account, error) {
	a, err := s.connect()
	if err != nil {
		return account{}, command.Misused("%v. Or give --url and --token-file", err)
	}
	if address != "" && address != a.account.URL {
		return account{}, command.Misused("you are signed in to %s. Another --url needs --token-file", a.account.URL)
	}
	return a.account, nil
}

func importReport(r importer.Result, preview bool) string {
	var b strings.Builder
	if len(r.Problems) > 0 {
		t := command.NewTable("NOT IMPORTED AS IT WAS", "WHY")
		for _, p := range r.Problems {
			t.Row(p.Path, p.Text)
		}
		t.Print(&b)
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "New notes: %d. Already here, and left as they are: %d. Other files: %d.\n", r.Notes, r.Known, r.Files)
	if r.Folders > 0 {
		fmt.Fprintf(&b, "Folders, which become notes: %d.\n", r.Folders)
	}
	if r.Incomplete > 0 {
		fmt.Fprintf(&b, "Notes of an earlier import that get their missing files: %d.\n", r.Incomplete)
	}
	if r.PlainTables {
		b.WriteString("A CSV file becomes one note. With --rows, each of its rows becomes a note.\n")
	}
	if !preview {
		fmt.Fprintf(&b, "Imported notes: %d.\n", r.Imported)
	}
	return b.String()
}
