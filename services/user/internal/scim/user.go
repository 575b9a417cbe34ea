package scim

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/person"
)

func (r request) user(p person.Person) object {
	name := object{"formatted": string(p.Name), "givenName": p.Provisioned.GivenName, "familyName": p.Provisioned.FamilyName}
	maps.DeleteFunc(name, func(_ string, value any) bool { return value == "" })
	return r.resource("User", string(p.ID), object{
		"userName": cmp.Or(p.Provisioned.UserName, string(p.Email)), "externalId": p.Provisioned.ExternalID, "displayName": string(p.Name), "name": name,
		"emails": []object{{"value": string(p.Email), "type": "work", "primary": true}}, "active": p.Active,
	})
}

func (s *Service) listUsers(ctx context.Context, r request) (object, error) {
	filters := map[string]string{
		"username": "lower(coalesce(nullif(user_name, ''), email)) = lower(?)", "emails": "email = lower(?)", "displayname": "lower(name) = lower(?)",
		"externalid": "nullif(external_id, '') = ?", "id": "id::text = ?",
		"manager": "?::text is null", // nobody has one, but Entra asks before it sets one
	}
	q, err := r.query(slices.Sorted(maps.Keys(filters))...)
	if err != nil {
		return nil, err
	}
	var (
		people []person.Person
		total  int64
	)
	err = s.DB.In(ctx, r.in, func(tx *gorm.DB) error {
		matching := tx.Model(&person.Person{}).Where("not guest and not unlisted")
		for _, c := range q.Equal {
			matching = matching.Where(filters[c.Attribute], c.Value)
		}
		return matching.Count(&total).Order("id").Offset(q.Offset).Limit(q.Limit).Find(&people).Error
	})
	var all []object
	for _, p := range people {
		all = append(all, r.user(p))
	}
	return list(all, int(total), q.Offset), err
}

func (s *Service) getUser(ctx context.Context, r request) (object, error) {
	p, err := s.Accounts.Get(ctx, r.in, person.ID(r.id))
	return r.user(p), cmp.Or(err, p.RequireListed())
}

func (s *Service) createUser(ctx context.Context, r request) (object, error) {
	operations, err := r.operations()
	if err != nil {
		return nil, err
	}
	spec, err := specOf(person.Person{}, true, operations)
	if err != nil {
		return nil, err
	}
	p, err := s.Accounts.Provision(ctx, r.actor(), spec)
	return r.user(p), err
}

func (s *Service) changeUser(ctx context.Context, r request) (object, error) {
	operations, err := r.operations()
	if err != nil {
		return nil, err
	}
	p, err := s.Accounts.Reprovision(ctx, r.actor(), person.ID(r.id), func(p person.Person) (account.Spec, error) {
		return specOf(p, r.Method == http.MethodPut, operations)
	})
	return r.user(p), err
}

func (s *Service) deleteUser(ctx context.Context, r request) (object, error) {
	return nil, s.Accounts.Unlist(ctx, r.actor(), person.ID(r.id))
}
