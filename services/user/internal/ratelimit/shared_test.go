package ratelimit_test

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/ratelimit"
)

func TestALimitHoldsOverAllReplicas(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())
	const burst = 20
	var (
		passed atomic.Int64
		all    sync.WaitGroup
	)
	for range 3 {
		replica := ratelimit.NewShared("address", 1, burst, db.DB, time.Now)
		for range 2 * burst {
			all.Go(func() {
				wait, err := replica.Take(t.Context(), "192.0.2.1")
				if err != nil {
					t.Error(err)
				}
				if wait <= 0 {
					passed.Add(1)
				} else if wait > time.Minute {
					t.Errorf("wait is %v", wait)
				}
			})
		}
	}
	all.Wait()
	if n := passed.Load(); n != burst {
		t.Errorf("%d tries passed, want %d", n, burst)
	}
	if wait, err := ratelimit.NewShared("account", 1, 1, db.DB, time.Now).Take(t.Context(), "192.0.2.1"); wait > 0 || err != nil {
		t.Errorf("attempts also count for another limit: %v %v", wait, err)
	}
}

func TestOldAttemptsAreDeleted(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())
	limit := ratelimit.NewShared("address", 60, 5, db.DB, time.Now)
	for _, address := range []string{"a", "b", "c"} {
		if _, err := limit.Take(t.Context(), address); err != nil {
			t.Fatal(err)
		}
	}
	db.Exec(t, "update tries set free_at = free_at - interval '1 hour'")
	for range 2 {
		if _, err := limit.Take(t.Context(), "d"); err != nil {
			t.Fatal(err)
		}
	}
	if n := db.Count(t, "select count(*) from tries"); n != 1 {
		t.Errorf("%d rows are left, want 1", n)
	}
}

func TestTheWaitIsNoLongerThanTheIntervalAfterALaterAttemptCameFirst(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())
	limit := ratelimit.NewShared("address", 1, 1, db.DB, time.Now)
	if _, err := limit.TakeEverywhere(t.Context(), "a"); err != nil {
		t.Fatal(err)
	}
	other, err := db.Superuser.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = other.Rollback(t.Context()) }() // if the test fails early
	if _, err := other.Exec(t.Context(), "lock table tries"); err != nil {
		t.Fatal(err)
	}

	var attempt sync.WaitGroup
	defer attempt.Wait()
	attempt.Go(func() {
		if wait, err := limit.TakeEverywhere(t.Context(), "a"); wait <= 0 || wait > time.Minute || err != nil {
			t.Errorf("the wait is %v: %v", wait, err)
		}
	})
	db.Await(t, `select count(*) from pg_stat_activity
		where datname = current_database() and wait_event = 'relation'`, 1)
	const laterAttempt = "update tries set free_at = clock_timestamp() + interval '1 minute'; commit"
	if _, err := other.Exec(t.Context(), laterAttempt); err != nil {
		t.Error(err)
	}
}
