package postgres_test

import (
	"errors"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/test/testenv"
)

// fill adds n entries, one each minute up to now, of ten people and all actions.
func (w *world) fill(t *testing.T, in tenant.ID, n int) {
	t.Helper()
	actions := make([]string, 0, len(audit.Actions()))
	for _, a := range audit.Actions() {
		actions = append(actions, string(a))
	}
	_, err := w.db.Superuser.Exec(t.Context(), `
insert into audit_entries (workspace_id, id, at, action, actor_id, actor_name, object_kind, object_name, details, address, agent, trace_id)
select $1, gen_random_uuid(), now() - make_interval(mins => n), ($3::text[])[1 + n % cardinality($3::text[])], ('00000000-0000-0000-0000-00000000000' || n % 10)::uuid, 'Ann',
	'note', '', '{}', '203.0.113.9', 'Firefox', '' from generate_series(1, $2::int) n`, string(in), n, actions)
	if err != nil {
		t.Fatal(err)
	}
}

func TestTheAuditLogCanOnlyGrow(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours, acme := w.apply(t, "ours"), w.apply(t, "acme")
	w.fill(t, ours, 100)
	before := w.db.Count(t, "select count(*) from audit_entries")
	for name, sql := range map[string]string{
		"changed": "update audit_entries set action = 'note.restored'",
		"deleted": "delete from audit_entries",
	} {
		for _, in := range []tenant.ID{ours, acme} {
			err := w.db.DB.InWorkspace(t.Context(), string(in), func(tx *gorm.DB) error {
				done := tx.Exec(sql)
				if done.RowsAffected != 0 {
					t.Errorf("%s %d entries", name, done.RowsAffected)
				}
				return done.Error
			})
			if err != nil {
				t.Error(err)
			}
		}
	}
	err := w.db.DB.InWorkspace(t.Context(), string(acme), func(tx *gorm.DB) error {
		return tx.Exec("insert into audit_entries select ?::uuid, id, at, action, actor_id, actor_name, session_id, object_kind, object_id, object_name, details, address, agent, trace_id from audit_entries", string(ours)).Error
	})
	if err == nil {
		t.Error("an entry was written into another workspace's log")
	}
	if after := w.db.Count(t, "select count(*) from audit_entries"); after != before {
		t.Errorf("%d entries are left of %d", after, before)
	}
	if err := w.workspaces.Delete(t.Context(), ours); err != nil {
		t.Fatal(err)
	}
	if left := w.db.Count(t, "select count(*) from audit_entries where workspace_id = '"+string(ours)+"'"); left != 0 {
		t.Errorf("%d entries of a deleted workspace are left", left)
	}
}

func TestOldAuditEntriesAreDeletedInAllWorkspaces(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	const day = 24 * 60
	w.fill(t, w.apply(t, "ours"), 100*day/10) // ten days
	w.fill(t, w.apply(t, "acme"), 10)
	_, err := w.db.Superuser.Exec(t.Context(), "update audit_entries set at = at - interval '35 days'")
	if err != nil {
		t.Fatal(err)
	}
	all, err := w.data.Workspaces(t.Context())
	for _, in := range all {
		_, failed := audit.Log{DB: w.data}.DeleteBefore(t.Context(), tenant.ID(in), time.Now().Add(-40*24*time.Hour))
		err = errors.Join(err, failed)
	}
	if old := w.db.Count(t, "select count(*) from audit_entries where at < now() - interval '40 days 1 minute'"); err != nil || old > 0 {
		t.Errorf("%d old entries are left: %v", old, err)
	}
	if left := w.db.Count(t, "select count(*) from audit_entries"); left < 5*day || left > 5*day+30 {
		t.Errorf("%d entries are left, want those of five days", left)
	}
}

func TestAPageOfALongAuditLogTakesMilliseconds(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it fills a long audit log")
	w := startWorld(t)
	ours := w.apply(t, "ours")
	w.fill(t, w.apply(t, "acme"), 50_000)
	w.fill(t, ours, 50_000)
	for name, q := range map[string]audit.Query{
		"all":                  {},
		"of a person":          {Person: "00000000-0000-0000-0000-000000000003"},
		"of an action":         {Action: audit.NoteShared},
		"of both":              {Person: "00000000-0000-0000-0000-000000000003", Action: audit.NoteShared},
		"of an old month":      {To: time.Now().Add(-30 * 24 * time.Hour)},
		"of nobody":            {Person: "00000000-0000-0000-0000-0000000000ff"},
		"after a far position": {After: audit.Position{At: time.Now().Add(-30 * 24 * time.Hour), ID: postgres.NewID[string]()}},
	} {
		q.Limit = 100
		const limit = 50 * time.Millisecond
		best := time.Hour
		for try := 0; try < 100 && best > limit; try++ { // other tests run at the same time
			began := time.Now()
			if _, err := (audit.Log{DB: w.data}).List(t.Context(), person.Actor{Person: person.Person{Workspace: ours, Role: person.Owner}}, q); err != nil {
				t.Fatal(err)
			}
			best = min(best, time.Since(began))
		}
		t.Logf("%s: %s", name, best)
		if best > limit {
			t.Errorf("the page %s takes %s", name, best)
		}
	}
}

// TestTheWorkspaceIsLockedBeforeItsPeople also by what adds to the audit log: the deletion of a
// workspace locks in the same order, and would otherwise end in a deadlock.
func TestTheWorkspaceIsLockedBeforeItsPeople(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ours := w.apply(t, "ours")
	ann, bob := w.join(t, ours, "Ann"), w.join(t, ours, "Bob")
	for name, do := range map[string]func() error{
		"sign in":  func() error { return second(w.signIn(t.Context(), ours, "ann")) },
		"rename":   func() error { return w.rename(t.Context(), actorOf(ann), "Anna") },
		"sign out": func() error { return w.sessions.SignOut(t.Context(), ours, bob.Refresh.String()) },
	} {
		deletion, err := w.db.Superuser.Begin(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := deletion.Exec(t.Context(), "select from workspaces for update"); err != nil {
			t.Fatal(err)
		}
		done := make(chan error, 1)
		go func() { done <- do() }()
		w.db.Await(t, "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'", 1)
		if _, err := deletion.Exec(t.Context(), "select from people p join sessions s on s.person_id = p.id for update nowait"); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if err := deletion.Rollback(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := <-done; err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
