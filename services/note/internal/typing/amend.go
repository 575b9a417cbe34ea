package typing

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Amendment is an edit of the present text that nobody typed: an accepted suggestion, an assistant's work, or a
// late change that has been merged.
type Amendment struct {
	Change edit.Change
	Key    string
	// Includes has the keys of earlier edits that are part of this one. Each is recorded with an
	// empty change, so that a later request with it does nothing.
	Includes []string
	// TypedAt is when the author began a late change, by the service's clock. Zero means now.
	TypedAt time.Time
	// Credit needs only whose suggestion it is.
	Credit history.Credit
	// SuggestedBelow is the subtree to which the suggester's token was restricted, if any.
	SuggestedBelow note.ID
	// Also is what else happened in the transaction, or nil.
	Also change.Event
}

// Amend is change.Do for an edit that depends on the present text. decide sees the locked note, and returns nil if
// there is nothing to do. The edit is a version and a revision of its own.
func Amend(ctx context.Context, db *postgres.DB, actor note.Actor, id note.ID, decide func(*gorm.DB, *note.Access) (*Amendment, error)) (note.Access, error) {
	return change.Do(ctx, db, actor, id, note.ToEdit, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		a, err := decide(tx, n)
		if err != nil || a == nil {
			return nil, err
		}
		got, p := &locked{Access: *n, was: n.Usage(), origin: origin{suggester: a.Credit.SuggestedBy, below: a.SuggestedBelow}}, &plan{workspace: actor.Workspace, cause: ctx}
		if got.holders, err = access.ReadHolders(tx, id); err != nil {
			return nil, err
		}
		happened, err := got.amend(tx, actor, a)
		if err != nil {
			return nil, err
		}
		got.Touch(db.Now())
		got.typedAt = clampTypedAt(a.TypedAt, db.Now())
		if err := p.add(actor, got, happened); err != nil {
			return nil, err
		}
		a.Credit.Assistant = actor.Assistant
		p.credit(got, a.Credit)
		if a.Also != nil {
			events, notices, err := change.EventsFor(actor, &got.Access, got.holders, a.Also)
			if err != nil {
				return nil, err
			}
			if err := p.notify(notices); err != nil {
				return nil, err
			}
			p.events = append(p.events, events...)
		}
		*n = got.Access
		return nil, p.commit(tx, db) // the plan has the events
	})
}

// credit adds who had a part in the version that was just added.
func (p *plan) credit(got *locked, c history.Credit) {
	c.Version = got.Version
	p.exec(`update notes set credit = $2::text::jsonb where own(workspace_id) and id = $1`, got.ID, postgres.JSON(c))
}

// amend changes the text.
func (l *locked) amend(tx *gorm.DB, actor note.Actor, a *Amendment) (happened change.Changed, err error) {
	l.before.body = l.Body
	body, err := a.Change.Apply(l.Body)
	if err != nil {
		return happened, invalidChange(err)
	}
	author, nothing := string(actor.Person), edit.Replace(a.Change.Len(), 0, 0, "")
	for _, key := range a.Includes {
		happened.Edits = append(happened.Edits, edit.Edit{Key: key, ActorID: author, Change: nothing})
	}
	own := edit.Edit{Key: a.Key, ActorID: author, Change: a.Change, Assistant: actor.Assistant}
	if err := changeText(&l.Note, &happened, own, body, guardFor(actor)); err != nil {
		return happened, err
	}
	happened.Roles = map[note.PersonID]note.Role{}
	for _, person := range mention.Candidates(a.Change.Inserted() + frontmatter.Find(l.Body).Text) {
		if _, known := happened.Roles[person]; known {
			continue
		}
		if happened.Roles[person], err = access.ReadRole(tx, l.ID, person); err != nil {
			return happened, err
		}
	}
	return happened, nil
}
