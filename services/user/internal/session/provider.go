package session

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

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
	own, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (identity.Settings, error) { return workspace.ReadSignIn(tx, s.DB, in) })
	return s.Defaults.With(own), err
}

// BeginAtProvider returns the provider's address for signing in to the workspace. a is zero, or follows an
// AgainError.
func (s *Sessions) BeginAtProvider(ctx context.Context, in tenant.ID, callback string, a identity.Attempt) (string, identity.Attempt, error) {
	at, err := s.provider(ctx, in)
	if err != nil {
		return "", identity.Attempt{}, err
	}
	a.Workspace = in
	return s.Providers.Begin(ctx, at, callback, a)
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
	account, err := s.Providers.Finish(ctx, at, callback, got.Code, a)
	if err != nil {
		return SignedIn{}, err
	}
	email, err := at.Admit(account)
	if err != nil {
		return SignedIn{}, s.refuse(ctx, in, "", err)
	}
	for _, warning := range account.Warnings() {
		s.Log.WarnContext(ctx, "identity provider needs attention", slog.String("workspace_id", string(in)), slog.String("advice", warning))
	}
	request := admission.JoinRequest{Email: email, Code: invitation, Verified: true, At: s.DB.Now()}
	request.Colleague = !account.Public || len(at.AllowedDomains) > 0
	signed, err := s.enter(ctx, in, from, account, request, methods.Password)
	if errors.Is(err, person.ErrEmailTaken) { // they joined at the same time
		signed, err = s.enter(ctx, in, from, account, request, methods.Password)
	}
	signed.Groups = account.KnownGroups()
	return signed, err
}

// enter signs in the account's person, or the one with its verified address, or a new one without a
// password. A person who could prove with a password who they are has to.
func (s *Sessions) enter(ctx context.Context, in tenant.ID, from Client, by identity.Account, r admission.JoinRequest, passwords bool) (SignedIn, error) {
	var linked bool
	p, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (person.Person, error) {
		p, err := linkedTo(tx, by.ID)
		if linked = err == nil; errors.Is(err, person.ErrNotFound) {
			return person.ByEmail(tx, r.Email)
		}
		return p, err
	})
	switch {
	case errors.Is(err, person.ErrNotFound):
		return s.open(ctx, s.newID(), person.New(in, r.Email, by.PersonName(r.Email), r.At), from, &by, s.admit(r))
	case err != nil:
		return SignedIn{}, err
	case !p.Active:
		return SignedIn{}, s.refuse(ctx, in, p.ID, identity.ErrDeactivated)
	case !linked && passwords && p.Password != "":
		return SignedIn{}, s.offerLink(ctx, p, by.ID)
	case !linked:
		p, err = change.DoPerson(ctx, s.DB, in, p.ID, func(p *person.Person) ([]change.Event, error) { return change.Reclaim(p, p.ID), nil })
		if err != nil {
			return SignedIn{}, err
		}
	}
	return s.open(ctx, s.newID(), p, from, &by, unchanged(p.Password))
}

// offerLink returns a LinkError.
func (s *Sessions) offerLink(ctx context.Context, p person.Person, id identity.ID) error {
	code := onetime.New()
	waiting := account{
		WorkspaceID: p.Workspace, Issuer: id.Issuer, Subject: id.Subject, PersonID: p.ID, LinkHash: code.Hash(), LinkUntil: s.DB.Now().Add(identity.AttemptLife),
		ConfirmedAt: s.DB.Now(),
	}
	if err := s.DB.In(ctx, p.Workspace, waiting.save); err != nil {
		return err
	}
	return &LinkError{Code: code}
}

// Link links the account that a LinkError was about, after p signed in with their password. It does
// nothing if the code is not for p, or has expired.
func (s *Sessions) Link(ctx context.Context, p person.Person, code onetime.Code) error {
	return change.Do(ctx, s.DB, p.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		done := tx.Model(&account{}).Where("person_id = ? and link_hash = ? and link_until > ?", p.ID, code.Hash(), s.DB.Now()).Update("link_hash", []byte{})
		if done.RowsAffected == 0 {
			return nil, done.Error
		}
		return []change.Event{change.AccountLinked{Person: p.ID}}, nil
	})
}

// LogoutAtProvider ends the sessions that a provider's logout token is about. Sessions that began
// after the token continue, so repeating an old one ends nothing.
func (s *Sessions) LogoutAtProvider(ctx context.Context, in tenant.ID, token string) error {
	at, err := s.provider(ctx, in)
	if err != nil {
		return err
	}
	l, err := s.Providers.Logout(ctx, at, token)
	if err != nil {
		return err
	}
	const clockSkew = time.Minute
	return change.Do(ctx, s.DB, in, func(tx *gorm.DB) (events []change.Event, err error) {
		var ended []row
		named := &row{Subject: l.Subject, ProviderSession: l.Session} // gorm leaves out an empty one
		err = tx.Where("issuer = ? and created_at <= ?", l.Issuer, l.At.Add(clockSkew)).Where(named).Order("person_id, id").Find(&ended).Error
		for _, r := range ended {
			events = append(events, r.end(change.SignedOut)...)
		}
		return events, err
	})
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

// confirm returns ErrEnded, and ends the session, if the workspace or the provider no longer allows
// it. With ask, it asks the provider. It finishes even if the browser has left: the provider may
// have replaced the refresh token. groups are as in SignedIn.
func (s *Sessions) confirm(ctx context.Context, on Session, ask bool) (groups []string, err error) {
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
		next, groups, answer = s.Providers.Renew(ctx, *methods.Provider, on.Grant)
	}
	continues := true
	_, err = s.update(ctx, on.Workspace, on.ID, func(have *Session) ([]change.Event, error) {
		if continues = have.Grant.Record(next, answer, s.DB.Now()); !continues {
			return have.end(change.NotConfirmed), nil
		}
		return nil, nil
	})
	if answer != nil {
		s.Log.WarnContext(ctx, "session not confirmed by the identity provider", slog.String("session_id", string(on.ID)),
			slog.Bool("ended", !continues), slog.String("error", answer.Error()))
	}
	if err == nil && !continues {
		return nil, ErrEnded
	}
	if err == nil && answer == nil {
		err = s.DB.In(ctx, on.Workspace, func(tx *gorm.DB) error { return s.markConfirmed(tx, on.Grant.ID) })
	}
	return groups, err
}
