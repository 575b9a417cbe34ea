package typing

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/groupcommit"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// maxNotes is how many notes one transaction changes. Each further note then costs the same.
	maxNotes = 256
	// maxWriters is how many writes wait for their transaction.
	maxWriters = 2048
	// writeTimeout limits a transaction, so that a server that hangs does not hold the queue. Half of a request's
	// timeout replaces it if that is longer.
	writeTimeout = 5 * time.Second
	// splitFor is how long the lanes have their own queues after a group was blocked.
	splitFor = 5 * time.Second
)

// errAlone is the result of a write that cannot run together with others, because somebody else has
// locked the note, or because the note is not there. It then runs alone.
var errAlone = errors.New("to be done alone")

// writes has the queues through which people create and change notes. Writes that arrive while a transaction of
// their queue runs share the next one. All typed edits of a note in one transaction make one version.
type writes struct {
	timeout time.Duration // of a transaction
	db      *postgres.DB
	// A keystroke in a small note shares no transaction with one in a large note, or with a whole text.
	keystrokes, largeNotes, wholeTexts queues
	blocked                            atomic.Pointer[time.Time]
}

// queues are those for one kind of write.
type queues struct {
	shared *groupcommit.Queue[*write]
	// A commit that hangs holds a lane of the outbox, and nearly every group needs all lanes. So after a
	// group was blocked, each lane has its own queue for a while, and the notes of the other lanes go on.
	byLane [event.Lanes]*groupcommit.Queue[*write]
}

// write is what one person wants of a note. Its functions run again if the transaction is repeated.
type write struct {
	actor note.Actor
	id    note.ID
	// subject is equal for writes that must run in the order of their arrival; by default, the note.
	subject string
	// creates means that the note has no row yet.
	creates bool
	// size is that of the text, as far as the request tells it.
	size int
	// mentioned are the people whom the new text may mention.
	mentioned []note.PersonID
	// ask may read more while the note is locked.
	ask func(*pg.First)
	// decide adds the result to the plan; it is nil if the person types. Without a role in the note,
	// it gets an empty one.
	decide func(*locked, *plan) error

	typing   typed
	versions history.Versions // the answer to typing
	err      error
}

type entry = groupcommit.Entry[*write]

func (w *write) types() bool { return w.decide == nil }

func newWrites(db *postgres.DB, requestTimeout time.Duration) *writes {
	w := &writes{timeout: max(writeTimeout, requestTimeout/2), db: db}
	for _, kind := range []*queues{&w.keystrokes, &w.largeNotes, &w.wholeTexts} {
		kind.shared = w.newQueue()
		for lane := range kind.byLane {
			kind.byLane[lane] = w.newQueue()
		}
	}
	return w
}

func (w *writes) newQueue() *groupcommit.Queue[*write] {
	return groupcommit.New(groupcommit.Config[*write]{
		MaxKeys: maxNotes, MaxWaiting: maxWriters, Wait: w.db.WhileAnswering, Pause: newPacer().pause,
		Key:      func(one *write) string { return one.subject },
		Together: func(a, b *write) bool { return a.types() && b.types() },
	}, w.run)
}

// do runs a write with others if it can. After an error, its functions may still be running.
func (w *writes) do(ctx context.Context, one *write) error {
	if one.subject == "" {
		one.subject = string(one.actor.Workspace) + string(one.id)
	}
	kind := &w.wholeTexts
	switch large := one.size >= note.LargeBody; {
	case one.types() && large:
		kind = &w.largeNotes
	case one.types():
		kind = &w.keystrokes
	case large: // it would gain little in a group, and delay the others
		return w.alone(ctx, one)
	}
	queue := kind.shared
	if at := w.blocked.Load(); at != nil && time.Since(*at) < splitFor {
		if one.creates { // the commit that hangs may hold the lock of the workspace's limit
			return w.watch(w.alone(ctx, one))
		}
		queue = kind.byLane[event.LaneOf(string(one.id))]
	}
	if err := queue.Do(ctx, one); !errors.Is(err, errAlone) {
		return err
	}
	return w.alone(ctx, one)
}

// watch records whether a transaction was blocked, and returns its error.
func (w *writes) watch(err error) error {
	if pg.IsBlocked(err) {
		w.blocked.Store(new(time.Now()))
	}
	return err
}

// alone runs a write in a transaction of its own, which waits for its turn and for the note's lock.
func (w *writes) alone(ctx context.Context, one *write) error {
	if err := w.transact(ctx, []*entry{{Context: ctx, Value: one}}, true); err != nil {
		return err
	}
	return one.err
}

// run does a group in one transaction. If the transaction fails because of one write, each runs
// alone, unless it may have been committed. It returns an error if the next groups would fail, too:
// the database is unavailable, or somebody keeps a lock that many notes need.
func (w *writes) run(group []*entry) error {
	ctx, cancel := context.WithTimeout(carrier(group), w.timeout)
	defer cancel()
	err := w.watch(w.transact(ctx, group, false))
	for _, one := range group {
		switch {
		case err == nil:
			one.Done(one.Value.err)
		case errs.KindOf(err) == errs.KindInternal, pg.IsFrozen(err): // others may be of another workspace
			one.Done(errAlone)
		default:
			one.Done(err)
		}
	}
	if pg.IsUnavailable(err) || pg.IsBlocked(err) {
		return err
	}
	return nil
}

// traceRank orders the traces that shared work can continue: a recorded one before a routine one, which is exported
// only if it fails or is slow.
func traceRank(ctx context.Context) int {
	switch span := trace.SpanFromContext(ctx); {
	case span.SpanContext().IsSampled():
		return 2
	case span.IsRecording():
		return 1
	}
	return 0
}

// carrier returns the context for the group's transaction, which ends with no caller and takes no turn. The
// transaction is part of one recorded trace, and the spans of the other callers link to it.
func carrier(group []*entry) context.Context {
	first := group[0]
	for _, one := range group {
		if traceRank(one.Context) > traceRank(first.Context) {
			first = one
		}
	}
	link := trace.LinkFromContext(first.Context)
	for _, one := range group {
		if one != first {
			trace.SpanFromContext(one.Context).AddLink(link)
		}
	}
	return fairqueue.Exempt(context.WithoutCancel(first.Context))
}
