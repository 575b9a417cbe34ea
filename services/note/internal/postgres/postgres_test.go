package postgres_test

import (
	"testing"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/postgres"
)

func TestDeleteInBatchesAlsoDeletesARowThatIsUpdatedMeanwhile(t *testing.T) {
	t.Parallel()
	const workspace = "0198c5a0-0000-7000-8000-000000000001"
	w := pgtest.New(t, job.Migrations, postgres.Migrations)
	w.Exec(t, `insert into time_zones (workspace_id, person_id, name)
select $1, gen_random_uuid(), 'UTC' from generate_series(1, $2)`, workspace, postgres.Batch+1)
	update, err := w.Superuser.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := update.Exec(t.Context(), "update time_zones set name = 'Europe/Oslo'"); err != nil {
		t.Fatal(err)
	}
	db, deleted := &postgres.DB{DB: w.DB}, make(chan error, 1)
	go func() { deleted <- db.DeleteInBatches(t.Context(), workspace, "time_zones", "true") }()
	w.Await(t, `select count(*) from pg_stat_activity
where datname = current_database() and wait_event_type = 'Lock'`, 1)
	if err := update.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-deleted; err != nil {
		t.Fatal(err)
	}
	if left := w.Count(t, "select count(*) from time_zones"); left != 0 {
		t.Errorf("%d rows are left", left)
	}
}
