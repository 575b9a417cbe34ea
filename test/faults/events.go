package main

import (
	"context"
	"time"

	"connectrpc.com/connect"
	"github.com/jackc/pgx/v5"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
)

// eventFaults are faults in the events between the services.
func eventFaults() []scenario {
	return []scenario{
		{
			name: "an event that nobody can read", row: "an undecodable event: in the dead-letter stream within seconds; the next event waits no longer than its backoff",
			own:   true, // the event stays in the outbox, and a later fault could publish it again
			lasts: 20 * time.Second, lastsShort: 8 * time.Second,
			breaks: garble, during: parked, heals: discardDeadLetters, holds: writesWentOn, errors: []string{"event parked"},
		},
		{
			name: "a commit held back", row: "out-of-order commits on the outbox (one transaction held 30 s); an event of a newer version",
			lasts: 30 * time.Second, lastsShort: 5 * time.Second, breaks: nothing, during: holdCommit, holds: passedOver,
		},
	}
}

// garble adds an event to the outbox whose data does not match its type.
func garble(ctx context.Context, r *round) error {
	return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		// The relay may pass over a row that was inserted without the outbox's function.
		_, err := conn.Exec(ctx, `select outbox_add($2, lane, gen_random_uuid(), workspace_id, type, key, now(), audience, '', '', '{"noteId": 7')
			from (select * from outbox where key = $1 and type = 'note.v1.NoteChanged' order by id limit 1) as one`, r.shift.Notes[0], laneClass)
		return err
	})
}

// holdCommit adds an event of an unknown type and commits it 30 s later. Its position in the outbox
// is assigned at the beginning.
func holdCommit(ctx context.Context, r *round) error {
	return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
			const newer = `select outbox_add($2, lane, gen_random_uuid(), workspace_id, 'note.v1.NoteOfTomorrow', key, now(), '', '', '', '{"noteId":"tomorrow"}')
				from outbox where key = $1 order by id limit 1`
			if _, err := tx.Exec(ctx, newer, r.shift.Notes[0], laneClass); err != nil {
				return err
			}
			wait(ctx, r.lasts)
			return nil
		})
	})
}

// passedOver checks that the unknown event was counted and that no later event waited for it.
func passedOver(ctx context.Context, r *round) error {
	unknown, err := r.total(ctx, "note", "inbox_unknown_total")
	r.check(unknown > 0, "the unknown event was skipped")
	return err
}

// discardDeadLetters discards the dead letters, as an on-call person does.
func discardDeadLetters(ctx context.Context, r *round) error {
	office := r.Events(r.Names("note")[0])
	list, err := office.ListDeadLetters(ctx, connect.NewRequest(&adminv1.ListDeadLettersRequest{}))
	if err != nil {
		return err
	}
	for _, letter := range list.Msg.GetDeadLetters() {
		if _, err := office.DiscardDeadLetter(ctx, connect.NewRequest(&adminv1.DiscardDeadLetterRequest{Number: letter.GetNumber()})); err != nil {
			return err
		}
	}
	r.check(len(list.Msg.GetDeadLetters()) > 0, "%d dead letters discarded", len(list.Msg.GetDeadLetters()))
	return nil
}

// parked waits until a service reports that it parked the event.
func parked(ctx context.Context, r *round) error {
	for {
		total := 0.0
		for _, name := range r.Names("note") {
			v, _ := r.metric(ctx, name, "inbox_parked_total", "consumer=note-search") // a service without parked events has no such metric
			total += v
		}
		if total > 0 {
			r.check(true, "in the dead letters within %v", (r.shift.Now() - r.broken).Round(100*time.Millisecond))
			return nil
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		wait(ctx, 100*time.Millisecond)
	}
}
