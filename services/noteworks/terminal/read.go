package terminal

import (
	"context"
	"fmt"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/services/api/edit"

	"noteworks.dev/services/noteworks/command"
)

// listing has the flags of a list.
type listing struct {
	tag   string
	limit int
}

func (l *listing) flags(c *cobra.Command) {
	c.Flags().StringVar(&l.tag, "tag", "", "only notes with this tag")
	c.Flags().IntVar(&l.limit, "limit", 50, "maximum number of notes; 0 for all")
}

func (s *session) ls() *cobra.Command {
	var (
		l               listing
		top, properties bool
		where           []string
	)
	c := &cobra.Command{
		Use: "ls [NOTE]", Short: "list the latest notes, or those below a note", Args: cobra.MaximumNArgs(1), ValidArgsFunction: s.completeNote,
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) (err error) {
			var parent string
			withRows := properties || len(where) > 0
			switch {
			case withRows && (len(args) == 0 || l.tag != ""):
				return command.Misused("--properties and --where need a note, and take no --tag")
			case top && len(args) > 0:
				return command.Misused("give --top or a note, not both")
			case top:
				parent = "none"
			case len(args) > 0:
				if parent, err = a.idOf(ctx, args[0]); err != nil {
					return err
				}
			}
			if withRows {
				return s.listRows(ctx, a, parent, where, l.limit)
			}
			return s.list(ctx, a, url.Values{"parent": {parent}}, l)
		}),
	}
	l.flags(c)
	c.Flags().BoolVar(&top, "top", false, "list the notes at the top of your trees")
	c.Flags().BoolVar(&properties, "properties", false, "also print the properties of the notes below NOTE")
	c.Flags().StringArrayVar(&where, "where", nil, "only the notes below NOTE with this `NAME=VALUE`; can be repeated")
	return c
}

func (s *session) search() *cobra.Command {
	var (
		l     listing
		below string
	)
	c := &cobra.Command{
		Use: "search WORD...", Short: "find notes, best first", Args: cobra.MinimumNArgs(1), ValidArgsFunction: cobra.NoFileCompletions,
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			words := strings.TrimSpace(strings.Join(args, " "))
			if words == "" {
				return command.Misused("give words to search for")
			}
			id, err := a.idOfFlag(ctx, below)
			if err != nil {
				return err
			}
			return s.list(ctx, a, url.Values{"q": {words}, "match": {"best"}, "below": {id}}, l)
		}),
	}
	l.flags(c)
	s.noteFlag(c, &below, "below", "only this note and those below it")
	return c
}

// list prints a line for each note: its id, when it changed, and its title.
func (s *session) list(ctx context.Context, a *api, query url.Values, l listing) error {
	if l.limit < 0 {
		return command.Misused("--limit %d: it must be 0 or more", l.limit)
	}
	query.Set("tag", l.tag)
	most := l.limit
	if most > 0 {
		most++ // shows whether there are more
	}
	list, err := a.list(ctx, query, most)
	if list.IndexBehind {
		defer s.tell("The search is catching up with many changes. Some notes may be missing.")
	}
	found := list.Items
	switch {
	case err != nil:
		return err
	case len(found) == 0 && s.format != "json":
		s.tell("No notes.")
	case l.limit > 0 && len(found) > l.limit:
		found = found[:l.limit]
		defer s.tell("There are more. --limit 0 lists all.")
	case list.Truncated:
		defer s.tell("More notes match than the search can list. Add a word, --tag or --below.")
	}
	var lines strings.Builder
	for _, n := range found {
		title := printable(n.Title)
		if _, shown := terminalOf(s.Out); shown && n.warning() != "" { // a script gets the title alone
			title += "  (" + n.warning() + ")"
		}
		fmt.Fprintf(&lines, "%s  %s  %s\n", printable(n.ID), n.UpdatedAt.Local().Format("2006-01-02 15:04"), title)
	}
	return s.result(found, lines.String())
}

func (s *session) cat() *cobra.Command {
	return &cobra.Command{
		Use: "cat NOTE", Short: "print a note's Markdown", Args: cobra.ExactArgs(1), ValidArgsFunction: s.completeNote,
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			n, err := a.read(ctx, args[0])
			if err != nil {
				return err
			}
			if warning := n.warning(); warning != "" {
				s.tell("This note is %s.", warning)
			}
			if _, shown := terminalOf(s.Out); shown {
				return s.result(n, strings.TrimSuffix(withoutControls(edit.PlainBreaks(n.Body), "\n\t"), "\n")+"\n")
			}
			return s.result(n, n.Body)
		}),
	}
}
