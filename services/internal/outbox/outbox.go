// Package outbox saves data and publishes events about it atomically. Append writes an event in the
// caller's transaction; the relay publishes it after the commit.
//
// It promises:
//   - An event is published if and only if its transaction commits.
//   - Events with the same key are published in the order of their commits.
//   - The stream contains each event once. If NATS loses acknowledged messages, the relay publishes
//     them again from the outbox.
//   - Processed events never block new ones: the relay trims them from the stream and the outbox.
//   - The trace continues from the transaction to the message.
//
// Any part may crash at any time, because only the stream records what is published: each message
// carries the outbox's position, and the last message is the cursor.
//
// The relay receives the events of its own process in memory, and polls the table for the others. It trims up to a
// place that all consumers in event.ConsumersOf have passed; they are declared there because a service may not list
// them. It waits for no gateway: one that has fallen behind notices the gap, and tells its clients to resync. A
// database that was recovered to an earlier time uses positions again, which gateways recognise by the events' times.
//
// Imports gorm, pgx and the internal packages background, event, pg and telemetry. Knows nothing of users or
// notes.
package outbox

import (
	"embed"
	"io/fs"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/telemetry"
)

//go:embed migrations/*.sql
var migrations embed.FS

// Migrations is the outbox's part of a service's schema, for migration.Apply.
var Migrations fs.FS = migrations

// Config configures an outbox. Zero durations mean the defaults.
type Config struct {
	// Stream is the JetStream stream. No other outbox writes to it.
	Stream string
	// Source is the service's name: the events' ce-source, and part of the subject on which
	// replicas wake each other.
	Source string

	// PollInterval is the interval at which the relay reads the outbox without a wake-up (1 s). It only
	// finds what a replica committed just before it crashed or lost NATS. At rest, it grows to half of
	// AuditInterval.
	PollInterval time.Duration
	// StandbyInterval is the interval at which a standby replica tries to become the relay (500
	// ms).
	StandbyInterval time.Duration
	// IdleTimeout is how long the relay may send PostgreSQL nothing before it loses the lock to
	// another replica (20 s). Without it, a process that hangs, or whose machine is gone, would
	// keep the lock until TCP notices, which takes hours. It must be longer than AuditInterval. The
	// relay also waits this long for an answer before it reconnects.
	IdleTimeout time.Duration
	// AuditInterval is the interval at which the relay checks and trims the stream, and measures
	// its backlog (10 s).
	AuditInterval time.Duration
	// RotateInterval is the interval for creating and dropping partitions (1 h). Retention is how
	// long events are kept unless they are trimmed (event.Retention).
	RotateInterval, Retention time.Duration
	// Now is the service's clock, which dates events (time.Now).
	Now func() time.Time
}

func (c Config) withDefaults() Config {
	orDefault := func(d *time.Duration, value time.Duration) {
		if *d <= 0 {
			*d = value
		}
	}
	orDefault(&c.PollInterval, time.Second)
	orDefault(&c.StandbyInterval, 500*time.Millisecond)
	orDefault(&c.IdleTimeout, 20*time.Second)
	orDefault(&c.AuditInterval, 10*time.Second)
	orDefault(&c.RotateInterval, time.Hour)
	orDefault(&c.Retention, event.Retention)
	if c.Now == nil {
		c.Now = time.Now
	}
	return c
}

// Outbox is one service's outbox. One of the started replicas is the active relay.
type Outbox struct {
	cfg    Config
	db     *pg.DB
	bus    *event.Bus
	tel    *telemetry.Telemetry
	log    *slog.Logger
	tracer trace.Tracer
	meter  *meter

	woken   chan struct{}
	handed  chan placed
	leading atomic.Bool
	refill  atomic.Uint64 // sequence of a refill request, or 0

	unreadable streak // of the stream's state, in Stall

	life life
}

// New returns an outbox. It contacts neither the database nor NATS before Start. Append works
// without Start, for example in a replica that only writes; its bus may be nil.
func New(db *pg.DB, bus *event.Bus, cfg Config, tel *telemetry.Telemetry) *Outbox {
	return &Outbox{
		cfg:    cfg.withDefaults(),
		db:     db,
		bus:    bus,
		tel:    tel,
		log:    tel.Log.With(telemetry.Component("outbox"), slog.String("stream", cfg.Stream)),
		tracer: tel.Tracers.Tracer("noteworks.dev/services/internal/outbox"),
		meter:  newMeter(tel, cfg.Stream),
		woken:  make(chan struct{}, 1),
		handed: make(chan placed, readAtMost),
	}
}

// Stream returns the name of the stream.
func (o *Outbox) Stream() string { return o.cfg.Stream }

// Source returns the name of the service.
func (o *Outbox) Source() string { return o.cfg.Source }

// placed is an event committed by this process, as the relay would read it, with the preceding
// position in its lane.
type placed struct {
	event.Event
	before int64
}

// handOver passes committed events to the relay in memory. The relay publishes them immediately if
// they directly follow the last published ones; otherwise it reads the table. An event that is lost
// here is only delayed.
func (o *Outbox) handOver(events []placed) {
	if !o.leading.Load() {
		o.look()
		return
	}
	for _, e := range events {
		select {
		case o.handed <- e:
		default:
			o.wakeHere()
			return
		}
	}
}

// look makes the active relay read the outbox, in whichever replica it runs.
func (o *Outbox) look() {
	if o.leading.Load() {
		o.wakeHere()
		return
	}
	o.bus.Ping(o.cfg.Source)
}

// dropHanded discards events that were passed in memory and are not published. The relay finds them
// in the table.
func (o *Outbox) dropHanded() {
	for {
		select {
		case <-o.handed:
		default:
			return
		}
	}
}

// wakeHere makes the relay of this process read the outbox.
func (o *Outbox) wakeHere() {
	select {
	case o.woken <- struct{}{}:
	default: // the relay has not consumed the last token, and will read after this commit anyway
	}
}

// life is the state of Start and Stop.
type life struct {
	mu       sync.Mutex
	started  bool
	stopping chan struct{} // closed by Stop: publish committed events, then end
	cancel   func()        // ends the relay immediately
	unping   func()
	done     chan struct{}
}
