package scim

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"

	"noteworks.dev/services/internal/errs"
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

// listed returns person.ErrNotFound for people whom the provider does not see.
func listed(p person.Person) error {
	if p.Guest || p.Provisioned.Unlisted {
		return person.ErrNotFound
	}
	return nil
}

func (s *Service) listUsers(ctx context.Context, r request) (object, error) {
	q, err := r.query("username", "externalid", "emails", "displayname", "id")
	if err != nil {
		return nil, err
	}
	people, total, err := s.store.Listed(ctx, r.in, q)
	var all []object
	for _, p := range people {
		all = append(all, r.user(p))
	}
	return list(all, total, q.Offset), err
}

func (s *Service) getUser(ctx context.Context, r request) (object, error) {
	p, err := s.store.Person(ctx, r.in, person.ID(r.id))
	return r.user(p), cmp.Or(err, listed(p))
}

func (s *Service) createUser(ctx context.Context, r request) (object, error) {
	operations, err := r.operations()
	if err != nil {
		return nil, err
	}
	id, err := s.cfg.NewID()
	if err != nil {
		return nil, err
	}
	p := person.Person{ID: person.ID(id), Workspace: r.in, Role: person.Member, Version: 1, CreatedAt: s.cfg.Now()}
	want, err := wishOf(p, true, operations)
	if err != nil {
		return nil, err
	}
	p.Email, p.Name, p.Provisioned, p.Active = want.email, want.name, want.Provisioned, *cmp.Or(want.active, new(true))
	if err := s.store.AddListed(ctx, p); !errors.Is(err, person.ErrEmailTaken) {
		return r.user(p), err
	}
	want.active = &p.Active
	return s.relist(ctx, r, want)
}

// relist takes back somebody whom the provider had deleted, unless it says that this is another person.
func (s *Service) relist(ctx context.Context, r request, want wish) (object, error) {
	had, err := s.store.PersonByEmail(ctx, r.in, want.email)
	if errors.Is(err, person.ErrNotFound) {
		return nil, errs.Conflict("email-taken", "Another person has this userName.")
	} else if err != nil {
		return nil, err
	}
	p, err := s.store.Reactivate(ctx, r.in, had.ID, func(p *person.Person, limit person.MemberLimit) ([]person.Fact, error) {
		switch was := p.Provisioned; {
		case p.Guest:
			return nil, errs.Conflict("email-taken", "A guest has this e-mail address. Delete them on the page People first.")
		case !was.Unlisted:
			return nil, person.ErrEmailTaken
		case was.ExternalID != "" && was.ExternalID != want.ExternalID:
			return nil, errs.Conflict("email-taken", "Somebody who has left has this e-mail address. Delete them on the page People first.")
		}
		return want.apply(p, limit)
	})
	return r.user(p), err
}

func (s *Service) changeUser(ctx context.Context, r request) (object, error) {
	operations, err := r.operations()
	if err != nil {
		return nil, err
	}
	p, err := s.store.Reactivate(ctx, r.in, person.ID(r.id), func(p *person.Person, limit person.MemberLimit) ([]person.Fact, error) {
		want, err := wishOf(*p, r.Method == http.MethodPut, operations)
		if err := cmp.Or(listed(*p), err); err != nil {
			return nil, err
		}
		if p.Leaving != person.Staying { // they have left by a decision here, and Okta says "active" with every change
			want.active = nil
		}
		return want.apply(p, limit)
	})
	return r.user(p), err
}

// deleteUser starts the leaving. Nothing happens to the person's notes until somebody chooses a successor.
func (s *Service) deleteUser(ctx context.Context, r request) (object, error) {
	_, err := s.store.Update(ctx, r.in, person.ID(r.id), func(p *person.Person) ([]person.Fact, error) {
		err := listed(*p)
		if p.Role == person.Owner {
			err = errOwner
		}
		p.Provisioned.Unlisted, p.Leaving, p.Admin = true, cmp.Or(p.Leaving, person.Started), false
		return p.Deactivate(""), err
	})
	return nil, err
}

var errOwner = errs.Conflict("owner-stays", "SCIM cannot deactivate or delete the workspace's owner, or change their address. Hand the workspace over first.")

// apply makes p what the provider wants.
func (w wish) apply(p *person.Person, limit person.MemberLimit) ([]person.Fact, error) {
	if p.Role == person.Owner && (w.email != p.Email || w.active != nil && !*w.active) {
		return nil, errOwner
	}
	p.Provisioned = w.Provisioned
	facts := append(p.Readdress(w.email), p.Rename(w.name)...)
	switch {
	case w.active == nil:
		return facts, nil
	case !*w.active:
		return append(facts, p.Deactivate("")...), nil
	}
	back, err := p.Reactivate("", limit)
	return append(facts, back...), err
}
