package invitation

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// Anybody is the address of a join link: an invitation that any number of people can use until it
// expires. A workspace has at most one, as for every address.
const Anybody person.Email = ""

// maxLinkDays limits the life of a join link, because people pass it on.
const maxLinkDays = 30

// CreateJoinLink replaces an earlier join link. Only this call returns the code.
func (s Invitations) CreateJoinLink(ctx context.Context, by person.Actor, days int) (Invitation, onetime.Code, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return Invitation{}, onetime.None, err
	}
	if days < 1 || days > maxLinkDays {
		return Invitation{}, onetime.None, errs.Invalid("invalid-expiry", "A join link lasts 1 to %d days.", maxLinkDays).WithField("expiresInDays")
	}
	now := s.DB.Now()
	link := Invitation{Email: Anybody, CreatedAt: now, ExpiresAt: now.Add(time.Duration(days) * 24 * time.Hour)}
	return s.issue(ctx, by, link, true, mail.Post{})
}

// JoinLinks returns the join link if there is one that has not expired.
func (s Invitations) JoinLinks(ctx context.Context, by person.Actor) ([]Invitation, error) {
	return s.open(ctx, by, func(tx *gorm.DB) *gorm.DB { return tx.Where("email = ?", Anybody) })
}
