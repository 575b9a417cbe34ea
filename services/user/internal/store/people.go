package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

type personRow struct {
	WorkspaceID    string `gorm:"primaryKey"`
	ID             string `gorm:"primaryKey"`
	Email          string
	Name           string
	SortName       string
	Role           string
	Active         bool
	PasswordHash   string
	ResetHash      []byte
	ResetUntil     time.Time
	MailMuted      bool
	Admin, Guest   bool
	GuestUntil     *time.Time
	Leaving        string
	SealedUntil    *time.Time
	NextEmail      string
	NextEmailHash  []byte
	NextEmailUntil *time.Time
	Provisioned    person.Provisioned `gorm:"embedded"`
	Version        int32
	CreatedAt      time.Time
}

// TableName implements gorm's interface.
func (personRow) TableName() string { return "people" }

func personRowOf(p person.Person) personRow {
	return personRow{
		WorkspaceID: string(p.Workspace), ID: string(p.ID), Email: string(p.Email), Name: string(p.Name), SortName: person.SortKey(p.Name),
		Role: string(p.Role), Active: p.Active, PasswordHash: string(p.Password),
		ResetHash: []byte(p.Reset.Hash), ResetUntil: p.Reset.Until, MailMuted: p.MailMuted, Version: p.Version, CreatedAt: p.CreatedAt,
		Admin: p.Admin, Guest: p.Guest, GuestUntil: unlessZero(p.GuestUntil), Leaving: string(p.Leaving), SealedUntil: unlessZero(p.SealedUntil),
		NextEmail: string(p.NextEmail.Email), NextEmailHash: []byte(p.NextEmail.Hash), NextEmailUntil: unlessZero(p.NextEmail.Until), Provisioned: p.Provisioned,
	}
}

func (r personRow) person() person.Person {
	return person.Person{
		ID: person.ID(r.ID), Workspace: tenant.ID(r.WorkspaceID), Email: person.Email(r.Email), Name: person.Name(r.Name),
		Role: person.Role(r.Role), Active: r.Active, Password: person.PasswordHash(r.PasswordHash),
		Reset: person.Reset{Hash: string(r.ResetHash), Until: r.ResetUntil}, MailMuted: r.MailMuted, Version: r.Version, CreatedAt: r.CreatedAt,
		Admin: r.Admin, Guest: r.Guest, GuestUntil: orZero(r.GuestUntil), Leaving: person.Leaving(r.Leaving), SealedUntil: orZero(r.SealedUntil),
		NextEmail: person.NextEmail{Email: person.Email(r.NextEmail), Hash: string(r.NextEmailHash), Until: orZero(r.NextEmailUntil)}, Provisioned: r.Provisioned,
	}
}

func orZero(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}

// Person returns a person of the workspace by id.
func (s *Store) Person(ctx context.Context, in tenant.ID, id person.ID) (person.Person, error) {
	return s.findPerson(ctx, in, "id = ?", string(id))
}

// PersonByEmail returns a person of the workspace by e-mail address.
func (s *Store) PersonByEmail(ctx context.Context, in tenant.ID, email person.Email) (person.Person, error) {
	return s.findPerson(ctx, in, "email = ?", string(email))
}

// Owner returns the workspace's owner.
func (s *Store) Owner(ctx context.Context, in tenant.ID) (person.Person, error) {
	return s.findPerson(ctx, in, "role = ?", string(person.Owner))
}

// Overdue implements person.Store.
func (s *Store) Overdue(ctx context.Context, in tenant.ID, now time.Time) (ids []person.ID, err error) {
	err = s.in(ctx, in, func(tx *gorm.DB) error {
		return tx.Model(&personRow{}).Where("active and guest_until <= ? or sealed_until <= ?", now, now).Pluck("id", &ids).Error
	})
	return ids, err
}

func (s *Store) findPerson(ctx context.Context, in tenant.ID, condition, value string) (person.Person, error) {
	var row personRow
	err := s.in(ctx, in, func(tx *gorm.DB) error { return one(tx.Where(condition, value), &row, person.ErrNotFound) })
	return row.person(), err
}

// List returns people in the order of their names.
func (s *Store) List(ctx context.Context, in tenant.ID, q person.Query) ([]person.Person, error) {
	var rows []personRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		rows = nil
		return narrow(tx, q).Order("sort_name, id").Limit(q.Limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("list people: %w", err)
	}
	found := make([]person.Person, 0, len(rows))
	for _, r := range rows {
		found = append(found, r.person())
	}
	return found, nil
}

func narrow(tx *gorm.DB, q person.Query) *gorm.DB {
	if q.Email != "" {
		tx = tx.Where("email = ?", string(q.Email))
	}
	if q.Text != "" {
		literal := likeLiteral(strings.ToLower(q.Text))
		tx = tx.Where("(sort_name like ? or email like ?)", "%"+literal+"%", literal+"%")
	}
	if len(q.IDs) > 0 {
		tx = tx.Where("id in ?", q.IDs)
	}
	if q.Among != nil {
		tx = tx.Where("id = any(?::uuid[])", array(q.Among))
	}
	if q.Group != "" {
		tx = tx.Where("id in (select person_id from group_members where group_id = ?)", q.Group)
	}
	if q.After.ID != "" {
		tx = tx.Where("(sort_name, id) > (?, ?)", q.After.SortKey, string(q.After.ID))
	}
	return tx
}

// likeLiteral escapes s for a LIKE pattern.
func likeLiteral(s string) string {
	return strings.NewReplacer(`\`, `\\`, `%`, `\%`, `_`, `\_`).Replace(s)
}

// Update locks a person, calls change, and saves the result.
func (s *Store) Update(
	ctx context.Context, in tenant.ID, id person.ID, change func(*person.Person) ([]person.Fact, error),
) (person.Person, error) {
	var changed person.Person
	err := s.write(ctx, in, func(tx *gorm.DB) (err error) {
		changed, err = s.update(tx, in, id, change)
		return err
	})
	return changed, err
}

// UpdateBoth locks two people in the order of their ids, calls change, and saves them.
func (s *Store) UpdateBoth(ctx context.Context, in tenant.ID, first, second person.ID, change func(first, second *person.Person) ([]person.Fact, error)) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		locked := map[person.ID]*person.Person{}
		for _, id := range []person.ID{min(first, second), max(first, second)} {
			p, err := lockPerson(tx, id)
			if err != nil {
				return err
			}
			locked[id] = &p
		}
		facts, err := change(locked[first], locked[second])
		if err != nil {
			return err
		}
		for _, id := range []person.ID{first, second} {
			if err := savePerson(tx, *locked[id]); err != nil {
				return err
			}
		}
		return s.conclude(tx, in, facts)
	})
}

// Reactivate is Update with the workspace's policy locked, because it adds a member.
func (s *Store) Reactivate(
	ctx context.Context, in tenant.ID, id person.ID, change func(*person.Person, person.MemberLimit) ([]person.Fact, error),
) (person.Person, error) {
	var changed person.Person
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		allowed, err := lockPolicy(tx, in)
		if err != nil {
			return err
		}
		limit, err := memberLimit(tx, allowed)
		if err != nil {
			return err
		}
		changed, err = s.update(tx, in, id, func(p *person.Person) ([]person.Fact, error) { return change(p, limit) })
		return err
	})
	return changed, err
}

func (s *Store) update(tx *gorm.DB, in tenant.ID, id person.ID, change func(*person.Person) ([]person.Fact, error)) (person.Person, error) {
	have, err := lockPerson(tx, id)
	if err != nil {
		return person.Person{}, err
	}
	changed := have
	facts, err := change(&changed)
	if err != nil || changed == have {
		return changed, err
	}
	if err := savePerson(tx, changed); err != nil {
		return person.Person{}, err
	}
	if facts, err = s.takeBack(tx, in, facts); err != nil {
		return person.Person{}, err
	}
	return changed, s.conclude(tx, in, facts)
}

// Delete locks a person, calls change, and deletes the person with their sessions if change allows
// it.
func (s *Store) Delete(ctx context.Context, in tenant.ID, id person.ID, change func(*person.Person) ([]person.Fact, error)) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		have, err := lockPerson(tx, id)
		if err != nil {
			return err
		}
		facts, err := change(&have)
		if err != nil {
			return err
		}
		if err := s.auditFacts(tx, in, facts); err != nil { // while the names are there
			return err
		}
		if err := exec(tx, "delete person", "delete from people where id = ?", string(id)); err != nil {
			return err
		}
		return s.appendEvents(tx, in, messages(facts)...)
	})
}

// conclude records the facts in the audit log, revokes sessions according to them, and appends
// their events.
func (s *Store) conclude(tx *gorm.DB, in tenant.ID, facts []person.Fact) error {
	if err := s.auditFacts(tx, in, facts); err != nil {
		return err
	}
	for _, f := range facts {
		var err error
		switch f := f.(type) {
		case person.SessionsEnded:
			err = endSessions(tx, f)
		case person.BecameOwner:
			err = exec(tx, "end links for new passwords", "update people set reset_hash = '' where reset_hash <> ''")
		}
		if err != nil {
			return err
		}
	}
	return s.appendEvents(tx, in, messages(facts)...)
}

func lockPerson(tx *gorm.DB, id person.ID) (person.Person, error) {
	var row personRow
	err := one(tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where("id = ?", string(id)), &row, person.ErrNotFound)
	return row.person(), err
}

func addPerson(tx *gorm.DB, p person.Person) error {
	return personError("add person", tx.Create(new(personRowOf(p))).Error)
}

func savePerson(tx *gorm.DB, p person.Person) error {
	return personError("save person", tx.Select("*").Omit("workspace_id", "id", "created_at").Updates(new(personRowOf(p))).Error)
}

// personError returns the domain's error for a violated constraint.
func personError(what string, err error) error {
	switch {
	case err == nil:
		return nil
	case pg.IsUniqueViolation(err, "people_email"), pg.IsUniqueViolation(err, "people_user_name"):
		return person.ErrEmailTaken.WithCause(err)
	}
	return fmt.Errorf("%s: %w", what, err)
}
