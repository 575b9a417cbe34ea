package main

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	"noteworks.dev/test/client"
	"noteworks.dev/test/faults/history"
)

// databaseFaults are faults of PostgreSQL.
func databaseFaults() []scenario {
	return []scenario{
		{
			name: "PostgreSQL killed", row: "Postgres killed",
			quick: true, lasts: 5 * time.Second, lastsShort: 2 * time.Second,
			breaks: func(_ context.Context, r *round) error { return r.Postgres.Kill() },
			heals:  func(_ context.Context, r *round) error { return r.Postgres.Restart() },
			holds:  refusedSoon,
		},
		{
			name: "PostgreSQL stopped", row: "Postgres stopped 5 min",
			lasts: 5 * time.Minute, lastsShort: 5 * time.Second,
			breaks: func(_ context.Context, r *round) error { return r.Postgres.Freeze() },
			heals:  func(_ context.Context, r *round) error { return r.Postgres.Thaw() },
			holds:  refusedSoon,
		},
		{
			name: "PostgreSQL's connections eaten", row: "its connections eaten by another client",
			lasts: 20 * time.Second, lastsShort: 5 * time.Second, breaks: nothing, during: eatConnections, holds: refusedSoon,
		},
		{
			name: "a note's row locked", row: "a note's row locked 60 s",
			alone: true, // behind another write, one waits for the lock timeout twice
			lasts: 60 * time.Second, lastsShort: 5 * time.Second, breaks: nothing, during: lockRow, holds: onlyThatNote,
		},
		{
			name: "the notes' table locked", needsLoad: true, row: "a note's row locked: all of them, while many people wait for connections",
			lasts: 20 * time.Second, breaks: nothing, during: lockNotes,
			holds: func(_ context.Context, r *round) error { return r.refused(refusalOfMany) },
		},
		{
			name: "the search index locked", row: "an indexer that cannot write",
			lasts: 30 * time.Second, breaks: nothing, holds: writesWentOn,
			during: func(ctx context.Context, r *round) error { return lockSearch(ctx, r, "note_search") },
		},
		{
			name: "the indexer's queue locked", row: "a consumer that stands still: nobody may write what it feeds",
			lasts: 30 * time.Second, breaks: nothing, holds: writesWentOn,
			during: func(ctx context.Context, r *round) error { return lockSearch(ctx, r, "note_search_queue") },
		},
		{
			name: "the relay's lock held by a stranger", row: "two replicas of a service, neither of which may relay",
			lasts: 20 * time.Second, breaks: nothing, during: holdRelay, holds: writesWentOn, hushed: true,
		},
		{
			name: "a job that keeps failing", row: "a background job that can never succeed",
			lasts: 40 * time.Second, breaks: addHopelessJob, heals: deleteHopelessJob, holds: writesWentOn,
		},
	}
}

const (
	// refusal is the time within which a write must be rejected: 300 ms, plus the overhead on a
	// busy machine.
	refusal = 600 * time.Millisecond
	// refusalOfMany is the same when many others wait, too: first for a connection, then for a
	// lock.
	refusalOfMany = time.Second
)

// refusedSoon checks that failed writes were rejected quickly and with Retry-After.
func refusedSoon(_ context.Context, r *round) error { return r.refused(refusal) }

// refused checks that 99 % of the failed writes were rejected within this time, and all with
// Retry-After. Some requests that were running when the fault began may need the timeout of their
// connection.
func (r *round) refused(soon time.Duration) error {
	during := r.writesDuring()
	refused, told, late := 0, 0, time.Duration(0)
	during = slices.DeleteFunc(during, func(w history.Write) bool { return w.Outcome != history.Unknown || w.Begin < r.broken+time.Second })
	for _, w := range during {
		refused++
		if w.Status == 503 && w.RetryAfter {
			told++
		}
		late = max(late, w.End-w.Begin)
	}
	p99 := percentile(during, history.Unknown, 0.99)
	r.check(told == refused && refused > 0, "%d of %d failures were 503 with Retry-After", told, refused)
	r.check(late < 3*time.Second*r.leniency() && (refused < 20 || p99 < soon*r.leniency()), "answered within %v (p99 %v)",
		late.Round(time.Millisecond), p99.Round(time.Millisecond))
	return nil
}

// eaters is the number of goroutines that take connections. Each attempt makes PostgreSQL start a
// process, so more of them would use up the processors, too.
const eaters = 4

// eatConnections takes all connections, including those of the services.
func eatConnections(ctx context.Context, r *round) error {
	url, err := r.DatabaseURL("notes", "note_app")
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, r.lasts)
	defer cancel()
	var all sync.WaitGroup
	var eaten atomic.Int64
	for range eaters {
		all.Go(func() { eat(ctx, url+"&application_name=eater", &eaten) })
	}
	err = r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		for ctx.Err() == nil {
			// Ends the services' connections, so that they find no free one.
			_, _ = conn.Exec(ctx, `select pg_terminate_backend(pid) from pg_stat_activity where usename in ('note_app', 'user_app') and application_name <> 'eater'`)
			wait(ctx, 100*time.Millisecond)
		}
		return nil
	})
	all.Wait()
	r.check(eaten.Load() > 20, "%d connections taken", eaten.Load())
	return err
}

// eat takes connections until ctx ends, then closes them.
func eat(ctx context.Context, url string, eaten *atomic.Int64) {
	for ctx.Err() == nil {
		conn, err := pgx.Connect(ctx, url)
		if err != nil {
			wait(ctx, 20*time.Millisecond) // there is none left, but one may become free
			continue
		}
		eaten.Add(1)
		defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }() // all connections, at the end
	}
}

// lockRow locks the row of the first note.
func lockRow(ctx context.Context, r *round) error {
	return r.locked(ctx, func(ctx context.Context) error {
		<-ctx.Done()
		return nil
	}, "select from notes where id = $1 for update", r.shift.Notes[0])
}

// locked runs beside while another client holds the locks of a statement and does not commit.
func (r *round) locked(ctx context.Context, beside func(ctx context.Context) error, statement string, args ...any) error {
	return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		tx, err := conn.Begin(ctx)
		if err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, statement, args...); err != nil {
			return err
		}
		ending, cancel := context.WithTimeout(ctx, r.lasts)
		defer cancel()
		return errors.Join(beside(ending), tx.Rollback(ctx))
	})
}

// crowdOfReaders is the number of parallel readers, far more than database connections.
const crowdOfReaders = 60

// lockNotes locks the table of notes for reading and writing. Requests wait for the lock or for a
// connection.
func lockNotes(ctx context.Context, r *round) error {
	people := make([]*client.Client, 16) // one person gets only a part of the connections
	for i := range people {
		people[i] = client.New(r.URL(), nil)
		if err := people[i].Register(ctx, uuid.NewString()+"@example.com", "Reader", guestsPassword); err != nil {
			return err
		}
	}
	var asked atomic.Int64
	err := r.locked(ctx, func(ctx context.Context) error {
		var all sync.WaitGroup
		defer all.Wait()
		for i := range crowdOfReaders {
			all.Go(func() {
				for ctx.Err() == nil {
					_, err := people[i%len(people)].Note(ctx, r.shift.Notes[0])
					if client.StatusOf(err) == http.StatusServiceUnavailable {
						asked.Add(1)
					}
					wait(ctx, 100*time.Millisecond)
				}
			})
		}
		full := func(used float64) bool { return used == 1 }
		return r.eventually(ctx, "note-1", "noteworks_database_share_utilization", full, "share=interactive")
	}, "lock table notes in access exclusive mode")
	r.check(asked.Load() > 0, "%d reads refused", asked.Load())
	return err
}

// lockSearch locks a table of the search for writing; it can still be read.
func lockSearch(ctx context.Context, r *round, table string) error {
	return r.locked(ctx, func(ctx context.Context) error {
		searches, failed := 0, 0
		for ; ctx.Err() == nil; wait(ctx, time.Second) {
			if _, err := r.crew.Cat.List(ctx, "q=begin"); err != nil && ctx.Err() == nil && client.StatusOf(err) != http.StatusUnauthorized {
				failed++
			}
			searches++
		}
		r.check(failed*100 <= searches, "%d searches during it, %d failed", searches, failed)
		return nil
	}, "lock table "+table+" in exclusive mode")
}

// holdRelay takes the relay's lock and keeps it.
func holdRelay(ctx context.Context, r *round) error {
	// Its lock has two keys. While it rotates the outbox, it also holds one with a single key.
	const holder = `select a.pid, l.classid::bigint, l.objid::bigint from pg_locks l join pg_stat_activity a using (pid)
		where a.application_name = 'outbox relay' and a.datname = current_database() and l.locktype = 'advisory' and l.granted and l.objsubid = 2`
	const take = "select pg_terminate_backend($1, 1000), pg_try_advisory_lock($2, $3)"
	return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		for {
			var pid int32
			var class, stream int64
			err := conn.QueryRow(ctx, holder).Scan(&pid, &class, &stream)
			if errors.Is(err, pgx.ErrNoRows) { // another replica is taking it
				continue
			}
			if err != nil {
				return err
			}
			var ended, got bool
			if err := conn.QueryRow(ctx, take, pid, int32(class), int32(stream)).Scan(&ended, &got); err != nil { //nolint:gosec // as they were given, two halves of 32 bits
				return err
			}
			if got {
				break
			}
		}
		wait(ctx, r.lasts)
		relays, err := r.total(ctx, "note", "relay_leader")
		r.check(relays == 0, "no replica relays")
		return err // closing the session releases the lock
	})
}

func onlyThatNote(_ context.Context, r *round) error {
	locked, others := 0, 0
	wrote := map[string]int{}
	for _, w := range r.writesDuring() {
		switch {
		case w.Outcome == history.Acknowledged:
			wrote[w.Note]++
		case w.Outcome == history.Unknown && w.Note == r.shift.Notes[0]:
			locked++
		case w.Outcome == history.Unknown:
			others++
		}
	}
	r.check(locked > 0 && wrote[r.shift.Notes[0]] < wrote[r.shift.Notes[1]]/2, "the locked note refused %d writes", locked)
	r.check(others*100 <= wrote[r.shift.Notes[1]], "the other notes refused %d", others)
	return r.refused(refusal)
}

// addHopelessJob adds a job whose person has no valid id.
func addHopelessJob(ctx context.Context, r *round) error {
	return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		_, err := conn.Exec(ctx, `
insert into river_job (kind, queue, args, max_attempts, metadata)
select 'hand-over', 'slow', '{"person": "nobody"}', 1000, jsonb_build_object('workspace', workspace_id) from notes where id = $1`, r.shift.Notes[0])
		return err
	})
}

func deleteHopelessJob(ctx context.Context, r *round) error {
	failing, err := r.total(ctx, "note", "noteworks_jobs_failing")
	r.check(err == nil && failing > 0, "a metric reports it")
	return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
		_, err := conn.Exec(ctx, `delete from river_job where args ->> 'person' = 'nobody'`)
		return err
	})
}
