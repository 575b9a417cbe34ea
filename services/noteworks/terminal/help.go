package terminal

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"noteworks.dev/services/noteworks/cli"
)

// Help lists all commands of the program, sorted by who needs them.
func Help() string {
	var writing, administering, repairing strings.Builder
	line := func(to *strings.Builder, use, does string) {
		fmt.Fprintf(to, "  %-30s %s\n", strings.TrimSpace(use), does)
	}
	for _, c := range new(session).commands() {
		line(&writing, c.Use, c.Short)
	}
	for _, c := range cli.Describe() {
		to := &administering
		switch strings.Fields(c.Name)[0] {
		case "import":
			to = &writing
		case "dlq", "outbox", "stream":
			to = &repairing
		}
		line(to, c.Name+" "+c.Args, c.Does)
	}
	line(&writing, "completion SHELL", "print the completion for bash, zsh, fish or powershell")
	return "noteworks COMMAND --help lists a command's options. A NOTE is its id, its address or its title.\n\n" +
		"If you write notes:\n\n" + writing.String() +
		"\nIf you run Noteworks:\n\n" + fmt.Sprintf("  %-30s %s\n", "[OPTION...]", "start the server, until Ctrl-C; its options are below") + administering.String() +
		"\nIf you are on call, and events are stuck:\n\n" + repairing.String()
}

// addOthers lets shells complete the commands of package cli, which runs them itself.
func addOthers(root *cobra.Command) {
	for _, d := range cli.Describe() {
		at := root
		for word := range strings.FieldsSeq(d.Name) {
			next, _, err := at.Find([]string{word})
			if err != nil || next == at {
				next = &cobra.Command{Use: word}
				at.AddCommand(next)
			}
			at = next
		}
		at.Short, at.Run = d.Does, func(*cobra.Command, []string) {}
		at.Flags().AddGoFlagSet(d.Flags)
	}
}

// completeNote offers titles for a command's first argument.
func (s *session) completeNote(c *cobra.Command, args []string, begun string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return s.completeTitle(c, args, begun)
}

// completeTitle offers nothing after an error, because a shell has no place for it.
func (s *session) completeTitle(c *cobra.Command, _ []string, begun string) (titles []string, _ cobra.ShellCompDirective) {
	a, err := s.connect()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	defer a.client.CloseIdleConnections()
	ctx, cancel := context.WithTimeout(c.Context(), 3*time.Second)
	defer cancel()
	begun = strings.NewReplacer(`\`, "", `"`, "", "'", "").Replace(begun) // bash passes the quoting on
	found, _ := a.list(ctx, url.Values{"q": {begun}}, pageSize)
	for _, n := range found {
		if n.Title != "" && n.Title == printable(n.Title) && strings.HasPrefix(strings.ToLower(n.Title), strings.ToLower(begun)) {
			titles = append(titles, n.Title)
		}
	}
	return titles, cobra.ShellCompDirectiveNoFileComp
}

// noteFlag adds a flag that names a note.
func (s *session) noteFlag(c *cobra.Command, value *string, name, usage string) {
	c.Flags().StringVar(value, name, "", usage)
	_ = c.RegisterFlagCompletionFunc(name, s.completeTitle) // the flag exists
}
