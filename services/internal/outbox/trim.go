package outbox

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

const (
	// keepAtMost is how many bytes of processed events stay in a stream of 1 GiB or more. They let a
	// gateway replay recent events, and a recovered database catch up.
	keepAtMost = 512 << 20
	// trimRows limits the messages, and the rows of each lane, in one step. Publishing waits for it.
	trimRows = 5000
)

// kept returns the size to which a stream is trimmed.
func kept(end event.End) uint64 {
	if end.Limit == 0 {
		return keepAtMost
	}
	return min(end.Limit/2, keepAtMost)
}

// excess returns the number of messages beyond that size, if all have the average size.
func excess(end event.End) uint64 {
	if end.Bytes <= kept(end) {
		return 0
	}
	return min((end.Bytes-kept(end))/(end.Bytes/end.Messages), end.Messages-1)
}

// trim removes some of the oldest events from a stream that has grown too large, and from the
// outbox. It removes only events that all durable consumers have processed, and reports whether
// another step is due. It returns only database errors.
//
// end must be verified: a consumer also passes messages that the stream has lost.
func (r *relay) trim(ctx context.Context, end event.End) (more bool, err error) {
	more, err = r.trimStep(ctx, end)
	if _, lost := errors.AsType[*databaseError](err); lost {
		return false, err
	}
	if err != nil && ctx.Err() == nil && r.trimTrouble.isNews(err) {
		r.log.WarnContext(ctx, "cannot trim the stream", telemetry.Err(err))
	}
	return more, nil
}

// trimStep deletes rows before messages, so it may stop anywhere. In the other order, the relay
// would find the oldest messages missing, and refill the stream.
func (r *relay) trimStep(ctx context.Context, end event.End) (more bool, err error) {
	wanted := excess(end)
	if wanted == 0 && r.refused && end.Messages > 0 { // the next event is larger than the free half
		wanted = end.Messages - 1
	}
	messages := min(wanted, trimRows)
	if messages == 0 {
		return false, nil
	}
	if end.PurgeDenied {
		return false, errors.New("its configuration denies purges")
	}
	cut, err := r.chooseCut(ctx, end.First, messages)
	if errors.Is(err, event.ErrNoCut) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	rowsLeft, err := r.journal.trim(ctx, cut.Cursor)
	if err != nil {
		return false, &databaseError{err}
	}
	if rowsLeft {
		return true, nil
	}
	if err := r.bus.Trim(ctx, r.cfg.Stream, cut); err != nil {
		return false, err
	}
	r.log.DebugContext(ctx, "stream trimmed", slog.Uint64("first_sequence", cut.Seq))
	return wanted > messages || end.Missing > 0, nil
}

// chooseCut returns the cut after so many sequences from the first, or after fewer if a consumer
// needs the others.
func (r *relay) chooseCut(ctx context.Context, first, sequences uint64) (event.Cut, error) {
	slowest, err := r.bus.Slowest(ctx, r.cfg.Stream)
	if err != nil {
		return event.Cut{}, err
	}
	if slowest.Processed < first {
		return event.Cut{}, event.ErrNoCut
	}
	return r.bus.CutAt(ctx, r.cfg.Stream, min(first+sequences-1, slowest.Processed), slowest.Processed)
}

// trim deletes the oldest rows up to a cursor, and reports whether more may be left. There can be
// many more rows than messages, because the outbox keeps events a day longer than the stream.
func (j *journal) trim(ctx context.Context, upTo event.Cursor) (left bool, err error) {
	var most int64
	err = j.conn.QueryRow(ctx, trimSQL(), upTo[0], upTo[1], upTo[2], upTo[3], trimRows).Scan(&most)
	if err != nil {
		return false, fmt.Errorf("trim outbox: %w", err)
	}
	return most > trimRows, nil
}

// trimSQL returns the largest number of rows that it has deleted in one lane.
func trimSQL() string {
	const deleted = `lane_%[1]d as (
		delete from outbox where lane = %[1]d and id <= coalesce(
			(select id from outbox where lane = %[1]d and id <= $%[2]d order by id offset $5 limit 1), $%[2]d)
		returning id)`
	const count = "(select count(*) from lane_%[1]d)"
	return "with " + perLane(deleted, ", ") + " select greatest(" + perLane(count, ", ") + ")"
}
