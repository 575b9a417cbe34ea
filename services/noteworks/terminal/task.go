package terminal

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/noteworks/command"
)

func (s *session) tasks() *cobra.Command {
	var (
		person, below string
		done          bool
		limit         int
	)
	c := &cobra.Command{
		Use: "tasks", Short: "list your tasks from all notes, earliest date first",
		Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		RunE: s.signedIn(func(ctx context.Context, a *api, _ []string) error {
			if limit < 0 {
				return command.Misused("--limit %d: it must be 0 or more", limit)
			}
			query := url.Values{"person": {person}, "done": {strconv.FormatBool(done)}}
			top, err := a.idOfFlag(ctx, below)
			if err != nil {
				return err
			}
			if top != "" {
				query.Set("below", top)
			}
			list, err := a.tasks(ctx, query, limit)
			if err != nil {
				return err
			}
			return s.printTasks(list)
		}),
	}
	c.Flags().StringVar(&person, "person", "me", "the assignee: me, anybody, or a person's id")
	s.noteFlag(c, &below, "below", "only this note and those below it")
	c.Flags().BoolVar(&done, "done", false, "list done tasks in place of open ones")
	c.Flags().IntVar(&limit, "limit", 50, "maximum number of tasks; 0 for all")
	return c
}

// tasks returns up to most tasks as one page; 0 means all.
func (a *api) tasks(ctx context.Context, query url.Values, most int) (noterest.TaskList, error) {
	for all := []noterest.Task{}; ; {
		size := pageSize
		if most > 0 {
			size = min(size, most-len(all))
		}
		query.Set("limit", strconv.Itoa(size))
		var page noterest.TaskList
		if err := a.Call(ctx, http.MethodGet, "tasks?"+query.Encode(), nil, &page); err != nil {
			return page, err
		}
		all = append(all, page.Items...)
		if page.NextCursor == nil || most > 0 && len(all) >= most {
			page.Items = all
			return page, nil
		}
		query.Set("cursor", *page.NextCursor)
	}
}

// printTasks prints a line for each task: its note's id, its date, its text, and where it is.
func (s *session) printTasks(list noterest.TaskList) error {
	var lines strings.Builder
	for _, t := range list.Items {
		due, place := "-", t.NoteTitle
		if t.Due != nil {
			due = *t.Due
		}
		if t.Heading != "" {
			place += " > " + t.Heading
		}
		lines.WriteString(printable(fmt.Sprintf("%s  %-10s  %s  (%s)", t.NoteId, due, t.Text, place)) + "\n")
	}
	err := s.result(list.Items, lines.String())
	if len(list.Items) == 0 && s.format != "json" {
		s.tell("No tasks.")
	}
	if list.NextCursor != nil {
		s.tell("There are more. --limit 0 lists all.")
	}
	for _, n := range list.TruncatedNotes {
		s.tell("%q has more than 5,000 tasks. Only the first ones are listed.", n.Title)
	}
	return err
}
