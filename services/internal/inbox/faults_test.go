package inbox_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

// TestNATSFaults requires after each fault under load that every event took effect once. The order
// of the first effects is also kept: events that are published again follow the existing ones, and
// have already taken effect.
func TestNATSFaults(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*testing.T, *world){
		"restarted": func(t *testing.T, w *world) { w.nats.Restart(t) },
		"wiped":     func(t *testing.T, w *world) { w.nats.Wipe(t) },
		"wiped twice": func(t *testing.T, w *world) {
			w.nats.Wipe(t)
			w.nats.Wipe(t)
		},
		"rolled back to a torn copy": func(t *testing.T, w *world) {
			copied := w.nats.Snapshot(t)
			w.send(t, "between", numbers(0, 20)...)
			w.nats.Rollback(t, copied)
		},
		"files truncated": func(t *testing.T, w *world) { w.nats.Truncate(t, event.StreamNote, 0.5) },
		"stream deleted": func(t *testing.T, w *world) {
			if err := w.nats.Admin(t).DeleteStream(t.Context(), event.StreamNote); err != nil {
				t.Error(err)
			}
		},
		"consumer deleted": func(t *testing.T, w *world) {
			if err := w.nats.Admin(t).DeleteConsumer(t.Context(), event.StreamNote, consumer); err != nil {
				t.Error(err)
			}
		},
		"dead-letter stream deleted": func(t *testing.T, w *world) {
			if err := w.nats.Admin(t).DeleteStream(t.Context(), event.StreamDead); err != nil {
				t.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.consume(t, config(), telemetry.Discard(), nil)
			w.send(t, "before", numbers(0, 30)...)
			w.requireEffects(t)
			var writers sync.WaitGroup
			for i := range 3 {
				writers.Go(func() { w.send(t, fmt.Sprintf("note-%d", i), numbers(0, 50)...) })
			}
			fault(t, w)
			writers.Wait()
			w.requireEffects(t)
			w.send(t, "after", numbers(0, 10)...)
			w.requireEffects(t)
		})
	}
}

// The stream loses its end while neither relay nor inbox runs. Then it is refilled up to the
// consumer's position, but with another event there: one with a smaller id that was committed late.
// The server corrects positions beyond the end of a stream, but cannot detect this case. Only the
// mark in the database shows the difference.
func TestARefilledStreamIsNoticedAfterARestart(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	in := w.consume(t, config(), telemetry.Discard(), nil)
	w.send(t, "a", numbers(0, 10)...)
	w.requireEffects(t)
	copied := w.nats.Snapshot(t)
	commit := w.hold(t, otherLane("a"))
	w.send(t, "a", numbers(10, 30)...)
	w.requireEffects(t)
	w.drained(t)
	servicetest.Stop(t, in)
	servicetest.Stop(t, w.outbox)
	commit()

	places := w.nats.SnapshotConsumers(t, event.StreamNote)
	w.nats.Rollback(t, copied)
	w.outbox = w.relay(t, telemetry.Discard())
	w.eventuallyStored(t, 31)
	w.nats.RestoreConsumers(t, event.StreamNote, places)
	w.consume(t, config(), telemetry.Discard(), nil)
	w.requireEffects(t)
}

// otherLane returns a key in another lane than key.
func otherLane(key string) string {
	for i := 0; ; i++ {
		if other := fmt.Sprintf("late-%d", i); event.LaneOf(other) != event.LaneOf(key) {
			return other
		}
	}
}

// hold appends an event in a transaction that stays open until commit is called.
func (w *world) hold(t *testing.T, key string) (commit func()) {
	t.Helper()
	appended, finish, done := make(chan struct{}), make(chan struct{}), make(chan struct{})
	o := w.outbox
	go func() {
		defer close(done)
		err := w.DB.InWorkspace(t.Context(), workspace, func(tx *gorm.DB) error {
			err := o.Append(tx, newEvent(t, workspace, key, "late"))
			close(appended)
			<-finish
			return err
		})
		if err != nil {
			t.Error(err)
		}
	}()
	<-appended
	return func() {
		close(finish)
		<-done
		w.mu.Lock()
		defer w.mu.Unlock()
		w.sent[key] = append(w.sent[key], "late")
	}
}

// eventuallyStored waits until the stream contains n messages.
func (w *world) eventuallyStored(t *testing.T, n uint64) {
	t.Helper()
	js := w.nats.Admin(t)
	limit := time.After(timeout)
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for {
		s, err := js.Stream(t.Context(), event.StreamNote)
		if err == nil && s.CachedInfo().State.Msgs == n {
			return
		}
		select {
		case <-tick.C:
		case <-limit:
			t.Fatalf("the stream has not %d messages: %v", n, err)
		}
	}
}

func TestEverythingAwayAtStart(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.nats.Down(t)
	w.consume(t, config(), telemetry.Discard(), nil)
	w.send(t, "note", numbers(0, 20)...)
	w.nats.Up(t)
	w.requireEffects(t)
}

// The database fails during a handler and returns: events wait, and none is parked.
func TestTheDatabaseRestarts(t *testing.T) {
	t.Parallel()
	w := &world{World: pgtest.NewPrivate(t, outbox.Migrations, inbox.Migrations, effects()), nats: natstest.Start(t), sent: map[string][]string{}}
	w.outbox = w.relay(t, telemetry.Discard())
	var handled atomic.Int32
	down := make(chan struct{})
	w.consume(t, config(), telemetry.Discard(), func(context.Context, inbox.Tx, string) error {
		if handled.Add(1) == 20 {
			w.Server.Kill()
			close(down)
		}
		return nil
	})
	w.send(t, "note", numbers(0, 20)...)
	<-down
	if err := w.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.send(t, "note", numbers(20, 40)...)
	w.requireOnce(t)
	w.deadLetters(t, 0)
}

func TestMetricsTellHowItGoes(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	tel := servicetest.Telemetry(t, "note", io.Discard)
	cfg := config()
	cfg.MeasureInterval = 50 * time.Millisecond
	w.consume(t, cfg, tel, func(_ context.Context, _ inbox.Tx, value string) error {
		if value == "bad" {
			return errors.New("no")
		}
		return nil
	})
	w.send(t, "note", "a", "b", "bad")
	w.deadLetters(t, 1)
	const of = `{consumer="note-test",event_type="note.v1.NoteChanged"}`
	want := []string{"inbox_processed_total" + of + " 2", "inbox_parked_total" + of + " 1", "inbox_retried_total" + of + " 3", `inbox_pending{consumer="note-test"} 0`, `inbox_dead_letters{consumer="note-test"} 1`}
	limit := time.After(timeout)
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for {
		answer := httptest.NewRecorder()
		tel.MetricsHandler().ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/metrics", nil))
		missing := slices.DeleteFunc(slices.Clone(want), func(line string) bool { return strings.Contains(answer.Body.String(), line) })
		if len(missing) == 0 {
			return
		}
		select {
		case <-tick.C:
		case <-limit:
			t.Fatalf("no metric %v in\n%s", missing, answer.Body)
		}
	}
}

// Inbox and relay are killed at random moments while events are written, and NATS sometimes loses
// all data.
func TestKilledAtRandom(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const seed, rounds = 11, 40
	random := rand.New(rand.NewPCG(seed, seed))
	done := make(chan struct{})
	var writers sync.WaitGroup
	for i := range 2 {
		writers.Go(func() {
			for n := 0; ; n++ {
				select {
				case <-done:
					return
				default:
					w.send(t, fmt.Sprintf("note-%d", i), fmt.Sprint(n))
				}
			}
		})
	}
	slow := func(_ context.Context, tx inbox.Tx, _ string) error { // leaves time for a kill
		return tx.DB.Exec("select pg_sleep(random() * 0.002)").Error
	}
	for round := range rounds {
		in := w.consume(t, config(), telemetry.Discard(), slow, inbox.LoseAcks(7))
		delay := time.NewTimer(time.Duration(random.IntN(80)) * time.Millisecond)
		<-delay.C // the kill happens at a random moment
		kill(in)
		if round%10 == 5 {
			w.nats.Wipe(t)
		}
	}
	close(done)
	writers.Wait()
	w.consume(t, config(), telemetry.Discard(), nil)
	w.requireOnce(t)
}

// requireOnce is requireEffects without the order, because kills between retries may change it.
func (w *world) requireOnce(t *testing.T) {
	t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	total := 0
	for _, values := range w.sent {
		total += len(values)
	}
	w.Await(t, "select count(distinct event_id) from effects", total)
	if n := w.Count(t, "select count(*) from effects"); n != total {
		t.Errorf("%d effects of %d events", n, total)
	}
}

// The machine of PostgreSQL vanishes during a handler: its connection stays open and silent, while
// new ones work.
func TestATransactionOnASilentConnectionIsGivenUp(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	line := w.Line(t)
	cfg := config()
	cfg.Timeout = time.Second
	var vanish sync.Once
	over := &world{World: &pgtest.World{DB: line.DB}, nats: w.nats}
	over.consume(t, cfg, telemetry.Discard(), func(context.Context, inbox.Tx, string) error {
		vanish.Do(line.Vanish)
		return nil
	})
	w.send(t, "note", numbers(0, 10)...)
	w.requireOnce(t)
}
