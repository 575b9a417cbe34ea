// Package plugin implements `kubectl noteworks`, one file for each command.
//
// It promises:
//   - It acts with the caller's rights only, and a refusal names the missing one.
//   - It reads no Secret. Tokens stay in memory.
//   - The exit status is 0 for success, 1 for failure, and 2 for an invalid command line.
//
// Imports Kubernetes' clients, cobra, package cli for the calls to the services, and docs.
package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/services/noteworks/command"
)

const program = "kubectl noteworks"

// plugin is one run of a command.
type plugin struct {
	cluster
	flags *genericclioptions.ConfigFlags
	// chosen is the flag --stack.
	chosen      string
	in          io.Reader
	out, errOut io.Writer
	// begun is true once the command line has been accepted.
	begun bool
}

// Run runs the command in args, and returns the exit status.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	ctx, cancel := context.WithCancel(ctx) // ends the port-forwards
	defer cancel()
	p := &plugin{flags: genericclioptions.NewConfigFlags(true), in: stdin, out: stdout, errOut: stderr}
	root := p.commands()
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	failed, err := root.ExecuteContextC(ctx)
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errWrong):
		return 1
	case !p.begun:
		say(stderr, "%s: %v\nUsage: %s\n", program, err, failed.UseLine())
		return 2
	}
	say(stderr, "%s: %s\n", program, explain(err))
	if command.IsMisuse(err) {
		return 2
	}
	return 1
}

func (p *plugin) commands() *cobra.Command {
	root := group("kubectl-noteworks", "Inspect and administer Noteworks on a cluster",
		p.status(), p.open(), p.backup(), p.backups(), p.restore(), p.recover(),
		p.aboutPerson("reset-password"), p.aboutPerson("make-owner"), p.trace(), p.report(), p.roles(),
		group("dlq", "Inspect and repair failed events",
			p.onCall("dlq", "ls"), p.onCall("dlq", "show"), p.onCall("dlq", "replay"), p.onCall("dlq", "discard")),
		group("outbox", "Inspect the outboxes", p.onCall("outbox", "status")),
		group("stream", "Repair a stream", p.onCall("stream", "rebuild")),
		group("files", "Move attached files to another storage", p.onCall("files", "move")))
	root.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: program}
	root.Version = cli.Version()
	root.SilenceErrors, root.SilenceUsage, root.CompletionOptions.DisableDefaultCmd = true, true, true
	p.flags.AddFlags(root.PersistentFlags())
	root.PersistentFlags().StringVar(&p.chosen, "stack", "", "The Helm release, as [NAMESPACE/]RELEASE, if there are several")
	return root
}

// group returns a command that prints its help. Unlike cobra's default, it rejects unknown words.
func group(name, does string, commands ...*cobra.Command) *cobra.Command {
	c := &cobra.Command{Use: name, Short: does, Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error { return c.Help() }}
	c.AddCommand(commands...)
	return c
}

// command returns a command that runs with the cluster's clients.
func (p *plugin) command(use, does string, args cobra.PositionalArgs, run func(context.Context, []string) error) *cobra.Command {
	return &cobra.Command{Use: use, Short: does, Args: args, RunE: func(c *cobra.Command, args []string) (err error) {
		p.begun = true
		if p.cluster, err = clusterOf(p.flags); err != nil {
			return err
		}
		return run(c.Context(), args)
	}}
}

// say prints to the user. It ignores errors, because there is no other place to report them. Texts
// from the cluster cannot control the terminal.
func say(w io.Writer, format string, a ...any) {
	_, _ = io.WriteString(w, strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, fmt.Sprintf(format, a...)))
}
