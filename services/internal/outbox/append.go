package outbox

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"go.opentelemetry.io/otel/propagation"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
)

// Classes of advisory locks: the first of a lock's two numbers.
const (
	laneClass  = 0x6e77_01 // "nw": writers of a lane hold it until they commit
	relayClass = 0x6e77_02 // the active relay holds it
)

// Limits for one event, below the server's: 64 kB of headers and 1 MiB in total. A larger event
// could be saved but never published, and would block all events after it.
const (
	maxAudience = 48 << 10
	maxData     = 900 << 10
)

// ErrTooLarge marks Append's error for an event that exceeds the stream's limits.
var ErrTooLarge = errors.New("event too large")

// Append adds events to the transaction, in order, and passes them to the relay after the commit
// (if tx belongs to pg). Call it last in the transaction: it locks the events' lanes until the
// commit. Events without a trace context get that of tx's context, and those without a time the present one.
func (o *Outbox) Append(tx *gorm.DB, events ...event.Event) error {
	if len(events) == 0 {
		return nil
	}
	rows, err := o.insert(tx, events)
	if err != nil {
		return err
	}
	pg.AfterCommit(tx, func() { o.handOver(rows.placed) })
	return nil
}

func (o *Outbox) insert(tx *gorm.DB, events []event.Event) (*rows, error) {
	ctx := tx.Statement.Context
	traced := slices.Clone(events)
	for i, e := range events {
		if e.TraceParent == "" {
			traced[i] = o.Traced(ctx, e)
		}
	}
	rows, err := o.rowsOf(traced)
	if err != nil {
		return nil, err
	}
	statement, args := appendSQL, rows.args()
	if len(events) == 1 {
		statement, args = addSQL, rows.argsOf(0)
	}
	found, err := tx.Statement.ConnPool.QueryContext(ctx, statement, args...)
	if err == nil {
		defer func() { _ = found.Close() }() // Err reports its error
		err = rows.place(found)
	}
	if err != nil {
		return nil, fmt.Errorf("append to outbox: %w", err)
	}
	return rows, nil
}

// Traced returns e with the trace context of ctx. Append does this itself; use Traced for events
// that come from several contexts and are appended together.
func (o *Outbox) Traced(ctx context.Context, e event.Event) event.Event {
	carrier := propagation.MapCarrier{}
	o.tel.Propagator.Inject(ctx, carrier)
	e.TraceParent, e.TraceState = carrier["traceparent"], carrier["tracestate"]
	return e
}

// AppendLast is Append for a transaction of pg.Exchange. Events of one
// workspace must be adjacent. Statements queued after AppendLast run in the last event's workspace.
// Call Traced on each event first.
func (o *Outbox) AppendLast(last *pg.Last, events ...event.Event) error {
	if lanes := lanesOf(events); len(lanes) > 1 {
		last.Queue(lockSQL, int32(laneClass), lanes)
	}
	parts := byWorkspace(events)
	for _, part := range parts {
		rows, err := o.rowsOf(part)
		if err != nil {
			return err
		}
		if len(parts) > 1 {
			last.In(part[0].WorkspaceID)
		}
		rows.queue(last)
		last.AfterCommit(func() { o.handOver(rows.placed) })
	}
	return nil
}

// addedAlone is the largest number of events for which one statement each costs less than one
// statement for all.
const addedAlone = 8

func (r *rows) queue(last *pg.Last) {
	if len(r.events) > addedAlone {
		last.Queue(appendSQL, r.args()...).Query(func(found pgx.Rows) error { return r.place(found) })
		return
	}
	for i := range r.events {
		last.Queue(addSQL, r.argsOf(i)...).Query(func(found pgx.Rows) error { return r.place(found) })
	}
}

func byWorkspace(events []event.Event) (parts [][]event.Event) {
	for i, e := range events {
		if i == 0 || e.WorkspaceID != events[i-1].WorkspaceID {
			parts = append(parts, nil)
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], e)
	}
	return parts
}

// lanesOf returns the lanes of the events without duplicates, in ascending order, so that two
// writers of the same lanes do not deadlock.
func lanesOf(events []event.Event) []int16 {
	var lanes []int16
	for _, e := range events {
		lanes = append(lanes, int16(event.LaneOf(e.Key)))
	}
	slices.Sort(lanes)
	return slices.Compact(lanes)
}

// lockSQL locks lanes in the given order.
const lockSQL = "select pg_advisory_xact_lock($1, lane) from unnest($2::smallint[]) lane"

// appendSQL locks and inserts in one round trip. A comment in the SQL function explains why these
// are separate statements.
const appendSQL = "select place, before from outbox_append($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)"

// addSQL is appendSQL for one event.
const addSQL = "select places[2], places[1] from outbox_add($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) places"

// rows holds events as columns.
type rows struct {
	events                                                                   []event.Event
	placed                                                                   []placed
	lanes                                                                    []int16
	ids, workspaces, types, keys, audiences, traceParents, traceStates, data []string
	times                                                                    []time.Time
}

func (r *rows) args() []any {
	return []any{int32(laneClass), r.lanes, r.ids, r.workspaces, r.types, r.keys, r.times, r.audiences, r.traceParents, r.traceStates, r.data}
}

// argsOf returns the arguments for event i alone.
func (r *rows) argsOf(i int) []any {
	return []any{
		int32(laneClass), r.lanes[i], r.ids[i], r.workspaces[i], r.types[i], r.keys[i], r.times[i], r.audiences[i], r.traceParents[i], r.traceStates[i], r.data[i],
	}
}

// place reads the positions of the next rows from the result of appendSQL or addSQL.
func (r *rows) place(found interface {
	Next() bool
	Scan(dest ...any) error
	Err() error
},
) error {
	for found.Next() {
		i := len(r.placed)
		p := placed{Event: r.events[i]}
		p.Lane = int(r.lanes[i])
		if err := found.Scan(&p.Position, &p.before); err != nil {
			return err
		}
		r.placed = append(r.placed, p)
	}
	return found.Err()
}

// rowsOf also dates the events that have no time.
func (o *Outbox) rowsOf(events []event.Event) (*rows, error) {
	now := o.cfg.Now().UTC().Truncate(time.Microsecond) // the precision of the database
	r := &rows{events: make([]event.Event, 0, len(events))}
	for _, e := range events {
		if e.Time.IsZero() {
			e.Time = now
		}
		r.events = append(r.events, e)
		audience := strings.Join(e.Audience, ",")
		if len(audience) > maxAudience || len(e.Data) > maxData {
			return nil, fmt.Errorf("append %s: %w: %d bytes for %d people", e.Type, ErrTooLarge, len(e.Data), len(e.Audience))
		}
		r.lanes = append(r.lanes, int16(event.LaneOf(e.Key)))
		r.ids = append(r.ids, e.ID)
		r.workspaces = append(r.workspaces, e.WorkspaceID)
		r.types = append(r.types, e.Type)
		r.keys = append(r.keys, e.Key)
		r.times = append(r.times, e.Time)
		r.audiences = append(r.audiences, audience)
		r.traceParents = append(r.traceParents, e.TraceParent)
		r.traceStates = append(r.traceStates, e.TraceState)
		r.data = append(r.data, string(e.Data))
	}
	return r, nil
}
