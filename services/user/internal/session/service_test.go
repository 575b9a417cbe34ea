package session_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

// work counts hashes and verifications. The hash of a password is the password itself.
type work struct {
	mu             sync.Mutex
	hashed, verify int
	outdated       bool
}

func (w *work) Hash(_ context.Context, password string) (person.PasswordHash, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.hashed++
	return person.PasswordHash(password), nil
}

func (w *work) Verify(_ context.Context, hash person.PasswordHash, password string) (ok, outdated bool, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.verify++
	return hash != "" && string([]byte(hash)) == password, w.outdated, nil
}

// memory is a store of people by address that accepts any session.
type memory struct {
	session.Store

	mu       sync.Mutex
	people   map[person.Email]person.Person
	away     error
	rehashed person.PasswordHash
	audited  []audit.Entry
}

func (m *memory) PersonByEmail(_ context.Context, _ tenant.ID, email person.Email) (person.Person, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.away != nil {
		return person.Person{}, m.away
	}
	p, ok := m.people[email]
	if !ok {
		return person.Person{}, person.ErrNotFound
	}
	return p, nil
}

func (m *memory) Admissible(context.Context, tenant.ID, admission.JoinRequest) error { return m.away }

func (m *memory) SignInSettings(context.Context, tenant.ID) (identity.Settings, error) {
	return identity.Settings{}, m.away
}

func (m *memory) Join(_ context.Context, _ admission.JoinRequest, p *person.Person, _ session.Session) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.people[p.Email] = *p
	return nil
}

func (m *memory) Open(_ context.Context, _ person.Person, _ session.Session, rehashed person.PasswordHash) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.rehashed = rehashed
	return nil
}

type signer struct{}

func (signer) Sign(context.Context, person.Person, session.ID) (session.Access, error) {
	return session.Access{Token: "token", Expires: time.Minute}, nil
}

func sessions(m *memory, w *work) *session.Sessions {
	return session.NewSessions(m, w, signer{}, session.Config{
		Factors:   noFactors{},
		Lifetimes: lifetimes(), Now: time.Now, NewID: func() (string, error) { return id, nil },
		Methods: identity.Methods{Password: true}, Refusals: refusals{ratelimit.New(1, 10, time.Now)},
	})
}

func (m *memory) Audit(_ context.Context, _ tenant.ID, drafts ...audit.Entry) error {
	m.audited = append(m.audited, drafts...)
	return m.away
}

func people() *memory {
	return &memory{people: map[person.Email]person.Person{
		"ann@example.org": {ID: "ann", Active: true, Password: "right"},
		"gus@example.org": {ID: "gus", Active: false, Password: "right"},
	}}
}

func TestEveryFailedSignInTakesTheSameWork(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ address, password string }{
		"wrong password":  {"ann@example.org", "wrong"},
		"nobody":          {"nobody@example.org", "right"},
		"no address":      {"nobody", "right"},
		"deactivated":     {"gus@example.org", "right"},
		"nothing":         {"", ""},
		"nobody, nothing": {"nobody@example.org", ""},
	} {
		m, w := people(), &work{}
		_, err := sessions(m, w).SignIn(t.Context(), "w", session.Client{}, c.address, c.password, factor.Proof{})
		if !errors.Is(err, session.ErrWrongCredentials) || w.verify != 1 || w.hashed != 0 || len(m.audited) != 1 {
			t.Errorf("%s: %v after %d verifications, %d hashes and %d entries in the audit log; want one, none and one", name, err, w.verify, w.hashed, len(m.audited))
		}
	}
}

func TestStrangersCannotFillTheAuditLog(t *testing.T) {
	t.Parallel()
	m := people()
	all := sessions(m, &work{})
	for range 25 {
		if _, err := all.SignIn(t.Context(), "w", session.Client{}, "ann@example.org", "wrong", factor.Proof{}); !errors.Is(err, session.ErrWrongCredentials) {
			t.Fatal(err)
		}
	}
	if len(m.audited) != 10 {
		t.Errorf("%d entries, want the 10 that are allowed at once", len(m.audited))
	}
}

func TestASignInReplacesAnOutdatedHash(t *testing.T) {
	t.Parallel()
	m, w := people(), &work{outdated: true}
	if _, err := sessions(m, w).SignIn(t.Context(), "w", session.Client{}, "ann@example.org", "right", factor.Proof{}); err != nil {
		t.Fatal(err)
	}
	if m.rehashed == "" || w.hashed != 1 {
		t.Errorf("rehashed %v with %d hashes", m.rehashed != "", w.hashed)
	}
}

func TestAFailureOfTheStoreIsNotAWrongPassword(t *testing.T) {
	t.Parallel()
	m := people()
	m.away = errs.Unavailable("away", "")
	s := sessions(m, &work{})
	if _, err := s.SignIn(t.Context(), "w", session.Client{}, "ann@example.org", "right", factor.Proof{}); errs.CodeOf(err) != "away" {
		t.Errorf("signing in: %v", err)
	}
	if _, err := s.SignUp(t.Context(), "w", session.Client{}, person.Registration{Email: "bob@example.org", Name: "Bob", Password: "the owl of minerva"}, onetime.None); errs.CodeOf(err) != "away" {
		t.Errorf("signing up: %v", err)
	}
}

func TestManySignUpsOfOneAddressHashOnce(t *testing.T) {
	t.Parallel()
	m, w := people(), &work{}
	s := sessions(m, w)
	var all sync.WaitGroup
	var mu sync.Mutex
	won := 0
	for range 200 {
		all.Go(func() {
			_, err := s.SignUp(t.Context(), "w", session.Client{}, person.Registration{Email: "bob@example.org", Name: "Bob", Password: "the owl of minerva"}, onetime.None)
			mu.Lock()
			defer mu.Unlock()
			if err == nil {
				won++
			} else if !errors.Is(err, person.ErrEmailTaken) {
				t.Errorf("sign-up: %v", err)
			}
		})
	}
	all.Wait()
	if won != 1 || w.hashed != 1 {
		t.Errorf("%d won with %d hashes, want one with one", won, w.hashed)
	}
}

// noFactors is a workspace in which passwords are enough.
type noFactors struct{}

func (noFactors) Needed(context.Context, person.Person) (bool, error) { return false, nil }

func (noFactors) Pass(context.Context, person.Person, factor.Site, factor.Proof) ([]string, error) {
	return nil, nil
}

type refusals struct{ *ratelimit.Limiter }

func (r refusals) Take(_ context.Context, key string) (time.Duration, error) {
	wait, _ := r.Limiter.Take(key)
	return wait, nil
}
