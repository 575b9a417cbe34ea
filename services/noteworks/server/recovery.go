package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/noteworks/cli"
)

// beginRecovery puts the old database aside, if the command recover has asked for that and all its archives are whole.
// It deletes nothing.
func (s *Server) beginRecovery(ctx context.Context) (err error) {
	if s.recovery, err = readRecovery(s.options.Data); s.recovery == nil {
		return err
	}
	s.hadData = false
	s.options.Workspaces = slices.Clone(s.options.Workspaces)
	for _, slug := range s.recovery.slugs() {
		if !slices.ContainsFunc(s.options.Workspaces, func(w Workspace) bool { return w.Slug == slug }) {
			s.options.Workspaces = append(s.options.Workspaces, Workspace{Slug: slug})
		}
	}
	if s.recovery.Begun {
		return nil
	}
	for _, address := range s.recovery.Archives {
		if err := runCommand(ctx, io.Discard, "archive", "verify", address); err != nil {
			return s.explainRecovery(err)
		}
	}
	if err := s.putDatabaseAside(); err != nil {
		return fmt.Errorf("put the old database aside: %w", err)
	}
	s.recovery.Begun = true
	return s.recovery.save(s.options.Data)
}

// putDatabaseAside also moves the streams, whose events belong to the old database.
func (s *Server) putDatabaseAside() error {
	name := "before-recovery-" + time.Now().UTC().Format(timeInNames)
	place, err := embeddedpg.PutAside(s.path(postgresDir), name)
	if err != nil {
		return err
	}
	if place != "" {
		say(s.progress, "what was left of the database is now in "+place)
	}
	if err := os.Rename(s.path(natsDir), s.path(natsDir+"."+name)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// finishRecovery restores the archives. It runs before the gateway starts, so nobody sees an empty workspace. After
// an interruption, it skips the workspaces that are restored already.
func (s *Server) finishRecovery(ctx context.Context) error {
	if s.recovery == nil {
		return nil
	}
	if err := s.grantCommands(ctx); err != nil {
		return err
	}
	if err := s.applyWorkspaces(ctx); err != nil {
		return s.explainRecovery(err)
	}
	for _, slug := range s.recovery.slugs() {
		say(s.progress, "restoring the workspace "+slug)
		err := runCommand(ctx, s.progress,
			"restore", s.recovery.Archives[slug], "--workspace", slug, "--data", s.options.Data, "--if-new")
		if err != nil {
			return s.explainRecovery(err)
		}
	}
	return os.Remove(s.path(recoveryFile))
}

func (s *Server) explainRecovery(err error) error {
	return fmt.Errorf("the recovery has failed: %w\n\nThe next start tries again. "+
		"To take other archives, run the command recover again", err)
}

// runCommand runs a command of package cli.
func runCommand(ctx context.Context, out io.Writer, args ...string) error {
	var complaint strings.Builder
	if cli.Run(ctx, args, out, &complaint) != 0 {
		return errors.New(strings.TrimPrefix(strings.TrimSpace(complaint.String()), "noteworks: "))
	}
	return nil
}
