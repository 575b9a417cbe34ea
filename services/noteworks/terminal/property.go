package terminal

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/noteworks/command"
)

func (s *session) set() *cobra.Command {
	var remove bool
	c := &cobra.Command{
		Use: "set NOTE NAME [VALUE...]", Short: "set a property of a note; several values make a list",
		Args: cobra.MinimumNArgs(2), ValidArgsFunction: s.completeNote,
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			name, values := args[1], args[2:]
			if remove == (len(values) > 0) {
				return command.Misused("give a value or --remove")
			}
			id, err := a.idOf(ctx, args[0])
			if err != nil {
				return err
			}
			var present noterest.NoteProperties
			path := "notes/" + id + "/properties"
			if err := a.Call(ctx, http.MethodGet, path, nil, &present); err != nil {
				return err
			}
			name = frontmatter.Spelling(present.Properties, name)
			change := noterest.PropertyChange{Name: name, Remove: &remove}
			previous, has := present.Properties[name]
			if has {
				change.Previous = &previous
			}
			if !remove {
				change.Value = new(previous.With(values))
			}
			var changed noterest.NoteProperties
			if err := a.Call(ctx, http.MethodPatch, path, change, &changed); err != nil {
				return err
			}
			return s.result(changed, "")
		}),
	}
	c.Flags().BoolVar(&remove, "remove", false, "remove the property")
	return c
}

// listRows prints a line for each child: its id, its title and its properties.
func (s *session) listRows(ctx context.Context, a *api, parent string, where []string, most int) error {
	if most < 0 {
		return command.Misused("--limit %d: it must be 0 or more", most)
	}
	filter, err := filterOf(where)
	if err != nil {
		return err
	}
	list, err := a.rows(ctx, parent, filter, most)
	if err != nil {
		return err
	}
	var lines strings.Builder
	for _, row := range list.Items {
		line := row.Id + "  " + row.Title
		for _, name := range slices.Sorted(maps.Keys(row.Properties)) {
			line += fmt.Sprintf("  [%s: %s]", name, strings.Join(row.Properties[name].Texts, ", "))
		}
		lines.WriteString(printable(line) + "\n")
	}
	err = s.result(list.Items, lines.String())
	if len(list.Items) == 0 && s.format != "json" {
		s.tell("No notes.")
	}
	if list.NextCursor != nil {
		s.tell("There are more. --limit 0 lists all.")
	}
	return err
}

func filterOf(where []string) (string, error) {
	filters := []map[string]string{}
	for _, condition := range where {
		name, value, found := strings.Cut(condition, "=")
		if !found || name == "" {
			return "", command.Misused("--where %q: it must be NAME=VALUE", condition)
		}
		filters = append(filters, map[string]string{"property": name, "operator": "equals", "value": value})
	}
	text, err := json.Marshal(filters)
	return string(text), err
}

// rows returns up to most rows as one page; 0 means all.
func (a *api) rows(ctx context.Context, parent, filter string, most int) (noterest.RowList, error) {
	query := url.Values{"filter": {filter}}
	for all := []noterest.Row{}; ; {
		size := pageSize
		if most > 0 {
			size = min(size, most-len(all))
		}
		query.Set("limit", strconv.Itoa(size))
		var page noterest.RowList
		if err := a.Call(ctx, http.MethodGet, "notes/"+parent+"/rows?"+query.Encode(), nil, &page); err != nil {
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
