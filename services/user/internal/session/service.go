package session

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Store saves sessions. Each method saves its changes and facts in one transaction; SessionsEnded
// also deletes sessions.
type Store interface {
	// PersonByEmail returns person.ErrNotFound if the address has no account.
	PersonByEmail(ctx context.Context, in tenant.ID, email person.Email) (person.Person, error)
	Admissible(ctx context.Context, in tenant.ID, r admission.JoinRequest) error
	// Join checks a again, saves the new person and their first session, unless it is zero, and
	// deletes an invitation for the address. The checked state is locked until then. It returns
	// person.ErrEmailTaken if the address has an account.
	Join(ctx context.Context, a admission.JoinRequest, p *person.Person, s Session) error
	// Open saves a new session of p, and the new password hash if rehashed is set. It returns
	// ErrWrongCredentials if p was deactivated or changed the password meanwhile.
	Open(ctx context.Context, p person.Person, s Session, rehashed person.PasswordHash) error
	// Change locks the session, and saves its changes and facts. It returns ErrEnded if the session
	// does not exist or its person is not active.
	Change(ctx context.Context, in tenant.ID, id ID, change func(*Session) ([]person.Fact, error)) (person.Person, error)
	// Audit adds entries to the workspace's audit log.
	Audit(ctx context.Context, in tenant.ID, drafts ...audit.Entry) error
	// SignedIn returns the active person of a session that is valid at the time now; otherwise
	// ErrEnded.
	SignedIn(ctx context.Context, in tenant.ID, who person.ID, id ID, now time.Time) (person.Person, error)
	// Person and Update return person.ErrNotFound if there is no such person.
	Person(ctx context.Context, in tenant.ID, id person.ID) (person.Person, error)
	Update(ctx context.Context, in tenant.ID, id person.ID, change func(*person.Person) ([]person.Fact, error)) (person.Person, error)
	// SendReset saves a Reset for an active person, and the message about it. If there is no such
	// person, it does the same work and returns no error.
	SendReset(ctx context.Context, in tenant.ID, who person.ID, allowed person.Reset, m mail.Message) error
	// UpdateAndSend is Update, and saves a message with the change.
	UpdateAndSend(ctx context.Context, in tenant.ID, id person.ID, m mail.Message, change func(*person.Person) ([]person.Fact, error)) (person.Person, error)
	// Opened returns all stored sessions of a person, including expired ones.
	Opened(ctx context.Context, in tenant.ID, who person.ID) ([]Session, error)

	// SignInSettings returns the workspace's own settings.
	SignInSettings(ctx context.Context, in tenant.ID) (identity.Settings, error)
	// PersonByIdentity returns person.ErrNotFound if the account is linked to nobody. Join and Open
	// link the account that a session began with.
	PersonByIdentity(ctx context.Context, in tenant.ID, id identity.ID) (person.Person, error)
	// SaveLink saves l and replaces an earlier one for the same account.
	SaveLink(ctx context.Context, in tenant.ID, l Link) error
	// ConfirmLink links the account of the person's link with this code. Without one, it does
	// nothing.
	ConfirmLink(ctx context.Context, in tenant.ID, who person.ID, code onetime.Code, now time.Time) error
	// EndAtProvider ends the sessions that l is about, and saves their facts.
	EndAtProvider(ctx context.Context, in tenant.ID, l identity.Logout) error
}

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

// Config contains the clock, the generator of ids, and the lifetimes of sessions.
type Config struct {
	Lifetimes Lifetimes
	Now       func() time.Time
	NewID     func() (string, error)
	// Methods are for workspaces without settings of their own.
	Methods   identity.Methods
	Providers identity.Client
	Factors   Factors
	// Refusals limits the entries about failed sign-ins in a workspace's audit log, so that
	// strangers cannot fill the disk. Take returns 0 if there may be another one.
	Refusals interface {
		Take(ctx context.Context, key string) (wait time.Duration, err error)
	}
	Log *slog.Logger
}

// Sessions contains the use cases for signing up, in and out.
type Sessions struct {
	store  Store
	hasher person.Hasher
	signer Signer
	cfg    Config
	// signUps runs parallel sign-ups for one address one at a time, so that only the first hashes a
	// password.
	signUps keyedMutex
}

// NewSessions returns the use cases with this store, hasher and signer.
func NewSessions(store Store, hasher person.Hasher, signer Signer, cfg Config) *Sessions {
	return &Sessions{store: store, hasher: hasher, signer: signer, cfg: cfg}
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
	applied := admission.JoinRequest{Email: checked.Email, Code: code, At: s.cfg.Now()}
	if err := s.precheck(ctx, in, applied); err != nil {
		return SignedIn{}, err
	}
	return s.join(ctx, in, from, checked, applied)
}

func (s *Sessions) join(ctx context.Context, in tenant.ID, from Client, checked person.CheckedRegistration, applied admission.JoinRequest) (SignedIn, error) {
	id, err := s.cfg.NewID()
	if err != nil {
		return SignedIn{}, err
	}
	p, err := checked.Person(ctx, in, person.Member, person.ID(id), s.hasher, s.cfg.Now())
	if err != nil {
		return SignedIn{}, err
	}
	return s.admit(ctx, p, from, nil, applied)
}

// admit saves a new person, as a guest if their invitation says so, and signs them in. by is as for beginWith.
func (s *Sessions) admit(ctx context.Context, p person.Person, from Client, by *identity.Account, applied admission.JoinRequest) (SignedIn, error) {
	needed, err := s.cfg.Factors.Needed(ctx, p)
	if err != nil {
		return SignedIn{}, err
	}
	if !needed || by != nil {
		return s.beginWith(ctx, &p, from, by, func(opened Session) error { return s.store.Join(ctx, applied, &p, opened) })
	}
	if err := s.store.Join(ctx, applied, &p, Session{}); err != nil {
		return SignedIn{}, err
	}
	return s.afterPassword(ctx, p, from, factor.Proof{}, "")
}

// precheck avoids hashing a password for an application that would be refused. The store checks
// again when it saves. The address is checked last, so that people who cannot join do not learn who
// has an account.
func (s *Sessions) precheck(ctx context.Context, in tenant.ID, applied admission.JoinRequest) error {
	if err := s.store.Admissible(ctx, in, applied); err != nil {
		return err
	}
	return s.requireFree(ctx, in, applied.Email)
}

// requireFree returns person.ErrEmailTaken if the address has an account.
func (s *Sessions) requireFree(ctx context.Context, in tenant.ID, email person.Email) error {
	_, err := s.store.PersonByEmail(ctx, in, email)
	switch {
	case err == nil:
		return person.ErrEmailTaken
	case errors.Is(err, person.ErrNotFound):
		return nil
	}
	return err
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
	p, err := s.personAt(ctx, in, address)
	if err != nil {
		return SignedIn{}, err
	}
	ok, outdated, err := s.hasher.Verify(ctx, p.Password, password)
	if err != nil {
		return SignedIn{}, err
	}
	if !ok || !p.Active {
		return SignedIn{}, s.refuse(ctx, in, p.ID, ErrWrongCredentials)
	}
	var rehashed person.PasswordHash
	if outdated {
		if rehashed, err = s.hasher.Hash(ctx, password); err != nil {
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
	signed, err := s.begin(ctx, p, from, func(opened Session) error { return s.store.Open(ctx, p, opened, rehashed) })
	signed.RecoveryCodes = codes
	return signed, err
}

// PasswordWorks returns a person, and whether password is theirs. It records nothing and has no
// limit, so it is not for strangers.
func (s *Sessions) PasswordWorks(ctx context.Context, in tenant.ID, id person.ID, password string) (person.Person, bool, error) {
	p, err := s.store.Person(ctx, in, id)
	if err != nil {
		return p, false, err
	}
	ok, _, err := s.hasher.Verify(ctx, p.Password, password)
	return p, ok, err
}

// refuse records a failed sign-in, and returns why it failed. It does the same for an unknown
// address, for which who is empty.
func (s *Sessions) refuse(ctx context.Context, in tenant.ID, who person.ID, why error) error {
	if wait, err := s.cfg.Refusals.Take(ctx, string(in)); err != nil || wait > 0 {
		return cmp.Or(err, why)
	}
	err := s.store.Audit(ctx, in, audit.Entry{
		Action: audit.SessionRefused, ActorID: who, ObjectKind: audit.Session, Details: map[string]string{"reason": errs.CodeOf(why)},
	})
	return cmp.Or(err, why)
}

// personAt returns the person with this address. If there is none, it returns the zero Person,
// which no password matches.
func (s *Sessions) personAt(ctx context.Context, in tenant.ID, address string) (person.Person, error) {
	email, err := person.ParseEmail(address)
	if err != nil {
		return person.Person{}, nil //nolint:nilerr // what is no address is nobody's
	}
	p, err := s.store.PersonByEmail(ctx, in, email)
	if errors.Is(err, person.ErrNotFound) {
		return person.Person{}, nil
	}
	return p, err
}

func (s *Sessions) begin(ctx context.Context, p person.Person, from Client, save func(Session) error) (SignedIn, error) {
	return s.beginWith(ctx, &p, from, nil, save)
}

// beginWith is begin for a person who signed in with an account, or with a password if by is nil.
func (s *Sessions) beginWith(ctx context.Context, p *person.Person, from Client, by *identity.Account, save func(Session) error) (SignedIn, error) {
	id, err := s.cfg.NewID()
	if err != nil {
		return SignedIn{}, err
	}
	return s.open(ctx, ID(id), p, from, by, save)
}

// open is beginWith for a session whose id is known already.
func (s *Sessions) open(ctx context.Context, id ID, p *person.Person, from Client, by *identity.Account, save func(Session) error) (SignedIn, error) {
	if p.Expired(s.cfg.Now()) {
		return SignedIn{}, s.refuse(ctx, p.Workspace, p.ID, person.ErrGuestExpired)
	}
	opened, token, err := New(id, *p, s.cfg.Now(), s.cfg.Lifetimes)
	if err != nil {
		return SignedIn{}, err
	}
	opened.Client = from
	if by != nil {
		opened.bind(*by, s.cfg.Now())
	}
	if err := save(opened); err != nil {
		return SignedIn{}, err
	}
	return s.signed(ctx, *p, &opened, token)
}

func (s *Sessions) signed(ctx context.Context, p person.Person, on *Session, token Token) (SignedIn, error) {
	access, err := s.signer.Sign(ctx, p, on.ID)
	if err != nil {
		return SignedIn{}, err
	}
	return SignedIn{Person: p, Access: access, Refresh: token, RefreshExpires: on.ExpiresAt.Sub(s.cfg.Now())}, nil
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
	var ask bool
	p, err := s.store.Change(ctx, in, token.Session, func(have *Session) (facts []person.Fact, err error) {
		next, facts, err = have.Refresh(token, s.cfg.Now(), s.cfg.Lifetimes)
		ask = have.Grant.Ask(s.cfg.Now())
		have.Client = from
		on = *have
		return facts, err
	})
	if err != nil {
		return SignedIn{}, err
	}
	if next == (Token{}) {
		return SignedIn{}, ErrEnded.WithCause(ErrReused)
	}
	groups, err := s.keep(ctx, on, ask)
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
	_, err := s.store.Change(ctx, in, token.Session, func(have *Session) ([]person.Fact, error) {
		if !token.genuine(have.Secret) {
			return nil, ErrEnded
		}
		return []person.Fact{have.End(person.SignedOut)}, nil
	})
	if errs.CodeOf(err) == ErrEnded.Code {
		return nil
	}
	return err
}

// Actor returns the person of an access token. It asks the store, because a token can outlive its
// session.
func (s *Sessions) Actor(ctx context.Context, in tenant.ID, who person.ID, id ID) (person.Actor, error) {
	p, err := s.store.SignedIn(ctx, in, who, id, s.cfg.Now())
	if err != nil {
		return person.Actor{}, err
	}
	return person.Actor{Person: p, Session: string(id)}, nil
}
