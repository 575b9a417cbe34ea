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
	Earlier []string `gorm:"serializer:json"`
}

// Titles returns those of the notes that the actor sees outside of the trash.
func (s History) Titles(ctx context.Context, actor note.Actor, ids []note.ID) ([]Title, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (all []Title, err error) {
		seen := postgres.Notes(tx, postgres.IDs(ids)).Where("trashed_at is null").
			Where(access.Sees("notes.id", "?::uuid"), actor.Person)
		if top := actor.Restrictions.Below; top != "" {
			seen = seen.Where(access.Within("notes.id", "?"), top)
		}
		earlier := tx.Table("note_revisions r").Select("r.title").
			Where("r.note_id = notes.id and r.title <> notes.title").
			Group("r.title").Order("max(r.version) desc").Limit(100)
		err = seen.Select("id as note, title as present, to_jsonb(array(?)) as earlier", earlier).
			Order("id").Find(&all).Error
		return all, err
	})
}
