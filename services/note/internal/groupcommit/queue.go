// Package groupcommit lets concurrent callers share one transaction, like a database's group
// commit. Entries that arrive during a transaction wait and run together in the next one. A single
// caller never waits, and under load each entry costs less. With many callers, a short delay makes
// the groups larger.
//
// It promises:
//   - Entries with the same key run in the order of their calls, and are in the same group only if
//     Together allows it.
//   - An entry whose caller leaves before its group begins has no effect.
//   - A limited number of entries wait for their group, each for as long as Config.Wait allows. If a
//     group finds the database unavailable, all of them fail.
//   - No goroutine remains after the last entry.
//
// Imports the standard library and errs; knows no database.
package groupcommit

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"noteworks.dev/services/internal/errs"
)

// Config configures the grouping.
type Config[T any] struct {
	// Key returns what an entry changes.
	Key func(T) string
	// Together reports whether two entries with the same key may be in one group; nil means never.
	Together func(T, T) bool
	// MaxKeys is the maximum number of keys in a group.
	MaxKeys int
	// MaxWaiting is the number of entries that wait at the same time. More fail with
	// errs.Unavailable.
	MaxWaiting int
	// Wait returns the context in which an entry waits for its group. If that ends first, the entry
	// fails with its cause, so that callers do not pile up when the database hangs.
	Wait func(context.Context) (context.Context, context.CancelFunc)
	// Pause returns the least time from the start of this group to that of the next, unless the next is
	// full already; nil means none. This resembles PostgreSQL's commit_delay, which applies only to commits.
	Pause func(group []*Entry[T]) time.Duration
}

// Queue holds waiting entries, and runs one group after the other.
type Queue[T any] struct {
	cfg Config[T]
	run func([]*Entry[T]) (away error)
	due time.Time // when the pause before the next group ends; only work uses it

	mu      sync.Mutex
	waiting []*Entry[T]
	running bool
}

// New returns an empty queue. run executes a group and calls Done for each entry. If it returns an
// error, all waiting entries fail with it, too.
func New[T any](cfg Config[T], run func([]*Entry[T]) (away error)) *Queue[T] {
	return &Queue[T]{cfg: cfg, run: run}
}

// Entry is the work of one caller.
type Entry[T any] struct {
	// Context is the caller's. The group may read its values, but must not end with it.
	Context context.Context
	Value   T

	done chan error
}

// Done passes the result to the caller. Call it once.
func (e *Entry[T]) Done(err error) { e.done <- err }

// Do runs value in a group, and returns the error that run passed to Done. If ctx ends during the
// group's transaction, value may still have taken effect.
func (q *Queue[T]) Do(ctx context.Context, value T) error {
	e := &Entry[T]{Context: ctx, Value: value, done: make(chan error, 1)}
	if !q.join(e) {
		return errs.Unavailable("busy", "Too many changes at the moment. Please try again.").WithRetryAfter(time.Second)
	}
	waiting, stop := q.cfg.Wait(ctx)
	defer stop()
	select {
	case err := <-e.done:
		return err
	case <-waiting.Done():
	}
	if q.leave(e) {
		return cmp.Or(ctx.Err(), context.Cause(waiting))
	}
	select { // its group has begun, and gives the answer
	case err := <-e.done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// join adds e to the queue, unless it is full.
func (q *Queue[T]) join(e *Entry[T]) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.cfg.MaxWaiting > 0 && len(q.waiting) >= q.cfg.MaxWaiting {
		return false
	}
	q.waiting = append(q.waiting, e)
	if !q.running {
		q.running = true
		go q.work()
	}
	return true
}

// leave removes e from the queue, and reports whether it was still there.
func (q *Queue[T]) leave(e *Entry[T]) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	at := slices.Index(q.waiting, e)
	if at < 0 {
		return false
	}
	q.waiting = slices.Delete(q.waiting, at, at+1)
	return true
}

// work runs groups until the queue is empty.
func (q *Queue[T]) work() {
	for {
		if n, pause := q.length(), time.Until(q.due); 0 < n && n < q.cfg.MaxKeys && pause > 0 {
			<-time.After(pause)
		}
		group := q.next()
		if len(group) == 0 {
			return
		}
		if q.cfg.Pause != nil {
			q.due = time.Now().Add(q.cfg.Pause(group))
		}
		if away := q.run(group); away != nil {
			q.failWaiting(away)
		}
	}
}

// next takes the oldest entries from the queue. It leaves an entry that may not be together with
// one of the same key, and all later ones with this key.
func (q *Queue[T]) next() []*Entry[T] {
	q.mu.Lock()
	defer q.mu.Unlock()
	var group, stay []*Entry[T]
	first := make(map[string]*Entry[T], min(len(q.waiting), q.cfg.MaxKeys)) // nil: no more of this key
	for _, e := range q.waiting {
		key := q.cfg.Key(e.Value)
		other, known := first[key]
		switch {
		case !known && len(first) < q.cfg.MaxKeys:
			first[key] = e
		case other == nil || q.cfg.Together == nil || !q.cfg.Together(other.Value, e.Value):
			if known {
				first[key] = nil
			}
			stay = append(stay, e)
			continue
		}
		group = append(group, e)
	}
	q.waiting = stay
	q.running = len(group) > 0
	return group
}

func (q *Queue[T]) length() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.waiting)
}

func (q *Queue[T]) failWaiting(away error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, e := range q.waiting {
		e.Done(away)
	}
	q.waiting = nil
}
