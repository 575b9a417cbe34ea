package person

import (
	"maps"
	"reflect"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/postgres"
)

// TableName implements gorm's interface.
func (Person) TableName() string { return "people" }

// ByID returns a person, also a deactivated one, or ErrNotFound.
func ByID(tx *gorm.DB, id ID) (Person, error) {
	return postgres.Take[Person](tx.Where("id = ?", id), ErrNotFound)
}

// ByEmail is ByID for an address.
func ByEmail(tx *gorm.DB, email Email) (Person, error) {
	return postgres.Take[Person](tx.Where("email in ?", email.Spellings()), ErrNotFound)
}

// Lock is ByID, and locks the person until tx ends.
func Lock(tx *gorm.DB, id ID) (Person, error) { return ByID(postgres.ForUpdate(tx), id) }

// LockActor locks the actor and returns them as they are now. It returns ErrSessionEnded if their
// session or API token was revoked after the request began. Call it before issuing a credential:
// then a request that overlaps a revocation leaves nothing behind.
func LockActor(tx *gorm.DB, by Actor) (_ Actor, err error) {
	if by.Person, err = Lock(tx, by.ID); err != nil {
		return by, err
	}
	var alive bool
	session := tx.Table("sessions").Where("id = ?", by.Session)
	token := tx.Table("api_tokens").Where("id = ?", by.Session)
	err = tx.Raw("select exists (?) or exists (?)", session, token).Scan(&alive).Error
	if err == nil && (!by.Active || !alive) {
		err = ErrSessionEnded
	}
	return by, err
}

// Add saves a new person. It returns ErrEmailTaken if another one has the address or the user name.
func Add(tx *gorm.DB, p Person) error {
	row := p.columns()
	row["workspace_id"], row["id"], row["created_at"] = p.Workspace, p.ID, p.CreatedAt
	return taken(tx.Table("people").Create(row).Error)
}

// Save writes the columns in which a locked person differs from what they were. Its errors are
// those of Add.
func Save(tx *gorm.DB, was, p Person) error {
	before, changed := was.columns(), p.columns()
	maps.DeleteFunc(changed, func(name string, value any) bool { return reflect.DeepEqual(value, before[name]) })
	if len(changed) == 0 {
		return nil
	}
	return taken(tx.Table("people").Where("id = ?", p.ID).Updates(changed).Error)
}

func (p Person) columns() map[string]any {
	return map[string]any{
		"email": p.Email, "name": p.Name, "sort_name": SortKey(p.Name), "password_hash": p.Password, "mail_muted": p.MailMuted, "version": p.Version,
		"role": p.Role, "admin": p.Admin, "guest": p.Guest, "guest_until": postgres.NullTime(p.GuestUntil),
		"active": p.Active, "deactivated_here": p.DeactivatedHere, "leaving": p.Leaving, "sealed_until": postgres.NullTime(p.SealedUntil),
		"reset_hash": []byte(p.Reset.Hash), "reset_until": p.Reset.Until,
		"next_email": p.NextEmail.Email, "next_email_hash": []byte(p.NextEmail.Hash), "next_email_until": postgres.NullTime(p.NextEmail.Until),
		"user_name": p.Provisioned.UserName, "external_id": p.Provisioned.ExternalID, "unlisted": p.Provisioned.Unlisted,
		"given_name": p.Provisioned.GivenName, "family_name": p.Provisioned.FamilyName, "has_emails": p.Provisioned.HasEmails,
		"language": p.Language,
	}
}

func taken(err error) error {
	if pg.IsUniqueViolation(err, "people_email") || pg.IsUniqueViolation(err, "people_user_name") {
		return ErrEmailTaken.WithCause(err)
	}
	return err
}
