// Package terminal implements the commands of noteworks with which a person reads and writes notes. It is a client of
// the public API, with an API token.
//
// Results go to standard output and all else to standard error. Imports cobra, the importer, and the packages
// command, edit and noterest, and no service.
package terminal

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"noteworks.dev/services/noteworks/command"
)

// Env is what a command gets from its process.
type Env struct {
	In       io.Reader
	Out, Err io.Writer
	Getenv   func(string) string
}

// session is one run of a command.
type session struct {
	Env
	format string
}

// Commands returns the commands of this package.
func Commands(env Env) []*cobra.Command {
	s := &session{Env: env}
	all := []*cobra.Command{
		s.login(), s.logout(), s.ls(), s.search(), s.tasks(), s.cat(),
		s.create(), s.append(), s.edit(), s.set(), s.pull(), s.importNotes(),
	}
	for _, c := range all {
		c.GroupID = command.ForWriters
		command.Format(c, &s.format)
	}
	return all
}

// signedIn makes a command's function of one that needs the API.
func (s *session) signedIn(run func(context.Context, *api, []string) error) func(*cobra.Command, []string) error {
	return func(c *cobra.Command, args []string) error {
		a, err := s.connect()
		if err != nil {
			return err
		}
		defer a.Close()
		return run(c.Context(), a, args)
	}
}
