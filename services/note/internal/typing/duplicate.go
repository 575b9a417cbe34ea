package typing

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// maxCopies and maxCopiedBytes limit a duplicate, which is one transaction.
const maxCopies, maxCopiedBytes = 1_000, 32 << 20

// Copy says how to duplicate a note.
type Copy struct {
	ID    note.ID // empty if it needs no certain one
	Title *string // nil keeps it
	Below bool    // with the notes below that the actor sees
}

// Duplicate copies a note with its files, but without shares, comments and history. The copy follows the note if
// the actor is an editor of the parent, and otherwise is their own at the top. Copies of restricted notes are
// restricted, those of drafts are drafts, and links between the notes lead to the copies. Retired notes below the
// first stay retired. An id that is taken counts as in Create.
func (q *Queue) Duplicate(ctx context.Context, actor note.Actor, id note.ID, how Copy) (note.Access, error) {
	if _, err := (note.Edit{Title: how.Title}).Clean(); err != nil {
		return note.Access{}, err
	}
	first, err := q.newCreation(actor, note.CreateParams{ID: how.ID}, "")
	if err != nil {
		return note.Access{}, err
	}
	n, _, err := q.create(ctx, first, func(ctx context.Context, first *creation) (*locked, error) {
		return postgres.Get(ctx, q.db, actor.Workspace, func(tx *gorm.DB) (*locked, error) { return q.writeCopies(ctx, tx, first, id, how) })
	})
	return n, err
}

// SizeOfCopy returns the bytes of all texts that Duplicate would read, and of the largest.
func (q *Queue) SizeOfCopy(
	ctx context.Context, actor note.Actor, id note.ID, how Copy,
) (total, largest int, err error) {
	err = q.db.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		return postgres.Each(tx, func(s postgres.Scanner) error { return s.Scan(&total, &largest) }, `
select coalesce(sum(n.bytes), 0), coalesce(max(n.bytes), 0)
from (`+access.Below("$1", "$2")+` limit case when $3 then $4 else 1 end) p,
	lateral (select octet_length(body) as bytes from notes where own(workspace_id) and id = p.note_id offset 0) n`,
			id, actor.Person, how.Below, maxCopies)
	})
	return min(total, maxCopiedBytes), largest, err
}

// writeCopies writes first as the copy of the note id, and the others. It returns nil if first was created before.
func (q *Queue) writeCopies(ctx context.Context, tx *gorm.DB, first *creation, id note.ID, how Copy) (*locked, error) {
	paths, err := access.LockTrees(tx, first.actor, id)
	if err != nil {
		return nil, err
	}
	if err := first.look(tx); err != nil || first.earlier() != "" {
		return nil, err
	}
	originals, err := readOriginals(tx, first.actor, id, how.Below)
	if err != nil {
		return nil, err
	}
	if how.Title != nil {
		originals[0].Title = *how.Title
	}
	if err := first.beside(tx, paths[0]); err != nil {
		return nil, err
	}
	if first.above == nil && first.actor.Restrictions.Below != "" {
		return nil, note.ErrOutside()
	}
	// A copy at the top has left the drafts above its original.
	first.at.Draft = paths[0][0].Draft || first.above == nil && paths[0].HasDraft()
	p := &plan{workspace: first.actor.Workspace, cause: ctx}
	ids, err := idsOfCopies(first.note.ID, originals)
	if err != nil {
		return nil, err
	}
	got, err := p.addCopies(*first, originals, ids)
	if err != nil {
		return nil, err
	}
	if err := p.commit(tx, q.db); err != nil {
		return nil, err
	}
	if got.HasChildren = len(originals) > 1; !got.HasChildren {
		return got, nil
	}
	return got, copyRetirements(tx, id, ids)
}

// copyRetirements retires the copies of the retired notes, except that of top.
func copyRetirements(tx *gorm.DB, top note.ID, copies map[note.ID]note.ID) error {
	pairs, err := json.Marshal(copies)
	if err != nil {
		return err
	}
	_, err = postgres.Exec(tx, `update places copied set retired_at = o.retired_at, retired_by = o.retired_by,
	replacement_id = coalesce(($1::jsonb ->> o.replacement_id::text)::uuid, o.replacement_id)
from places o where own(o.workspace_id) and o.retired_at is not null and o.note_id <> $2
	and own(copied.workspace_id) and copied.note_id = ($1::jsonb ->> o.note_id::text)::uuid`, string(pairs), top)
	return err
}

// beside places a new note after the first one of a path, if the actor may.
func (c *creation) beside(tx *gorm.DB, path access.Path) (err error) {
	if c.above = nil; len(path) > 1 {
		c.above, err = parentAt(tx, c.actor, path[1:])
	}
	switch kind := errs.KindOf(err); {
	case err != nil && (kind == errs.KindNotFound || kind == errs.KindForbidden):
		return nil
	case err != nil:
		return err
	}
	c.at.Restricted = path[0].Restricted
	c.at.Position, err = access.Siblings{Tx: tx, Parent: path[0].Parent, Person: c.actor.Person}.After(path[0])
	return err
}

// original is a note to be copied.
type original struct {
	note.CreateParams
	position   int64
	restricted bool
}

// readOriginals returns parents before their children.
func readOriginals(tx *gorm.DB, actor note.Actor, id note.ID, below bool) ([]original, error) {
	if err := access.Check(tx, actor, id, note.ToRead); err != nil {
		return nil, err
	}
	var (
		all   []original
		bytes int
	)
	err := postgres.Each(tx, func(s postgres.Scanner) error {
		var o original
		err := s.Scan(&o.ID, &o.Parent, &o.position, &o.restricted, &o.Draft,
			&o.Title, &o.Body, (*postgres.Texts)(&o.Tags))
		if err != nil {
			return fmt.Errorf("read note %s: %w", id, err)
		}
		if all, bytes = append(all, o), bytes+len(o.Body); len(all) > maxCopies || bytes > maxCopiedBytes {
			return errs.Conflict("too-much-to-copy", "At most %d notes with %d MiB of text are duplicated at once.", maxCopies, maxCopiedBytes>>20)
		}
		return nil
	}, `select p.note_id, coalesce(p.parent_id::text, ''), p.position, p.restricted,
	(select draft from places where own(workspace_id) and note_id = p.note_id), n.*
from (`+access.Below("$1", "$2")+` limit case when not $3 then 1 end) p,
	lateral (select title, body, tags from notes
		where own(workspace_id) and id = p.note_id and trashed_at is null offset 0) n
order by p.steps, p.position, p.note_id limit $4`, id, actor.Person, below, maxCopies+1)
	return all, err
}

// linkToCopies makes the links to copied notes lead to the copies.
func linkToCopies(body string, copies map[note.ID]note.ID) string {
	if !strings.Contains(body, "/n/") {
		return body
	}
	addressOfCopy := func(id string) string { return "/n/" + cmp.Or(string(copies[note.ID(id)]), id) }
	body = markdown.EditViews(body, func(view string) string { return markdown.RelinkSettings(view, addressOfCopy) })
	return markdown.Relink(body, func(l markdown.Link) (address, words string) {
		to := markdown.TargetOf(l.Address)
		if id, copied := copies[note.ID(to.ID)]; copied && to.Kind == markdown.Note {
			address = strings.Replace(l.Written, to.ID, string(id), 1)
		}
		return address, ""
	})
}

// idsOfCopies returns the id of each original's copy.
func idsOfCopies(first note.ID, originals []original) (map[note.ID]note.ID, error) {
	ids := map[note.ID]note.ID{originals[0].ID: first}
	for _, o := range originals[1:] {
		var err error
		if ids[o.ID], err = newID(); err != nil {
			return nil, err
		}
	}
	return ids, nil
}

// addCopies adds a note like first for each original, and returns the first one.
func (p *plan) addCopies(first creation, originals []original, ids map[note.ID]note.ID) (*locked, error) {
	copies := map[note.ID]*locked{}
	for i, o := range originals {
		c := first
		if i > 0 {
			c.above = copies[o.Parent]
			c.at = access.Place{Position: o.position, Restricted: o.restricted, Draft: o.Draft}
		}
		c.source, c.note.ID, c.note.Title, c.note.Tags = o.ID, ids[o.ID], o.Title, o.Tags
		c.note.Body = linkToCopies(o.Body, ids)
		copies[o.ID] = &locked{}
		if err := c.decide(copies[o.ID], p); err != nil {
			return nil, err
		}
	}
	return copies[originals[0].ID], nil
}
