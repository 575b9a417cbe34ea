package invitation

import (
	"bytes"
	"cmp"
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

func (i *Invitation) has(code onetime.Code) bool {
	return code != onetime.None && (bytes.Equal(i.CodeHash, code.Hash()) || bytes.Equal(i.MailedHash, code.Hash()))
}

// holds reports whether the invitation is good under the rules. One that the person has requested ends with
// the rule that allowed it.
func (i *Invitation) holds(rules admission.Rules) bool {
	return len(i.CodeHash) > 0 || rules.Allows(i.Email)
}

// Check returns the reason to refuse a join request. It also returns the address's invitation, or the zero
// value.
func (s Invitations) Check(tx *gorm.DB, r admission.JoinRequest) (own Invitation, err error) {
	policy, err := workspace.ReadPolicy(tx)
	if err != nil {
		return own, err
	}
	var found admission.Conditions
	if found.Rules, err = workspace.ReadAdmission(tx, s.Local); err != nil {
		return own, err
	}
	if found.Members, err = policy.MemberLimit(tx); err != nil {
		return own, err
	}
	// The lock makes a revocation wait for the person who is joining, or the other way round.
	var open []Invitation
	err = postgres.ForUpdate(tx).Where("expires_at > ?", r.At).
		Where("email in ? or (email = ? and code_hash = ?)", r.Email.Spellings(), Anybody, r.Code.Hash()).Find(&open).Error
	if err != nil {
		return own, err
	}
	for _, i := range open {
		switch {
		case i.Email == Anybody:
			found.JoinLink = true
		case i.holds(found.Rules) && !found.Invited:
			own, found.Pending, found.Invited = i, true, r.Verified || i.has(r.Code)
		}
	}
	return own, found.Admit(r)
}

// Admit saves a new person if their request passes Check. It makes them a guest if their invitation
// says so.
func (s Invitations) Admit(tx *gorm.DB, p *person.Person, r admission.JoinRequest) ([]change.Event, error) {
	if _, err := workspace.LockPolicy(tx); err != nil {
		return nil, err
	}
	own, err := s.Check(tx, r)
	if err != nil {
		return nil, err
	}
	if own.Guest != nil {
		p.Guest, p.GuestUntil = true, own.Guest.Until
	}
	return Join(tx, *p, own.Shares()...)
}

// Join saves a new person. It deletes an invitation for their address, even if they did not need it.
func Join(tx *gorm.DB, p person.Person, shares ...person.PendingShare) ([]change.Event, error) {
	if err := tx.Where("email in ?", p.Email.Spellings()).Delete(&Invitation{}).Error; err != nil {
		return nil, err
	}
	return []change.Event{change.Joined{Person: p, Shares: shares}}, person.Add(tx, p)
}

// OfCode returns the invitation or the join link with this code, or admission.ErrInvitationInvalid.
func (s Invitations) OfCode(ctx context.Context, in tenant.ID, code onetime.Code) (Invitation, error) {
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (Invitation, error) {
		rules, err := workspace.ReadAdmission(tx, s.Local)
		if err != nil {
			return Invitation{}, err
		}
		open := tx.Where("? in (code_hash, mailed_hash) and expires_at > ?", code.Hash(), s.DB.Now())
		i, err := postgres.Take[Invitation](open, admission.ErrInvitationInvalid)
		if err != nil || !i.has(code) || !i.holds(rules) {
			return Invitation{}, cmp.Or[error](err, admission.ErrInvitationInvalid)
		}
		return i, nil
	})
}
