package typing

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/usage"
)

// createAlone creates a note in a transaction of its own: the last child of a note, which needs the lock of the tree,
// or else a note at the top.
func (q *Queue) createAlone(ctx context.Context, c *creation, parent note.ID) (*locked, error) {
	return postgres.Get(ctx, q.db, c.actor.Workspace, func(tx *gorm.DB) (_ *locked, err error) {
		if parent == "" {
			err = c.look(tx)
		} else {
			err = c.lastBelow(tx, parent, q.db.Now())
		}
		if err != nil {
			return nil, err
		}
		got, p := &locked{}, &plan{workspace: c.actor.Workspace, cause: ctx}
		if err := c.decide(got, p); err != nil || c.earlier() != "" {
			return got, err
		}
		if err := p.write(tx); err != nil {
			return nil, err
		}
		if c.also != nil {
			if err := c.also(tx, c.note.ID); err != nil {
				return nil, err
			}
		}
		if err := q.db.Outbox.Append(tx, p.events...); err != nil {
			return nil, err
		}
		return got, q.notifyMentioned(tx, c, &got.Note)
	})
}

// lastBelow locks the parent's tree, and places the note after its children.
func (c *creation) lastBelow(tx *gorm.DB, parent note.ID, now time.Time) error {
	paths, err := access.LockTrees(tx, c.actor, parent)
	if err != nil {
		return err
	}
	if err := c.look(tx); err != nil || c.earlier() != "" {
		return err
	}
	if c.above, err = parentAt(tx, c.actor, paths[0]); err != nil {
		return err
	}
	c.at.Position, err = access.Siblings{Tx: tx, Parent: parent}.Last(now)
	return err
}

// notifyMentioned notifies the readers whom a new child mentions, unless its text is copied or
// imported. A new note at the top has no other readers.
func (q *Queue) notifyMentioned(tx *gorm.DB, c *creation, n *note.Note) error {
	if c.source != "" || c.imported {
		return nil
	}
	events, err := notification.Send(tx, c.actor.Workspace, mention.OfNewNote(c.actor.Workspace, n))
	if err != nil || len(events) == 0 {
		return err
	}
	return q.db.Outbox.Append(tx, events...)
}

// parentAt returns the first note of a path in a locked tree, if the actor may create a note below it.
func parentAt(tx *gorm.DB, actor note.Actor, path access.Path) (parent *locked, err error) {
	parent = &locked{place: path[0]}
	if parent.Access, err = access.Read(tx, actor, path[0].ID, note.ToEdit); err != nil {
		return nil, err
	}
	if len(path) >= note.MaxDepth {
		return nil, note.ErrTooDeep()
	}
	parent.holders, err = access.ReadHolders(tx, parent.ID)
	return parent, err
}

// below makes a new note a child. It has its parent's owner, and unless it is restricted, its parent's roles.
func (l *locked) below(parent *locked, restricted bool) {
	l.Owner, l.OwnerName, l.Role = parent.Owner, parent.OwnerName, parent.Role
	l.Nested, l.Parent, l.Restricted = true, parent.ID, restricted
	l.place.Parent, l.place.Restricted = parent.ID, restricted
	if restricted {
		l.holders = access.Holders{}.With(l.Viewer)
	} else {
		l.holders, l.place.Scope = parent.holders, parent.place.Scope
	}
}

// commit ends an ordinary transaction with a plan.
func (p *plan) commit(tx *gorm.DB, db *postgres.DB) error {
	if err := p.write(tx); err != nil {
		return err
	}
	return db.Outbox.Append(tx, p.events...)
}

// write writes the plan's rows, if the workspace has room for them.
func (p *plan) write(tx *gorm.DB) error {
	if err := usage.Check(tx, p.more); err != nil {
		return err
	}
	return p.run(tx)
}
