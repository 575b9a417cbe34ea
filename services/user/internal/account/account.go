// Package account has the use cases that find and change people: their profile and address, their
// role, and how they leave. REST, SCIM and the commands all call these.
package account

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Accounts has the use cases.
type Accounts struct {
	DB     *postgres.DB
	Hasher person.Hasher
	// Collaborators asks the note service for the people with whom a guest shares a note.
	Collaborators func(ctx context.Context, in tenant.ID, guest person.ID) ([]person.ID, error)
}

// updateWithLimit is change.Update for a use case that may add an active person. The limit stays
// locked until tx ends.
func updateWithLimit(
	tx *gorm.DB, id person.ID, do func(*person.Person, person.MemberLimit) ([]change.Event, error),
) (person.Person, []change.Event, error) {
	limit, err := lockLimit(tx)
	if err != nil {
		return person.Person{}, nil, err
	}
	return change.Update(tx, id, func(p *person.Person) ([]change.Event, error) { return do(p, limit) })
}

func lockLimit(tx *gorm.DB) (person.MemberLimit, error) {
	policy, err := workspace.LockPolicy(tx)
	if err != nil {
		return person.MemberLimit{}, err
	}
	return policy.MemberLimit(tx)
}

// doBoth is change.DoPerson for two different people. It locks them in the order of their ids, and
// saves the first one first.
func (s Accounts) doBoth(ctx context.Context, in tenant.ID, first, second person.ID, do func(first, second *person.Person) ([]change.Event, error)) error {
	return change.Do(ctx, s.DB, in, func(tx *gorm.DB) (events []change.Event, err error) {
		if _, err := person.Lock(tx, min(first, second)); err != nil {
			return nil, err
		}
		_, events, err = change.Update(tx, second, func(b *person.Person) ([]change.Event, error) {
			_, events, err := change.Update(tx, first, func(a *person.Person) ([]change.Event, error) { return do(a, b) })
			return events, err
		})
		return events, err
	})
}

func owner(tx *gorm.DB) (person.Person, error) {
	return postgres.Take[person.Person](tx.Where("role = ?", person.Owner), person.ErrNotFound)
}
