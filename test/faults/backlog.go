package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/test/faults/history"
)

// backlogFaults create a large backlog of events.
func backlogFaults() []scenario {
	return []scenario{
		{
			name: "a backlog, then NATS returns", row: "a backlog of 1 million outbox rows, then NATS returns", own: true,
			lasts: time.Second, breaks: killNATS, during: fillOutbox, heals: startAndIndex, within: 5 * time.Minute, holds: drains,
			mayResync: true, // gateways hold a backlog back until they know who has lost a note in it, and keep less than this
		},
	}
}

const (
	// laneClass is the first key of the advisory locks of the outbox's lanes. Writers hold them
	// until they commit.
	laneClass, lanes = 0x6e77_01, 4

	backlog, backlogShort = 1_000_000, 20_000
	// chunk is the number of rows added at once. Writers wait while they are added, because the
	// lane is locked.
	chunk = 500
)

func (r *round) backlog() int {
	if r.short {
		return backlogShort
	}
	return backlog
}

// fillOutbox adds events of a note that nobody reads. Like the service, it locks each lane first.
func fillOutbox(ctx context.Context, r *round) error {
	n, err := r.crew.Ann.Create(ctx, "Filler", "filler")
	if err != nil {
		return err
	}
	if _, err := r.crew.Ann.Change(ctx, n.ID, n.Version, "filler again"); err != nil {
		return err
	}
	const lock = "select pg_advisory_xact_lock($1, $2)"
	const like = `create temporary table filler as select * from outbox where key = $1 and type = 'note.v1.NoteChanged' order by id limit 1`
	const add = `insert into outbox (lane, event_id, workspace_id, type, key, occurred_at, audience, traceparent, tracestate, data)
		select $1, gen_random_uuid(), workspace_id, type, key, occurred_at, audience, '', '', data from filler, generate_series(1, $2::int)`
	filling := withTimeout(context.WithoutCancel(ctx), 10*time.Minute) // without the fault's own timeout
	return r.admin(filling, "notes", func(conn *pgx.Conn) error {
		if _, err := conn.Exec(filling, like, pgx.QueryExecModeSimpleProtocol, n.ID); err != nil { // the simple protocol, because this statement may have no parameters otherwise
			return err
		}
		for done := 0; done < r.backlog(); done += chunk {
			lane := done / chunk % lanes
			if err := pgx.BeginFunc(filling, conn, func(tx pgx.Tx) error {
				if _, err := tx.Exec(filling, lock, laneClass, lane); err != nil {
					return err
				}
				got, err := tx.Exec(filling, add, lane, chunk)
				if err == nil && got.RowsAffected() != chunk {
					err = fmt.Errorf("%d rows for the filler were added, not %d", got.RowsAffected(), chunk)
				}
				return err
			}); err != nil {
				return err
			}
		}
		return nil
	})
}

// startAndIndex also waits until the search index has processed all published events.
func startAndIndex(ctx context.Context, r *round) error {
	if err := startAll(ctx, r); err != nil {
		return err
	}
	began, waiting := time.Now(), withTimeout(ctx, 10*time.Minute)
	for counted := false; ; wait(waiting, 500*time.Millisecond) { // counting the backlog is expensive, so it happens only now and then
		if waiting.Err() != nil {
			return fmt.Errorf("the search index is behind after %v", time.Since(began).Round(time.Second))
		}
		name, err := r.relay(waiting)
		if err != nil {
			continue // no replica relays yet
		}
		unpublished, err := r.metric(waiting, name, "outbox_pending")
		counted = counted || err == nil && unpublished >= chunk
		unread, unknown := r.metric(waiting, name, "inbox_pending", "consumer=note-search")
		marks, uncounted := r.metric(waiting, name, "noteworks_search_pending")
		if counted && errors.Join(err, unknown, uncounted) == nil && max(unpublished, unread, marks) < chunk {
			r.check(true, "search index complete after %v", time.Since(began).Round(time.Second))
			return nil
		}
	}
}

// drains checks that all events are published and that writes took at most twice as long meanwhile.
func drains(ctx context.Context, r *round) error {
	began := time.Now()
	waiting := withTimeout(ctx, 5*time.Minute)
	for {
		name, err := r.relay(waiting)
		if err != nil {
			return err
		}
		if behind, err := r.metric(waiting, name, "outbox_pending"); err == nil && behind < chunk {
			break
		}
		wait(waiting, 200*time.Millisecond)
	}
	r.check(true, "%d events published, the last %v after the fault", r.backlog(), time.Since(began).Round(100*time.Millisecond))
	var before, after []history.Write
	for _, w := range r.shift.History.Writes() {
		switch {
		case w.End < r.broken:
			before = append(before, w)
		case w.Begin > r.healed:
			after = append(after, w)
		}
	}
	was, is := percentile(before, history.Acknowledged, 0.99), percentile(after, history.Acknowledged, 0.99)
	r.check(is < 2*was+50*time.Millisecond*r.leniency(), "write p99 %v, %v while they were published", was.Round(time.Millisecond), is.Round(time.Millisecond))
	return nil
}
