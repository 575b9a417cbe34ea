package change

import (
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// revocation says which credentials to revoke. The zero revocation revokes none.
type revocation struct {
	credentials []credential
	person      person.ID // who has issued them
	keep        string    // a session that continues
	by          person.ID // the actor in the audit log; empty for that of the request
}

// credential is a column of the table. It deletes rows, and returns an event for each that has one.
type credential func(tx *gorm.DB, r revocation) ([]Event, error)

func (r revocation) of(more ...credential) revocation {
	r.credentials = append(r.credentials, more...)
	return r
}

// silently revokes credentials for which the cause's own audit entry and published events stand.
func (r revocation) silently(more ...credential) revocation {
	return r.of(func(tx *gorm.DB, r revocation) ([]Event, error) {
		r.credentials = more
		_, err := r.apply(tx)
		return nil, err
	})
}

func (r revocation) apply(tx *gorm.DB) (all []Event, err error) {
	for _, revoke := range r.credentials {
		events, err := revoke(tx, r)
		if err != nil {
			return nil, err
		}
		all = append(all, events...)
	}
	return all, nil
}

// sessions take their push subscriptions along, by a foreign key.
func sessions(tx *gorm.DB, r revocation) ([]Event, error) {
	return nil, tx.Table("sessions").Where("person_id = ? and id::text <> ?", r.person, r.keep).Delete(nil).Error
}

func session(id string) credential {
	return func(tx *gorm.DB, r revocation) ([]Event, error) { return sessions(tx.Where("id = ?", id), r) }
}

// tokens are API tokens and connected apps.
func tokens(tx *gorm.DB, r revocation) ([]Event, error) {
	return RevokeTokens(tx.Where("person_id = ?", r.person), r.by)
}

func links(tx *gorm.DB, r revocation) ([]Event, error) {
	return RevokeLinks(tx.Where("person_id = ? and site = ''", r.person), r.by)
}

// sites stay without a publisher, because ending them would leave their pages as private notes.
func sites(tx *gorm.DB, r revocation) ([]Event, error) { return nil, ReleaseSites(tx, r.person) }

// invitations include the join link.
func invitations(tx *gorm.DB, r revocation) ([]Event, error) {
	return RevokeInvitations(tx.Where("created_by = ?", r.person), r.by)
}

// requestedBeyond is the invitations that people have requested themselves, and that a policy does not allow.
func requestedBeyond(p *workspacev1.Policy) credential {
	return func(tx *gorm.DB, _ revocation) ([]Event, error) {
		requested := tx.Where("code_hash = ''")
		if domains := p.GetEmailDomains(); p.GetSignUp() == workspacev1.SignUp_SIGN_UP_OPEN && len(domains) > 0 {
			requested = requested.Where("split_part(email, '@', 2) not in ?", domains)
		}
		return RevokeInvitations(requested, "")
	}
}

// passwordLink is the link for the person's own password.
func passwordLink(tx *gorm.DB, r revocation) ([]Event, error) {
	return allPasswordLinks(tx.Where("id = ?", r.person), r)
}

// allPasswordLinks are those of all people, because the owner can have made any of them.
func allPasswordLinks(tx *gorm.DB, _ revocation) ([]Event, error) {
	return nil, tx.Table("people").Where("reset_hash <> ''").Update("reset_hash", "").Error
}

// emailLink is the link that confirms a new address.
func emailLink(tx *gorm.DB, r revocation) ([]Event, error) {
	none := map[string]any{"next_email": "", "next_email_hash": "", "next_email_until": nil}
	return nil, tx.Table("people").Where("id = ? and next_email <> ''", r.person).Updates(none).Error
}

func scimToken(tx *gorm.DB, r revocation) ([]Event, error) { return RevokeSCIMToken(tx, r.by) }

// naming is all that names a note, whoever has issued it: links, tokens, apps, and the invitations of
// guests who would get nothing else.
func naming(note string) credential {
	return func(tx *gorm.DB, _ revocation) ([]Event, error) {
		links, err := RevokeLinks(tx.Where("note_id = ?", note), "")
		if err != nil {
			return nil, err
		}
		tokens, err := RevokeTokens(tx.Where("below = ?", note), "")
		if err != nil {
			return nil, err
		}
		invitations, err := RevokeInvitations(
			tx.Where("guest -> 'shares' -> 0 ->> 'note' = ? and jsonb_array_length(guest -> 'shares') = 1", note), "")
		return slices.Concat(links, tokens, invitations), err
	}
}

// Reclaim removes the password of a locked person for whose address a provider vouches, because somebody else
// may have signed up with it. Its event revokes all their credentials. The owner's address and first password
// come from the administrator, so they stay.
func Reclaim(p *person.Person, by person.ID) []Event {
	if p.Password == "" || p.Role == person.Owner {
		return nil
	}
	p.Password = ""
	return []Event{AccountReclaimed{Person: *p, By: by}}
}

// RevokeTokens deletes the API tokens that a condition selects, and returns their events.
func RevokeTokens(where *gorm.DB, by person.ID) ([]Event, error) {
	return deleteFrom(where, "api_tokens", func(r row) Event { return TokenRevoked{Token: r.ID, Person: r.PersonID, By: by} })
}

// RevokeLinks is RevokeTokens for public links.
func RevokeLinks(where *gorm.DB, by person.ID) ([]Event, error) {
	return deleteFrom(where, "links", func(r row) Event {
		return LinkRevoked{Link: r.ID, Note: r.NoteID, Site: r.Site, By: by}
	})
}

// RevokeInvitations is RevokeTokens for invitations and the join link.
func RevokeInvitations(where *gorm.DB, by person.ID) ([]Event, error) {
	return deleteFrom(where, "invitations", func(r row) Event { return InvitationRevoked{Invitation: r.ID, Email: r.Email, By: by} })
}

// RevokeSCIMToken deletes the workspace's token for SCIM, and returns an event if there was one.
func RevokeSCIMToken(tx *gorm.DB, by person.ID) ([]Event, error) {
	done := postgres.ThisWorkspace(tx).Where("scim_since is not null").
		Updates(map[string]any{"scim_hash": nil, "scim_since": nil})
	if done.RowsAffected == 0 {
		return nil, done.Error
	}
	return []Event{SCIMTokenRevoked{By: by}}, nil
}

// row has the columns that the events about deleted rows need. No table has all of them.
type row struct {
	ID, NoteID string
	Site       string
	PersonID   person.ID
	Email      person.Email
}

func deleteFrom(where *gorm.DB, table string, eventOf func(row) Event) (events []Event, err error) {
	var rows []row
	err = where.Table(table).Clauses(clause.Returning{}).Delete(&rows).Error
	for _, r := range rows {
		events = append(events, eventOf(r))
	}
	return events, err
}
