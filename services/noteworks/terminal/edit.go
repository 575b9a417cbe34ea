package terminal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"noteworks.dev/services/api/edit"
)

// lookEvery is the time between two looks at the editor's file.
const lookEvery = 500 * time.Millisecond

func (s *session) edit() *cobra.Command {
	return &cobra.Command{
		Use: "edit NOTE", Short: "open a note in $EDITOR; each save merges with what others typed", Args: cobra.ExactArgs(1), ValidArgsFunction: s.completeNote,
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			n, err := a.read(ctx, args[0])
			if err != nil {
				return err
			}
			if n.Role != "owner" && n.Role != "editor" {
				return errors.New("you can read this note, but only editors can change it")
			}
			f, err := newFile(n.Body)
			if err != nil {
				return err
			}
			// Ctrl-C belongs to the editor, and what it has saved is sent all the same.
			c := newCopy(a, n)
			err = s.editFile(context.WithoutCancel(ctx), f, c)
			for _, one := range c.conflicts {
				s.tell("The note has: %q\nYou wrote:    %q", one.Saved, one.Late)
			}
			if err != nil {
				return err
			}
			_ = os.Remove(f.path) // it is in the folder for temporary files
			switch {
			case c.version == n.Version:
				s.tell("Nothing has changed.")
			case c.merged && len(c.conflicts) == 0:
				s.tell("Saved, and merged with what others typed meanwhile.")
			}
			if err := s.result(changed{ID: n.ID, Version: c.version, Conflicts: c.conflicts}, ""); err != nil || len(c.conflicts) == 0 {
				return err
			}
			return fmt.Errorf("%d of your changes met somebody else's. The rest is saved. Accept or reject yours as suggestions at %s/n/%s", len(c.conflicts), a.URL, n.ID)
		}),
	}
}

// editFile runs the editor, and sends the file whenever it is saved.
func (s *session) editFile(ctx context.Context, f *file, c *copyOfNote) error {
	editor := cmp.Or(s.Getenv("VISUAL"), s.Getenv("EDITOR"), "vi")
	cmd := exec.CommandContext(ctx, "sh", "-c", editor+` "$1"`, "sh", f.path) //nolint:gosec // the person's own setting, which may have arguments
	cmd.Stdin, cmd.Stdout, cmd.Stderr = s.In, s.Err, s.Err                    // standard output is for the result
	ended := make(chan error, 1)
	go func() { ended <- cmd.Run() }()
	look := time.NewTicker(lookEvery)
	defer look.Stop()
	for seen := c.text; ; {
		select {
		case <-look.C:
			// A file that is being written is too short, so it must be the same twice. The last attempt reports errors.
			text, err := f.read()
			if err == nil && text == seen && text != "" {
				_ = c.save(ctx, text)
			}
			seen = text
		case err := <-ended:
			if err != nil {
				err = fmt.Errorf("the editor %q failed (%w)", editor, err)
			}
			return f.finish(ctx, c, err)
		}
	}
}

// file is a note's text for an editor.
type file struct {
	path string
	// padded means that it has a line break more than the note, because editors would add one.
	padded bool
}

func newFile(text string) (*file, error) {
	f, err := os.CreateTemp("", "noteworks-*.md")
	if err != nil {
		return nil, err
	}
	text = edit.PlainBreaks(text)
	made := &file{path: f.Name(), padded: !strings.HasSuffix(text, "\n")}
	if made.padded {
		text += "\n"
	}
	_, err = f.WriteString(text)
	return made, errors.Join(err, f.Close())
}

func (f *file) read() (string, error) {
	content, err := os.ReadFile(f.path)
	if err != nil {
		return "", err
	}
	text, err := textOf(content)
	if text = edit.PlainBreaks(text); f.padded {
		text = strings.TrimSuffix(text, "\n")
	}
	return text, err
}

// finish sends the file for the last time, unless the editor failed. If the note lacks something, the file stays.
func (f *file) finish(ctx context.Context, c *copyOfNote, failed error) error {
	text, err := f.read()
	switch {
	case err == nil && text == c.text && c.sent == nil:
		if failed != nil {
			_ = os.Remove(f.path) // the note has all of it
		}
		return failed
	case err == nil && text == "":
		_ = os.Remove(f.path) // nothing is lost with it
		return errors.New("the file is empty, so it was not saved")
	case err == nil && failed == nil:
		err = c.save(ctx, text)
	}
	if err := cmp.Or(failed, err); err != nil {
		return fmt.Errorf("not saved: %w. Your text is in %s", err, f.path)
	}
	return nil
}
