package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

type identityRow struct {
	WorkspaceID string
	Issuer      string
	Subject     string
	PersonID    string
	LinkHash    []byte
	LinkUntil   time.Time
}

// grantRow contains the columns of a session that began at an identity provider.
type grantRow struct {
	Issuer          string
	Subject         string
	ProviderSession string
	ProviderToken   []byte // encrypted; empty without a refresh token
	AskedAt         time.Time
	SilentSince     *time.Time
}

func (s *Store) grantRowOf(of session.Session) (grantRow, error) {
	g := of.Grant
	row := grantRow{
		Issuer: g.ID.Issuer, Subject: g.ID.Subject, ProviderSession: g.Session, ProviderToken: []byte{}, AskedAt: g.AskedAt, SilentSince: unlessZero(g.SilentSince),
	}
	var err error
	if g.Refresh != "" {
		row.ProviderToken, err = s.secrets.SealText(string(of.ID), string(g.Refresh))
	}
	return row, err
}

// grant returns the session's Grant. Without its refresh token, which was encrypted with a secret
// that is gone, the session cannot go on.
func (s *Store) grant(r sessionRow) (identity.Grant, error) {
	g := identity.Grant{ID: identity.ID{Issuer: r.Grant.Issuer, Subject: r.Grant.Subject}, Session: r.Grant.ProviderSession, AskedAt: r.Grant.AskedAt}
	if r.Grant.SilentSince != nil {
		g.SilentSince = *r.Grant.SilentSince
	}
	if len(r.Grant.ProviderToken) == 0 {
		return g, nil
	}
	token, _, err := s.secrets.OpenText(r.ID, r.Grant.ProviderToken)
	if err != nil {
		return g, session.ErrEnded.WithCause(err)
	}
	g.Refresh = identity.Secret(token)
	return g, nil
}

// PersonByIdentity returns the person to whom an account is linked.
func (s *Store) PersonByIdentity(ctx context.Context, in tenant.ID, id identity.ID) (person.Person, error) {
	var row person.Person
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		linked := tx.Where(`id = (select person_id from identities i where i.workspace_id = people.workspace_id
			and issuer = ? and subject = ? and link_hash = '')`, id.Issuer, id.Subject)
		return one(linked, &row, person.ErrNotFound)
	})
	return row, err
}

// SaveLink saves an account that waits for its person's password.
func (s *Store) SaveLink(ctx context.Context, in tenant.ID, l session.Link) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		_, err := saveIdentity(tx, identityRow{
			WorkspaceID: string(in), Issuer: l.Account.Issuer, Subject: l.Account.Subject, PersonID: string(l.Person), LinkHash: l.CodeHash, LinkUntil: l.Until,
		})
		return err
	})
}

// ConfirmLink links the account that waits for this code.
func (s *Store) ConfirmLink(ctx context.Context, in tenant.ID, who person.ID, code onetime.Code, now time.Time) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		done := tx.Exec("update identities set link_hash = '' where person_id = ? and link_hash = ? and link_until > ?", string(who), code.Hash(), now)
		switch {
		case done.Error != nil:
			return fmt.Errorf("link account: %w", done.Error)
		case done.RowsAffected == 0:
			return nil
		}
		return s.audit(tx, in, accountDraft(who))
	})
}

// saveIdentity reports whether the account was not linked to this person before.
func saveIdentity(tx *gorm.DB, r identityRow) (linked bool, err error) {
	if r.LinkHash == nil {
		r.LinkHash = []byte{}
	}
	err = tx.Raw(`with had as (select from identities where issuer = ? and subject = ? and person_id = ? and link_hash = '')
		insert into identities (workspace_id, issuer, subject, person_id, link_hash, link_until) values (?, ?, ?, ?, ?, ?)
		on conflict (workspace_id, issuer, subject) do update set person_id = excluded.person_id, link_hash = excluded.link_hash, link_until = excluded.link_until
		returning not exists (select from had)`,
		r.Issuer, r.Subject, r.PersonID, r.WorkspaceID, r.Issuer, r.Subject, r.PersonID, r.LinkHash, r.LinkUntil).Scan(&linked).Error
	if err != nil {
		return false, fmt.Errorf("save identity: %w", err)
	}
	return linked, nil
}

// EndAtProvider ends the sessions that began at a provider and have ended there. Sessions that
// began after the provider's message go on, so repeating an old one ends nothing.
func (s *Store) EndAtProvider(ctx context.Context, in tenant.ID, l identity.Logout) error {
	const clocksDiffer = time.Minute
	return s.write(ctx, in, func(tx *gorm.DB) error {
		ended := tx.Model(&sessionRow{}).Select("person_id", "id").Where("issuer = ? and created_at <= ?", l.Issuer, l.At.Add(clocksDiffer))
		if l.Subject != "" {
			ended = ended.Where("subject = ?", l.Subject)
		}
		if l.Session != "" {
			ended = ended.Where("provider_session = ?", l.Session)
		}
		var rows []struct{ PersonID, ID string }
		if err := ended.Order("person_id, id").Find(&rows).Error; err != nil {
			return fmt.Errorf("find sessions of a provider: %w", err)
		}
		facts := make([]person.Fact, 0, len(rows))
		for _, r := range rows {
			facts = append(facts, person.SessionsEnded{ID: person.ID(r.PersonID), Sessions: []string{r.ID}, Reason: person.SignedOut})
		}
		return s.conclude(tx, in, facts)
	})
}
