package trust

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Retire retires a note, or changes its replacement. An empty one removes only a replacement that the actor sees.
func (s Notes) Retire(ctx context.Context, actor note.Actor, id, replacement note.ID) error {
	do := func(tx *gorm.DB, n *note.Access, _ change.Locked) (change.Event, error) {
		if err := checkReplacement(tx, actor, id, replacement); err != nil {
			return nil, err
		}
		var before note.ID
		if n.Retirement != nil && n.Retirement.Replacement != nil {
			before = n.Retirement.Replacement.ID
		}
		isRetired := n.Retirement != nil && !n.Retirement.Inherited
		if isRetired && replacement == before {
			return nil, nil
		}
		set := columns{}
		if replacement != "" || before != "" {
			set["replacement_id"] = postgres.NullID(replacement)
		}
		if !isRetired {
			set["retired_at"], set["retired_by"] = s.DB.Now(), actor.Person
		}
		return change.StatusChanged{}, s.updatePlace(tx, n, set)
	}
	_, err := change.DoBranch(ctx, s.DB, actor, id, note.ToEdit, do)
	return err
}

func checkReplacement(tx *gorm.DB, actor note.Actor, id, replacement note.ID) error {
	if replacement == "" {
		return nil
	}
	if err := access.Check(tx, actor, replacement, note.ToRead); err != nil {
		return err
	}
	path, err := access.ReadPath(tx, replacement)
	if err != nil {
		return err
	}
	retired, err := access.Retired(tx, []string{string(replacement)})
	if err == nil && (retired[string(replacement)] || path.Open().Has(id)) {
		return errs.Invalid("invalid-replacement", "The replacement would be retired, too. Choose another note.").
			WithField("replacementId")
	}
	return err
}

// Reinstate undoes Retire.
func (s Notes) Reinstate(ctx context.Context, actor note.Actor, id note.ID) error {
	do := func(tx *gorm.DB, n *note.Access, _ change.Locked) (change.Event, error) {
		if n.Retirement == nil {
			return nil, nil
		}
		if n.Retirement.Inherited {
			return nil, errs.Conflict("retired-above", "A note above this one is retired. Reinstate that note.")
		}
		cleared := columns{"retired_at": nil, "retired_by": nil, "replacement_id": nil}
		return change.StatusChanged{}, s.updatePlace(tx, n, cleared)
	}
	_, err := change.DoBranch(ctx, s.DB, actor, id, note.ToEdit, do)
	return err
}
