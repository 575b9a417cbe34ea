package file

import (
	"context"
	"maps"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Missing is a file that the text of a note links to, and that the note does not have whole.
type Missing struct {
	ID   ID
	Note note.ID
}

// Missing returns the missing files of those notes that the actor has created and may edit.
func (s Store) Missing(ctx context.Context, actor note.Actor, ids []note.ID) ([]Missing, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (all []Missing, err error) {
		for _, id := range ids { // one text at a time is in memory
			files, err := missingIn(tx, actor, id)
			if err != nil {
				return nil, err
			}
			for _, file := range files {
				all = append(all, Missing{ID: ID(file), Note: id})
			}
		}
		return all, nil
	})
}

func missingIn(tx *gorm.DB, actor note.Actor, id note.ID) ([]string, error) {
	n, err := access.Read(tx, actor, id, note.ToEdit)
	if kind := errs.KindOf(err); kind == errs.KindNotFound || kind == errs.KindForbidden {
		return nil, nil
	}
	if err != nil || n.CreatedBy != actor.Person {
		return nil, err
	}
	linked := markdown.Candidates(n.Body, markdown.File)
	whole := tx.Model(&File{}).Where("id = any(array("+filesOf("?")+")) and received = size", id, id)
	present, err := postgres.Pluck[string](whole, "id")
	for _, file := range present {
		delete(linked, file)
	}
	return slices.Sorted(maps.Keys(linked)), err
}
