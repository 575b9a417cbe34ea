package session

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// pauseAfter is how long a person's programs work after the provider last confirmed their account.
const pauseAfter = 90 * 24 * time.Hour

// SCIM deactivates people itself, while it has a token. It cannot deactivate the owner.
const isUnconfirmed = `
select exists (select from people p join workspaces w on own(w.id)
	where own(p.workspace_id) and p.id = @person
		and not (w.scim_hash is not null and p.user_name <> '' and p.role <> 'owner')
		and (select max(i.confirmed_at) from identities i
			where own(i.workspace_id) and i.person_id = p.id and i.link_hash = '') <= @since)`

// Paused reports whether a person's API tokens, apps and webhooks are paused until they sign in with the identity
// provider again. Nobody is paused in a workspace without a provider, because nothing could resume them.
func (s *Sessions) Paused(ctx context.Context, in tenant.ID, who person.ID) (bool, error) {
	unconfirmed, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (is bool, err error) {
		err = tx.Raw(isUnconfirmed, map[string]any{"person": who, "since": s.DB.Now().Add(-pauseAfter)}).Scan(&is).Error
		return is, err
	})
	if err != nil || !unconfirmed {
		return false, err
	}
	methods, err := s.Methods(ctx, in)
	return methods.Provider != nil, err
}

// markConfirmed records that the provider has signed an account in, or renewed one of its sessions.
func (s *Sessions) markConfirmed(tx *gorm.DB, id identity.ID) error {
	return tx.Model(&account{}).Where("issuer = ? and subject = ?", id.Issuer, id.Subject).
		Update("confirmed_at", s.DB.Now()).Error
}
