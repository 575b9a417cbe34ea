package admission

import (
	"context"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// Anybody is the address of a join link: an invitation that any number of people can use until it
// expires. A workspace has at most one, as for every address.
const Anybody person.Email = ""

// maxLinkDays limits the life of a join link, because people pass it on.
const maxLinkDays = 30

// CreateJoinLink replaces an earlier join link. Only this call returns the code.
func (s *Invitations) CreateJoinLink(ctx context.Context, by person.Actor, days int) (Invitation, onetime.Code, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return Invitation{}, onetime.None, err
	}
	if days < 1 || days > maxLinkDays {
		return Invitation{}, onetime.None, errs.Invalid("invalid-expiry", "A join link lasts 1 to %d days.", maxLinkDays).WithField("expiresInDays")
	}
	made, code, err := s.draft(by, Anybody, time.Duration(days)*24*time.Hour)
	if err != nil {
		return Invitation{}, onetime.None, err
	}
	return made, code, s.store.Invite(ctx, made)
}

// JoinLinks returns the join link if there is one that has not expired.
func (s *Invitations) JoinLinks(ctx context.Context, by person.Actor) ([]Invitation, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return nil, err
	}
	return s.store.JoinLinks(ctx, by.Workspace, s.cfg.Now())
}
