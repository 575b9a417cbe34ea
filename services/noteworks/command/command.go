// Package command runs a tree of cobra commands in the way that all commands of noteworks share.
//
// It promises:
//   - The exit status is 0 for success, 1 for failure, and 2 for an invalid command line.
//   - A mistake gets one line, which names the command's help, and not the whole help.
//   - Options also work with one dash, as in `-data folder`.
//
// Imports cobra, and the internal package version.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"noteworks.dev/services/internal/version"
)

// Groups of commands in the help, by who needs them.
const (
	ForWriters        = "write"
	ForAdministrators = "run"
	ForOnCall         = "on-call"
)

// Root returns the top of a tree, with --version and the groups.
func Root(name, long string, commands ...*cobra.Command) *cobra.Command {
	root := &cobra.Command{Use: name, Long: long, Version: version.Of(), SilenceErrors: true, SilenceUsage: true}
	root.SetVersionTemplate(version.Line(name))
	for _, group := range []*cobra.Group{
		{ID: ForWriters, Title: "If you write notes:"},
		{ID: ForAdministrators, Title: "If you run Noteworks:"},
		{ID: ForOnCall, Title: "If you are on call, and events are stuck:"},
	} {
		if slices.ContainsFunc(commands, func(c *cobra.Command) bool { return c.GroupID == group.ID }) {
			root.AddGroup(group)
		}
	}
	root.AddCommand(commands...)
	return root
}

// Parent returns a command that only holds others. Without one of them, it lists them in an error.
func Parent(name, short, group string, commands ...*cobra.Command) *cobra.Command {
	parent := &cobra.Command{Use: name, Short: short, GroupID: group, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true}}
	parent.RunE = func(c *cobra.Command, args []string) error {
		var choices []string
		for _, child := range c.Commands() {
			choices = append(choices, c.CommandPath()+" "+child.Use)
		}
		return Misused("unknown command %q; there is %s", strings.Join(append([]string{name}, args...), " "), strings.Join(choices, ", "))
	}
	parent.AddCommand(commands...)
	return parent
}

// Format adds the option -o to c.
func Format(c *cobra.Command, format *string) {
	c.Flags().StringVarP(format, "output", "o", "table", "table or json")
	c.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if name == "o" { // --o is a released spelling
			return "output"
		}
		return pflag.NormalizedName(name)
	})
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions([]string{"table", "json"}, cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	c.PreRunE = func(*cobra.Command, []string) error { return CheckFormat(*format) }
}

// CheckFormat returns an error unless format is a value of -o.
func CheckFormat(format string) error {
	if format != "table" && format != "json" {
		return Misused("-o %s: it must be table or json", format)
	}
	return nil
}

// usageError is an error in the command line.
type usageError struct{ error }

// Misused returns an error about the command line.
func Misused(format string, a ...any) error { return usageError{fmt.Errorf(format, a...)} }

// IsMisuse reports whether err comes from Misused.
func IsMisuse(err error) bool { return errors.As(err, new(usageError)) }

// Execute runs the command in args, and returns the exit status.
func Execute(ctx context.Context, root *cobra.Command, args []string, stdout, stderr io.Writer) int {
	understood := false // cobra's own errors come before this hook
	root.PersistentPreRun = func(*cobra.Command, []string) { understood = true }
	root.SetArgs(withTwoDashes(root, args))
	root.SetOut(stdout)
	root.SetErr(stderr)
	c, err := root.ExecuteContextC(ctx)
	if err == nil {
		return 0
	}
	message := Printable(strings.Join(strings.Fields(err.Error()), " "))
	if understood && !IsMisuse(err) {
		_, _ = fmt.Fprintf(stderr, "%s: %s\n", root.Name(), PrintableLines(err.Error()))
		return 1
	}
	_, _ = fmt.Fprintf(stderr, "%s: %s. See %s --help\n", root.Name(), strings.TrimRight(message, ".?"), c.CommandPath())
	return 2
}

// withTwoDashes returns args with a second dash before each long option that has one.
func withTwoDashes(root *cobra.Command, args []string) []string {
	args = append([]string{}, args...) // never nil, for which cobra reads os.Args
	c, _, err := root.Find(args)
	if err != nil {
		return args
	}
	c.InitDefaultHelpFlag()
	c.InitDefaultVersionFlag()
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		option := c.Flags().Lookup(name)
		if option == nil || !strings.HasPrefix(args[i], "-") {
			continue
		}
		args[i] = "--" + strings.TrimLeft(args[i], "-")
		if !hasValue && option.NoOptDefVal == "" {
			i++ // its value may begin with a dash
		}
	}
	return args
}
