// Package typing creates notes and changes their content. It is the exception to change.Do: people type
// many times a second, so their writes wait in queues and share transactions of two round trips, in
// pgx's batches. Notes with a parent and duplicates are created in ordinary transactions, by the same plan.
//
// It guarantees:
//   - All typed edits of a note in one transaction make one version.
//   - Roles and audience are read after the note is locked, so who has lost it changes nothing and
//     hears nothing.
//   - A locked note does not block others.
//
// A PATCH of the whole text or the title has another queue than keystrokes, and so has typing in a large note. Edits
// that share a version share its event, which continues the trace of one of them, a recorded one if possible. While a
// note keeps changing, each replica marks it for the indexer every 3 s.
package typing

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Queue has the use cases.
type Queue struct {
	db     *postgres.DB
	writes *writes
}

// NewQueue returns an empty queue.
func NewQueue(db *postgres.DB, requestTimeout time.Duration) *Queue {
	return &Queue{db: db, writes: newWrites(db, requestTimeout)}
}

// Edit is a person's edit of a note's text, made to an earlier version.
type Edit struct {
	history.Base

	Change edit.Change
	Key    string
	// Seen is the version that was on the author's screen, at most that of Base. If it is set, a late edit is refused.
	Seen int32
	// TypedAt is when the author began the edit, by the service's clock. Zero means now.
	TypedAt time.Time
}

// Type merges an edit of an earlier version's text with everybody's later ones. It returns the versions
// after that one, up to the one with the edit. A second call with the same key changes nothing.
func (q *Queue) Type(ctx context.Context, actor note.Actor, id note.ID, e Edit) (history.Versions, error) {
	e.TypedAt = clampTypedAt(e.TypedAt, q.db.Now())
	if err := (access.Notes{DB: q.db}).CheckRestrictions(ctx, actor, id, note.ToEdit); err != nil {
		return nil, err
	}
	one := &write{actor: actor, id: id, size: max(e.Change.Len(), e.Change.NewLen())}
	one.typing = typed{Edit: e, By: actor.Person, At: q.db.Now(), MayShowWithheld: actor.MayShowWithheld}
	one.mentioned = mention.Candidates(e.Change.Inserted())
	if err := q.writes.do(ctx, one); err != nil {
		return nil, fmt.Errorf("type into note %s: %w", id, err)
	}
	return one.versions, nil
}

// Change applies e if the note's version is in base, and it has e.Previous; otherwise it returns a
// *note.StaleError. An edit without a difference creates no version.
func (q *Queue) Change(ctx context.Context, actor note.Actor, id note.ID, base note.Base, e note.Edit) (note.Access, error) {
	if e.Empty() {
		return note.Access{}, errs.Invalid("nothing-to-change", "Give a title, a body or tags.")
	}
	e, err := e.Clean()
	if err != nil {
		return note.Access{}, err
	}
	if err := (access.Notes{DB: q.db}).CheckRestrictions(ctx, actor, id, note.ToEdit); err != nil {
		return note.Access{}, err
	}
	var after *locked
	one := &write{actor: actor, id: id, decide: func(got *locked, p *plan) error {
		after = got
		actor.Restrictions.Narrow(&got.Access)
		if err := cmp.Or(got.May(note.ToEdit), base.Check(&got.Access), e.Previous.Check(&got.Access)); err != nil {
			return err
		}
		happened, err := got.apply(actor, e, q.db.Now())
		if err != nil {
			return err
		}
		if e.Restored {
			got.origin.source = id
		}
		return p.add(actor, got, happened)
	}}
	if e.Body != nil {
		one.size = len(*e.Body)
		one.mentioned = mention.Candidates(*e.Body)
	}
	if err := q.writes.do(ctx, one); err != nil {
		return note.Access{}, err
	}
	return after.Access, nil
}

// apply applies a clean edit and returns the changed values; nil if there are none.
func (a *locked) apply(actor note.Actor, e note.Edit, now time.Time) (change.Event, error) {
	c := change.Changed{Before: a.Body, Roles: a.roles}
	if e.Body != nil && *e.Body != a.Body {
		own := edit.Edit{ActorID: string(a.Viewer), Change: edit.Between(a.Body, *e.Body)}
		if err := changeText(&a.Note, &c, own, *e.Body, guardFor(actor)); err != nil {
			return nil, err
		}
		if own.Change.Empty() { // only the kind of line breaks differs
			c.Edits = nil
		}
	}
	if e.Title != nil && *e.Title != a.Title {
		a.Title, c.Title = *e.Title, e.Title
	}
	if e.Tags != nil && !slices.Equal(*e.Tags, a.Tags) {
		a.Tags, c.Tags = *e.Tags, e.Tags
	}
	if c.Title == nil && c.Body == nil && c.Tags == nil {
		return nil, nil
	}
	a.Touch(now)
	return c, nil
}
