package publish

import (
	"context"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Neighbours are the link's other notes to which a page leads.
type Neighbours struct {
	// Above begins with the link's note. Linked are the notes that the text links to.
	Above, Children, Linked []Title
}

// Title names a published note.
type Title = access.Title

// maxTitles limits the children and the links of a page.
const maxTitles = 1_000

func (s Pages) neighbours(ctx context.Context, link Link, id note.ID, public text) (Neighbours, error) {
	linked, err := s.Admission.LinkedIDs(ctx, public.markdown, markdown.Note)
	if err != nil {
		return Neighbours{}, err
	}
	linked = linked[:min(len(linked), maxTitles)]
	return postgres.Get(ctx, s.DB, link.Creator.Workspace, func(tx *gorm.DB) (found Neighbours, err error) {
		above, err := access.Titles(tx, link.Creator.Person, string(id))
		if err != nil {
			return found, err
		}
		if at := slices.IndexFunc(above[id], func(t Title) bool { return t.ID == link.Note }); at >= 0 {
			found.Above = above[id][at:]
		}
		found.Children, err = titles(tx, `select note_id as id from places
			where own(workspace_id) and parent_id = $1 and not restricted order by position, note_id`, id)
		if err != nil {
			return found, err
		}
		found.Linked, err = titles(tx, `select distinct i.id from unnest($1::uuid[]) i (id)
			where exists (select from (`+access.Sources("i.id")+`) s where s.note_id = $2)`, linked, link.Note)
		return found, err
	})
}

// titles returns the notes (id) of a query that are not in the trash.
func titles(tx *gorm.DB, query string, args ...any) ([]Title, error) {
	return postgres.Rows(tx, func(s postgres.Scanner) (t Title, err error) { return t, s.Scan(&t.ID, &t.Title) },
		`select n.* from (`+query+` offset 0) i,
			lateral (select id, title from notes where own(workspace_id) and id = i.id
				and trashed_at is null offset 0) n limit `+strconv.Itoa(maxTitles), args...)
}
