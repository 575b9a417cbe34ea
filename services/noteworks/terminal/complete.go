package terminal

import (
	"context"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"noteworks.dev/services/api/fold"
)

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
	defer a.Close()
	ctx, cancel := context.WithTimeout(c.Context(), 3*time.Second)
	defer cancel()
	begun = strings.NewReplacer(`\`, "", `"`, "", "'", "").Replace(begun) // bash passes the quoting on
	found, _ := a.list(ctx, url.Values{"q": {begun}}, pageSize)
	for _, n := range found.Items {
		if n.Title != "" && n.Title == printable(n.Title) && strings.HasPrefix(fold.Text(n.Title), fold.Text(begun)) {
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
