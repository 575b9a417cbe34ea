package outbox_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

// partitions counts the partitions except the default one.
const partitions = `select count(*) from pg_class where relname ~ '^outbox_\d+$' and relkind = 'r'`

func (w *world) rotating(t *testing.T) *outbox.Outbox {
	t.Helper()
	cfg := config()
	cfg.AuditInterval, cfg.RotateInterval = 10*time.Millisecond, 10*time.Millisecond
	o := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), cfg, telemetry.Discard())
	servicetest.Start(t, o)
	return o
}

func TestRotationCutsDaysAndDropsOldOnes(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it waits for twelve rotations")
	w := newWorld(t)
	o := w.rotating(t)
	for day := 1; day <= 12; day++ {
		w.write(t, o, "note", 5)
		w.write(t, o, "other", 5)
		w.requireOnce(t)
		drawn := w.Count(t, "select last_value / 10000000000 from outbox_id")
		w.Exec(t, "update outbox set created_at = created_at - interval '25 hours'")
		w.Await(t, "select last_value / 10000000000 from outbox_id", drawn+1)
	}
	w.write(t, o, "note", 5)
	w.requireOnce(t)
	// Seven days of 25 hours are not quite old enough; the current and the next partition also
	// remain.
	w.Await(t, "select count(*) from (select from outbox where created_at < now() - interval '7 days') as old", 0)
	w.Await(t, partitions, 8)
	// Like the outbox, partitions store the audiences uncompressed.
	w.Await(t, `select count(*) from pg_attribute where attrelid::regclass::text ~ '^outbox_\d+$' and attname = 'audience' and attstorage <> 'e'`, 0)
}

func TestRotationKeepsWhatIsNotPublished(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	writer := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	w.write(t, writer, "note", 10)
	w.Exec(t, "update outbox set created_at = now() - interval '30 days'")
	w.Exec(t, "select setval('outbox_id', 10000000000, false)")
	w.write(t, writer, "note", 10)
	rotate := func(published int) {
		w.Exec(t, fmt.Sprintf(`do $$ begin perform set_config('noteworks.relay', 'on', true); perform outbox_rotate('7 days', '{%[1]d,%[1]d,%[1]d,%[1]d}'); end $$`, published))
	}
	rotate(9)
	if n := w.Count(t, "select count(*) from outbox"); n != 20 {
		t.Fatalf("%d rows after a rotation before publishing, want 20", n)
	}
	rotate(10)
	if n := w.Count(t, "select count(*) from outbox"); n != 10 {
		t.Fatalf("%d rows after a rotation, want 10", n)
	}
}

func TestNobodyElseDropsPartitions(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	err := w.DB.Tx(t.Context(), func(tx *gorm.DB) error { return tx.Exec("select outbox_rotate('7 days', '{9,9,9,9}')").Error })
	if err == nil {
		t.Error("allowed")
	}
}

// If a partition is missing, writers still succeed, and their rows are deleted later, too.
func TestWritersNeedNoPartition(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Exec(t, "select setval('outbox_id', 990000000000, false)")
	o := w.relay(t)
	w.write(t, o, "note", 10)
	w.requireOnce(t)
	kill(o)
	w.Exec(t, "update outbox set created_at = now() - interval '9 days'")
	w.rotating(t)
	w.Await(t, "select count(*) from outbox", 0)
}

// If a partition is created while a row is on its way to the default partition, the row would be in
// the wrong place, and PostgreSQL would reject it.
func TestWritersDoNotFailWhileAPartitionIsMade(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Exec(t, "select setval('outbox_id', 990000000000, false)")
	o := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	rotation, err := w.Superuser.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = rotation.Rollback(context.Background()) }() // it has been committed, unless the test fails
	exec := func(sql string) {
		t.Helper()
		if _, err := rotation.Exec(t.Context(), sql); err != nil {
			t.Fatal(err)
		}
	}
	exec("lock table outbox_default in access exclusive mode")
	var written sync.WaitGroup
	written.Go(func() { w.write(t, o, "note", 1) })
	defer written.Wait()
	w.Await(t, "select count(*) from pg_locks where not granted and relation = 'outbox_default'::regclass", 1)
	exec("select outbox_rotate('7 days', null)")
	exec("commit")
	written.Wait()
	w.Await(t, "select count(*) from outbox", 1)
}

// After quiet weeks, the stream has expired, the relay publishes the outbox's old events again, and the
// rotation then drops them.
func TestOldEventsThatOnlyTheStreamHasAreNoReasonToRebuildIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.write(t, w.writer(), "note", 5)
	w.Exec(t, "update outbox set occurred_at = now() - interval '14 days', created_at = now() - interval '14 days'")
	o := w.rotating(t)
	w.Await(t, "select count(*) from outbox", 0)
	kill(o)
	w.write(t, w.relay(t), "note", 1)
	w.awaitPublished(t)
	w.requireNotRebuilt(t, 6)
	if messages := w.stored(t).CachedInfo().State.Msgs; messages != 6 {
		t.Errorf("the stream has %d of its 6 messages", messages)
	}
}

func TestAnOldStreamDoesNotHideNewEventsOfARestoredDatabase(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.write(t, w.writer(), "note", 5)
	w.Exec(t, "update outbox set occurred_at = now() - interval '14 days'")
	o := w.relay(t)
	w.requireOnce(t)
	kill(o)
	w.Exec(t, "delete from outbox")
	w.Exec(t, "select setval('outbox_id', 1, false)")
	w.committed["note"] = nil
	w.write(t, w.writer(), "note", 3)
	w.relay(t)
	w.awaitStored(t, 3)
	w.requireOnce(t)
}
