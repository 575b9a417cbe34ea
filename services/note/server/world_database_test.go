package server_test

import (
	"context"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/postgres"
)

// database returns the service's database without an outbox, for tests that call a use case.
func (w *world) database() *postgres.DB { return &postgres.DB{DB: w.db.DB, Clock: w.clock.Now} }

// rows counts the rows of the workspace in a table.
func (w *world) rows(table string) int {
	w.t.Helper()
	return w.db.Count(w.t, "select count(*) from "+table+" where workspace_id = $1", w.workspace)
}

// noOwnJobs waits until the jobs of the workspace are done.
func (w *world) noOwnJobs() {
	w.t.Helper()
	const pending = "select count(*) from river_job where workspace_id = $1 and finalized_at is null"
	servicetest.Eventually(w.t, "the last job", func() bool { return w.db.Count(w.t, pending, w.workspace) == 0 })
}

// noJobs waits until the jobs of all workspaces are done. It needs startWorld.
func (w *world) noJobs() {
	w.t.Helper()
	w.db.Await(w.t, "select count(*) from river_job where finalized_at is null", 0)
}

// owned gives the notes that a test has inserted as rows to their owners.
const owned = `
with fresh as (select * from notes n
  where not exists (select from places p where p.workspace_id = n.workspace_id and p.note_id = n.id)),
	place as (insert into places select workspace_id, id, id from fresh)
insert into scope_roles select workspace_id, id, owner_id, false, 4 from fresh`

// rowOf locks the row of a note.
const rowOf = "select from notes where id = $1 for update"

// laneClass is the first number of the advisory lock on a lane of the outbox.
const laneClass = 0x6e77_01

// done waits until the workspace's jobs of a kind are done.
func (w *world) done(kind string) {
	w.t.Helper()
	servicetest.Eventually(w.t, "the end of "+kind, func() bool {
		return w.db.Count(w.t, `select count(*) from river_job
			where kind = $1 and workspace_id = $2 and finalized_at is null`, kind, w.workspace) == 0
	})
}

// locks executes statement in another transaction and keeps its locks until release, which commits.
func (w *world) locks(statement string, args ...any) (release func()) {
	w.t.Helper()
	ctx := w.t.Context()
	tx, err := w.db.Superuser.Begin(ctx)
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { _ = tx.Rollback(context.WithoutCancel(ctx)) }) // if it was not released
	if _, err := tx.Exec(ctx, statement, args...); err != nil {
		w.t.Fatal(err)
	}
	return func() {
		w.t.Helper()
		if err := tx.Commit(ctx); err != nil {
			w.t.Fatal(err)
		}
	}
}

// waiting returns the number of statements that wait for a lock.
func (w *world) waiting() int {
	w.t.Helper()
	return w.db.Count(w.t, `select count(*) from pg_stat_activity
where datname = current_database() and wait_event_type = 'Lock'`)
}
