package publish

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// maxPages limits the list and the search of a link. The deepest notes of a larger tree are left out.
const maxPages = 10_000

// Entry is a published note in its tree.
type Entry struct {
	ID          note.ID
	Title       string
	Depth       int32
	HasChildren bool
	UpdatedAt   time.Time
	// Excerpt is set for a hit.
	Excerpt string

	parent note.ID // empty for the link's own note
}

func (e Entry) title() Title { return Title{ID: e.ID, Title: e.Title} }

// List is the notes of a link, or the hits of a search.
type List struct {
	Entries   []Entry
	Truncated bool
}

const selectTree = `-- SELECT places
with recursive tree as (
	select id, title, updated_at, 0::bigint as position, '' as parent from notes where own(workspace_id) and id = :'top'
	union all select c.*, tree.id::text from tree, lateral (select * from published_children(tree.id) offset 0) c
	where :'with_below'
)
select id, title, updated_at, parent, false from (select * from tree limit :'limit') t order by position, id`

// List returns the notes of a link in the order of reading.
func (s Pages) List(ctx context.Context, link Link) (List, error) {
	return postgres.Get(ctx, s.DB, link.Creator.Workspace, func(tx *gorm.DB) (List, error) {
		if err := link.reaches(tx, link.Note); err != nil {
			return List{}, err
		}
		if err := access.Check(tx, link.Creator, link.Note, note.ToShare); err != nil {
			return List{}, err
		}
		args := postgres.Named{"top": link.Note, "with_below": link.WithBelow, "limit": maxPages + 1}
		all, err := readTree(tx, selectTree, args)
		return List{Entries: all[:min(len(all), maxPages)], Truncated: len(all) > maxPages}, err
	})
}

// readTree returns the rows of a query with each note before those below it. Siblings keep their order.
func readTree(tx *gorm.DB, query string, args postgres.Named) (ordered []Entry, err error) {
	children := map[note.ID][]Entry{}
	err = postgres.Each(tx, func(s postgres.Scanner) error {
		var e Entry
		err := s.Scan(&e.ID, &e.Title, &e.UpdatedAt, &e.parent, &e.HasChildren)
		children[e.parent] = append(children[e.parent], e)
		return err
	}, query, args)
	var add func(parent note.ID, depth int32)
	add = func(parent note.ID, depth int32) {
		for _, e := range children[parent] {
			e.Depth = depth
			e.HasChildren = e.HasChildren || len(children[e.ID]) > 0
			ordered = append(ordered, e)
			add(e.ID, depth+1)
		}
	}
	add("", 0)
	return ordered, err
}
