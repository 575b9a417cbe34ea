package outbox

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
)

// Forget appends last, the last event of its workspace. After the commit, the relay deletes the
// workspace's earlier events from the outbox and the stream, and the dead letters that came from
// the stream. With NATS available, this takes seconds. Forget must be the transaction's only
// append.
//
// No consumer needs the deleted events: a consumer that missed them reads last, which says that the
// workspace is gone. Events, positions and cursors of other workspaces do not change.
func (o *Outbox) Forget(tx *gorm.DB, last event.Event) error {
	// With all lanes locked, every event with a position before last is committed, and a relay that
	// reads last publishes them first.
	for lane := range event.Lanes {
		if err := exec(tx, "select pg_advisory_xact_lock($1, $2)", int32(laneClass), int32(lane)); err != nil {
			return fmt.Errorf("lock outbox: %w", err)
		}
	}
	rows, err := o.insert(tx, []event.Event{last})
	if err != nil {
		return err
	}
	place := rows.placed[0]
	err = exec(tx, "insert into outbox_forgotten (id, lane, workspace_id, type) values ($1, $2, $3, $4)", place.Position, place.Lane, last.WorkspaceID, last.Type)
	if err != nil {
		return fmt.Errorf("ask to forget a workspace: %w", err)
	}
	pg.AfterCommit(tx, o.look) // not passed directly: last could overtake unpublished events of other lanes
	return nil
}

func exec(tx *gorm.DB, statement string, args ...any) error {
	_, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, statement, args...)
	return err
}

const (
	// forgetRows and forgetLetters limit the work of one step, because publishing waits for it.
	forgetRows, forgetLetters = 5000, 200
	// forgetAtMost is the maximum number of workspaces in a round.
	forgetAtMost = 100
	// A round repeats every forgetAgain until forgetSure has passed: a crashed server may have lost
	// the deletion, and a retried event may become a dead letter late.
	forgetAgain, forgetSure = time.Minute, 10 * time.Minute
)

// wish is a workspace to delete, with the position of its last event.
type wish struct {
	id        int64
	last      event.Event
	firstTime bool
}

// round deletes the events of some workspaces in steps; the relay publishes between them. It may
// stop anywhere and start again, because every step can be repeated. It deletes rows before
// messages: if messages are missing, their rows are missing too.
type round struct {
	wishes  []wish
	done    int    // number of wishes completed in outbox and stream
	letters uint64 // next sequence to check for dead letters
	rows    int64
}

// beginForgetting starts a round for the workspaces that are due. With again, it includes those
// that are not due yet: NATS was down and may have returned with older data.
func (r *relay) beginForgetting(ctx context.Context, again bool) error {
	if r.forgetting != nil {
		return nil
	}
	if again {
		if err := r.journal.forgetAgain(ctx); err != nil {
			return &databaseError{err}
		}
	}
	wishes, err := r.journal.wishes(ctx, r.acked.load())
	if err != nil {
		return &databaseError{err}
	}
	if len(wishes) > 0 {
		r.forgetting = &round{wishes: wishes}
	}
	return nil
}

// forget runs the next step of the current round, if any, and reports whether more steps remain.
func (r *relay) forget(ctx context.Context) (more bool, err error) {
	f := r.forgetting
	switch {
	case f == nil:
		return false, nil
	case f.done < len(f.wishes):
		return true, r.forgetEvents(ctx, f)
	}
	f.letters, err = r.bus.ForgetLetters(ctx, r.cfg.Stream, f.workspaces(), f.letters, forgetLetters)
	if err != nil || f.letters > 0 {
		return true, err
	}
	r.forgetting = nil
	if err := r.journal.forgot(ctx, f.wishes); err != nil {
		return false, &databaseError{err}
	}
	if n := f.firstTimes(); n > 0 {
		r.log.InfoContext(ctx, "events of deleted workspaces removed", slog.Int("workspaces", n), slog.Int64("rows", f.rows))
	}
	return false, nil
}

// forgetEvents deletes some of a workspace's rows or, when none are left, its messages.
func (r *relay) forgetEvents(ctx context.Context, f *round) error {
	w := f.wishes[f.done]
	removed, err := r.journal.forget(ctx, w)
	if err != nil {
		return &databaseError{err}
	}
	f.rows += removed
	if removed >= forgetRows {
		return nil
	}
	if err := r.bus.Forget(ctx, r.cfg.Stream, w.last); err != nil {
		return err
	}
	f.done++
	return nil
}

func (f *round) workspaces() map[string]bool {
	all := make(map[string]bool, len(f.wishes))
	for _, w := range f.wishes {
		all[w.last.WorkspaceID] = true
	}
	return all
}

func (f *round) firstTimes() (n int) {
	for _, w := range f.wishes {
		if w.firstTime {
			n++
		}
	}
	return n
}

// forgetAgain makes all unconfirmed deletions due.
func (j *journal) forgetAgain(ctx context.Context) error {
	if _, err := j.conn.Exec(ctx, "update outbox_forgotten set due_at = clock_timestamp() where due_at > clock_timestamp()"); err != nil {
		return fmt.Errorf("look for workspaces to forget: %w", err)
	}
	return nil
}

// wishes returns the due workspaces whose last event, and so every earlier one, is in the stream.
func (j *journal) wishes(ctx context.Context, published event.Cursor) ([]wish, error) {
	found, err := j.conn.Query(ctx, `select id, workspace_id::text, type, done_at is null from outbox_forgotten
		where due_at <= clock_timestamp() and id <= ($1::bigint[])[lane + 1] order by due_at limit $2`, published[:], forgetAtMost)
	if err != nil {
		return nil, fmt.Errorf("look for workspaces to forget: %w", err)
	}
	defer found.Close()
	var all []wish
	for found.Next() {
		var w wish
		if err := found.Scan(&w.id, &w.last.WorkspaceID, &w.last.Type, &w.firstTime); err != nil {
			return nil, fmt.Errorf("look for workspaces to forget: %w", err)
		}
		all = append(all, w)
	}
	if err := found.Err(); err != nil {
		return nil, fmt.Errorf("look for workspaces to forget: %w", err)
	}
	return all, nil
}

// forget deletes a workspace's oldest rows before its last event, at most forgetRows.
func (j *journal) forget(ctx context.Context, w wish) (removed int64, err error) {
	done, err := j.conn.Exec(ctx, `delete from outbox where workspace_id = $1 and id < coalesce(
		(select id from outbox where workspace_id = $1 and id < $2 order by id offset $3 limit 1), $2)`, w.last.WorkspaceID, w.id, forgetRows)
	if err != nil {
		return 0, fmt.Errorf("forget events: %w", err)
	}
	return done.RowsAffected(), nil
}

// forgot removes the wishes that are old enough, and schedules the others again.
func (j *journal) forgot(ctx context.Context, wishes []wish) error {
	ids := make([]int64, len(wishes))
	for i, w := range wishes {
		ids[i] = w.id
	}
	_, err := j.conn.Exec(ctx, `with sure as (delete from outbox_forgotten where id = any($1) and done_at < clock_timestamp() - $3::interval)
		update outbox_forgotten set due_at = clock_timestamp() + $2::interval, done_at = coalesce(done_at, clock_timestamp())
		where id = any($1) and (done_at is null or done_at >= clock_timestamp() - $3::interval)`, ids, forgetAgain.String(), forgetSure.String())
	if err != nil {
		return fmt.Errorf("strike off what is forgotten: %w", err)
	}
	return nil
}
