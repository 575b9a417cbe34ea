package session_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

// work counts hashes and verifications. The hash of a password is the password, with a "!" for
// each hash so far.
type work struct {
	mu             sync.Mutex
	hashed, verify int
	outdated       bool
	verifying      func() // runs during a verification, if set
}

func (w *work) Hash(_ context.Context, password string) (person.PasswordHash, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.hashed++
	return person.PasswordHash(password + strings.Repeat("!", w.hashed)), nil
}

func (w *work) Verify(_ context.Context, hash person.PasswordHash, password string) (ok, outdated bool, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.verify++; w.verifying != nil {
		w.verifying()
	}
	return hash != "" && strings.TrimRight(string(hash), "!") == password, w.outdated, nil
}

type signer struct{}

func (signer) Sign(context.Context, person.Person, session.ID) (session.Access, error) {
	return session.Access{Token: "token", Expires: time.Minute}, nil
}

// world is a workspace with Ann and the deactivated Gus, whose password is "right".
type world struct {
	*pgtest.World
	t        *testing.T
	in       tenant.ID
	work     *work
	clock    *servicetest.Clock
	sessions *session.Sessions
}

func startWorld(t *testing.T) *world {
	t.Helper()
	w := &world{
		World: pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations()), t: t, in: postgres.NewID[tenant.ID](), work: &work{}, clock: servicetest.NewClock(),
	}
	w.Exec(t, "insert into workspaces (id, title, version, created_at) values ($1, '', 1, now())", w.in)
	w.Exec(t, "insert into slugs (slug, workspace_id) values ('team', $1)", w.in)
	w.Exec(t, `insert into people (workspace_id, id, email, name, sort_name, role, active, password_hash, version, created_at)
		select $1, gen_random_uuid(), n || '@example.org', n, n, 'member', n = 'ann', 'right', 1, now() from unnest(array['ann', 'gus']) n`, w.in)
	db := &postgres.DB{DB: w.DB, Outbox: outbox.New(w.DB, nil, outbox.Config{Stream: event.StreamUser, Source: "user"}, telemetry.Discard()), Now: w.clock.Now}
	w.sessions = &session.Sessions{
		Invitations: invitation.Invitations{Local: true},
		DB:          db, Hasher: w.work, Signer: signer{}, Lifetimes: lifetimes(), Defaults: identity.Methods{Password: true}, Factors: factor.Factors{DB: db},
		Refusals: ratelimit.NewShared("refusal", 1, 10, w.DB, time.Now),
	}
	return w
}

func (w *world) signIn(address, password string) (session.SignedIn, error) {
	return w.sessions.SignIn(w.t.Context(), w.in, session.Client{}, address, password, factor.Proof{})
}

func (w *world) signUp() error {
	bob := person.Registration{Email: "bob@example.org", Name: "Bob", Password: "the owl of minerva"}
	_, err := w.sessions.SignUp(w.t.Context(), w.in, session.Client{}, bob, onetime.None)
	return err
}

func (w *world) rows(from string) int { return w.Count(w.t, "select count(*) from "+from) }

func TestEveryFailedSignInTakesTheSameWork(t *testing.T) {
	t.Parallel()
	w, failed := startWorld(t), 0
	for name, c := range map[string]struct{ address, password string }{
		"wrong password":  {"ann@example.org", "wrong"},
		"nobody":          {"nobody@example.org", "right"},
		"no address":      {"nobody", "right"},
		"deactivated":     {"gus@example.org", "right"},
		"nothing":         {"", ""},
		"nobody, nothing": {"nobody@example.org", ""},
	} {
		_, err := w.signIn(c.address, c.password)
		if failed++; !errors.Is(err, session.ErrWrongCredentials) || w.work.verify != failed || w.work.hashed != 0 || w.rows("audit_entries") != failed {
			t.Errorf("%s: %v; %d failures took %d verifications, %d hashes and %d audit entries", name, err, failed, w.work.verify, w.work.hashed, w.rows("audit_entries"))
		}
	}
}

func TestUnauthenticatedUsersCannotFillTheAuditLog(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	for range 25 {
		if _, err := w.signIn("ann@example.org", "wrong"); !errors.Is(err, session.ErrWrongCredentials) {
			t.Fatal(err)
		}
	}
	if n := w.rows("audit_entries"); n != 10 {
		t.Errorf("%d entries, want the 10 that are allowed at once", n)
	}
}

func TestASignInReplacesAnOutdatedHash(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.work.outdated = true
	if _, err := w.signIn("ann@example.org", "right"); err != nil || w.rows("people where password_hash = 'right!'") != 1 {
		t.Errorf("not replaced after %d hashes: %v", w.work.hashed, err)
	}
}

func TestAFailureOfTheDatabaseIsNotAWrongPassword(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.Exec(t, "alter table people rename to unavailable")
	const undefinedTable = "42P01"
	if _, err := w.signIn("ann@example.org", "right"); !pg.IsState(err, undefinedTable) {
		t.Errorf("signing in: %v", err)
	}
	if err := w.signUp(); !pg.IsState(err, undefinedTable) {
		t.Errorf("signing up: %v", err)
	}
}

func TestManySignUpsOfOneAddressHashOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	var (
		all sync.WaitGroup
		won atomic.Int32
	)
	for range 200 {
		all.Go(func() {
			if err := w.signUp(); err == nil {
				won.Add(1)
			} else if !errors.Is(err, person.ErrEmailTaken) {
				t.Errorf("sign-up: %v", err)
			}
		})
	}
	all.Wait()
	if won.Load() != 1 || w.work.hashed != 1 {
		t.Errorf("%d won with %d hashes, want one with one", won.Load(), w.work.hashed)
	}
}

func TestTheOldestOfTooManySessionsEnds(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	signIn := func(after time.Duration) session.SignedIn {
		w.clock.Move(after)
		signed, err := w.signIn("ann@example.org", "right")
		if err != nil {
			t.Fatal(err)
		}
		return signed
	}
	first := signIn(0)
	for range 100 {
		signIn(time.Second)
	}
	if _, err := w.sessions.Refresh(t.Context(), w.in, session.Client{}, first.Refresh.String()); !errors.Is(err, session.ErrEnded) || w.rows("sessions") != 100 {
		t.Errorf("%d sessions, and the first one: %v", w.rows("sessions"), err)
	}
	if signIn(lifetimes().Absolute); w.rows("sessions") != 1 {
		t.Errorf("%d sessions, want the expired ones gone", w.rows("sessions"))
	}
}

func TestNoSessionBeginsAfterAConcurrentChangeOfThePerson(t *testing.T) {
	t.Parallel()
	for _, meanwhile := range []string{"update people set password_hash = 'other'", "update people set active = false", "delete from people"} {
		w := startWorld(t)
		w.work.verifying = func() { w.Exec(t, meanwhile) }
		if _, err := w.signIn("ann@example.org", "right"); !errors.Is(err, session.ErrWrongCredentials) {
			t.Errorf("after %s: %v", meanwhile, err)
		}
	}
}
