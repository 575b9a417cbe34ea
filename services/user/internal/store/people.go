package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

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
		return tx.Model(&person.Person{}).Where("active and guest_until <= ? or sealed_until <= ?", now, now).Pluck("id", &ids).Error
	})
	return ids, err
}

func (s *Store) findPerson(ctx context.Context, in tenant.ID, condition, value string) (person.Person, error) {
	var row person.Person
	err := s.in(ctx, in, func(tx *gorm.DB) error { return one(tx.Where(condition, value), &row, person.ErrNotFound) })
	return row, err
}

// List returns people in the order of their names.
func (s *Store) List(ctx context.Context, in tenant.ID, q person.Query) ([]person.Person, error) {
	var rows []person.Person
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		rows = nil
		return narrow(tx, q).Order("sort_name, id").Limit(q.Limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("list people: %w", err)
	}
	found := make([]person.Person, 0, len(rows))
	for _, r := range rows {
		found = append(found, r)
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
		tx = tx.Where("id = any(?::uuid[])", postgres.Array(q.Among))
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
		locked, was := map[person.ID]*person.Person{}, map[person.ID]person.Person{}
		for _, id := range []person.ID{min(first, second), max(first, second)} {
			p, err := person.Lock(tx, id)
			if err != nil {
				return err
			}
			locked[id], was[id] = &p, p
		}
		facts, err := change(locked[first], locked[second])
		if err != nil {
			return err
		}
		for _, id := range []person.ID{first, second} {
			if err := person.Save(tx, was[id], *locked[id]); err != nil {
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
		allowed, err := workspace.LockPolicy(tx)
		if err != nil {
			return err
		}
		limit, err := allowed.MemberLimit(tx)
		if err != nil {
			return err
		}
		changed, err = s.update(tx, in, id, func(p *person.Person) ([]person.Fact, error) { return change(p, limit) })
		return err
	})
	return changed, err
}

func (s *Store) update(tx *gorm.DB, in tenant.ID, id person.ID, change func(*person.Person) ([]person.Fact, error)) (person.Person, error) {
	have, err := person.Lock(tx, id)
	if err != nil {
		return person.Person{}, err
	}
	changed := have
	facts, err := change(&changed)
	if err != nil || changed == have {
		return changed, err
	}
	if err := person.Save(tx, have, changed); err != nil {
		return person.Person{}, err
	}
	return changed, s.conclude(tx, in, facts)
}

// Delete locks a person, calls change, and deletes the person with their sessions if change allows
// it.
func (s *Store) Delete(ctx context.Context, in tenant.ID, id person.ID, change func(*person.Person) ([]person.Fact, error)) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		have, err := person.Lock(tx, id)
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

func endSessions(tx *gorm.DB, ended person.SessionsEnded) error {
	if ended.Reason == person.WasDeactivated {
		if err := exec(tx, "end tokens", "delete from api_tokens where person_id = ?", string(ended.ID)); err != nil {
			return err
		}
		if err := exec(tx, "end links", "delete from links where person_id = ?", string(ended.ID)); err != nil {
			return err
		}
	}
	if len(ended.Sessions) > 0 {
		return exec(tx, "end sessions", "delete from sessions where person_id = ? and id in ?", string(ended.ID), ended.Sessions)
	}
	if ended.Keep != "" {
		return exec(tx, "end other sessions", "delete from sessions where person_id = ? and id <> ?", string(ended.ID), ended.Keep)
	}
	return exec(tx, "end all sessions", "delete from sessions where person_id = ?", string(ended.ID))
}
