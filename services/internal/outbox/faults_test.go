package outbox_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

// underLoad runs fault while events of four keys are written, and then requires that the stream
// contains all of them.
func underLoad(t *testing.T, fault func(*testing.T, *world)) {
	t.Helper()
	w := newWorld(t)
	o := w.relay(t)
	w.write(t, o, "before", 30)
	w.requireAll(t)
	var writers sync.WaitGroup
	for i := range 4 {
		writers.Go(func() { w.write(t, o, fmt.Sprintf("note-%d", i), 60) })
	}
	fault(t, w)
	writers.Wait()
	w.awaitWhole(t)
	w.requireAll(t)
	w.write(t, o, "after", 10)
	w.requireAll(t)
}

func TestNATSFaults(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*testing.T, *world){
		"restarted": func(t *testing.T, w *world) { w.nats.Restart(t) },
		"wiped":     func(t *testing.T, w *world) { w.nats.Wipe(t) },
		"rolled back to a torn copy": func(t *testing.T, w *world) {
			copied := w.nats.Snapshot(t)
			w.write(t, outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard()), "between", 20)
			w.nats.Rollback(t, copied)
		},
		"files truncated to half": func(t *testing.T, w *world) { w.nats.Truncate(t, event.StreamNote, 0.5) },
		"files emptied":           func(t *testing.T, w *world) { w.nats.Truncate(t, event.StreamNote, 0) },
		"stream deleted": func(t *testing.T, w *world) {
			if err := w.nats.Admin(t).DeleteStream(t.Context(), event.StreamNote); err != nil {
				t.Error(err)
			}
		},
		"stream purged": func(t *testing.T, w *world) {
			if err := w.stored(t).Purge(t.Context()); err != nil {
				t.Error(err)
			}
		},
		"a message in the middle deleted": func(t *testing.T, w *world) {
			if err := w.stored(t).DeleteMsg(t.Context(), 15); err != nil {
				t.Error(err)
			}
		},
		"the oldest messages deleted": func(t *testing.T, w *world) {
			if err := w.stored(t).Purge(t.Context(), jetstream.WithPurgeSequence(20)); err != nil {
				t.Error(err)
			}
		},
		"stream sealed": func(t *testing.T, w *world) {
			cfg := w.stored(t).CachedInfo().Config
			cfg.Sealed = true
			if _, err := w.nats.Admin(t).UpdateStream(t.Context(), cfg); err != nil {
				t.Error(err)
			}
		},
		"the newest message deleted": func(t *testing.T, w *world) {
			s := w.stored(t)
			if err := s.DeleteMsg(t.Context(), s.CachedInfo().State.LastSeq); err != nil {
				t.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			underLoad(t, fault)
		})
	}
}

func TestAStreamThatIsGoneIsToldOnce(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*testing.T, *world){
		"deleted": func(t *testing.T, w *world) {
			if err := w.nats.Admin(t).DeleteStream(t.Context(), event.StreamNote); err != nil {
				t.Error(err)
			}
		},
		"wiped":                   func(t *testing.T, w *world) { w.nats.Wipe(t) },
		"files truncated to half": func(t *testing.T, w *world) { w.nats.Truncate(t, event.StreamNote, 0.5) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			o, tel := w.measured(t)
			w.write(t, o, "before", 30)
			w.requireAll(t)
			requireMetrics(t, tel, `outbox_published_total{stream="NOTE"} 30`, `outbox_stream_rebuilt_total{stream="NOTE"} 0`)
			fault(t, w)
			w.write(t, o, "after", 10)
			w.requireAll(t)
			requireMetrics(t, tel, `outbox_pending{stream="NOTE"} 0`, `outbox_stream_rebuilt_total{stream="NOTE"} 1`)
		})
	}
}

func (w *world) stored(t *testing.T) jetstream.Stream {
	t.Helper()
	s, err := w.nats.Admin(t).Stream(t.Context(), event.StreamNote)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// awaitStored waits until the stream has exactly n messages.
func (w *world) awaitStored(t *testing.T, n uint64) {
	t.Helper()
	servicetest.Within(t, timeout, fmt.Sprint(n, " messages in the stream"), func() bool { return w.stored(t).CachedInfo().State.Msgs == n })
}

func TestChangedStreamConfigurationIsCorrected(t *testing.T) {
	t.Parallel()
	underLoad(t, func(t *testing.T, w *world) {
		s := w.stored(t)
		cfg := s.CachedInfo().Config
		cfg.MaxMsgs, cfg.Discard, cfg.MaxAge, cfg.Subjects = 10, jetstream.DiscardOld, time.Minute, []string{"other.>"}
		if _, err := w.nats.Admin(t).UpdateStream(t.Context(), cfg); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		for tick := time.NewTicker(20 * time.Millisecond); ; {
			info, err := s.Info(ctx)
			if err != nil {
				t.Fatal(err)
			}
			if info.Config.MaxMsgs == -1 && info.Config.Discard == jetstream.DiscardNew && info.Config.Subjects[0] == "ws.*.note.v1.>" {
				return
			}
			select {
			case <-tick.C:
			case <-ctx.Done():
				t.Fatalf("still %+v", info.Config)
			}
		}
	})
}

func TestNATSAwayAtStart(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.nats.Down(t)
	o := w.relay(t)
	w.write(t, o, "note", 50) // writing needs no NATS
	w.nats.Up(t)
	w.requireOnce(t)
}

// A full stream rejects events, and none is lost: the relay continues when there is space.
func TestAFullStreamDelaysAndLosesNothing(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	cfg := w.nats.Config("note")
	cfg.StreamBytes = 64 << 10
	bus, err := event.Connect(t.Context(), cfg, telemetry.Discard())
	if err != nil {
		t.Fatal(err)
	}
	defer bus.Close()
	small := outbox.New(w.DB, bus, config(), telemetry.Discard())
	if err := small.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.write(t, small, "note", 300) // more than fits
	kill(small)
	w.relay(t) // with room
	w.requireOnce(t)
}

// Relays are killed repeatedly at random moments during writes. The stream still contains each
// event once, in order.
func TestRelayKilledAtRandom(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const seed, rounds = 7, 60
	random := rand.New(rand.NewPCG(seed, seed))
	done := make(chan struct{})
	bus := w.nats.Bus(t, "note", telemetry.Discard())
	writer := outbox.New(w.DB, bus, config(), telemetry.Discard())
	var writers sync.WaitGroup
	for i := range 3 {
		writers.Go(func() {
			for n := 0; ; n++ {
				select {
				case <-done:
					return
				default:
					w.write(t, writer, fmt.Sprintf("note-%d-%d", i, n%3), 5)
				}
			}
		})
	}
	for range rounds {
		o := outbox.New(w.DB, bus, config(), telemetry.Discard())
		if err := o.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		delay := time.NewTimer(time.Duration(random.IntN(60)) * time.Millisecond)
		<-delay.C // the kill happens at a random moment
		kill(o)
	}
	close(done)
	writers.Wait()
	w.relay(t)
	w.requireOnce(t)
}

// Two relays both believe that they are active, for example because one was paused while another
// got the lock.
func TestTwoRelaysThatBothLead(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var relays sync.WaitGroup
	for range 2 {
		o := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
		relays.Go(func() { outbox.RelayWithoutLock(ctx, o) })
	}
	writer := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	var writers sync.WaitGroup
	for i := range 6 {
		writers.Go(func() { w.write(t, writer, fmt.Sprintf("note-%d", i), 80) })
	}
	writers.Wait()
	w.requireOnce(t)
	cancel()
	relays.Wait()
}

func TestAStandbyTakesOver(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	first, second := w.relay(t), w.relay(t)
	w.write(t, first, "note", 20)
	w.requireOnce(t)
	kill(first)
	w.write(t, second, "note", 20)
	w.requireOnce(t)
}

// The active relay hangs: it keeps its lock, and its connection stays open.
func TestAStandbyTakesOverFromOneThatHangs(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	cfg := config()
	cfg.IdleTimeout = 500 * time.Millisecond
	hung := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), cfg, telemetry.Discard())
	end, err := outbox.Hang(t.Context(), hung)
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	o := w.relay(t)
	w.write(t, o, "note", 20)
	w.requireOnce(t)
}

// A relay that is idle or waits for NATS does not count as hanging.
func TestARelayThatWaitsKeepsItsLead(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.nats.Down(t)
	cfg := config()
	cfg.IdleTimeout = 500 * time.Millisecond
	o := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), cfg, telemetry.Discard())
	servicetest.Start(t, o)
	const old = `select count(*) from pg_stat_activity where application_name = 'outbox relay' and datname = current_database()
		and now() - backend_start > interval '1.5 s'`
	limit := time.After(timeout)
	for tick := time.NewTicker(50 * time.Millisecond); w.Count(t, old) == 0; {
		select {
		case <-tick.C:
		case <-limit:
			t.Fatal("no session becomes three times as old as silence may last")
		}
	}
}

// The database ends the relay's session: the relay loses the lock and takes it again.
func TestRelayLosesItsDatabaseSession(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o := w.relay(t)
	for range 5 {
		w.write(t, o, "note", 20)
		w.Exec(t, "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'outbox relay' and datname = current_database()")
	}
	w.write(t, o, "note", 5)
	w.requireOnce(t)
}

// The database is restored from a backup that is older than the last published events. Its contents
// count, and new events are published.
func TestTheDatabaseIsRestoredFromAnOlderCopy(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	first := w.relay(t)
	w.write(t, first, "note", 30)
	w.requireOnce(t)
	kill(first)
	w.Exec(t, "delete from outbox where id > 10")
	w.Exec(t, "select setval('outbox_id', 10)")
	w.committed["note"] = w.committed["note"][:10]
	second := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	w.write(t, second, "note", 10) // before a relay reads, with ids that were already published for other events
	servicetest.Start(t, second)
	w.write(t, second, "note", 30)
	w.awaitStored(t, 50) // until then it contains events that the database does not have
	w.requireOnce(t)
}

// The relay polls only once an hour. So an event that is published immediately was announced: in
// this process after the commit, from another one by a ping.
func TestACommitWakesTheRelay(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	cfg := config()
	cfg.PollInterval = time.Hour
	for range 2 {
		bus := w.nats.Bus(t, "note", telemetry.Discard())
		if err := bus.Await(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		o := outbox.New(w.DB, bus, cfg, telemetry.Discard())
		servicetest.Start(t, o)
		for range 3 { // the second outbox is on standby
			w.write(t, o, "note", 5)
			w.requireOnce(t)
		}
	}
}

func TestTheDatabaseRestarts(t *testing.T) {
	t.Parallel()
	w := &world{World: pgtest.NewPrivate(t, outbox.Migrations), nats: natstest.Start(t), committed: map[string][]string{}}
	o := w.relay(t)
	w.write(t, o, "note", 20)
	w.requireOnce(t)
	w.Server.Kill()
	if err := w.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.write(t, o, "note", 20)
	w.requireOnce(t)
}

func TestMetricsTellThatNATSIsAway(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, tel := w.measured(t)
	w.write(t, o, "note", 3)
	w.requireOnce(t)
	requireMetrics(t, tel, `nats_connected{client="note"} 1`, `relay_leader{stream="NOTE"} 1`, `outbox_pending{stream="NOTE"} 0`, `outbox_published_total{stream="NOTE"} 3`)
	down := time.Now()
	w.nats.Down(t)
	w.write(t, o, "note", 4)
	requireMetrics(t, tel, `nats_connected{client="note"} 0`, `outbox_pending{stream="NOTE"} 4`,
		fmt.Sprintf(`outbox_lane_pending{lane="%d",stream="NOTE"} 4`, event.LaneOf("note")))
	oldest := regexp.MustCompile(`(?m)^outbox_oldest_unpublished_seconds\{stream="NOTE"} (.*)`)
	age := oldest.FindStringSubmatch(scrape(t, tel))
	if seconds, _ := strconv.ParseFloat(age[1], 64); seconds <= 0 || seconds > time.Since(down).Seconds() {
		t.Errorf("%v after NATS went down, the oldest event is %s s old", time.Since(down), age[1])
	}
	w.nats.Up(t)
	requireMetrics(t, tel, `nats_connected{client="note"} 1`, `outbox_pending{stream="NOTE"} 0`)
}

func scrape(t *testing.T, tel *telemetry.Telemetry) string {
	t.Helper()
	answer := httptest.NewRecorder()
	tel.MetricsHandler().ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/metrics", nil))
	return answer.Body.String()
}

// requireMetrics waits until all lines are among the metrics.
func requireMetrics(t *testing.T, tel *telemetry.Telemetry, lines ...string) {
	t.Helper()
	limit := time.After(timeout)
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		metrics := scrape(t, tel)
		isThere := func(line string) bool { return strings.Contains(metrics, line) }
		missing := slices.DeleteFunc(slices.Clone(lines), isThere)
		if len(missing) == 0 {
			return
		}
		select {
		case <-tick.C:
		case <-limit:
			ours := regexp.MustCompile(`(?m)^(outbox|relay|nats)_.*`).FindAllString(metrics, -1)
			t.Fatalf("no metric %v in %v", missing, ours)
		}
	}
}

func TestABacklogDrains(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const batches, size = 100, 200
	bus := w.nats.Bus(t, "note", telemetry.Discard())
	o := outbox.New(w.DB, bus, config(), telemetry.Discard())
	for b := range batches {
		events := make([]event.Event, size)
		for i := range events {
			events[i] = newEvent(t, fmt.Sprintf("note-%d", (b*size+i)%50), "x")
			w.committed[events[i].Key] = append(w.committed[events[i].Key], events[i].ID)
		}
		if err := w.DB.InWorkspace(t.Context(), workspace, func(tx *gorm.DB) error { return o.Append(tx, events...) }); err != nil {
			t.Fatal(err)
		}
	}
	began := time.Now()
	w.relay(t)
	w.requireOnce(t)
	t.Logf("%d events in %v", batches*size, time.Since(began))
}

// The machine of PostgreSQL vanishes: the relay's connection stays open and silent, while new ones
// work.
func TestTheRelayGivesUpASilentDatabase(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	line, bus := w.Line(t), w.nats.Bus(t, "note", telemetry.Discard())
	cfg := config()
	cfg.IdleTimeout = time.Second
	o := outbox.New(line.DB, bus, cfg, telemetry.Discard())
	servicetest.Start(t, o)
	writer := outbox.New(w.DB, bus, cfg, telemetry.Discard()) // like another process: the relay must read its events from the table
	w.write(t, writer, "before", 10)
	w.requireAll(t)
	line.Vanish()
	w.write(t, writer, "after", 10)
	w.requireAll(t)
}
