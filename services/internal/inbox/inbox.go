// Package inbox processes each event once, although NATS delivers at least once. One transaction
// contains the handler's effect, the event's id and the consumer's position; the message is
// acknowledged after the commit.
//
// It promises:
//   - An event takes effect once, even if acknowledgements, connections, processes or all of NATS's
//     storage are lost. An idempotent consumer does not have this guarantee.
//   - A failed event is retried with growing delays and then parked in the dead-letter stream, with
//     the reason. It can be replayed from there. It does not delay later events.
//   - An event that can never succeed (undecodable, or Park) is parked immediately. Events of
//     unknown types are counted and skipped.
//   - Database failures delay events and never park one.
//   - Handlers run in a span that is a child of the publish span, and linked to it.
//
// Events with the same key arrive in order, but a later one overtakes an event that waits for a
// retry. So handlers compare versions, and an older one never overwrites a newer one. The
// alternative, to hold back the key's later events, would stop a note in every consumer while one
// bad event is retried.
//
// Imports gorm and the internal packages event, errs, pg and telemetry.
package inbox

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/telemetry"
)

//go:embed migrations/*.sql
var migrations embed.FS

// Migrations is the inbox's part of a service's schema, for migration.Apply.
var Migrations fs.FS = migrations

// Retention is how long the inbox remembers an event. An outbox may publish an event again as long
// as it stores it: event.Retention, plus up to a day and an hour because it deletes whole days.
const Retention = event.Retention + 2*24*time.Hour

// Config configures a consumer. Zero values mean the defaults.
type Config struct {
	// Consumer is the durable name: "<service>-<purpose>". Replicas of the service share it and its
	// events.
	Consumer string
	Stream   string
	// Filter limits the consumer to some of the stream's subjects; "" means all.
	Filter string

	// Retries are the delays before each retry (100 ms, 1 s, 5 s, 15 s, 1 min). After the last one,
	// the event is parked.
	Retries []time.Duration
	// PanicRetries is the number of retries after a panic (2). It is smaller, because a panic is
	// usually a bug.
	PanicRetries int
	// Batch is the maximum number of events in a transaction (64).
	Batch int
	// Linger is how long the first event of a batch waits for more (0). Larger batches reduce the
	// load on the database and add latency.
	Linger time.Duration
	// Idempotent declares that handlers may process an event again without harm, for example
	// because they only update a copy. The inbox then stores a row only for parked events.
	Idempotent bool
	// AckWait is how long a delivery may stay without a sign of life before another replica gets it
	// (5 s).
	AckWait time.Duration
	// Timeout is the timeout of a transaction (20 s). Its events are then retried, possibly by
	// another replica: the database's machine may have failed without closing the connection.
	Timeout time.Duration
	// PurgeInterval is the interval between deletions of old rows (1 h).
	PurgeInterval time.Duration
	// MeasureInterval is the interval between measurements of the consumer's lag, which also find
	// settings that were changed by hand (10 s).
	MeasureInterval time.Duration
}

func (c Config) withDefaults() Config {
	if len(c.Retries) == 0 {
		c.Retries = []time.Duration{100 * time.Millisecond, time.Second, 5 * time.Second, 15 * time.Second, time.Minute}
	}
	if c.PanicRetries <= 0 {
		c.PanicRetries = 2
	}
	if c.Batch <= 0 {
		c.Batch = 64
	}
	if c.AckWait <= 0 {
		c.AckWait = 5 * time.Second
	}
	if c.Timeout <= 0 {
		c.Timeout = 20 * time.Second
	}
	if c.PurgeInterval <= 0 {
		c.PurgeInterval = time.Hour
	}
	if c.MeasureInterval <= 0 {
		c.MeasureInterval = 10 * time.Second
	}
	return c
}

// Tx is the transaction of a handler.
type Tx struct {
	// DB is the transaction, in the event's workspace. Events that a handler appends to an outbox
	// in it are published after its commit.
	DB    *gorm.DB
	Event event.Event

	gathered *gathered
}

type handler func(ctx context.Context, tx Tx) error

// Inbox is one consumer.
type Inbox struct {
	// replaced has the handlers of OnReplaced.
	replaced map[string]handler
	cfg      Config
	db       *pg.DB
	bus      *event.Bus
	tel      *telemetry.Telemetry
	log      *slog.Logger
	tracer   trace.Tracer
	meter    *meter
	ledger   ledger
	handlers map[string]handler
	ignored  map[string]bool
	// intervals are those of OnLatest, by event type.
	intervals map[string]time.Duration

	failures failures
	ack      func(event.Delivery) error // tests replace it to lose acknowledgements
	life     life
}

// New returns an inbox. It contacts neither the database nor NATS before Start.
func New(db *pg.DB, bus *event.Bus, cfg Config, tel *telemetry.Telemetry) *Inbox {
	cfg = cfg.withDefaults()
	return &Inbox{
		replaced:  map[string]handler{},
		cfg:       cfg,
		db:        db,
		bus:       bus,
		tel:       tel,
		log:       tel.Log.With(telemetry.Component("inbox"), slog.String("consumer", cfg.Consumer)),
		tracer:    tel.Tracers.Tracer("noteworks.dev/services/internal/inbox"),
		meter:     newMeter(tel, cfg.Consumer),
		ledger:    ledger{db: db, consumer: cfg.Consumer, timeout: cfg.Timeout},
		handlers:  map[string]handler{},
		ignored:   map[string]bool{},
		intervals: map[string]time.Duration{},
		ack:       event.Delivery.Ack,
	}
}

// Consumer returns the durable name.
func (in *Inbox) Consumer() string { return in.cfg.Consumer }

// On registers the handler of M's events. Call it before Start, once for each M. Handlers run one
// at a time. An error causes a retry; Park(err) parks the event immediately. The context ends when
// the inbox is stopped by force.
func On[M proto.Message](in *Inbox, handle func(ctx context.Context, tx Tx, m M) error) {
	name := typeOf[M]()
	if _, twice := in.handlers[name]; twice {
		panic("inbox: two handlers of " + name)
	}
	in.meter.begin(name)
	in.handlers[name] = decoding(handle)
}

func decoding[M proto.Message](handle func(ctx context.Context, tx Tx, m M) error) handler {
	return func(ctx context.Context, tx Tx) error {
		m, err := event.Decode[M](tx.Event)
		if err != nil {
			return Park(err)
		}
		return handle(ctx, tx, m)
	}
}

// Ignore declares that M's events need no work. They get no span, and do not count as unknown.
func Ignore[M proto.Message](in *Inbox) {
	On(in, func(context.Context, Tx, M) error { return nil })
	in.ignored[typeOf[M]()] = true
}

func typeOf[M proto.Message]() string {
	var typed M
	return string(typed.ProtoReflect().Descriptor().FullName())
}

// Park marks err as permanent: the event becomes a dead letter immediately. Park(nil) is nil.
func Park(err error) error {
	if err == nil {
		return nil
	}
	return &parkError{err}
}

type parkError struct{ err error }

func (e *parkError) Error() string { return e.err.Error() }
func (e *parkError) Unwrap() error { return e.err }

// panicError is a handler's panic as an error.
type panicError struct{ value any }

func (e *panicError) Error() string { return fmt.Sprintf("handler panicked: %v", e.value) }

// failures counts, for each event, the failures of its handler in this process.
type failures struct {
	mu    sync.Mutex
	count map[string]int
}

const failuresAtMost = 10_000

func (f *failures) add(id string) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.count) >= failuresAtMost || f.count == nil { // another replica may have processed the events counted here
		f.count = map[string]int{}
	}
	f.count[id]++
	return f.count[id]
}

func (f *failures) forget(id string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.count, id)
}

func shouldPark(err error) bool {
	var park *parkError
	return errors.As(err, &park)
}

// CatchUp returns when all events that the stream has now are processed, by any replica.
func (in *Inbox) CatchUp(ctx context.Context) error {
	return in.bus.AwaitConsumer(ctx, in.cfg.Stream, in.cfg.Consumer)
}
