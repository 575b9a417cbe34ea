package session

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// Opened returns the actor's sessions, the latest used first.
func (s *Sessions) Opened(ctx context.Context, by person.Actor) ([]Session, error) {
	all, err := postgres.List[Session](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB { return tx.Where("person_id = ?", by.ID) })
	if err != nil {
		return nil, err
	}
	now := s.DB.Now()
	all = slices.DeleteFunc(all, func(one Session) bool { return one.expired(now, s.Lifetimes) })
	slices.SortStableFunc(all, func(a, b Session) int { return b.UsedAt().Compare(a.UsedAt()) })
	return all, nil
}

// End ends one of the actor's sessions. It returns ErrNotFound if they have no such session.
func (s *Sessions) End(ctx context.Context, by person.Actor, id ID) error {
	_, err := s.update(ctx, by.Workspace, id, func(have *Session) ([]change.Event, error) {
		if have.Person != by.ID {
			return nil, ErrNotFound
		}
		return have.end(change.SignedOut), nil
	})
	if errs.CodeOf(err) == ErrEnded.Code {
		return ErrNotFound
	}
	return err
}

// EndOthers ends the actor's sessions, except the one of the request.
func (s *Sessions) EndOthers(ctx context.Context, by person.Actor) error {
	_, err := s.update(ctx, by.Workspace, ID(by.Session), func(*Session) ([]change.Event, error) {
		return []change.Event{change.SignedOutElsewhere{Person: by.ID, Keep: by.Session}}, nil
	})
	return err
}
