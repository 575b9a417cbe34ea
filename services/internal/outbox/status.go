package outbox

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/retry"
)

// Status is the state of an outbox.
type Status struct {
	// Leader is the address from which the active relay is connected to the database: "local" for a
	// socket, empty if there is none. Leading reports whether it is this replica.
	Leader  string
	Leading bool
	// Connected reports whether this replica is connected to NATS. Stream describes the stream; it
	// is nil without NATS or without a stream.
	Connected bool
	Stream    *event.End
	// Known reports whether the published position is known: from the stream or, without NATS, if
	// this replica is the active relay. If not, all positions and counts except Newest are 0.
	Known bool
	Lanes [event.Lanes]LaneStatus
}

// LaneStatus is the state of one lane.
type LaneStatus struct {
	// Newest and Published are the positions of the newest committed and the newest published
	// event.
	Newest, Published int64
	// Pending is the number of unpublished events, counted up to 50,000. Oldest is the age of the
	// oldest one.
	Pending int64
	Oldest  time.Duration
}

// Pending returns the number of unpublished events and the age of the oldest one.
func (s Status) Pending() (n int64, oldest time.Duration) {
	for _, lane := range s.Lanes {
		n += lane.Pending
		oldest = max(oldest, lane.Oldest)
	}
	return n, oldest
}

// Status queries the database over a connection of its own, and NATS if it is available. Every
// replica can answer.
func (o *Outbox) Status(ctx context.Context) (Status, error) {
	s := Status{Leading: o.leading.Load()}
	published, err := o.readEnd(ctx, &s)
	if err != nil {
		return Status{}, err
	}
	j, err := openJournal(ctx, o.db, o.cfg.IdleTimeout)
	if err != nil {
		return Status{}, err
	}
	defer j.close()
	if s.Leader, err = j.leader(ctx, o.cfg.Stream); err != nil {
		return Status{}, err
	}
	s.Lanes, err = j.lanes(ctx, published, s.Known)
	return s, err
}

// Flush returns when all events that are committed now are published, by any replica.
func (o *Outbox) Flush(ctx context.Context) error {
	first, err := o.Status(ctx)
	for now := first; err == nil; now, err = o.Status(ctx) {
		published := now.Known
		for i, lane := range now.Lanes {
			published = published && lane.Published >= first.Lanes[i].Newest
		}
		if published {
			return nil
		}
		if !retry.Wait(ctx, 100*time.Millisecond) {
			return fmt.Errorf("events are not published: %w", ctx.Err())
		}
	}
	return err
}

// errStreamUnreadable means that NATS is connected, and does not report the stream's state.
var errStreamUnreadable = errors.New("read the stream's state")

// readEnd adds the state of NATS, and returns the published cursor.
func (o *Outbox) readEnd(ctx context.Context, s *Status) (event.Cursor, error) {
	if s.Connected, _ = o.bus.Connected(); !s.Connected {
		return o.acknowledged(s), nil
	}
	end, err := o.bus.ReadEnd(ctx, o.cfg.Stream)
	switch {
	case errors.Is(err, event.ErrNoStream):
		s.Known = true // nothing is published
		return event.Cursor{}, nil
	case errors.Is(err, event.ErrDisconnected):
		s.Connected = false
		return o.acknowledged(s), nil
	case err != nil:
		return event.Cursor{}, fmt.Errorf("%w: %w", errStreamUnreadable, err)
	}
	s.Stream, s.Known = &end, true
	return end.Cursor, nil
}

// acknowledged returns the cursor that NATS acknowledged before it went down, if this replica is
// the active relay.
func (o *Outbox) acknowledged(s *Status) event.Cursor {
	b, known := o.meter.backlog()
	s.Known = known
	return b.published
}

// leader returns the address from which the active relay is connected, or "".
func (j *journal) leader(ctx context.Context, stream string) (address string, err error) {
	err = j.conn.QueryRow(ctx, `select coalesce(host(client_addr), 'local') from pg_locks join pg_stat_activity using (pid)
		where locktype = 'advisory' and granted and objsubid = 2 and classid = $1::bigint::oid and objid = $2::bigint::oid
		and database = (select oid from pg_database where datname = current_database())`, int64(relayClass), int64(lockOf(stream))).Scan(&address)
	if err != nil && !errors.Is(err, pgx.ErrNoRows) {
		return "", fmt.Errorf("find the relay: %w", err)
	}
	return address, nil
}

// lanes compares each lane with the published cursor. If the cursor is unknown, it fills in only
// the newest positions.
func (j *journal) lanes(ctx context.Context, published event.Cursor, known bool) (lanes [event.Lanes]LaneStatus, err error) {
	found, err := j.conn.Query(ctx, lanesSQL(), published[0], published[1], published[2], published[3])
	if err != nil {
		return lanes, fmt.Errorf("read the outbox: %w", err)
	}
	defer found.Close()
	for found.Next() {
		var (
			lane    int
			l       LaneStatus
			seconds float64
		)
		if err := found.Scan(&lane, &l.Newest, &l.Pending, &seconds); err != nil {
			return lanes, fmt.Errorf("read the outbox: %w", err)
		}
		if known {
			l.Published, l.Oldest = published[lane], time.Duration(seconds*float64(time.Second))
		} else {
			l.Pending = 0
		}
		lanes[lane] = l
	}
	if err := found.Err(); err != nil {
		return lanes, fmt.Errorf("read the outbox: %w", err)
	}
	return lanes, nil
}

func lanesSQL() string {
	return perLane("(select %[1]d, coalesce((select max(id) from outbox where lane = %[1]d), 0), count(*),"+
		" coalesce(extract(epoch from clock_timestamp() - min(created_at)), 0)::float8"+
		" from (select created_at from outbox where lane = %[1]d and id > $%[2]d order by id limit "+strconv.Itoa(countAtMost)+") as waiting)", " union all ")
}
