// Package trash moves notes to the trash and back, and deletes them for good. All notes below go along.
package trash

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/follow"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/task"
	"noteworks.dev/services/note/internal/tree"
	"noteworks.dev/services/note/internal/usage"
	"noteworks.dev/services/telemetry"
)

// Trash has the use cases. Their base may be nil.
type Trash struct {
	DB *postgres.DB
	// Trees is needed only to restore.
	Trees tree.Trees
}

// Put moves a note to the trash. The notes below that are there already stay entries of their own.
// The actor must see all others.
func (t Trash) Put(ctx context.Context, actor note.Actor, id note.ID, base note.Base) error {
	_, err := change.DoBranch(ctx, t.DB, actor, id, note.ToTrash, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if err := base.Check(n); err != nil {
			return nil, err
		}
		if err := requireSeesAll(tx, n, b.Branch); err != nil {
			return nil, err
		}
		if err := follow.Trashing(tx, actor, b.IDs(), t.DB.Now()); err != nil {
			return nil, err
		}
		n.Touch(t.DB.Now())
		n.TrashedAt, n.TrashedBy = n.UpdatedAt, actor.Person
		below := postgres.Notes(tx, b.IDs()[1:]).Where("trashed_at is null").
			Updates(postgres.Note{TrashedAt: &n.TrashedAt, TrashedBy: &n.TrashedBy, TrashedWith: &id})
		if err := below.Error; err != nil {
			return nil, fmt.Errorf("trash the notes below %s: %w", id, err)
		}
		return change.Trashed{}, save(tx, actor, n, -1-below.RowsAffected)
	})
	return err
}

// requireSeesAll refuses a branch with a note that the viewer cannot see, unless that is in the trash already.
// The owner sees all. Only a restricted note can hide from somebody who sees the one above it.
func requireSeesAll(tx *gorm.DB, n *note.Access, b *access.Branch) error {
	restricted := slices.DeleteFunc(slices.Clone(b.Places[1:]), func(p access.Place) bool { return !p.Restricted })
	if len(restricted) == 0 {
		return nil
	}
	hidden := postgres.Notes(tx, access.IDs(restricted)).Where("trashed_at is null").
		Where(access.Role("notes.id", "?::uuid")+" = 0", n.Viewer)
	hasHidden, err := postgres.Exists(hidden)
	if err != nil {
		return fmt.Errorf("look for hidden notes below %s: %w", n.ID, err)
	}
	if !hasHidden {
		return nil
	}
	return errs.Forbidden("hidden-notes-below",
		"There are notes below this one that you cannot see. Ask %s to move it to the trash.",
		cmp.Or(n.OwnerName, "its owner"))
}

// Restore moves a note out of the trash with those that went there with it, if the workspace has room for them.
func (t Trash) Restore(ctx context.Context, actor note.Actor, id note.ID, base note.Base) (note.Access, error) {
	if err := t.Trees.CheckRestore(ctx, actor, id); err != nil {
		return note.Access{}, err
	}
	return change.DoBranch(ctx, t.DB, actor, id, note.ToRestore, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if err := base.Check(n); err != nil {
			return nil, err
		}
		parent := tx.Model(&postgres.Note{}).Where("id = ?", postgres.NullID(b.First().Parent))
		blocked, err := postgres.Exists(parent.Where("trashed_at is not null"))
		switch {
		case err != nil:
			return nil, fmt.Errorf("read the parent of note %s: %w", id, err)
		case blocked:
			return nil, errs.Conflict("parent-trashed", "The note above is in the trash. Restore that one first.")
		}
		n.Touch(t.DB.Now())
		n.TrashedAt, n.TrashedBy = time.Time{}, ""
		below := postgres.Notes(tx, b.IDs()[1:]).Where("trashed_with = ?", id).
			Updates(map[string]any{"trashed_at": nil, "trashed_by": nil, "trashed_with": nil, "kept_until": nil})
		if err := below.Error; err != nil {
			return nil, fmt.Errorf("restore the notes below %s: %w", id, err)
		}
		if err := task.Restored(tx, b.IDs(), t.DB.Now()); err != nil {
			return nil, fmt.Errorf("restore the tasks of note %s: %w", id, err)
		}
		if err := save(tx, actor, n, 1+below.RowsAffected); err != nil {
			return nil, err
		}
		return change.Restored{}, follow.Restored(tx, actor, id, n.UpdatedAt)
	})
}

// save saves the version with which a note went to or came from the trash, and counts so many notes more.
func save(tx *gorm.DB, actor note.Actor, n *note.Access, notes int64) error {
	more := note.Usage{Notes: int32(notes)} //nolint:gosec // the count of a workspace has this type
	if notes > 0 {
		if err := usage.Check(tx, more); err != nil {
			return err
		}
	}
	_, err := postgres.Exec(tx, `
with r as (`+history.KeepRevision+`
	from notes n where own(n.workspace_id) and n.id = $1
	on conflict do nothing
), e as (
	insert into note_edits (workspace_id, note_id, version, edits, created_at)
	select n.workspace_id, n.id, $3, '[]', $4 from notes n where own(n.workspace_id) and n.id = $1
), v as ( -- the text stays the same
	update verifications set version = $3 where own(workspace_id) and note_id = $1 and version = $3 - 1
)
update notes set trashed_at = $2, trashed_by = $7, version = $3, updated_at = $4, updated_by = $5, typing_since = null,
	kept_until = null, trace_id = nullif($6, '')::uuid where own(workspace_id) and id = $1`,
		n.ID, postgres.NullTime(n.TrashedAt), n.Version, n.UpdatedAt, n.UpdatedBy, telemetry.RecordedTraceID(tx.Statement.Context), postgres.NullID(n.TrashedBy))
	if err != nil {
		return fmt.Errorf("move note %s: %w", n.ID, err)
	}
	return usage.Add(tx, actor.Workspace, usage.ShardOf(n.ID), more)
}

// Destroy permanently deletes a note in the trash, and all below it.
func (t Trash) Destroy(ctx context.Context, actor note.Actor, id note.ID, base note.Base) error {
	_, err := change.DoBranch(ctx, t.DB, actor, id, note.ToDestroy, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if err := base.Check(n); err != nil {
			return nil, err
		}
		return change.Destroyed{}, Erase(tx, b.Branch)
	})
	return err
}

// Keep makes Empty spare the notes that are in the trash now, until the given time.
func Keep(tx *gorm.DB, until time.Time) error {
	return tx.Model(&postgres.Note{}).Where("trashed_at is not null").UpdateColumn("kept_until", until).Error
}

// Empty permanently deletes the notes that were moved to the trash before the given time. See also Keep.
func (t Trash) Empty(ctx context.Context, in note.WorkspaceID, before time.Time) error {
	find := func(tx *gorm.DB) (found []expired, more bool, err error) {
		tops := tx.Model(&postgres.Note{}).Where("trashed_at < ? and trashed_with is null", before).
			Where("kept_until is null or kept_until <= ?", t.DB.Now())
		err = tops.Limit(postgres.MaxFound).Find(&found).Error
		return found, len(found) == postgres.MaxFound, err
	}
	return postgres.InBatches(ctx, t.DB, in, find, func(batch []expired) (err error) {
		for _, one := range batch {
			owner := note.Actor{Workspace: in, Person: one.OwnerID}
			failed := t.destroyExpired(ctx, owner, one.ID, before)
			if errs.KindOf(failed) != errs.KindNotFound {
				err = cmp.Or(err, failed)
			}
		}
		return err
	})
}

// expired is a note whose time in the trash is over.
type expired struct {
	ID      note.ID
	OwnerID note.PersonID
}

func (t Trash) destroyExpired(ctx context.Context, owner note.Actor, id note.ID, before time.Time) error {
	destroy := func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if !n.Trashed() || !n.TrashedAt.Before(before) {
			return nil, nil // restored meanwhile
		}
		n.Viewer = "" // nobody did it
		return change.Destroyed{}, Erase(tx, b.Branch)
	}
	_, err := change.DoBranch(ctx, t.DB, owner, id, note.ToReadTrashed, destroy)
	return err
}

// Erase deletes notes with all that belongs to them, also if they are not in the trash. Their ids
// stay taken.
func Erase(tx *gorm.DB, b *access.Branch) error {
	id := b.First().ID
	if err := b.Delete(); err != nil {
		return fmt.Errorf("delete the grants of note %s: %w", id, err)
	}
	statement := `-- DELETE notes
with n as (
	delete from notes where own(workspace_id) and id = any($1::uuid[])
	returning workspace_id, id, owner_id, created_by, octet_length(body) as bytes, trashed_at
), retired as (
	insert into deleted_notes select workspace_id, id, coalesce(created_by, owner_id) from n on conflict do nothing
)`
	for _, table := range OfNotes() {
		statement += `, ` + table + `_gone as (
	delete from ` + table + ` where own(workspace_id) and note_id = any($1::uuid[]))`
	}
	_, err := postgres.Exec(tx, statement+`
insert into note_usage as c (workspace_id, shard, notes, bytes)
select workspace_id, $2, -count(*) filter (where trashed_at is null), -sum(bytes) from n group by workspace_id
on conflict (workspace_id, shard) do update set notes = c.notes + excluded.notes, bytes = c.bytes + excluded.bytes`, b.IDs(), usage.ShardOf(id))
	if err != nil {
		return fmt.Errorf("delete note %s: %w", id, err)
	}
	return file.NotesDeleted(tx, b.IDs())
}

// OfNotes returns the tables whose rows belong to a note, except those of the packages access and file.
func OfNotes() []string {
	return append(task.Tables(),
		"note_marks", "note_revisions", "note_edits", "note_edit_keys", "note_tags", "access_requests", "note_threads",
		"notifications", "notification_levels", "note_search", "note_mentions", "note_properties", "follows",
		"published_words", "verifications",
	)
}
