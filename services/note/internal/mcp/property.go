package mcp

import (
	"context"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/property"
)

type propertiesInput struct {
	Parent string            `json:"parent" jsonschema:"A note's id."`
	Filter []property.Filter `json:"filter,omitempty" jsonschema:"ANDed. operator: equals/contains/empty/before/after"`
	Sort   []property.Sort   `json:"sort,omitempty" jsonschema:"file.name is the title."`
	paging
}

type rowList struct {
	Notes      []listedRow `json:"notes"`
	Count      int         `json:"count"`
	NextCursor *string     `json:"nextCursor,omitempty"`
}

type listedRow struct {
	ID         note.ID             `json:"id"`
	Title      string              `json:"title"`
	Properties map[string][]string `json:"properties"`
}

func (t *Tools) listProperties(ctx context.Context, actor note.Actor, in propertiesInput) (rowList, error) {
	parent, err := noteID(ctx, in.Parent)
	if err != nil {
		return rowList{}, err
	}
	q := property.Query{Filters: in.Filter, Sorts: in.Sort}
	l := param.RowList(actor, parent, q)
	if q.Window, err = param.Window(given(in.Cursor), in.limit(), l); err != nil {
		return rowList{}, err
	}
	rows, err := t.Properties.Rows(ctx, actor, parent, q)
	out := rowList{Notes: []listedRow{}, Count: rows.Count, NextCursor: l.Cursor(rows.Next)}
	for _, r := range rows.Items {
		row := listedRow{ID: r.ID, Title: r.Title, Properties: map[string][]string{}}
		for name, value := range r.Values {
			row.Properties[name] = append([]string{}, value.Filled()...)
		}
		out.Notes = append(out.Notes, row)
	}
	return out, err
}

// setPropertyInput has only lists, because some models take one type for each argument.
type setPropertyInput struct {
	ID       string   `json:"id"`
	Name     string   `json:"name"`
	Values   []string `json:"values" jsonschema:"One text, several for a list, or none to remove the property."`
	Previous []string `json:"previous,omitempty" jsonschema:"Its present values; missing if it has none."`
}

func (t *Tools) setProperty(ctx context.Context, actor note.Actor, in setPropertyInput) (written, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return written{}, err
	}
	present, err := t.Properties.Read(ctx, actor, id)
	if err != nil {
		return written{}, err
	}
	name := frontmatter.Spelling(present.Values, in.Name)
	change := property.Change{
		Name: name, Value: present.Values[name].With(in.Values), Previous: frontmatter.Value{Texts: in.Previous},
	}
	err = t.Trees.UnlessPublic(ctx, actor, id, func(actor note.Actor) error {
		present, err = t.Properties.Set(ctx, actor, id, change)
		return err
	})
	return written{id, present.Version}, err
}
