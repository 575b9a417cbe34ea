package outbox_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

const (
	smallStream = 128 << 10
	// streamful is the number of typed events that do not quite fit into a small stream.
	streamful = 128
)

// writer returns an outbox that does not relay.
func (w *world) writer() *outbox.Outbox {
	return outbox.New(w.DB, nil, config(), telemetry.Discard())
}

// smallRelay starts a relay with a small stream, and returns its log.
func (w *world) smallRelay(t *testing.T) (*outbox.Outbox, *servicetest.Log) {
	t.Helper()
	log := &servicetest.Log{}
	tel := servicetest.Telemetry(t, "note", log)
	o := outbox.New(w.DB, w.smallBus(t, tel), config(), tel)
	servicetest.Start(t, o)
	return o, log
}

func (w *world) smallBus(t *testing.T, tel *telemetry.Telemetry) *event.Bus {
	t.Helper()
	cfg := w.nats.Config("note")
	cfg.StreamBytes = smallStream
	bus, err := event.Connect(t.Context(), cfg, tel)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(bus.Close)
	return bus
}

// typeEvents commits n events of more than 1 kB, in all lanes.
func (w *world) typeEvents(t *testing.T, o *outbox.Outbox, n int) {
	t.Helper()
	keys := event.KeysOfAllLanes("note")
	events := make([]event.Event, n)
	for i := range events {
		events[i] = newEvent(t, keys[i%len(keys)], strings.Repeat("x", 600))
	}
	err := w.DB.InWorkspace(t.Context(), workspace, func(tx *gorm.DB) error { return o.Append(tx, events...) })
	if err != nil {
		t.Fatal(err)
	}
	w.remember(events...)
}

// follower is a durable consumer that acknowledges and records all events.
type follower struct {
	mu     sync.Mutex
	events []event.Event
	seen   map[string]bool
}

// follow runs the consumer until stop is called or the test ends.
func (w *world) follow(t *testing.T, f *follower, name, filter string) (stop func()) {
	t.Helper()
	cfg := event.ReaderConfig{Stream: event.StreamNote, Consumer: name, Filter: filter}
	reader := w.nats.Bus(t, "note", telemetry.Discard()).Reader(cfg, nil)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for again := time.Tick(10 * time.Millisecond); ctx.Err() == nil; <-again {
			if session, err := reader.Open(ctx); err == nil {
				f.consume(ctx, session)
			}
		}
	})
	stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(stop)
	return stop
}

func (f *follower) consume(ctx context.Context, session *event.Session) {
	defer session.Close()
	for {
		batch, err := session.Batch(ctx, 64)
		if err != nil {
			return
		}
		f.mu.Lock()
		for _, d := range batch {
			if d.Err == nil {
				f.events = append(f.events, d.Event)
				f.seen[d.Event.ID] = true
			}
			_ = d.Ack() // without it, the event comes again
		}
		f.mu.Unlock()
	}
}

func newFollower() *follower { return &follower{seen: map[string]bool{}} }

// followIdly starts the user service's consumers, whose filters match no event.
func (w *world) followIdly(t *testing.T) {
	t.Helper()
	for _, name := range event.ConsumersOf(event.StreamNote)[1:] {
		w.follow(t, newFollower(), name, "ws.*.note.v1.Rare")
	}
}

// followAll starts all declared consumers, and returns the one without a filter.
func (w *world) followAll(t *testing.T) (search *follower, stop func()) {
	t.Helper()
	w.followIdly(t)
	search = newFollower()
	return search, w.follow(t, search, "note-search", "")
}

// requireFollowed waits until f has had every committed event, and checks their order.
func (w *world) requireFollowed(t *testing.T, f *follower) {
	t.Helper()
	servicetest.Eventually(t, "the consumer to get all events", func() bool {
		f.mu.Lock()
		defer f.mu.Unlock()
		return len(f.seen) == w.total()
	})
	f.mu.Lock()
	defer f.mu.Unlock()
	w.check(t, f.events)
}

// requireTrimmed waits until the stream is about half full, and the outbox has just its events.
func (w *world) requireTrimmed(t *testing.T) {
	t.Helper()
	stream := w.stored(t)
	servicetest.Eventually(t, "the stream and the outbox to be trimmed", func() bool {
		info, err := stream.Info(t.Context())
		isHalf := err == nil && info.State.Bytes > smallStream*4/10 && info.State.Bytes < smallStream*6/10
		return isHalf && uint64(w.Count(t, "select count(*) from outbox")) == info.State.Msgs
	})
}

func (w *world) awaitPublished(t *testing.T) {
	t.Helper()
	o := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	if err := o.Flush(ctx); err != nil {
		t.Fatal(err)
	}
}

// awaitStall ages the waiting events, and waits until a replica that does not relay names this cause.
func (w *world) awaitStall(t *testing.T, cause string) *outbox.Stall {
	t.Helper()
	w.Exec(t, "update outbox set created_at = now() - interval '1 minute'")
	o := outbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	var stall *outbox.Stall
	servicetest.Eventually(t, "the stall: "+cause, func() bool {
		stall = o.Stall(t.Context())
		return stall != nil && strings.Contains(stall.Cause, cause)
	})
	return stall
}

func TestProcessedEventsMakeRoomForNewOnes(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	search, _ := w.followAll(t)
	for range 10 {
		w.typeEvents(t, o, streamful)
	}
	w.requireFollowed(t, search)
	w.requireTrimmed(t)
	w.requireNotRebuilt(t, w.total())
	if stall := o.Stall(t.Context()); stall != nil {
		t.Errorf("all is published, but: %+v", stall)
	}
}

func TestASmallStreamIsTrimmedBeforeItRefusesAnEvent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	cfg := config()
	cfg.AuditInterval, cfg.IdleTimeout = time.Hour, 2*time.Hour
	log := &servicetest.Log{}
	tel := servicetest.Telemetry(t, "note", log)
	o := outbox.New(w.DB, w.smallBus(t, tel), cfg, tel)
	servicetest.Start(t, o)
	search, _ := w.followAll(t)
	servicetest.Eventually(t, "all consumers", func() bool {
		stream, err := w.nats.Admin(t).Stream(t.Context(), event.StreamNote)
		return err == nil && stream.CachedInfo().State.Consumers == len(event.ConsumersOf(event.StreamNote))
	})
	for range 30 {
		w.typeEvents(t, o, streamful/10)
		w.requireFollowed(t, search)
	}
	if line := log.Line("relay restarts"); line != "" {
		t.Error(line)
	}
}

func TestProcessedEventsMakeRoomForOneThatIsLargerThanHalfOfTheStream(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	search, _ := w.followAll(t)
	w.typeEvents(t, o, streamful)
	w.requireFollowed(t, search)
	large := newEvent(t, "note", strings.Repeat("x", smallStream*8/10))
	err := w.DB.InWorkspace(t.Context(), workspace, func(tx *gorm.DB) error { return o.Append(tx, large) })
	if err != nil {
		t.Fatal(err)
	}
	w.remember(large)
	w.requireFollowed(t, search)
	w.typeEvents(t, o, streamful)
	w.requireFollowed(t, search)
}

func TestAStoppedConsumerMissesNothingAndIsNamedAsTheCause(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	search, stop := w.followAll(t)
	w.typeEvents(t, o, streamful)
	w.requireFollowed(t, search)
	stop()
	w.typeEvents(t, o, 3*streamful)
	w.awaitStall(t, "NOTE is full, because its consumer note-search has not processed")
	w.follow(t, search, "note-search", "")
	w.requireFollowed(t, search)
	w.requireTrimmed(t)
	w.requireNotRebuilt(t, w.total())
}

// This is also the state in which a version without trimming leaves a full stream.
func TestAFullStreamWaitsForAConsumerThatDoesNotExistYet(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	search := newFollower()
	w.follow(t, search, "note-search", "")
	w.typeEvents(t, o, 3*streamful)
	if stall := w.awaitStall(t, "its consumer user-audit does not exist"); stall.Service != "user" {
		t.Errorf("the stall refers to the log of %q", stall.Service)
	}
	if rows := w.Count(t, "select count(*) from outbox"); rows != w.total() {
		t.Fatalf("%d of %d events are left in the outbox", rows, w.total())
	}
	kill(o)
	w.awaitStall(t, "no replica relays")
	w.followIdly(t)
	w.smallRelay(t)
	w.requireFollowed(t, search)
	w.requireTrimmed(t)
}

func TestARelayThatIsKilledBetweenTheRowsAndTheMessagesCausesNoRefill(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	w.typeEvents(t, o, streamful*3/4)
	w.awaitPublished(t)
	kill(o)
	w.Exec(t, "delete from outbox where id <= 20")
	search, _ := w.followAll(t)
	w.requireFollowed(t, search)
	o, _ = w.smallRelay(t)
	w.typeEvents(t, o, streamful)
	w.requireFollowed(t, search)
	w.requireTrimmed(t)
	w.requireNotRebuilt(t, w.total())
}

// NATS moves a consumer past purged messages, so it seems to have processed them.
func TestEventsThatTheStreamLostBeforeTheyWereProcessedAreNotTrimmed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	search, stop := w.followAll(t)
	w.typeEvents(t, o, 1)
	w.requireFollowed(t, search)
	stop()
	w.typeEvents(t, o, streamful*3/4)
	w.awaitPublished(t)
	kill(o)
	if err := w.stored(t).Purge(t.Context(), jetstream.WithPurgeSequence(10)); err != nil {
		t.Fatal(err)
	}
	w.follow(t, search, "note-search", "")
	w.smallRelay(t)
	servicetest.Eventually(t, "the lost events", func() bool {
		search.mu.Lock()
		defer search.mu.Unlock()
		return len(search.seen) == w.total()
	})
}

func TestTrimmingPassesForeignMessagesAndThoseOfDeletedWorkspaces(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	o, _ := w.smallRelay(t)
	w.tell(t, o, elsewhere, 10)
	w.typeEvents(t, o, 10)
	w.tell(t, o, elsewhere, 40)
	w.forget(t, o, elsewhere)
	w.requireForgotten(t)
	bus := w.smallBus(t, telemetry.Discard())
	cut, err := bus.CutAt(t.Context(), event.StreamNote, 25, 25)
	if err != nil || cut.Seq != 61 {
		t.Fatalf("the cut in a gap is %+v: %v", cut, err)
	}
	kill(o)
	foreign := &nats.Msg{Subject: "ws." + workspace + ".note.v1.Tested", Data: []byte("?")}
	if _, err := w.nats.Admin(t).PublishMsg(t.Context(), foreign); err != nil {
		t.Fatal(err)
	}
	if cut, err := bus.CutAt(t.Context(), event.StreamNote, 61, 62); err == nil {
		t.Fatalf("there is a cut before a message without a cursor: %+v", cut)
	}
	o, _ = w.smallRelay(t)
	search, _ := w.followAll(t)
	w.typeEvents(t, o, 3*streamful)
	w.requireFollowed(t, search)
	w.requireTrimmed(t)
}

func TestRowsThatAreOlderThanTheStreamAreTrimmedInSteps(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const old = 12_000
	w.Exec(t, "select setval('outbox_id', $1)", old)
	o, _ := w.smallRelay(t)
	w.typeEvents(t, o, streamful/4)
	w.awaitPublished(t)
	w.Exec(t, `insert into outbox select id, 0, now() - interval '8 days', gen_random_uuid(), $1, 'note.v1.Tested',
		'note', now() - interval '8 days', '', '', '', '{}' from generate_series(1, $2) id`, workspace, old)
	search, _ := w.followAll(t)
	w.typeEvents(t, o, streamful)
	w.requireFollowed(t, search)
	w.requireTrimmed(t)
	w.requireNotRebuilt(t, w.total())
}

func TestAStreamThatDeniesPurgesKeepsItsEventsAndSaysSo(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	cfg, err := event.StreamConfig(event.StreamNote, smallStream)
	if err != nil {
		t.Fatal(err)
	}
	cfg.DenyPurge = true
	if _, err := w.nats.Admin(t).CreateStream(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	o, log := w.smallRelay(t)
	search, _ := w.followAll(t)
	w.typeEvents(t, o, 2*streamful)
	log.Await(t, "cannot trim the stream")
	w.awaitStall(t, "denies purges")
	if err := w.nats.Admin(t).DeleteStream(t.Context(), event.StreamNote); err != nil { // as the stall advises
		t.Fatal(err)
	}
	w.requireFollowed(t, search)
}

func TestMetricsHaveTheSizeAndTheLimitOfTheStream(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	tel := servicetest.Telemetry(t, "note", io.Discard)
	o := outbox.New(w.DB, w.smallBus(t, tel), config(), tel)
	servicetest.Start(t, o)
	w.typeEvents(t, o, 10)
	w.awaitPublished(t)
	requireMetrics(t, tel,
		fmt.Sprintf(`nats_stream_bytes{stream="NOTE"} %d`, w.stored(t).CachedInfo().State.Bytes),
		fmt.Sprintf(`nats_stream_limit_bytes{stream="NOTE"} %d`, smallStream))
}
