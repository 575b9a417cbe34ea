package mark

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxPinned is how many notes Pinned returns.
const MaxPinned = 500

// Pinned is a person's pinned notes with the notes below them, as far as they fit.
type Pinned struct {
	Items []listing.Item
	// Incomplete are the pinned notes of which some part is left out.
	Incomplete []note.Ref
}

// branch_of walks level by level, and only as far as its rows are read.
const selectPinned = `-- SELECT places
select pin.id, (select * from title_for(pin.id, :'person')), below.note_id
from (select id from pinned_by(:'person') where exists (select from title_for(id, :'person'))
		order by id limit :'limit') pin,
	lateral (select b.note_id, b.position, b.steps from branch_of(pin.id, :'person') b
		where (select trashed_at is null from notes where own(workspace_id) and id = b.note_id) limit :'limit') below
order by row_number() over (partition by pin.id order by below.steps, below.position, below.note_id), pin.id`

// Pinned returns each pinned tree level by level. The trees take turns, so that a large one leaves room for the others.
func (m Marks) Pinned(ctx context.Context, actor note.Actor) (Pinned, error) {
	return postgres.Get(ctx, m.DB, actor.Workspace, func(tx *gorm.DB) (found Pinned, err error) {
		var ids []string
		err = postgres.Each(tx, func(s postgres.Scanner) error {
			var (
				pin note.Ref
				id  string
			)
			err := s.Scan(&pin.ID, &pin.Title, &id)
			switch {
			case slices.Contains(ids, id): // it is below another pinned note, too
			case len(ids) < MaxPinned:
				ids = append(ids, id)
			case !slices.Contains(found.Incomplete, pin):
				found.Incomplete = append(found.Incomplete, pin)
			}
			return err
		}, selectPinned, postgres.Named{"person": actor.Person, "limit": MaxPinned + 1})
		if err != nil {
			return found, fmt.Errorf("find the notes below the pinned ones: %w", err)
		}
		found.Items, err = listing.WithPaths(tx, actor, ids)
		return found, err
	})
}
