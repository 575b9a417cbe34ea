package pg

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"noteworks.dev/services/internal/errs"
)

const (
	// maxWait is how long a caller waits for its turn while the server answers others. It is shorter
	// than a request may take. A longer Config.AcquireTimeout replaces it.
	maxWait = 5 * time.Second
	// waitersPerConn limits how many callers wait at the same time, for each connection of the pool.
	waitersPerConn = 16
	// pings is how often the server is asked for a sign of life before it counts as silent.
	pings = 4
)

// waitQueue holds callers until they have a connection and its first answer. While the server
// answers, they wait for their turn. If it is silent for timeout, all of them fail, so that no
// queue builds up in front of a server that is away.
type waitQueue struct {
	timeout time.Duration
	max     int32
	probe   *probe

	waiting  atomic.Int32
	answered atomic.Int64 // when the server last answered, in Unix nanoseconds
	took     atomic.Int64 // how long the last caller who got a turn had waited, in nanoseconds
	pinging  atomic.Bool
}

// await returns the first value of answers. It gives up when ctx ends, or when the caller has
// waited too long. acquired is the time at which the caller got a connection (0: not yet), in Unix
// nanoseconds; from then on, answerWithin applies. It may be nil.
func await[T any](ctx context.Context, q *waitQueue, answers <-chan T, acquired *atomic.Int64, answerWithin time.Duration) (none T, err error) {
	if q.waiting.Add(1) > q.max {
		q.waiting.Add(-1)
		return none, q.refusal()
	}
	defer q.waiting.Add(-1)
	began := time.Now()
	watch := silenceWatch{queue: q}
	timer := time.NewTimer(q.interval())
	defer timer.Stop()
	for {
		select {
		case answer := <-answers:
			now := time.Now()
			q.answered.Store(now.UnixNano())
			q.took.Store(int64(now.Sub(began)))
			return answer, nil
		case <-ctx.Done():
			return none, ctx.Err()
		case <-timer.C:
		}
		late := time.Since(began) >= max(maxWait, q.timeout)
		if acquired != nil && acquired.Load() != 0 {
			late = time.Since(time.Unix(0, acquired.Load())) >= answerWithin
		}
		switch {
		case watch.tick():
			return none, errNoConnection
		case late:
			return none, q.refusal()
		}
		timer.Reset(q.interval())
	}
}

// interval is the time between two ticks of a silenceWatch.
func (q *waitQueue) interval() time.Duration { return min(q.timeout/pings, maxWait) }

// silenceWatch measures for how long the server has been silent while one caller waits. It counts ticks and not the
// clock's time: a process that got no CPU has not asked the server, so it must not blame it.
type silenceWatch struct {
	queue  *waitQueue
	silent time.Duration
}

// tick reports whether the server has been silent for too long. Call it after each interval.
func (w *silenceWatch) tick() bool {
	q := w.queue
	w.silent = min(w.silent+q.interval(), q.silent())
	if w.silent >= q.interval() {
		q.ping()
	}
	return w.silent >= q.timeout
}

// ping finds out in the background whether the server answers, while the pool's connections are taken or
// still being opened.
func (q *waitQueue) ping() {
	if q.pinging.Swap(true) {
		return
	}
	go func() {
		defer q.pinging.Store(false)
		if q.probe.ping() == nil {
			q.answered.Store(time.Now().UnixNano())
		}
	}()
}

// silent returns for how long the server has not answered.
func (q *waitQueue) silent() time.Duration { return time.Since(time.Unix(0, q.answered.Load())) }

// refusal is the error for a caller who cannot wait any longer. After its delay, those who wait now
// have had their turn.
func (q *waitQueue) refusal() error {
	if q.silent() >= q.timeout {
		return errNoConnection
	}
	return errs.Unavailable(codeBusy, "Too many requests at the moment. Please try again.").
		WithRetryAfter(max(retryAfter, time.Duration(q.took.Load()))).WithCause(errBusy)
}

var errBusy = errors.New("too many callers wait for a database connection")

// reached records whether the server answered an attempt to begin a transaction. An attempt that
// ended because its caller left, or for want of a turn, does not tell.
func (db *DB) reached(ctx context.Context, err error) {
	if err != nil && ctx.Err() != nil || errors.Is(err, errBusy) {
		return
	}
	db.health.record(ctx, reaching(err))
}
