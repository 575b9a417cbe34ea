package invitation

import (
	"cmp"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/workspace"
)

// Check returns the reason to refuse a join request under a policy. For a guest's invitation, it also
// returns the Guest.
func Check(tx *gorm.DB, policy workspace.Policy, r admission.JoinRequest) (guest *Guest, err error) {
	found := admission.Conditions{Rules: policy.Admission}
	if found.Members, err = policy.MemberLimit(tx); err != nil {
		return nil, err
	}
	var open []Invitation
	if r.Code != onetime.None || r.Verified {
		// The lock makes a revocation wait for the person who is joining, or the other way round.
		err := postgres.ForUpdate(tx).Where("email in (?, ?) and expires_at > ?", r.Email, Anybody, r.At).
			Where("code_hash = ? or (? and email = ?)", r.Code.Hash(), r.Verified, r.Email).Find(&open).Error
		if err != nil {
			return nil, err
		}
	}
	for _, i := range open {
		found.Invited, guest = true, cmp.Or(i.Guest, guest)
	}
	return guest, found.Admit(r)
}

// Admit saves a new person if their request passes Check. It makes them a guest if their invitation
// says so.
func Admit(tx *gorm.DB, p *person.Person, r admission.JoinRequest) ([]change.Event, error) {
	policy, err := workspace.LockPolicy(tx)
	if err != nil {
		return nil, err
	}
	guest, err := Check(tx, policy, r)
	if err != nil {
		return nil, err
	}
	if guest == nil {
		return Join(tx, *p)
	}
	p.Guest, p.GuestUntil = true, guest.Until
	return Join(tx, *p, guest.Shares...)
}

// Join saves a new person. It deletes an invitation for their address, even if they did not need it.
func Join(tx *gorm.DB, p person.Person, shares ...person.PendingShare) ([]change.Event, error) {
	if err := tx.Where("email = ?", p.Email).Delete(&Invitation{}).Error; err != nil {
		return nil, err
	}
	return []change.Event{change.Joined{Person: p, Shares: shares}}, person.Add(tx, p)
}
