package account

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// Query selects people of a workspace; the zero Query selects all.
type Query struct {
	// Email is a complete address.
	Email person.Email
	// Text is a part of the name, or the beginning of the address.
	Text string
	// IDs selects some people, and Group the members of a group.
	IDs   []string
	Group string
	After person.Position
	Limit int
}

// Page is a part of a list. Next is the position to continue from; nil at the end.
type Page struct {
	People []person.Person
	Next   *person.Position
}

// Find returns the active person with this address; person.ErrNotFound if there is none.
func (s Accounts) Find(ctx context.Context, in tenant.ID, address string) (person.Person, error) {
	email, err := person.ParseEmail(address)
	if err != nil {
		return person.Person{}, err
	}
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (person.Person, error) { return person.ByEmail(tx.Where("active"), email) })
}

// Get returns a person by id, also if they are deactivated.
func (s Accounts) Get(ctx context.Context, in tenant.ID, id person.ID) (person.Person, error) {
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (person.Person, error) { return person.ByID(tx, id) })
}

// List returns a page of people, sorted by name. A guest sees only themselves and their collaborators.
func (s Accounts) List(ctx context.Context, by person.Actor, q Query) (Page, error) {
	var visible []person.ID
	if !by.Can(person.SeeEverybody) {
		others, err := s.Collaborators(ctx, by.Workspace, by.ID)
		if err != nil {
			return Page{}, err
		}
		visible = append(others, by.ID)
	}
	found, err := postgres.List[person.Person](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		if visible != nil {
			tx = tx.Where("id = any(?::uuid[])", postgres.Array(visible))
		}
		return q.matching(tx).Order("sort_name, id").Limit(q.Limit + 1)
	})
	if err != nil || len(found) <= q.Limit {
		return Page{People: found}, err
	}
	last := found[q.Limit-1]
	return Page{People: found[:q.Limit], Next: &person.Position{SortKey: person.SortKey(last.Name), ID: last.ID}}, nil
}

func (q Query) matching(tx *gorm.DB) *gorm.DB {
	if q.Email != "" {
		tx = tx.Where("email in ?", q.Email.Spellings())
	}
	if q.Text != "" {
		literal := strings.NewReplacer(`\`, `\\`, `%`, `\%`, `_`, `\_`).Replace(strings.ToLower(q.Text))
		hasText := pg.WithoutAccents("sort_name") + " like " + pg.WithoutAccents("?::text")
		tx = tx.Where("("+hasText+" or email like ?)", "%"+literal+"%", literal+"%")
	}
	if len(q.IDs) > 0 {
		tx = tx.Where("id in ?", q.IDs)
	}
	if q.Group != "" {
		tx = tx.Where("id in (select person_id from group_members where own(workspace_id) and group_id = ?)", q.Group)
	}
	if q.After.ID != "" {
		tx = tx.Where("(sort_name, id) > (?, ?)", q.After.SortKey, q.After.ID)
	}
	return tx
}
