package invitation

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"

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
	hash := code.Hash()
	return code != onetime.None && (bytes.Equal(i.CodeHash, hash) || bytes.Contains(i.MailedHashes, hash))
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
		Where("email in ? or (email = ? and code_hash = ?)", r.Email.Spellings(), Anybody, r.Code.Hash()).
		Find(&open).Error
	if err != nil {
		return own, err
	}
	for _, i := range open {
		switch {
		case i.Email == Anybody:
			found.JoinLink = true
		case !found.Invited:
			own, found.Invited = i, r.Verified || i.has(r.Code)
			// Anybody can request one for this address, which must not keep its owner out.
			found.Pending = len(i.CodeHash) > 0 || len(i.Shares()) > 0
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
		hash := hex.EncodeToString(code.Hash()) // behind a bracket, gorm would take bytes for a list
		open := tx.Where("expires_at > ?", s.DB.Now()).
			Where("position(decode(?, 'hex') in code_hash || coalesce(mailed_hashes, '')) > 0", hash)
		i, err := postgres.Take[Invitation](open, admission.ErrInvitationInvalid)
		if err != nil || !i.has(code) {
			return Invitation{}, cmp.Or[error](err, admission.ErrInvitationInvalid)
		}
		return i, nil
	})
}
