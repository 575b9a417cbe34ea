// Package terminal implements the commands of noteworks with which a person reads and writes notes. It is a client of
// the public API, with an API token. It also has the program's help text and its completion for shells.
//
// Results go to standard output and all else to standard error. The exit status is 0 for success, 1 for failure, and
// 2 for an invalid command line. Imports cobra, package cli and package edit, and no service.
package terminal

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"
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
	// begun means that the command line was understood.
	begun bool
}

// commands returns them in the order of the help text.
func (s *session) commands() []*cobra.Command {
	return []*cobra.Command{s.login(), s.logout(), s.ls(), s.search(), s.cat(), s.create(), s.append(), s.edit(), s.pull()}
}

// IsCommand reports whether args are a command of this package.
func IsCommand(args []string) bool {
	names := []string{"completion", cobra.ShellCompRequestCmd, cobra.ShellCompNoDescRequestCmd}
	for _, c := range new(session).commands() {
		names = append(names, c.Name())
	}
	return len(args) > 0 && slices.Contains(names, args[0])
}

// Run runs the command in args, and returns the exit status.
func Run(ctx context.Context, args []string, env Env) int {
	s := &session{Env: env}
	root := &cobra.Command{Use: "noteworks", SilenceErrors: true, SilenceUsage: true}
	for _, c := range s.commands() {
		c.Flags().StringVarP(&s.format, "output", "o", "table", "table or json")
		_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions([]string{"table", "json"}, cobra.ShellCompDirectiveNoFileComp)) // the flag exists
		c.PreRunE = s.begin
		root.AddCommand(c)
	}
	addOthers(root)
	root.SetArgs(args)
	root.SetOut(env.Out)
	root.SetErr(env.Err)
	switch c, err := root.ExecuteContextC(ctx); {
	case err == nil:
		return 0
	case !s.begun || errors.As(err, new(usageError)):
		s.tell("noteworks: %s. See %s --help", printable(err.Error()), c.CommandPath())
		return 2
	default:
		s.tell("noteworks: %s", printable(err.Error()))
		return 1
	}
}

func (s *session) begin(*cobra.Command, []string) error {
	if s.begun = s.format == "table" || s.format == "json"; !s.begun {
		return fmt.Errorf("-o %s: it must be table or json", s.format)
	}
	return nil
}

// usageError is an error in the command line.
type usageError struct{ error }

func misused(format string, a ...any) error { return usageError{fmt.Errorf(format, a...)} }

// signedIn makes a command's function of one that needs the API.
func (s *session) signedIn(run func(context.Context, *api, []string) error) func(*cobra.Command, []string) error {
	return func(c *cobra.Command, args []string) error {
		a, err := s.connect()
		if err != nil {
			return err
		}
		defer a.client.CloseIdleConnections()
		return run(c.Context(), a, args)
	}
}
