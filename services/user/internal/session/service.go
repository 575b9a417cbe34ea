package session

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/tenant"
)

// Access is a signed access token.
type Access struct {
	Token   string
	Expires time.Duration
}

// Signer issues access tokens for a person's session.
type Signer interface {
	Sign(ctx context.Context, p person.Person, id ID) (Access, error)
}

// ErrReused is the cause of an ErrEnded after a refresh token was used again. The session was
// ended, because the token may have been copied.
var ErrReused = errors.New("a refresh token was used again after its grace period; its session has ended")

// Sessions has the use cases for signing up, in and out.
type Sessions struct {
	DB        *postgres.DB
	Hasher    person.Hasher
	Signer    Signer
	Lifetimes Lifetimes
	// Defaults are the ways to sign in to workspaces without settings of their own.
	Defaults    identity.Methods
	Providers   identity.Client
	Factors     factor.Factors
	Invitations invitation.Invitations
	// Refusals limits the entries about failed sign-ins in a workspace's audit log, so that
	// unauthenticated users cannot fill the disk.
	Refusals *ratelimit.Shared
	Log      *slog.Logger

	// signUps runs parallel sign-ups for one address one at a time, so that only the first hashes a
	// password.
	signUps keyedMutex
}

// SignedIn is the result for the browser: the person, an access token, and the refresh token with
// its remaining lifetime.
type SignedIn struct {
	Person         person.Person
	Access         Access
	Refresh        Token
	RefreshExpires time.Duration
	// Groups are the person's groups at the identity provider; nil unless it has just named them.
	Groups []string
	// RecoveryCodes are set if the person has just added their first second factor.
	RecoveryCodes []string
}

// SignUp creates a member and signs them in, if the workspace's rules or the invitation's code
// allow it. Where a second factor is required, it creates the member and returns a factor.NeededError
// for SignIn.
func (s *Sessions) SignUp(ctx context.Context, in tenant.ID, from Client, r person.Registration, code onetime.Code) (SignedIn, error) {
	checked, err := r.Check()
	if err != nil {
		return SignedIn{}, err
	}
	unlock, err := s.signUps.lock(ctx, string(in)+" "+string(checked.Email))
	if err != nil {
		return SignedIn{}, err
	}
	defer unlock()
	if err := s.requirePassword(ctx, in); err != nil {
		return SignedIn{}, err
	}
	request := admission.JoinRequest{Email: checked.Email, Code: code, At: s.DB.Now()}
	if err := s.precheck(ctx, in, request); err != nil {
		return SignedIn{}, err
	}
	p, err := checked.Person(ctx, in, person.Member, s.Hasher, s.DB.Now())
	if err != nil {
		return SignedIn{}, err
	}
	needed, err := s.Factors.Needed(ctx, p)
	if err != nil {
		return SignedIn{}, err
	}
	if !needed {
		return s.open(ctx, s.newID(), p, from, nil, s.admit(request))
	}
	admit := func(tx *gorm.DB) ([]change.Event, error) { return s.Invitations.Admit(tx, &p, request) }
	if err := change.Do(ctx, s.DB, in, admit); err != nil {
		return SignedIn{}, err
	}
	return s.afterPassword(ctx, p, from, factor.Proof{}, p.Password)
}

// precheck avoids hashing a password for a request that Invitations.Admit would refuse. The address is
// checked last, so that people who cannot join do not learn who has an account.
func (s *Sessions) precheck(ctx context.Context, in tenant.ID, r admission.JoinRequest) error {
	return s.DB.In(ctx, in, func(tx *gorm.DB) error {
		if _, err := s.Invitations.Check(tx, r); err != nil {
			return err
		}
		if _, err := person.ByEmail(tx, r.Email); !errors.Is(err, person.ErrNotFound) {
			return cmp.Or[error](err, person.ErrEmailTaken)
		}
		return nil
	})
}

// SignIn returns ErrWrongCredentials for an unknown address, a wrong password and a deactivated
// person, after the same work. Only after the right password does it look at the second factor.
func (s *Sessions) SignIn(ctx context.Context, in tenant.ID, from Client, address, password string, proof factor.Proof) (SignedIn, error) {
	if err := proof.Check(); err != nil {
		return SignedIn{}, err
	}
	if err := s.requirePassword(ctx, in); err != nil {
		return SignedIn{}, err
	}
	email, _ := person.ParseEmail(address) // what is no address is nobody's
	p, err := s.find(ctx, in, "email in ?", email.Spellings())
	if err != nil {
		return SignedIn{}, err
	}
	ok, outdated, err := s.Hasher.Verify(ctx, p.Password, password)
	if err != nil {
		return SignedIn{}, err
	}
	if !ok || !p.Active {
		return SignedIn{}, s.refuse(ctx, in, p.ID, ErrWrongCredentials)
	}
	rehashed := p.Password
	if outdated {
		if rehashed, err = s.Hasher.Hash(ctx, password); err != nil {
			return SignedIn{}, err
		}
	}
	return s.afterPassword(ctx, p, from, proof, rehashed)
}

// afterPassword opens a session for p, whose password is right, if they pass the second step.
func (s *Sessions) afterPassword(ctx context.Context, p person.Person, from Client, proof factor.Proof, rehashed person.PasswordHash) (SignedIn, error) {
	codes, err := s.secondStep(ctx, p, from, proof)
	if err != nil {
		return SignedIn{}, err
	}
	signed, err := s.open(ctx, s.newID(), p, from, nil, unchanged(rehashed))
	signed.RecoveryCodes = codes
	return signed, err
}

// PasswordWorks returns a person, and whether password is theirs. It records nothing and has no
// limit, so it is only for the operator.
func (s *Sessions) PasswordWorks(ctx context.Context, in tenant.ID, id person.ID, password string) (person.Person, bool, error) {
	p, err := s.find(ctx, in, "id = ?", id)
	if err != nil {
		return p, false, err
	}
	ok, _, err := s.Hasher.Verify(ctx, p.Password, password)
	return p, ok, err
}

// refuse records a failed sign-in, and returns why it failed. It does the same for an unknown
// address, for which who is empty.
func (s *Sessions) refuse(ctx context.Context, in tenant.ID, who person.ID, why error) error {
	if wait, err := s.Refusals.Take(ctx, string(in)); err != nil || wait > 0 {
		return cmp.Or(err, why)
	}
	return cmp.Or(change.Record(ctx, s.DB, in, change.SignInRefused{Person: who, Reason: why}), why)
}

// precondition runs in the transaction that saves a new session of p, and may change p.
type precondition func(tx *gorm.DB, p *person.Person) ([]change.Event, error)

// admit is the precondition for a new person, who joins by this request.
func (s *Sessions) admit(r admission.JoinRequest) precondition {
	return func(tx *gorm.DB, p *person.Person) ([]change.Event, error) { return s.Invitations.Admit(tx, p, r) }
}

// unchanged is the precondition that the person was not deactivated, and has no other password, since
// they proved who they are. It saves hash, which may be a stronger one of the same password.
func unchanged(hash person.PasswordHash) precondition {
	return func(tx *gorm.DB, p *person.Person) ([]change.Event, error) {
		_, _, err := change.Update(tx, p.ID, func(now *person.Person) ([]change.Event, error) {
			if !now.Active || now.Password != p.Password {
				return nil, ErrWrongCredentials
			}
			now.Password = hash
			return nil, nil
		})
		if errors.Is(err, person.ErrNotFound) {
			err = ErrWrongCredentials
		}
		return nil, err
	}
}

// open signs p in. by is their account at the identity provider, or nil after a password.
func (s *Sessions) open(ctx context.Context, id ID, p person.Person, from Client, by *identity.Account, first precondition) (SignedIn, error) {
	now := s.DB.Now()
	if p.Expired(now) {
		return SignedIn{}, s.refuse(ctx, p.Workspace, p.ID, person.ErrGuestExpired)
	}
	on, token := New(id, p, now, s.Lifetimes)
	if on.Client = from; by != nil {
		on.bind(*by, now)
	}
	err := change.Do(ctx, s.DB, p.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		events, err := first(tx, &p)
		if err != nil {
			return nil, err
		}
		started, err := s.add(tx, on)
		return append(events, started...), err
	})
	if err != nil {
		return SignedIn{}, err
	}
	return s.signed(ctx, p, &on, token)
}

func (s *Sessions) signed(ctx context.Context, p person.Person, on *Session, token Token) (SignedIn, error) {
	access, err := s.Signer.Sign(ctx, p, on.ID)
	if err != nil {
		return SignedIn{}, err
	}
	return SignedIn{Person: p, Access: access, Refresh: token, RefreshExpires: on.ExpiresAt.Sub(s.DB.Now())}, nil
}

// Refresh replaces a refresh token and returns a new access token. It returns ErrEnded if the token
// is not valid.
func (s *Sessions) Refresh(ctx context.Context, in tenant.ID, from Client, cookie string) (SignedIn, error) {
	token, ok := ParseToken(cookie)
	if !ok {
		return SignedIn{}, ErrEnded
	}
	var on Session
	var next Token
	var ask, replaced bool
	p, err := s.update(ctx, in, token.Session, func(have *Session) (events []change.Event, err error) {
		replaced = token.Generation == have.Generation
		next, events, err = have.Refresh(token, s.DB.Now(), s.Lifetimes)
		ask = have.Grant.Ask(s.DB.Now())
		have.Client = from
		on = *have
		return events, err
	})
	if pg.IsFrozen(err) && next != (Token{}) {
		// Reading goes on while the workspace moves. The token is not replaced, and the provider is not asked,
		// because the other stack would not learn of either.
		if replaced {
			next = token
		}
		return s.signed(ctx, p, &on, next)
	}
	if err != nil {
		return SignedIn{}, err
	}
	if next == (Token{}) {
		return SignedIn{}, ErrEnded.WithCause(ErrReused)
	}
	groups, err := s.confirm(ctx, on, ask)
	if err != nil {
		return SignedIn{}, err
	}
	signed, err := s.signed(ctx, p, &on, next)
	signed.Groups = groups
	return signed, err
}

// SignOut ends the session of a refresh token. An invalid token is no error.
func (s *Sessions) SignOut(ctx context.Context, in tenant.ID, cookie string) error {
	token, ok := ParseToken(cookie)
	if !ok {
		return nil
	}
	_, err := s.update(ctx, in, token.Session, func(have *Session) ([]change.Event, error) {
		if !token.genuine(have.Secret) {
			return nil, ErrEnded
		}
		return have.end(change.SignedOut), nil
	})
	if errs.CodeOf(err) == ErrEnded.Code {
		return nil
	}
	return err
}

// Actor returns the active person of an access token, or ErrEnded. It asks the database, because an
// access token can outlive its session or API token.
func (s *Sessions) Actor(ctx context.Context, of auth.Actor) (person.Actor, error) {
	p, err := postgres.Get(ctx, s.DB, tenant.ID(of.WorkspaceID), func(tx *gorm.DB) (person.Person, error) {
		valid := func(table string) *gorm.DB {
			return tx.Table(table).Select("1").Where("id = ? and person_id = people.id and expires_at > ?", of.SessionID, s.DB.Now())
		}
		return postgres.Take[person.Person](tx.Where("id = ? and active and (exists (?) or exists (?))", of.PersonID, valid("sessions"), valid("api_tokens")), ErrEnded)
	})
	return person.Actor{Person: p, Session: of.SessionID, Credential: person.Credential(of.Scope)}, err
}
