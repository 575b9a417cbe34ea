package terminal

import (
	"archive/zip"
	"context"
	"fmt"
	"io"
	"net/http"
	"path/filepath"

	"github.com/spf13/cobra"

	"noteworks.dev/services/internal/disk"
)

func (s *session) pull() *cobra.Command {
	var below string
	c := &cobra.Command{
		Use: "pull FOLDER", Short: "download notes into a folder of Markdown, for Git or grep", Args: cobra.ExactArgs(1),
		Long: "Bring a folder of Markdown up to date with your notes and their files. " +
			"It replaces and deletes only files that it wrote itself. " +
			"If you have changed one, it moves to " + asideDir + " in the folder. Nothing goes back to the workspace.",
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			id, err := a.idOfFlag(ctx, below)
			if err != nil {
				return err
			}
			done, err := a.pull(ctx, id, args[0])
			for _, moved := range done.PutAside { // also after a failure
				s.tell("%s was changed locally. Your version is now %s",
					printable(filepath.Join(args[0], moved.File)), printable(filepath.Join(args[0], moved.To)))
			}
			if err != nil {
				return err
			}
			return s.result(done, fmt.Sprintf("New files: %d. Changed: %d. Deleted: %d. Unchanged: %d.\n", len(done.Added), len(done.Changed), len(done.Deleted), done.Unchanged))
		}),
	}
	s.noteFlag(c, &below, "below", "only this note and those below it")
	return c
}

// pull changes the folder only when the whole export has arrived.
func (a *api) pull(ctx context.Context, below, dir string) (pulled, error) {
	path, source := "export", a.URL
	if below != "" {
		path, source = path+"?note="+below, source+"/n/"+below
	}
	f, err := openFolder(dir, source)
	if err != nil {
		return pulled{}, err
	}
	defer func() { _ = f.root.Close() }() // it holds no data
	export, err := a.Open(ctx, http.MethodGet, path, nil)
	if err != nil {
		return pulled{}, err
	}
	defer func() { _ = export.Close() }() // it was only read
	spool, err := disk.TempFile()
	if err != nil {
		return pulled{}, err
	}
	defer func() { _ = spool.Close() }() // it is temporary
	size, err := io.Copy(spool, export)
	if err != nil {
		return pulled{}, fmt.Errorf("the download was interrupted, and the folder is unchanged: %w", err)
	}
	z, err := zip.NewReader(spool, size)
	if err != nil {
		return pulled{}, fmt.Errorf("read the download: %w", err)
	}
	return f.update(z.File)
}
