package trust

import (
	"cmp"
	"context"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxMonths is the longest time between two reviews.
const MaxMonths = 60

type verification struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	Version     int32
	VerifiedBy  note.PersonID
	VerifiedAt  time.Time
	Months      int32
	DueAt       *time.Time
	ReviewerID  note.PersonID
	Reminded    bool
}

// VerifyParams is what an editor states.
type VerifyParams struct {
	// Version is the one that they have read; 0 for the present one.
	Version int32
	// Months is 0 without an end.
	Months int32
	// DueAt, unless it is nil, is the time of the next review in place of Months from now.
	DueAt *time.Time
	// Reviewer is empty for the actor.
	Reviewer note.PersonID
}

func errToken() error {
	return errs.Forbidden("session-required", "Only a person who has signed in can verify a note, and no token.")
}

func errInvalid(field, message string, args ...any) error {
	return errs.Invalid("invalid-verification", message, args...).WithField(field)
}

// Verify verifies a note, or renews its verification.
func (s Notes) Verify(ctx context.Context, actor note.Actor, id note.ID, p VerifyParams) error {
	v, err := p.verification(actor, id, s.DB.Now())
	if err != nil {
		return err
	}
	_, err = change.Do(ctx, s.DB, actor, id, note.ToEdit, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		if actor.ByToken {
			return nil, errToken()
		}
		if n.Retirement != nil {
			return nil, errs.Conflict("note-retired", "A retired note cannot be verified.")
		}
		v.Version = cmp.Or(p.Version, n.Version)
		if v.Version < 1 || v.Version > n.Version {
			return nil, errInvalid("version", "The note has no such version.")
		}
		if err := checkReviewer(tx, id, v.ReviewerID); err != nil {
			return nil, err
		}
		if v.repeats(n.Verification) {
			return nil, nil
		}
		if err := tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&v).Error; err != nil {
			return nil, err
		}
		return change.StatusChanged{}, s.updatePlace(tx, n, columns{})
	})
	return err
}

func (p VerifyParams) verification(actor note.Actor, id note.ID, now time.Time) (verification, error) {
	v := verification{
		WorkspaceID: actor.Workspace, NoteID: id, VerifiedBy: actor.Person, VerifiedAt: now,
		Months: p.Months, DueAt: p.DueAt, ReviewerID: cmp.Or(p.Reviewer, actor.Person),
	}
	switch {
	case p.Months < 0 || p.Months > MaxMonths:
		return v, errInvalid("months", "A verification lasts up to %d months, or has no end.", MaxMonths)
	case p.DueAt != nil && p.DueAt.Sub(now).Abs() > now.AddDate(0, MaxMonths, 0).Sub(now):
		return v, errInvalid("dueAt", "A review is due within %d months.", MaxMonths)
	case p.DueAt == nil && p.Months > 0:
		v.DueAt = new(now.AddDate(0, int(p.Months), 0))
	}
	return v, nil
}

// repeats reports whether the same was stated a moment ago, as by a second click or a request that is sent again.
func (v verification) repeats(last *note.Verification) bool {
	if last == nil || v.VerifiedAt.Sub(last.At) > time.Minute {
		return false
	}
	var due time.Time
	if v.DueAt != nil {
		due = *v.DueAt
	}
	return v.Version == last.Version && v.VerifiedBy == last.By && v.ReviewerID == last.Reviewer &&
		v.Months == last.Months && due.Sub(last.DueAt).Abs() <= time.Minute
}

func checkReviewer(tx *gorm.DB, id note.ID, named note.PersonID) error {
	const query = `select * from reviewer_of($1, $2)`
	reviewer, _, err := postgres.Row(tx, postgres.Value[note.PersonID], query, id, named)
	if err == nil && reviewer != named {
		return errs.Invalid("invalid-reviewer", "The reviewer must be able to edit the note.").WithField("reviewerId")
	}
	return err
}

// Unverify removes the verification of a note.
func (s Notes) Unverify(ctx context.Context, actor note.Actor, id note.ID) error {
	_, err := change.Do(ctx, s.DB, actor, id, note.ToEdit, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		if actor.ByToken {
			return nil, errToken()
		}
		deleted := tx.Where("note_id = ?", id).Delete(&verification{})
		if deleted.Error != nil || deleted.RowsAffected == 0 {
			return nil, deleted.Error
		}
		return change.StatusChanged{}, s.updatePlace(tx, n, columns{})
	})
	return err
}
