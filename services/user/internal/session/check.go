package session

import (
	"context"

	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/person"
)

// BeginCheck is BeginAtProvider for the owner's test, which signs nobody in. Without an address, the Check says why.
func (s *Sessions) BeginCheck(ctx context.Context, by person.Actor, callback string, a identity.Attempt) (string, identity.Attempt, identity.Check, error) {
	at, err := s.checked(ctx, by)
	if err != nil {
		return "", a, identity.Check{}, err
	}
	a.Workspace, a.Test = by.Workspace, true
	address, a, err := s.Providers.Begin(ctx, at, callback, a)
	if err != nil {
		return "", a, identity.Failed(err), nil
	}
	return address, a, identity.Check{}, nil
}

// FinishCheck says what the provider has answered. again is set if the test goes on with fewer scopes, as a sign-in would.
func (s *Sessions) FinishCheck(
	ctx context.Context, by person.Actor, callback string, a identity.Attempt, got identity.Answer,
) (_ identity.Check, again *identity.Attempt, _ error) {
	at, err := s.checked(ctx, by)
	if err != nil {
		return identity.Check{}, nil, err
	}
	if err := a.Check(by.Workspace, at, got); err != nil {
		return identity.Failed(err), a.Again(at, err), nil
	}
	account, err := s.Providers.Finish(ctx, at, callback, got.Code, a)
	if err != nil {
		return identity.Failed(err), nil, nil
	}
	return at.Check(account), nil, nil
}

func (s *Sessions) checked(ctx context.Context, by person.Actor) (identity.Provider, error) {
	if err := by.Require(person.ManageSettings); err != nil {
		return identity.Provider{}, err
	}
	return s.provider(ctx, by.Workspace)
}
