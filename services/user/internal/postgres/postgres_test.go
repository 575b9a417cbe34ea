package postgres_test

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/argon2id"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

const password = "the owl of minerva"

// world has the use cases on a database of their own, without a server.
type world struct {
	db          *pgtest.World
	data        *postgres.DB
	workspaces  *workspace.Workspaces
	accounts    account.Accounts
	sessions    *session.Sessions
	invitations invitation.Invitations
}

type signer struct{}

func (signer) Sign(context.Context, person.Person, session.ID) (session.Access, error) {
	return session.Access{}, nil
}

func startWorld(t *testing.T) *world {
	t.Helper()
	w := &world{db: pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())}
	events := outbox.New(w.db.DB, nil, outbox.Config{Stream: event.StreamUser, Source: "user"}, telemetry.Discard())
	w.data = &postgres.DB{DB: w.db.DB, Outbox: events, Now: time.Now}
	hasher := argon2id.New(argon2id.Params{Time: 1, Memory: 64, Threads: 1}, argon2id.Limits{Parallel: 4, Queue: 1000})
	w.workspaces = &workspace.Workspaces{DB: w.data, Hasher: hasher, Local: true}
	w.accounts = account.Accounts{DB: w.data, Hasher: hasher}
	w.invitations = invitation.Invitations{DB: w.data, Local: true}
	w.sessions = &session.Sessions{
		Invitations: w.invitations,
		DB:          w.data, Hasher: hasher, Signer: signer{}, Lifetimes: session.Lifetimes{Absolute: time.Hour, Idle: time.Hour},
		Defaults: identity.Methods{Password: true}, Factors: factor.Factors{DB: w.data},
	}
	return w
}

func specOf(id tenant.ID, slug string) workspace.Spec {
	return workspace.Spec{ID: id, Slug: slug, Owner: &person.Registration{Email: "olga@example.org", Name: "Olga", Password: password}}
}

// apply creates a workspace with an owner.
func (w *world) apply(t *testing.T, slug string) tenant.ID {
	t.Helper()
	made, err := w.workspaces.Apply(t.Context(), specOf(postgres.NewID[tenant.ID](), slug))
	if err != nil {
		t.Fatal(err)
	}
	return made.ID
}

func (w *world) signIn(ctx context.Context, in tenant.ID, name string) (session.SignedIn, error) {
	return w.sessions.SignIn(ctx, in, session.Client{}, name+"@example.org", password, factor.Proof{})
}

func (w *world) signUp(ctx context.Context, in tenant.ID, name string, code onetime.Code) (session.SignedIn, error) {
	return w.sessions.SignUp(ctx, in, session.Client{}, person.Registration{Email: name + "@example.org", Name: name, Password: password}, code)
}

func actorOf(s session.SignedIn) person.Actor {
	return person.Actor{Person: s.Person, Session: string(s.Refresh.Session)}
}

func (w *world) ownerOf(t *testing.T, in tenant.ID) person.Actor {
	t.Helper()
	owner, err := w.signIn(t.Context(), in, "olga")
	if err != nil {
		t.Fatal(err)
	}
	return actorOf(owner)
}

func (w *world) rename(ctx context.Context, by person.Actor, name string) error {
	return second(w.accounts.UpdateProfile(ctx, by, account.ProfileUpdate{Name: &name}))
}

// verify checks an access token of who in a workspace.
func (w *world) verify(ctx context.Context, in tenant.ID, who person.Actor) (person.Actor, error) {
	return w.sessions.Actor(ctx, auth.Actor{WorkspaceID: string(in), PersonID: string(who.ID), SessionID: who.Session})
}

func (w *world) invite(t *testing.T, in tenant.ID, email string) (invitation.Invitation, onetime.Code) {
	t.Helper()
	i, code, err := w.invitations.Invite(t.Context(), w.ownerOf(t, in),
		invitation.CreateParams{Email: email, Replace: true}, mail.Post{})
	if err != nil {
		t.Fatal(err)
	}
	return i, code
}

func (w *world) join(t *testing.T, in tenant.ID, name string) session.SignedIn {
	t.Helper()
	signed, err := w.signUp(t.Context(), in, name, onetime.None)
	if err != nil {
		t.Fatal(err)
	}
	return signed
}

// No query names a workspace, so only row-level security refuses these.
func TestTheDatabaseKeepsWorkspacesApart(t *testing.T) {
	t.Parallel()
	w, ctx := startWorld(t), t.Context()
	ours, acme := w.apply(t, "ours"), w.apply(t, "acme")
	signed, other := w.join(t, ours, "Ann"), w.ownerOf(t, acme)
	ann, elsewhere := actorOf(signed), actorOf(signed)
	elsewhere.Workspace = acme
	invited, code := w.invite(t, ours, "bob@example.org")
	before := w.db.Count(t, "select count(*) from outbox")

	for name, err := range map[string]error{
		"read":       second(w.accounts.Get(ctx, acme, ann.ID)),
		"find":       second(w.accounts.Find(ctx, acme, string(ann.Email))),
		"change":     w.rename(ctx, elsewhere, "Eve"),
		"delete":     w.accounts.Delete(ctx, other, ann.ID),
		"reactivate": w.accounts.Reactivate(ctx, other, ann.ID),
		"revoke":     w.invitations.Revoke(ctx, other, invited.ID),
		"signed in":  second(w.verify(ctx, acme, ann)),
		"refresh":    second(w.sessions.Refresh(ctx, acme, session.Client{}, signed.Refresh.String())),
	} {
		if errs.KindOf(err) != errs.KindNotFound && !errors.Is(err, session.ErrEnded) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if all, err := w.accounts.List(ctx, other, account.Query{Limit: 100}); err != nil || len(all.People) != 1 || all.People[0].ID != other.ID {
		t.Errorf("acme lists %v, %v", all, err)
	}
	if open, err := w.invitations.List(ctx, other, "", 100); err != nil || len(open.Invitations) != 0 {
		t.Errorf("acme's invitations are %v, %v", open, err)
	}
	if _, err := w.signUp(ctx, acme, "Bob", code); !errors.Is(err, admission.ErrInvitationInvalid) {
		t.Errorf("Bob joins acme: %v", err)
	}
	if n := w.db.Count(t, "select count(*) from outbox") - before; n != 0 {
		t.Errorf("appended %d events", n)
	}
	if _, err := w.signUp(ctx, ours, "Bob", code); err != nil {
		t.Errorf("Bob may not join: %v", err)
	}
	if now, err := w.verify(ctx, ours, ann); err != nil || now.Name != "Ann" || now.Version != 1 {
		t.Errorf("Ann is %+v, %v", now, err)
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
	err := in(func(tx *gorm.DB) error { return pg.AcrossWorkspaces(tx).Table(table).Count(&n).Error })
	if err != nil {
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
	if got, err := w.workspaces.OfSlug(t.Context(), "ours"); err != nil || got.ID != ours {
		t.Errorf("ours leads to %s, %v", got.ID, err)
	}
}

func TestAChangeWithoutItsEventIsRolledBack(t *testing.T) {
	t.Parallel()
	w, ctx := startWorld(t), t.Context()
	ours := w.apply(t, "ours")
	owner, signed, gus := w.ownerOf(t, ours), w.join(t, ours, "Ann"), w.join(t, ours, "Gus").Person
	ann := actorOf(signed)
	w.db.Exec(t, "update people set active = false where id = $1", gus.ID)
	w.db.Exec(t, "alter table outbox add constraint refuses check (false) not valid")
	for name, err := range map[string]error{
		"rename":             w.rename(ctx, ann, "Eve"),
		"deactivate":         w.accounts.Deactivate(ctx, owner, ann.ID),
		"delete":             w.accounts.Delete(ctx, owner, ann.ID),
		"sign out":           w.sessions.SignOut(ctx, ours, signed.Refresh.String()),
		"reactivate":         w.accounts.Reactivate(ctx, owner, gus.ID),
		"sign up":            second(w.signUp(ctx, ours, "Sue", onetime.None)),
		"delete a workspace": w.workspaces.Delete(ctx, ours),
		"apply a new one":    second(w.workspaces.Apply(ctx, specOf(postgres.NewID[tenant.ID](), "new"))),
		"move one":           second(w.workspaces.Apply(ctx, specOf(ours, "moved"))),
	} {
		if checkViolation := "23514"; !pg.IsState(err, checkViolation) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if now, err := w.verify(ctx, ours, ann); err != nil || now.Name != "Ann" || now.Version != 1 {
		t.Errorf("Ann is %+v, %v", now, err)
	}
	if n := w.db.Count(t, "select count(*) from people where active"); n != 2 {
		t.Errorf("%d people are active", n)
	}
	if n := w.db.Count(t, "select count(*) from slugs where slug = 'ours'"); n != 1 {
		t.Error("the slug moved")
	}
}

// New and reactivated people join concurrently, with space for ten.
func TestConcurrentSignUpsDoNotExceedTheMembersLimit(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	var waiting []person.ID
	for i := range 20 {
		waiting = append(waiting, w.join(t, ours, "gone"+strconv.Itoa(i)).Person.ID)
	}
	w.db.Exec(t, "update people set active = false where role = 'member'")
	owner, limited := w.ownerOf(t, ours), specOf(ours, "ours")
	limited.Policy.Limits.Members = 10
	if _, err := w.workspaces.Apply(t.Context(), limited); err != nil {
		t.Fatal(err)
	}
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
		all.Go(func() { count(second(w.signUp(t.Context(), ours, "new"+strconv.Itoa(i), onetime.None))) })
	}
	for _, id := range waiting {
		all.Go(func() { count(w.accounts.Reactivate(t.Context(), owner, id)) })
	}
	all.Wait()
	if n := w.db.Count(t, "select count(*) from people where active"); n != 10 || in.Load() != 9 || out.Load() != 91 {
		t.Errorf("%d are active, %d came in, %d did not", n, in.Load(), out.Load())
	}
}

// TestWorkspacesFromBeforePolicies have no choice of who can join, are without limits, and without an administrator.
func TestWorkspacesFromBeforePolicies(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	id := postgres.NewID[string]()
	w.db.Exec(t, "insert into workspaces (id, title, version, created_at) values ($1, 'Old', 3, now())", id)
	w.db.Exec(t, "insert into slugs (slug, workspace_id) values ('old', $1)", id)
	old, err := w.workspaces.Find(t.Context(), tenant.ID(id))
	if err != nil || old.Claim != old.ID || old.Version != 3 || old.Administrator != "" || old.Host != "" || old.Suspended() ||
		old.Policy.Admission.SignUp != admission.Unchosen || old.Policy.Limits != (workspace.Limits{}) {
		t.Errorf("it is %+v, %v", old, err)
	}
}

func second[T any](_ T, err error) error { return err }
