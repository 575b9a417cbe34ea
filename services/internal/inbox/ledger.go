package inbox

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
)

// ledger accesses the inbox's tables for one consumer.
type ledger struct {
	db       *pg.DB
	consumer string
	timeout  time.Duration
}

// tx runs fn in a transaction outside any workspace.
func (l ledger) tx(ctx context.Context, fn func(tx *gorm.DB) error) error {
	ctx, cancel := context.WithTimeout(ctx, l.timeout)
	defer cancel()
	return l.db.Tx(ctx, fn)
}

// Statements bypass gorm, which would expand arrays and cost more than the statement.
const (
	// Sorted, so that two replicas with overlapping batches do not deadlock.
	claimSQL = `insert into inbox (consumer, event_id) select $1, id from unnest($2::uuid[]) as id order by id
		on conflict do nothing returning event_id::text`
	// The row of a replayed event is marked as parked. If it is not, the event has taken effect
	// since.
	reclaimSQL = `insert into inbox (consumer, event_id) select $1, id from unnest($2::uuid[]) as id order by id
		on conflict (consumer, event_id) do update set parked = null, processed_at = clock_timestamp() where inbox.parked is not null
		returning event_id::text`
	recordedSQL = `select event_id::text from inbox where consumer = $1 and event_id = any ($2::uuid[])`

	markSQL = `insert into inbox_mark as m (consumer, seq, event_id, cursor) values ($1, $2, $3, $4)
		on conflict (consumer) do update set seq = excluded.seq, event_id = excluded.event_id, cursor = excluded.cursor where m.seq < excluded.seq`
	parkSQL = `insert into inbox (consumer, event_id, parked) values ($1, $2, $3)
		on conflict (consumer, event_id) do update set parked = excluded.parked`
	purgeSQL = `delete from inbox where ctid = any (array(select ctid from inbox where processed_at < $1 limit $2))`
)

// claim records ids as processed by this transaction, and returns those that were not processed
// before.
func (l ledger) claim(tx *gorm.DB, ids []string, replay bool) (map[string]bool, error) {
	query := claimSQL
	if replay {
		query = reclaimSQL
	}
	claimed, err := l.ids(tx, query, ids)
	if err != nil {
		return nil, fmt.Errorf("claim events: %w", err)
	}
	fresh := make(map[string]bool, len(ids))
	for _, id := range claimed {
		fresh[id] = true
	}
	return fresh, nil
}

// unrecorded returns those of ids that have no row.
func (l ledger) unrecorded(tx *gorm.DB, ids []string) (map[string]bool, error) {
	recorded, err := l.ids(tx, recordedSQL, ids)
	if err != nil {
		return nil, fmt.Errorf("look up events: %w", err)
	}
	fresh := make(map[string]bool, len(ids))
	for _, id := range ids {
		fresh[id] = true
	}
	for _, id := range recorded {
		delete(fresh, id)
	}
	return fresh, nil
}

// ids runs a query with ids as its argument and returns the ids in its result.
func (l ledger) ids(tx *gorm.DB, query string, ids []string) ([]string, error) {
	rows, err := tx.Statement.ConnPool.QueryContext(tx.Statement.Context, query, l.consumer, ids)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports its error
	var found []string
	for rows.Next() {
		var id string
		if err := rows.Scan(&id); err != nil {
			return nil, err
		}
		found = append(found, id)
	}
	return found, rows.Err()
}

// mark moves the consumer's mark forwards. It runs last in a transaction, because all replicas lock
// this row.
func (l ledger) mark(tx *gorm.DB, m event.Mark) error {
	_, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, markSQL, l.consumer, int64(m.Seq), m.EventID, m.Cursor)
	if err != nil {
		return fmt.Errorf("mark: %w", err)
	}
	return nil
}

// park records an event as parked. m is nil for a replayed one.
func (l ledger) park(ctx context.Context, id, reason string, m *event.Mark) error {
	return l.tx(ctx, func(tx *gorm.DB) error {
		if _, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, parkSQL, l.consumer, id, reason); err != nil {
			return fmt.Errorf("record parked event: %w", err)
		}
		if m == nil {
			return nil
		}
		return l.mark(tx, *m)
	})
}

// Load implements event.Marks.
func (l ledger) Load(ctx context.Context) (event.Mark, error) {
	var m event.Mark
	err := l.tx(ctx, func(tx *gorm.DB) error {
		var seq int64
		err := tx.Statement.ConnPool.QueryRowContext(tx.Statement.Context,
			"select seq, event_id, cursor from inbox_mark where consumer = $1", l.consumer).Scan(&seq, &m.EventID, &m.Cursor)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		m.Seq = uint64(seq)
		return err
	})
	return m, err
}

// Forget implements event.Marks. It also deletes the records of parked events: their dead letters
// may be lost with the stream. Those events are processed, and parked, again.
func (l ledger) Forget(ctx context.Context) error {
	return l.tx(ctx, func(tx *gorm.DB) error {
		for _, query := range []string{
			"delete from inbox where consumer = $1 and parked is not null",
			"delete from inbox_mark where consumer = $1",
		} {
			if _, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, query, l.consumer); err != nil {
				return fmt.Errorf("forget: %w", err)
			}
		}
		return nil
	})
}

// purge deletes rows older than t for all consumers, a few thousand at a time.
func (l ledger) purge(ctx context.Context, t time.Time) (removed int64, err error) {
	const atATime = 5000
	for {
		var n int64
		err := l.tx(ctx, func(tx *gorm.DB) error {
			result, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, purgeSQL, t, atATime)
			if err != nil {
				return fmt.Errorf("purge inbox: %w", err)
			}
			n, err = result.RowsAffected()
			return err
		})
		removed += n
		if err != nil || n < atATime {
			return removed, err
		}
	}
}

// TookEffect reports whether a consumer has processed an event within Retention. It does not know that of an
// idempotent consumer.
func TookEffect(tx *gorm.DB, consumer, eventID string) (took bool, err error) {
	err = tx.Raw("select exists (select from inbox where consumer = ? and event_id = ? and parked is null)",
		consumer, eventID).Scan(&took).Error
	return took, err
}
