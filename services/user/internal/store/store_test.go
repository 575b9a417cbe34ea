package store_test

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/pgtest"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/store"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type world struct {
	db    *pgtest.World
	store *store.Store
	data  *postgres.DB
}

func startWorld(t *testing.T) *world {
	t.Helper()
	w := &world{db: pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())}
	events := outbox.New(w.db.DB, nil, outbox.Config{Stream: event.StreamUser, Source: "user"}, telemetry.Discard())
	w.data = &postgres.DB{DB: w.db.DB, Outbox: events, Now: time.Now}
	w.store = store.New(w.data)
	return w
}

func newID(t *testing.T) string {
	t.Helper()
	id, err := uuid.NewV7()
	if err != nil {
		t.Fatal(err)
	}
	return id.String()
}

// apply creates a workspace with an owner.
func (w *world) apply(t *testing.T, slug workspace.Slug) tenant.ID {
	t.Helper()
	id := tenant.ID(newID(t))
	owner := someone(t, id, "Olga", person.Owner)
	_, err := w.store.Apply(t.Context(), id, slug, func(have *workspace.Workspace) (workspace.Changes, error) {
		have.Slug, have.Title, have.Version, have.CreatedAt = slug, string(slug), 1, time.Now()
		return workspace.Changes{Applied: &workspace.Applied{ID: id, Slug: slug, Title: string(slug), Version: 1}, Owner: &owner}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func someone(t *testing.T, in tenant.ID, name person.Name, as person.Role) person.Person {
	t.Helper()
	return person.Person{
		ID: person.ID(newID(t)), Workspace: in, Email: person.Email(person.SortKey(name) + "@example.org"), Name: name, Role: as, Active: true,
		Password: "$argon2id$none", Version: 1, CreatedAt: time.Now().UTC().Truncate(time.Microsecond),
	}
}

// ownerOf returns the owner of a workspace, with a session.
func (w *world) ownerOf(t *testing.T, in tenant.ID) person.Actor {
	t.Helper()
	owner, err := w.store.Owner(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	s, _, _ := session.New(session.ID(newID(t)), owner, time.Now(), session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
	if err := w.store.Open(t.Context(), owner, s, ""); err != nil {
		t.Fatal(err)
	}
	return person.Actor{Person: owner, Session: string(s.ID)}
}

func (w *world) invite(t *testing.T, in tenant.ID, email string) (invitation.Invitation, onetime.Code) {
	t.Helper()
	i, code, err := invitation.Invitations{DB: w.data}.Invite(t.Context(), w.ownerOf(t, in), email, nil, mail.Post{})
	if err != nil {
		t.Fatal(err)
	}
	return i, code
}

func applicationOf(p person.Person) admission.JoinRequest {
	return admission.JoinRequest{Email: p.Email, At: p.CreatedAt}
}

func (w *world) join(t *testing.T, in tenant.ID, name person.Name) (person.Person, session.Session) {
	t.Helper()
	p := someone(t, in, name, person.Member)
	s, _, err := session.New(session.ID(newID(t)), p, p.CreatedAt, session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	if err := w.store.Join(t.Context(), applicationOf(p), &p, s); err != nil {
		t.Fatal(err)
	}
	return p, s
}

// TestTheDatabaseKeepsWorkspacesApart bypasses every check in Go: it asks the store directly, in
// one workspace, for data of another.
func TestTheDatabaseKeepsWorkspacesApart(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours, acme := w.apply(t, "ours"), w.apply(t, "acme")
	ann, on := w.join(t, ours, "Ann")
	invited, code := w.invite(t, ours, "bob@example.org")
	rename := func(p *person.Person) ([]person.Fact, error) { return p.Rename("Eve"), nil }
	allow := func(*person.Person) ([]person.Fact, error) { return nil, nil }
	seen := func(*session.Session) ([]person.Fact, error) { return nil, errors.New("the session was seen") }
	invitations, stranger := invitation.Invitations{DB: w.data}, w.ownerOf(t, acme)
	before := w.db.Count(t, "select count(*) from outbox")

	for name, err := range map[string]error{
		"read":   second(w.store.Person(t.Context(), acme, ann.ID)),
		"find":   second(w.store.PersonByEmail(t.Context(), acme, ann.Email)),
		"change": second(w.store.Update(t.Context(), acme, ann.ID, rename)),
		"delete": w.store.Delete(t.Context(), acme, ann.ID, allow),
		"reactivate": second(w.store.Reactivate(t.Context(), acme, ann.ID, func(p *person.Person, _ person.MemberLimit) ([]person.Fact, error) {
			return p.Rename("Eve"), nil
		})),
		"revoke":    invitations.Revoke(t.Context(), stranger, invited.ID),
		"signed in": second(w.store.SignedIn(t.Context(), acme, ann.ID, on.ID, time.Now())),
		"refresh":   second(w.store.Change(t.Context(), acme, on.ID, seen)),
	} {
		if errs.KindOf(err) != errs.KindNotFound && !errors.Is(err, session.ErrEnded) {
			t.Errorf("%s: %v", name, err)
		}
	}
	all, err := w.store.List(t.Context(), acme, person.Query{Limit: 100})
	if err != nil || len(all) != 1 || all[0].Role != person.Owner {
		t.Errorf("acme lists %v, %v", all, err)
	}
	if open, err := invitations.List(t.Context(), stranger, "", 100); err != nil || len(open.Invitations) != 0 {
		t.Errorf("acme's invitations are %v, %v", open, err)
	}
	bob := admission.JoinRequest{Email: invited.Email, Code: code, At: time.Now()}
	if err := w.store.Admissible(t.Context(), acme, bob); !errors.Is(err, admission.ErrInvitationInvalid) {
		t.Errorf("Bob may join: %v", err)
	}
	if err := w.store.Admissible(t.Context(), ours, bob); err != nil {
		t.Errorf("Bob may not join: %v", err)
	}
	if n := w.db.Count(t, "select count(*) from outbox") - before; n != 0 {
		t.Errorf("appended %d events", n)
	}
	if p, err := w.store.SignedIn(t.Context(), ours, ann.ID, on.ID, time.Now()); err != nil || !same(p, ann) {
		t.Errorf("Ann is %+v, %v; want %+v", p, err, ann)
	}
	w.db.RequireRowSecurity(t)
}

func TestQueriesWithoutAWorkspaceReturnNothing(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	w.join(t, ours, "Ann")
	w.invite(t, ours, "bob@example.org")
	for _, table := range []string{"workspaces", "people", "sessions", "invitations"} {
		if n := w.count(t, func(do func(*gorm.DB) error) error { return w.db.DB.Tx(t.Context(), do) }, table); n != 0 {
			t.Errorf("%d rows of %s", n, table)
		}
		if n := w.db.Count(t, "select count(*) from "+table); n == 0 {
			t.Errorf("%s is empty: the test says nothing", table)
		}
	}
}

func (w *world) count(t *testing.T, in func(func(*gorm.DB) error) error, table string) int64 {
	t.Helper()
	var n int64
	if err := in(func(tx *gorm.DB) error { return tx.Table(table).Count(&n).Error }); err != nil {
		t.Fatal(err)
	}
	return n
}

func TestNothingIsWrittenIntoAnotherWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours, acme := w.apply(t, "ours"), w.apply(t, "acme")
	inAcme := func(sql string, args ...any) (rows int64, err error) {
		err = w.db.DB.InWorkspace(t.Context(), string(acme), func(tx *gorm.DB) error {
			done := tx.Exec(sql, args...)
			rows = done.RowsAffected
			return done.Error
		})
		return rows, err
	}
	const sneak = `insert into people (workspace_id, id, email, name, sort_name, role, password_hash, version, created_at)
		values (?, gen_random_uuid(), 'eve@example.org', 'Eve', 'eve', 'member', '', 1, now())`
	if _, err := inAcme(sneak, string(ours)); err == nil {
		t.Error("a person was written into another workspace")
	}
	const code = `insert into invitations (workspace_id, id, email, code_hash, created_at, expires_at)
		values (?, gen_random_uuid(), 'eve@example.org', '', now(), now())`
	if _, err := inAcme(code, string(ours)); err == nil {
		t.Error("an invitation into another workspace was written")
	}
	if _, err := inAcme("insert into slugs (slug, workspace_id) values ('stolen', ?)", string(ours)); err == nil {
		t.Error("a slug was given to another workspace")
	}
	for name, sql := range map[string]string{
		"took its slug":     "update slugs set workspace_id = current_setting('noteworks.workspace_id')::uuid where workspace_id = ?",
		"freed its slug":    "delete from slugs where workspace_id = ?",
		"changed its title": "update workspaces set title = 'e' where id = ?",
		"deleted it":        "delete from workspaces where id = ?",
		"ended its people":  "delete from people where workspace_id = ?",
		"took its claim":    "update slugs set claim = current_setting('noteworks.workspace_id')::uuid where workspace_id = ?",
		"took its host":     "update slugs set host = null where workspace_id = ?",
		"opened it":         "update workspaces set policy = '{}', released_at = null where id = ?",
		"uninvited":         "delete from invitations where workspace_id = ?",
	} {
		if rows, err := inAcme(sql, string(ours)); err != nil || rows != 0 {
			t.Errorf("another workspace %s: %d rows, %v", name, rows, err)
		}
	}
	if got, err := w.store.Resolve(t.Context(), "ours"); err != nil || got != ours {
		t.Errorf("ours leads to %s, %v", got, err)
	}
}

func TestTheOldestOfTooManySessionsEnds(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	ann, first := w.join(t, ours, "Ann")
	now := ann.CreatedAt
	for range 100 {
		now = now.Add(time.Second)
		s, _, err := session.New(session.ID(newID(t)), ann, now, session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		if err := w.store.Open(t.Context(), ann, s, ""); err != nil {
			t.Fatal(err)
		}
	}
	if n := w.db.Count(t, "select count(*) from sessions"); n != 100 {
		t.Errorf("%d sessions, want 100", n)
	}
	if _, err := w.store.SignedIn(t.Context(), ours, ann.ID, first.ID, now); !errors.Is(err, session.ErrEnded) {
		t.Errorf("the first session: %v", err)
	}
	late, _, err := session.New(session.ID(newID(t)), ann, now.Add(2*time.Hour), session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	if err := w.store.Open(t.Context(), ann, late, ""); err != nil {
		t.Fatal(err)
	}
	if n := w.db.Count(t, "select count(*) from sessions"); n != 1 {
		t.Errorf("%d sessions, want the expired ones gone", n)
	}
}

func TestNoSessionBeginsAfterAConcurrentChangeOfThePerson(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	ann, _ := w.join(t, ours, "Ann")
	open := func(as person.Person, rehashed person.PasswordHash) error {
		s, _, err := session.New(session.ID(newID(t)), as, time.Now(), session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		return w.store.Open(t.Context(), as, s, rehashed)
	}
	other := ann
	other.Password = "$argon2id$before"
	if err := open(other, ""); !errors.Is(err, session.ErrWrongCredentials) {
		t.Errorf("with the password before: %v", err)
	}
	if err := open(ann, "$argon2id$stronger"); err != nil {
		t.Fatal(err)
	}
	now, err := w.store.Person(t.Context(), ours, ann.ID)
	if err != nil || now.Password != "$argon2id$stronger" {
		t.Errorf("the stronger hash was not kept: %v", err)
	}
	deactivate := func(p *person.Person) ([]person.Fact, error) { p.Active = false; return nil, nil }
	if _, err := w.store.Update(t.Context(), ours, ann.ID, deactivate); err != nil {
		t.Fatal(err)
	}
	if err := open(now, ""); !errors.Is(err, session.ErrWrongCredentials) {
		t.Errorf("deactivated: %v", err)
	}
	gone := someone(t, ours, "Gus", person.Member)
	if err := open(gone, ""); !errors.Is(err, session.ErrWrongCredentials) {
		t.Errorf("deleted: %v", err)
	}
}

func TestAChangeWithoutItsEventIsRolledBack(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	ann, on := w.join(t, ours, "Ann")
	mute := w.store
	w.db.Exec(t, "alter table outbox add constraint refuses check (false) not valid")
	owner := person.Actor{Person: person.Person{ID: person.ID(newID(t)), Role: person.Owner, Workspace: ours}}
	stranger := someone(t, ours, "Sue", person.Member)
	s, _, err := session.New(session.ID(newID(t)), stranger, time.Now(), session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	for name, err := range map[string]error{
		"rename": second(mute.Update(t.Context(), ours, ann.ID, func(p *person.Person) ([]person.Fact, error) { return p.Rename("Eve"), nil })),
		"deactivate": second(mute.Update(t.Context(), ours, ann.ID, func(p *person.Person) ([]person.Fact, error) {
			return p.Deactivate(owner.ID), nil
		})),
		"delete": mute.Delete(t.Context(), ours, ann.ID, func(p *person.Person) ([]person.Fact, error) {
			return []person.Fact{person.Deleted{ID: p.ID, Successor: owner.ID}}, nil
		}),
		"sign out": second(mute.Change(t.Context(), ours, on.ID, func(s *session.Session) ([]person.Fact, error) {
			return []person.Fact{s.End(person.SignedOut)}, nil
		})),
		"reactivate": second(mute.Reactivate(t.Context(), ours, ann.ID, func(p *person.Person, _ person.MemberLimit) ([]person.Fact, error) {
			return p.Rename("Eve"), nil
		})),
		"sign up":            mute.Join(t.Context(), applicationOf(stranger), &stranger, s),
		"delete a workspace": mute.DeleteWorkspace(t.Context(), ours),
		"apply a new one":    applyWith(t.Context(), mute, tenant.ID(newID(t)), "new"),
		"move one":           applyWith(t.Context(), mute, ours, "moved"),
	} {
		if !pg.IsState(err, "23514") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if p, err := w.store.SignedIn(t.Context(), ours, ann.ID, on.ID, time.Now()); err != nil || !same(p, ann) {
		t.Errorf("Ann is %+v, %v; want %+v", p, err, ann)
	}
	if n := w.db.Count(t, "select count(*) from people"); n != 2 {
		t.Errorf("%d people", n)
	}
	if n := w.db.Count(t, "select count(*) from slugs where slug = 'ours'"); n != 1 {
		t.Error("the slug moved")
	}
}

func applyWith(ctx context.Context, s *store.Store, id tenant.ID, slug workspace.Slug) error {
	_, err := s.Apply(ctx, id, slug, func(have *workspace.Workspace) (workspace.Changes, error) {
		have.Slug, have.Version, have.CreatedAt = slug, have.Version+1, time.Now()
		return workspace.Changes{Applied: &workspace.Applied{ID: id, Slug: slug, Version: have.Version}}, nil
	})
	return err
}

// limit sets the maximum number of active members.
func (w *world) limit(t *testing.T, in tenant.ID, members int32) {
	t.Helper()
	_, err := w.store.Apply(t.Context(), in, "", func(have *workspace.Workspace) (workspace.Changes, error) {
		have.Policy.Limits.Members = members
		have.Version++
		return workspace.Changes{Applied: &workspace.Applied{ID: in, Slug: have.Slug, Version: have.Version}}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// New and reactivated people join concurrently, with space for ten.
func TestConcurrentSignUpsDoNotExceedTheMembersLimit(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	store := w.store
	var waiting []person.ID
	for i := range 20 {
		p, _ := w.join(t, ours, person.Name("gone"+strconv.Itoa(i)))
		waiting = append(waiting, p.ID)
		if _, err := store.Update(t.Context(), ours, p.ID, func(p *person.Person) ([]person.Fact, error) { p.Active = false; return nil, nil }); err != nil {
			t.Fatal(err)
		}
	}
	w.limit(t, ours, 10)
	owner := person.Actor{Person: person.Person{ID: person.ID(newID(t)), Role: person.Owner, Workspace: ours}}
	var in, out atomic.Int32
	count := func(err error) {
		switch {
		case err == nil:
			in.Add(1)
		case errors.Is(err, person.ErrMemberLimit):
			out.Add(1)
		default:
			t.Errorf("refused with %v", err)
		}
	}
	var all sync.WaitGroup
	for i := range 80 {
		p := someone(t, ours, person.Name("new"+strconv.Itoa(i)), person.Member)
		s, _, err := session.New(session.ID(newID(t)), p, p.CreatedAt, session.Lifetimes{Absolute: time.Hour, Idle: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		all.Go(func() { count(store.Join(t.Context(), applicationOf(p), &p, s)) })
	}
	for _, id := range waiting {
		all.Go(func() {
			count(second(store.Reactivate(t.Context(), ours, id, func(p *person.Person, limit person.MemberLimit) ([]person.Fact, error) {
				return p.Reactivate(owner.ID, limit)
			})))
		})
	}
	all.Wait()
	if n := w.db.Count(t, "select count(*) from people where active"); n != 10 || in.Load() != 9 || out.Load() != 91 {
		t.Errorf("%d are active, %d came in, %d did not", n, in.Load(), out.Load())
	}
}

// TestWorkspacesFromBeforePolicies are open, without limits, and without an administrator.
func TestWorkspacesFromBeforePolicies(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	id := newID(t)
	w.db.Exec(t, "insert into workspaces (id, title, version, created_at) values ($1, 'Old', 3, now())", id)
	w.db.Exec(t, "insert into slugs (slug, workspace_id) values ('old', $1)", id)
	old, err := w.store.FindWorkspace(t.Context(), tenant.ID(id), "")
	if err != nil || old.Claim != old.ID || old.Version != 3 || old.Administrator != "" || old.Host != "" || old.Suspended() ||
		old.Policy.Admission.SignUp != admission.Open || old.Policy.Limits != (workspace.Limits{}) {
		t.Errorf("it is %+v, %v", old, err)
	}
}

func second[T any](_ T, err error) error { return err }

func same(a, b person.Person) bool {
	return a.Name == b.Name && a.Email == b.Email && a.Active == b.Active && a.Password == b.Password && a.Version == b.Version && a.CreatedAt.Equal(b.CreatedAt)
}
