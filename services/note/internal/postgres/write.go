package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/groupcommit"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/note"
)

const (
	// maxNotes is how many notes one transaction changes. Each further note then costs the same.
	maxNotes = 256
	// maxWriters is how many writes wait for their transaction.
	maxWriters = 2048
	// After a transaction of at least busyWrites, the next one begins writeDelay later, so that it
	// has more to share.
	busyWrites, writeDelay = 12, 2 * time.Millisecond
	// If at least busyTypists typed into one note, it begins typingDelay later: each version goes to
	// every screen, so fewer ones save more than they cost.
	busyTypists, typingDelay = 16, 25 * time.Millisecond
	// If they typed into different notes, it begins spreadDelay later. Their own letters are on their
	// screens already, and a transaction costs as much as several edits in it.
	spreadDelay = 15 * time.Millisecond
	// maxWriteBytes of bodies are read or written by one transaction, which holds them in memory.
	maxWriteBytes = 4 << 20
	// writeTimeout limits a transaction, so that a server that hangs does not hold the queue.
	writeTimeout = 5 * time.Second
	// apartFor is how long the lanes have their own queues after a group was blocked.
	apartFor = 5 * time.Second
)

// errAlone is the result of a write that cannot run together with others, because somebody else has
// locked the note, or because the note is not there for this person. It then runs alone.
var errAlone = errors.New("to be done alone")

// writes changes the content of notes. Changes that arrive while a transaction runs share the next
// one. All typed edits of a note in one transaction make one version of it.
type writes struct {
	db     *pg.DB
	outbox Outbox
	queue  *groupcommit.Queue[*write]
	// A commit that hangs holds a lane of the outbox, and nearly every group needs all lanes. So after a
	// group was blocked, each lane has its own queue for a while, and the notes of the other lanes go on.
	byLane  [event.Lanes]*groupcommit.Queue[*write]
	blocked atomic.Pointer[time.Time]
}

// write is what one person wants of a note, and the result.
type write struct {
	actor note.Actor
	id    note.ID
	// decide returns what becomes of the note; nil if the person types.
	decide func(*note.Access) (note.Fact, error)
	typing note.Typing

	access   note.Access   // of decide
	versions note.Versions // of typing
	err      error
}

type entry = groupcommit.Entry[*write]

func (w *write) types() bool { return w.decide == nil }

func newWrites(db *pg.DB, outbox Outbox) *writes {
	w := &writes{db: db, outbox: outbox}
	cfg := groupcommit.Config[*write]{
		MaxKeys: maxNotes, MaxWaiting: maxWriters, Timeout: db.AcquireTimeout(), Pause: pause,
		Key:      func(one *write) string { return string(one.actor.Workspace) + string(one.id) },
		Together: func(a, b *write) bool { return a.types() && b.types() },
	}
	w.queue = groupcommit.New(cfg, w.run)
	for lane := range w.byLane {
		w.byLane[lane] = groupcommit.New(cfg, w.run)
	}
	return w
}

// pause returns the least time between the start of this transaction and that of the next.
func pause(group []*entry) time.Duration {
	if len(group) < busyWrites {
		return 0
	}
	typists := map[note.ID]int{}
	for _, one := range group {
		if !one.Value.types() {
			continue
		}
		if typists[one.Value.id]++; typists[one.Value.id] >= busyTypists {
			return typingDelay
		}
	}
	if len(typists) >= busyTypists {
		return spreadDelay
	}
	return writeDelay
}

// do returns errAlone if the write has to run alone.
func (w *writes) do(ctx context.Context, one *write) error {
	if at := w.blocked.Load(); at != nil && time.Since(*at) < apartFor {
		return w.byLane[event.LaneOf(string(one.id))].Do(ctx, one)
	}
	return w.queue.Do(ctx, one)
}

// run does a group in one transaction. If the transaction fails because of one write, each runs
// alone, unless it may have been committed. The returned error means that the database is away.
func (w *writes) run(group []*entry) error {
	workspaces := byNote(group)
	ctx, cancel := context.WithTimeout(carrier(group), writeTimeout)
	defer cancel()
	err := w.db.ExchangeAcross(ctx, func(first *pg.First) {
		room := maxWriteBytes
		for _, notes := range workspaces {
			ask(first, notes, &room)
		}
	}, func(last *pg.Last) error { return w.write(last, workspaces) })
	if pg.IsBlocked(err) {
		w.blocked.Store(new(time.Now()))
	}
	for _, one := range group {
		switch {
		case err == nil:
			one.Done(one.Value.err)
		case errs.KindOf(err) == errs.KindInternal:
			one.Done(errAlone)
		default:
			one.Done(err)
		}
	}
	if pg.IsUnavailable(err) {
		return err
	}
	return nil
}

// turn is one note in a transaction, with all writes to it.
type turn struct {
	workspace note.WorkspaceID
	id        note.ID
	writes    []*entry

	got      *locked // nil: not there for the first writer, locked by somebody else, or no room for it
	versions note.Versions
}

// byNote sorts the group by workspace and note. Workspaces are in the order of their ids, because a
// transaction that updates several usages must do it in the same order as all others.
func byNote(group []*entry) [][]*turn {
	notes := make(map[string]*turn, len(group))
	var all []*turn
	for _, one := range group {
		v := one.Value
		key := string(v.actor.Workspace) + string(v.id)
		if notes[key] == nil {
			notes[key] = &turn{workspace: v.actor.Workspace, id: v.id}
			all = append(all, notes[key])
		}
		notes[key].writes = append(notes[key].writes, one)
	}
	slices.SortStableFunc(all, func(a, b *turn) int { return strings.Compare(string(a.workspace), string(b.workspace)) })
	var workspaces [][]*turn
	for i, t := range all {
		if i == 0 || t.workspace != all[i-1].workspace {
			workspaces = append(workspaces, nil)
		}
		workspaces[len(workspaces)-1] = append(workspaces[len(workspaces)-1], t)
	}
	return workspaces
}

// carrier returns the context for the group's transaction, which ends with no caller. The
// transaction is part of one recorded trace, and the spans of the other callers link to it.
func carrier(group []*entry) context.Context {
	first := group[0]
	for _, one := range group {
		if trace.SpanFromContext(one.Context).IsRecording() {
			first = one
			break
		}
	}
	link := trace.LinkFromContext(first.Context)
	for _, one := range group {
		if one != first {
			trace.SpanFromContext(one.Context).AddLink(link)
		}
	}
	return context.WithoutCancel(first.Context)
}

// ask locks the notes of one workspace, and reads the edits that typing people have missed. It takes
// the size of their bodies from room, and keeps no more notes when that is used up.
func ask(first *pg.First, notes []*turn, room *int) {
	var (
		ids, people, typed []string
		since              []int32
	)
	for _, t := range notes {
		t.got, t.versions = nil, nil
		ids, people = append(ids, string(t.id)), append(people, string(t.writes[0].Value.actor.Person))
		if version, any := t.oldest(); any {
			typed, since = append(typed, string(t.id)), append(since, version)
		}
	}
	first.In(string(notes[0].workspace))
	first.Queue(lockNotes, ids, people).Query(func(rows pgx.Rows) error {
		for *room > 0 && rows.Next() {
			var at int
			got, err := readLockedAnd(rows, &at)
			if err != nil {
				return err
			}
			notes[at-1].got = &got
			*room -= len(got.Body)
		}
		return rows.Err()
	})
	if len(typed) > 0 {
		askVersions(first, typed, since, func(id note.ID) *note.Versions {
			for _, t := range notes {
				if t.id == id {
					return &t.versions
				}
			}
			return nil
		})
	}
}

// oldest returns the oldest version that typing people start from.
func (t *turn) oldest() (version int32, any bool) {
	for _, one := range t.writes {
		if v := one.Value; v.types() && (!any || v.typing.Version < version) {
			version, any = v.typing.Version, true
		}
	}
	return version, any
}

// write decides each write and queues the result: first all rows, then all events, because who
// holds a lane of the outbox must not wait for a row.
func (w *writes) write(last *pg.Last, workspaces [][]*turn) error {
	var (
		told  []event.Event
		bytes int
	)
	for _, notes := range workspaces {
		var (
			changes []edited
			notices []statement
			more    note.Usage
		)
		for _, t := range notes {
			if bytes > maxWriteBytes {
				t.fail(errAlone)
				continue
			}
			change, ctx := t.decide()
			if change == nil {
				continue
			}
			events, mentioned, err := w.tell(ctx, t.workspace, change)
			if err != nil {
				t.fail(err)
				continue
			}
			told, notices = append(told, events...), append(notices, mentioned...)
			changes = append(changes, *change)
			more.Bytes += change.access.Usage().Since(t.got.was).Bytes
			bytes += len(change.access.Body)
		}
		if len(changes) == 0 {
			continue
		}
		if len(workspaces) > 1 { // otherwise the first statements have set it
			last.In(string(notes[0].workspace))
		}
		keepChanges(last, notes[0].workspace, changes, more)
		queue(last, notices)
	}
	return w.outbox.AppendLast(last, told...)
}

// tell returns the events about a change, and the notifications of people whom it mentions.
func (w *writes) tell(ctx context.Context, in note.WorkspaceID, change *edited) (events []event.Event, notices []statement, err error) {
	e, err := eventOf(note.Actor{Person: change.access.Viewer, Workspace: in}, change.access, change.fact)
	if err != nil {
		return nil, nil, err
	}
	notices, events, err = mentions(in, change.access, change.fact)
	events = append(events, e)
	for i, e := range events {
		events[i] = w.outbox.Traced(ctx, e)
	}
	return events, notices, err
}

func (t *turn) fail(err error) {
	for _, one := range t.writes {
		one.Value.err = err
	}
}

// decide returns what is to be written of the note, with the context of one of the writers; nil if
// nothing changes.
func (t *turn) decide() (change *edited, ctx context.Context) {
	if t.got == nil || !t.got.whole {
		t.fail(errAlone)
		return nil, nil
	}
	if t.writes[0].Value.types() {
		return t.merge()
	}
	one := t.writes[0]
	if one.Value.err = one.Context.Err(); one.Value.err != nil {
		return nil, nil // nobody waits for it
	}
	fact, err := one.Value.decided(t.got)
	if one.Value.err = err; err != nil || fact == nil {
		return nil, nil
	}
	return t.got.edited(*fact), one.Context
}

// decided calls decide. After a panic it returns errAlone, so that the panic repeats on the caller's
// own goroutine.
func (w *write) decided(got *locked) (changed *note.Changed, err error) {
	defer func() {
		if recover() != nil {
			changed, err = nil, errAlone
		}
	}()
	fact, err := w.decide(&got.Access)
	w.access = got.Access
	if err != nil || fact == nil {
		return nil, err
	}
	c, ok := fact.(note.Changed)
	if !ok {
		return nil, errAlone
	}
	return &c, got.remaining.Check(got.Usage().Since(got.was))
}

// merge makes one version of all typed edits.
func (t *turn) merge() (change *edited, ctx context.Context) {
	m := t.got.merging(t.versions)
	for _, one := range t.writes {
		v := one.Value
		if v.err = one.Context.Err(); v.err != nil {
			continue // nobody waits for it
		}
		if v.err = m.Add(v.typing); v.err == nil && (ctx == nil || trace.SpanFromContext(one.Context).IsRecording()) {
			ctx = one.Context
		}
	}
	merged, err := m.Finish()
	if err != nil {
		t.fail(err)
		return nil, nil
	}
	for _, one := range t.writes {
		if one.Value.err == nil {
			one.Value.versions = merged.Answer(one.Value.typing)
		}
	}
	changed, ok := merged.Fact.(note.Changed)
	if !ok {
		return nil, nil
	}
	return t.got.edited(changed), ctx
}

// typeAlone merges one edit in a transaction of its own, which waits for the note's lock.
func (s *Store) typeAlone(ctx context.Context, one *write) error {
	var versions note.Versions
	return s.change(ctx, one.actor, one.id, note.ToEdit, func(first *pg.First) {
		versions = nil
		askVersions(first, []string{string(one.id)}, []int32{one.typing.Version}, func(note.ID) *note.Versions { return &versions })
	}, func(got *locked, last *pg.Last) error {
		m := got.merging(versions)
		if err := m.Add(one.typing); err != nil {
			return err
		}
		merged, err := m.Finish()
		if err != nil {
			return err
		}
		one.versions = merged.Answer(one.typing)
		return s.save(ctx, last, one.actor, got, merged.Fact)
	})
}

// Type implements note.Store.
func (s *Store) Type(ctx context.Context, actor note.Actor, id note.ID, t note.Typing) (note.Versions, error) {
	one := &write{actor: actor, id: id, typing: t}
	err := s.writes.do(ctx, one)
	if errors.Is(err, errAlone) {
		err = s.typeAlone(ctx, one)
	}
	if err != nil {
		return nil, fmt.Errorf("type into note %s: %w", id, err)
	}
	return one.versions, nil
}
