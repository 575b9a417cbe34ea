package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/scim"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// SCIMToken implements scim.Store.
func (s *Store) SCIMToken(ctx context.Context, in tenant.ID) (scim.Token, error) {
	var row struct {
		Hash  []byte
		Since *time.Time
	}
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		return one(tx.Table("workspaces").Select("scim_hash as hash, scim_since as since").Where("id = ?", string(in)), &row, workspace.ErrNotFound)
	})
	return scim.Token{Hash: row.Hash, Since: orZero(row.Since)}, err
}

// SetSCIMToken implements scim.Store.
func (s *Store) SetSCIMToken(ctx context.Context, in tenant.ID, t scim.Token) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		action, changed := audit.SCIMTokenCreated, tx.Table("workspaces").Where("id = ?", string(in))
		if t.Hash == nil {
			action, changed = audit.SCIMTokenEnded, changed.Where("scim_since is not null")
		}
		if changed = changed.Updates(map[string]any{"scim_hash": t.Hash, "scim_since": unlessZero(t.Since)}); changed.Error != nil || changed.RowsAffected == 0 {
			return changed.Error
		}
		return s.audit(tx, in, audit.Entry{Action: action, ObjectKind: audit.Workspace, ObjectID: string(in)})
	})
}

// Listed implements scim.Store.
func (s *Store) Listed(ctx context.Context, in tenant.ID, q scim.Query) (some []person.Person, total int, err error) {
	var (
		rows  []person.Person
		count int64
	)
	err = s.in(ctx, in, func(tx *gorm.DB) error {
		matching := tx.Model(&person.Person{}).Where("not guest and not unlisted")
		for _, c := range q.Equal {
			matching = matching.Where(map[string]string{
				"username": "lower(coalesce(nullif(user_name, ''), email)) = lower(?)", "emails": "email = lower(?)", "displayname": "lower(name) = lower(?)",
				"externalid": "nullif(external_id, '') = ?", "id": "id::text = ?",
			}[c.Attribute], c.Value)
		}
		return matching.Count(&count).Order("id").Offset(q.Offset).Limit(q.Limit).Find(&rows).Error
	})
	if err != nil {
		return nil, 0, fmt.Errorf("list people for SCIM: %w", err)
	}
	for _, r := range rows {
		some = append(some, r)
	}
	return some, int(count), nil
}

// AddListed implements scim.Store.
func (s *Store) AddListed(ctx context.Context, p person.Person) error {
	return s.in(ctx, p.Workspace, func(tx *gorm.DB) error {
		allowed, err := workspace.LockPolicy(tx)
		if err != nil {
			return err
		}
		limit, err := allowed.MemberLimit(tx)
		if err != nil {
			return err
		}
		active := p.Active
		p.Active = true // as everybody who joins
		if err := person.Add(tx, p); err != nil {
			return err
		}
		facts := []person.Fact{p.Registered()}
		if active {
			err = limit.Check()
		} else {
			was := p
			facts = append(facts, p.Deactivate("")...)
			err = person.Save(tx, was, p)
		}
		if err != nil {
			return err
		}
		if err := exec(tx, "end invitation", "delete from invitations where email = ?", string(p.Email)); err != nil {
			return err
		}
		return s.conclude(tx, p.Workspace, facts)
	})
}
