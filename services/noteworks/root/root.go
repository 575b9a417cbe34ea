// Package root joins all commands of noteworks into one tree.
package root

import (
	"context"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/services/noteworks/command"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/services/noteworks/terminal"
)

const about = `Noteworks is a workspace for notes that several people write at the same time.

Without a command, it runs serve. A NOTE is a note's id, its address or its title.`

// New returns the tree.
func New(env terminal.Env) *cobra.Command {
	serving := []*cobra.Command{server.Command(os.LookupEnv), server.RecoverCommand()}
	return command.Root("noteworks", about, slices.Concat(terminal.Commands(env), serving, cli.Commands())...)
}

// Run runs the command in args, and returns the exit status.
func Run(ctx context.Context, args []string, env terminal.Env) int {
	if len(args) == 0 || strings.HasPrefix(args[0], "-") && !slices.Contains([]string{"h", "help", "v", "version"}, strings.TrimLeft(args[0], "-")) {
		args = append([]string{"serve"}, args...)
	}
	return command.Execute(ctx, New(env), args, env.Out, env.Err)
}
