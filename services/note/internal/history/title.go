package history

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Title is what a note is called. A link whose words are one of the earlier titles means the title, too.
type Title struct {
	Note    note.ID
	Present string
	Earlier []string
}

// Titles returns those of the notes that the actor sees outside of the trash.
func (s History) Titles(ctx context.Context, actor note.Actor, ids []note.ID) ([]Title, error) {
	args, seen := postgres.Args{postgres.IDs(ids), actor.Person}, access.Sees("n.id", "$2::uuid")
	if top := actor.Restrictions.Below; top != "" {
		seen += ` and ` + access.Within("n.id", args.Add(top))
	}
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]Title, error) {
		return postgres.Rows(tx, readTitle, `
select n.id, n.title, to_jsonb(array(
	select r.title from note_revisions r where r.workspace_id = n.workspace_id and r.note_id = n.id and r.title <> n.title
	group by r.title order by max(r.version) desc limit 100))
from notes n where n.id = any($1::uuid[]) and n.trashed_at is null and `+seen+` order by n.id`, args...)
	})
}

func readTitle(s postgres.Scanner) (t Title, err error) {
	var earlier postgres.Texts
	err = s.Scan(&t.Note, &t.Present, &earlier)
	t.Earlier = earlier
	return t, err
}
