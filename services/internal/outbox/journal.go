package outbox

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
)

// readAtMost is the maximum number of rows in one read.
const readAtMost = 2 * event.Window

// journal is the relay's own database connection to the outbox. Its session holds the relay lock,
// so a relay that loses the connection reads nothing more. Only this session may read the rows of
// all workspaces.
type journal struct {
	conn *pgx.Conn
	read string // readSQL's result, built once
}

// openJournal opens a connection outside the pool, so that busy writers do not delay the relay. The
// server ends the session after silence without a message, and the relay waits no longer than
// silence for an answer.
func openJournal(ctx context.Context, db *pg.DB, silence time.Duration) (*journal, error) {
	cfg, err := db.ConnConfig(ctx)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	cfg.Tracer = queryTimeout(silence) // replaces the pool's tracer: a poll needs no span
	cfg.RuntimeParams["application_name"] = "outbox relay"
	pg.SetInSession(cfg, map[string]string{
		"noteworks.relay": "on",
		// Use one plan, by index. A plan made while the table was empty would read the whole table
		// until the next ANALYZE.
		"plan_cache_mode":                     "force_generic_plan",
		"enable_seqscan":                      "off",
		"idle_in_transaction_session_timeout": "0",
		"idle_session_timeout":                strconv.FormatInt(silence.Milliseconds(), 10),
	})
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	return &journal{conn: conn, read: readSQL()}, nil
}

// queryTimeout is the timeout of each query. pgx has no setting for it, but runs a query under the
// context that a tracer returns.
type queryTimeout time.Duration

type enoughKey struct{}

// TraceQueryStart starts the timeout.
func (p queryTimeout) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	ctx, enough := context.WithTimeout(ctx, time.Duration(p))
	return context.WithValue(ctx, enoughKey{}, enough)
}

// TraceQueryEnd runs after the whole answer has been read.
func (queryTimeout) TraceQueryEnd(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryEndData) {
	if enough, ok := ctx.Value(enoughKey{}).(context.CancelFunc); ok {
		enough()
	}
}

// lead tries to take the stream's relay lock. The session holds it until it ends.
func (j *journal) lead(ctx context.Context, stream string) (bool, error) {
	var got bool
	err := j.conn.QueryRow(ctx, "select pg_try_advisory_lock($1, $2)", int32(relayClass), int32(lockOf(stream))).Scan(&got)
	if err != nil {
		return false, fmt.Errorf("ask for the relay lock: %w", err)
	}
	return got, pg.RequireWritable(j.conn.PgConn())
}

// lockOf returns the second number of the stream's relay lock.
func lockOf(stream string) uint32 {
	h := fnv.New32a()
	_, _ = h.Write([]byte(stream)) // never fails
	return h.Sum32()
}

// readSQL selects the oldest rows after the cursor: for each lane, then merged in order of ids.
func readSQL() string {
	return perLane(`(select lane, id, event_id::text, workspace_id::text, type, key, occurred_at, audience, traceparent, tracestate, data
	from outbox where lane = %d and id > $%d order by id limit $5)`, " union all ") + " order by id limit $5"
}

func perLane(part, between string) string {
	parts := make([]string, event.Lanes)
	for lane := range parts {
		parts[lane] = fmt.Sprintf(part, lane, lane+1)
	}
	return strings.Join(parts, between)
}

// after reads at most readAtMost events after the cursor.
func (j *journal) after(ctx context.Context, cursor event.Cursor, into []event.Event) ([]event.Event, error) {
	found, err := j.conn.Query(ctx, j.read, cursor[0], cursor[1], cursor[2], cursor[3], readAtMost)
	if err != nil {
		return nil, fmt.Errorf("read outbox: %w", err)
	}
	defer found.Close()
	for found.Next() {
		var (
			e              event.Event
			audience, data string
		)
		if err := found.Scan(&e.Lane, &e.Position, &e.ID, &e.WorkspaceID, &e.Type, &e.Key, &e.Time, &audience, &e.TraceParent, &e.TraceState, &data); err != nil {
			return nil, fmt.Errorf("read outbox: %w", err)
		}
		if audience != "" {
			e.Audience = strings.Split(audience, ",")
		}
		e.Data = []byte(data)
		into = append(into, e)
	}
	if err := found.Err(); err != nil {
		return nil, fmt.Errorf("read outbox: %w", err)
	}
	return into, pg.RequireWritable(j.conn.PgConn())
}

// end returns the position of the last committed event of each lane.
func (j *journal) end(ctx context.Context) (event.Cursor, error) {
	const last = "coalesce((select id from outbox where lane = %[1]d order by id desc limit 1), 0)"
	var ids []int64
	if err := j.conn.QueryRow(ctx, "select array["+perLane(last, ", ")+"]").Scan(&ids); err != nil {
		return event.Cursor{}, fmt.Errorf("read the end of the outbox: %w", err)
	}
	return event.Cursor(ids), nil
}

// missing reports whether the outbox has an event that should be in the stream but precedes its
// oldest message: one at or before the cursor and younger than age. The events of a lane are in
// order, so checking the newest of each lane is enough.
func (j *journal) missing(ctx context.Context, before event.Cursor, age time.Duration) (bool, error) {
	var found bool
	err := j.conn.QueryRow(ctx, missingSQL(), before[0], before[1], before[2], before[3], age.String()).Scan(&found)
	if err != nil {
		return false, fmt.Errorf("compare stream with outbox: %w", err)
	}
	return found, nil
}

func missingSQL() string {
	const newest = "(select created_at from outbox where lane = %d and id <= $%d order by id desc limit 1)"
	return "select coalesce(greatest(" + perLane(newest, ", ") + ") > now() - $5::interval, false)"
}

// count returns the number of events after one cursor, up to and including the other.
func (j *journal) count(ctx context.Context, after, upTo event.Cursor) (n uint64, err error) {
	if err := j.conn.QueryRow(ctx, countSQL(), after[:], upTo[:]).Scan(&n); err != nil {
		return 0, fmt.Errorf("compare stream with outbox: %w", err)
	}
	return n, nil
}

func countSQL() string {
	const between = "(select count(*) from outbox where lane = %[1]d and id > ($1::bigint[])[%[2]d] and id <= ($2::bigint[])[%[2]d])"
	return "select " + perLane(between, " + ")
}

// knows reports whether e is in the outbox at e's position. If not, the database is a different one
// from the publisher's, and new ids continue after e's.
func (j *journal) knows(ctx context.Context, e event.Event) (bool, error) {
	var id string
	err := j.conn.QueryRow(ctx, "select event_id::text from outbox where lane = $1 and id = $2", e.Lane, e.Position).Scan(&id)
	if err != nil && !errors.Is(err, pgx.ErrNoRows) {
		return false, fmt.Errorf("compare stream with outbox: %w", err)
	}
	if id == e.ID {
		return true, nil
	}
	cursor, err := event.ParseCursor(e.Cursor)
	if err != nil {
		return false, err
	}
	if _, err := j.conn.Exec(ctx, "select outbox_go_on_behind($1)", cursor[:]); err != nil {
		return false, fmt.Errorf("move ids on: %w", err)
	}
	return false, nil
}

// countAtMost limits the counting of a large backlog, for each lane.
const countAtMost = 50_000

type backlog struct {
	published event.Cursor // the cursor that it was measured against
	lanes     [event.Lanes]int64
	oldest    time.Duration
}

func (b backlog) pending() (n int64) {
	for _, lane := range b.lanes {
		n += lane
	}
	return n
}

func (j *journal) backlog(ctx context.Context, cursor event.Cursor) (backlog, error) {
	b := backlog{published: cursor}
	lanes, err := j.lanes(ctx, cursor, true)
	if err != nil {
		return backlog{}, fmt.Errorf("measure outbox: %w", err)
	}
	for i, lane := range lanes {
		b.lanes[i] = lane.Pending
		b.oldest = max(b.oldest, lane.Oldest)
	}
	return b, nil
}

// rotate creates partitions in advance. It drops those older than keep if all their events precede
// the cursor; with a nil cursor it drops none.
func (j *journal) rotate(ctx context.Context, keep time.Duration, cursor *event.Cursor) (made, dropped int, err error) {
	var published []int64
	if cursor != nil {
		published = cursor[:]
	}
	err = j.conn.QueryRow(ctx, "select made, dropped from outbox_rotate($1::interval, $2)", keep.String(), published).Scan(&made, &dropped)
	if err != nil {
		return 0, 0, fmt.Errorf("rotate outbox: %w", err)
	}
	return made, dropped, nil
}

// alive resets the server's idle timeout, and returns an error if the session has ended.
func (j *journal) alive(ctx context.Context) error { return j.conn.Ping(ctx) }

func (j *journal) close() { pg.CloseConn(j.conn) }
