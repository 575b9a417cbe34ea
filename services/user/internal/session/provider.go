package session

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Link waits for a person to prove with their password that an account at a provider is theirs.
type Link struct {
	Account  identity.ID
	Person   person.ID
	CodeHash []byte
	Until    time.Time
}

// LinkError means that the address of an account has a person here who has a password. Signing in
// with it and Code links the account.
type LinkError struct{ Code onetime.Code }

var errLink = errs.Conflict("password-needed-once",
	"Your e-mail address already has an account here. Sign in with its password once, and your identity provider works from then on.")

func (*LinkError) Error() string { return errLink.Error() }

// Unwrap returns an *errs.Error.
func (*LinkError) Unwrap() error { return errLink }

// Methods returns the ways to sign in to the workspace.
func (s *Sessions) Methods(ctx context.Context, in tenant.ID) (identity.Methods, error) {
	own, err := s.store.SignInSettings(ctx, in)
	return s.cfg.Methods.With(own), err
}

// BeginAtProvider returns the provider's address for signing in to the workspace. a is zero, or follows an
// AgainError.
func (s *Sessions) BeginAtProvider(ctx context.Context, in tenant.ID, callback string, a identity.Attempt) (string, identity.Attempt, error) {
	at, err := s.provider(ctx, in)
	if err != nil {
		return "", identity.Attempt{}, err
	}
	a.Workspace = in
	return s.cfg.Providers.Begin(ctx, at, callback, a)
}

// AgainError means that the provider has refused a scope, and that Next may work.
type AgainError struct {
	error
	Next identity.Attempt
}

// FinishAtProvider signs in the person who has signed in at the provider. The first time, it
// creates them if the workspace's rules or the code of a join link allow it. It returns a LinkError if
// they have to prove first that an existing account is theirs.
func (s *Sessions) FinishAtProvider(
	ctx context.Context, in tenant.ID, from Client, callback string, a identity.Attempt, got identity.Answer, invitation onetime.Code,
) (SignedIn, error) {
	methods, err := s.Methods(ctx, in)
	if err != nil {
		return SignedIn{}, err
	}
	at, err := methods.RequireProvider()
	if err != nil {
		return SignedIn{}, err
	}
	if err := a.Check(in, at, got); err != nil {
		if next := a.Again(at, err); next != nil {
			err = &AgainError{err, *next}
		}
		return SignedIn{}, err
	}
	account, err := s.cfg.Providers.Finish(ctx, at, callback, got.Code, a)
	if err != nil {
		return SignedIn{}, err
	}
	email, err := at.Admit(account)
	if err != nil {
		return SignedIn{}, s.refuse(ctx, in, "", err)
	}
	for _, warning := range account.Warnings() {
		s.cfg.Log.WarnContext(ctx, "identity provider needs attention", slog.String("workspace_id", string(in)), slog.String("advice", warning))
	}
	applied := admission.JoinRequest{Email: email, Code: invitation, Verified: true, At: s.cfg.Now()}
	signed, err := s.enter(ctx, in, from, account, applied, methods.Password)
	if errors.Is(err, person.ErrEmailTaken) { // they joined at the same time
		signed, err = s.enter(ctx, in, from, account, applied, methods.Password)
	}
	signed.Groups = account.Groups
	return signed, err
}

// enter signs in the account's person, or the one with its verified address. Where that person
// could prove with a password who they are, they have to.
func (s *Sessions) enter(ctx context.Context, in tenant.ID, from Client, by identity.Account, applied admission.JoinRequest, passwords bool) (SignedIn, error) {
	p, err := s.store.PersonByIdentity(ctx, in, by.ID)
	linked := err == nil
	if errors.Is(err, person.ErrNotFound) {
		p, err = s.store.PersonByEmail(ctx, in, applied.Email)
	}
	switch {
	case errors.Is(err, person.ErrNotFound):
		return s.joinWith(ctx, in, from, by, applied)
	case err != nil:
		return SignedIn{}, err
	case !p.Active:
		return SignedIn{}, s.refuse(ctx, in, p.ID, identity.ErrDeactivated)
	case !linked && passwords && p.Password != "":
		return SignedIn{}, s.offerLink(ctx, p, by.ID)
	case !linked:
		if p, err = s.claim(ctx, p); err != nil {
			return SignedIn{}, err
		}
	}
	return s.beginWith(ctx, &p, from, &by, func(opened Session) error { return s.store.Open(ctx, p, opened, "") })
}

// claim ends the sessions, the password, the API tokens and the public links of a person who has
// proved only their address: somebody else may have signed up with it. The owner's address and first
// password come from the administrator, so they stay.
func (s *Sessions) claim(ctx context.Context, p person.Person) (person.Person, error) {
	if p.Password == "" || p.Role == person.Owner {
		return p, nil
	}
	return s.store.Update(ctx, p.Workspace, p.ID, func(p *person.Person) ([]person.Fact, error) {
		facts, err := p.SetPassword(p.Password, "", "")
		return append(facts, person.TakenBack{ID: p.ID}), err
	})
}

// joinWith creates a person without a password.
func (s *Sessions) joinWith(ctx context.Context, in tenant.ID, from Client, by identity.Account, applied admission.JoinRequest) (SignedIn, error) {
	id, err := s.cfg.NewID()
	if err != nil {
		return SignedIn{}, err
	}
	p := person.Person{
		ID: person.ID(id), Workspace: in, Email: applied.Email, Name: by.PersonName(applied.Email), Role: person.Member, Active: true, Version: 1, CreatedAt: applied.At,
	}
	return s.admit(ctx, p, from, &by, applied)
}

// offerLink returns a LinkError.
func (s *Sessions) offerLink(ctx context.Context, p person.Person, account identity.ID) error {
	code := onetime.New()
	l := Link{Account: account, Person: p.ID, CodeHash: code.Hash(), Until: s.cfg.Now().Add(identity.AttemptLife)}
	if err := s.store.SaveLink(ctx, p.Workspace, l); err != nil {
		return err
	}
	return &LinkError{Code: code}
}

// Link links the account that a LinkError was about, after p signed in with their password. It does
// nothing if the code is not for p, or has expired.
func (s *Sessions) Link(ctx context.Context, p person.Person, code onetime.Code) error {
	return s.store.ConfirmLink(ctx, p.Workspace, p.ID, code, s.cfg.Now())
}

// LogoutAtProvider ends the sessions that a provider's logout token is about.
func (s *Sessions) LogoutAtProvider(ctx context.Context, in tenant.ID, token string) error {
	at, err := s.provider(ctx, in)
	if err != nil {
		return err
	}
	l, err := s.cfg.Providers.Logout(ctx, at, token)
	if err != nil {
		return err
	}
	return s.store.EndAtProvider(ctx, in, l)
}

func (s *Sessions) provider(ctx context.Context, in tenant.ID) (identity.Provider, error) {
	methods, err := s.Methods(ctx, in)
	if err != nil {
		return identity.Provider{}, err
	}
	return methods.RequireProvider()
}

func (s *Sessions) requirePassword(ctx context.Context, in tenant.ID) error {
	methods, err := s.Methods(ctx, in)
	if err != nil {
		return err
	}
	return methods.RequirePassword()
}

// bind notes the account that the session began with. Without a refresh token, nobody can ask the
// provider again, so the session ends with the ID token.
func (s *Session) bind(by identity.Account, now time.Time) {
	s.Grant = by.Grant(now)
	if by.Refresh == "" && by.Expires.Before(s.ExpiresAt) {
		s.ExpiresAt = by.Expires
	}
}

// keep returns ErrEnded, and ends the session, if the workspace or the provider no longer allows
// it. With ask, it asks the provider. It finishes even if the browser has left: the provider may
// have replaced the refresh token. groups are as in SignedIn.
func (s *Sessions) keep(ctx context.Context, on Session, ask bool) (groups []string, err error) {
	ctx = context.WithoutCancel(ctx)
	methods, err := s.Methods(ctx, on.Workspace)
	if err != nil {
		return nil, err
	}
	allowed := on.Grant.Matches(methods)
	if allowed && !ask {
		return nil, nil
	}
	next, answer := identity.Secret(""), identity.ErrWithdrawn
	if allowed {
		next, groups, answer = s.cfg.Providers.Renew(ctx, *methods.Provider, on.Grant)
	}
	goesOn := true
	_, err = s.store.Change(ctx, on.Workspace, on.ID, func(have *Session) ([]person.Fact, error) {
		if goesOn = have.Grant.Record(next, answer, s.cfg.Now()); !goesOn {
			return []person.Fact{have.End(person.NotConfirmed)}, nil
		}
		return nil, nil
	})
	if answer != nil {
		s.cfg.Log.WarnContext(ctx, "session not confirmed by the identity provider", slog.String("session_id", string(on.ID)),
			slog.Bool("ended", !goesOn), slog.String("error", answer.Error()))
	}
	if err == nil && !goesOn {
		return nil, ErrEnded
	}
	return groups, err
}
