package change

import (
	"context"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/audience"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Locked is a note with all below it, before a change.
type Locked struct {
	*access.Branch
	Holders access.Holders
	// Paths are those of the note, and of the others that DoBranch was given.
	Paths []access.Path
}

// BranchCase is a UseCase that concerns the notes below, too.
type BranchCase func(tx *gorm.DB, n *note.Access, b Locked) (Event, error)

// DoBranch is Do for a change of who sees a note, or of where it is. It locks the note's tree and those of others,
// which the actor must see.
//
// The published events are about the note. There are none for each note below: those who see other notes than
// before are asked to load everything again.
func DoBranch(ctx context.Context, db *postgres.DB, actor note.Actor, id note.ID, want note.Act, do BranchCase, others ...note.ID) (note.Access, error) {
	return postgres.Get(ctx, db, actor.Workspace, func(tx *gorm.DB) (note.Access, error) {
		b, n, err := lock(tx, actor, want, append([]note.ID{id}, others...), db.Now())
		if err != nil {
			return n, err
		}
		owner := b.Owner
		happened, err := do(tx, &n, b)
		if err != nil || happened == nil {
			return n, err
		}
		holders, err := b.Audience()
		if err != nil {
			return n, err
		}
		reloads, err := b.reloads(actor.Workspace, happened, owner, holders)
		if err != nil {
			return n, err
		}
		return n, publish(tx, db, actor, &n, holders, happened, reloads)
	})
}

// lock locks the trees of the notes and the branch of the first one, which it reads if the actor may do want.
func lock(tx *gorm.DB, actor note.Actor, want note.Act, ids []note.ID, now time.Time) (b Locked, n note.Access, err error) {
	if b.Paths, err = access.LockTrees(tx, actor, ids...); err != nil {
		return b, n, err
	}
	if b.Branch, err = access.ReadBranch(tx, actor, b.Paths[0], now); err != nil {
		return b, n, err
	}
	if len(b.Places) > 1 { // a viewer must not stop those who type below
		if err := access.Check(tx, actor, ids[0], want); err != nil {
			return b, n, err
		}
	}
	if err := b.Lock(); err != nil {
		return b, n, err
	}
	b.Holders = b.Roles().Holders()
	n, err = access.Read(tx, actor, ids[0], want)
	return b, n, err
}

// maxAudience is the number of principals in one of these events.
const maxAudience = 1_000

// reloads returns the events that ask for loading everything again. owner is the one before the change.
func (b Locked) reloads(in note.WorkspaceID, happened Event, owner note.PersonID, holders access.Holders) (events []event.Event, err error) {
	who, all := b.Holders.Roles().Changed(holders.Roles()), owner != b.Owner
	needed := len(b.Places) > 1
	switch happened.(type) {
	case Moved, Restricted:
		needed = true // none of their events gives somebody the note
	case Destroyed:
		needed = false // the trash shows only the first note
	case DraftCleared:
		needed, all = true, true
	case Trashed, Restored, StatusChanged:
		all = true
	default:
	}
	if !needed {
		return nil, nil
	}
	if all {
		below, err := b.WholeAudience()
		if err != nil {
			return nil, err
		}
		who = slices.Concat(who, below)
	}
	for some := range slices.Chunk(who, maxAudience) {
		e, err := event.New(string(in), string(b.First().ID), &notev1.AccessChanged{WorkspaceId: string(in)}, audience.Audience{To: some.Set(in)}.Words()...)
		if err != nil {
			return nil, err
		}
		events = append(events, e)
	}
	return events, nil
}
