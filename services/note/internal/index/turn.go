package index

import (
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// A turn indexes up to so many notes, with up to so many bytes of text and comments. A larger note has
// a turn of its own.
const turnNotes, turnBytes = 32, 64 << 10

var (
	errTaken       = errors.New("another replica is indexing the workspace")
	errNeedsMemory = errors.New("the turn needs a memory reservation")
)

// beginTurn takes the lock that lets one transaction at a time write a workspace's index. As in beginSweep, the
// queue is read by its indexes.
const beginTurn = `select pg_try_advisory_xact_lock(
	hashtextextended('index:' || current_setting('noteworks.workspace_id'), 0))
from (select set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)) settings`

const selectNextPerson = `-- SELECT note_search_queue
(select person_id from note_search_queue
	where bulk = :'bulk' and own(workspace_id) and due_at <= now() and person_id > :'last' order by 1 limit 1)
union all (select person_id from note_search_queue
	where bulk = :'bulk' and own(workspace_id) and due_at <= now() order by 1 limit 1)
limit 1`

const selectOldestMarks = `-- SELECT note_search_queue
select q.note_id, q.failures,
	coalesce((select octet_length(body) from notes where own(workspace_id) and id = q.note_id), 0) +
	coalesce((select sum(octet_length(comments)) from note_threads where own(workspace_id) and note_id = q.note_id), 0)
from note_search_queue q
where q.bulk = :'bulk' and own(q.workspace_id) and q.person_id = :'person' and q.due_at <= now()
order by q.due_at limit :'limit'`

const deleteMarks = `-- DELETE note_search_queue
with done as (
	delete from note_search_queue where own(workspace_id) and note_id = any(:'ids'::uuid[])
	returning note_id, traceparent, due_at
)
select note_id, traceparent from done where traceparent <> '' group by 1, 2 order by max(due_at)`

// turn is one transaction of the indexer: the oldest marks of one person.
type turn struct {
	extractors Extractors
	tracer     trace.Tracer
	outbox     postgres.Outbox
	workspace  note.WorkspaceID
	bulk       bool
	// person had the workspace's last turn. run sets the next person, and their notes.
	person uuid.UUID
	notes  []note.ID
	// needed is the size of the first note, and reserved the size for which there is a memory reservation.
	needed, reserved int
}

func (t *turn) run(tx *gorm.DB) error {
	locked, _, err := postgres.Row(tx, postgres.Value[bool], beginTurn)
	if err != nil {
		return err
	}
	if !locked {
		return errTaken
	}
	if err := t.choosePerson(tx); err != nil {
		return err
	}
	if err := t.chooseNotes(tx); err != nil {
		return err
	}
	if t.needed > t.reserved+turnBytes { // the note may have grown since the reservation
		t.notes = nil
		return errNeedsMemory
	}
	// The marks go before the notes are read, so the mark of any later change stays.
	marks, err := postgres.Rows(tx, func(s postgres.Scanner) (m Mark, err error) {
		err = s.Scan(&m.Note, &m.Traceparent)
		return m, err
	}, deleteMarks, postgres.Named{"ids": postgres.IDs(t.notes)})
	if err != nil {
		return err
	}
	traces := t.startSpans(tx.Statement.Context, marks)
	err = t.index(tx, traces)
	traces.end(err)
	return err
}

func (t *turn) choosePerson(tx *gorm.DB) (err error) {
	args := postgres.Named{"bulk": t.bulk, "last": t.person.String()}
	t.person, _, err = postgres.Row(tx, postgres.Value[uuid.UUID], selectNextPerson, args)
	return err
}

// chooseNotes takes the person's oldest marks that fit. A note that has failed is alone in its turn.
func (t *turn) chooseNotes(tx *gorm.DB) error {
	t.notes, t.needed = nil, 0
	total := 0
	return postgres.Each(tx, func(s postgres.Scanner) error {
		var (
			id              note.ID
			failures, bytes int
		)
		if err := s.Scan(&id, &failures, &bytes); err != nil {
			return err
		}
		if slices.Contains(t.notes, id) {
			return nil
		}
		if len(t.notes) == 0 {
			t.needed = min(bytes, note.MaxBody)
		}
		total += bytes
		if failures > 0 {
			total = turnBytes + 1
		}
		if len(t.notes) == 0 || total <= turnBytes {
			t.notes = append(t.notes, id)
		}
		return nil
	}, selectOldestMarks, postgres.Named{"bulk": t.bulk, "person": t.person.String(), "limit": turnNotes})
}

// index returns a panic as an error, so that one note cannot end the process again and again.
func (t *turn) index(tx *gorm.DB, traces spans) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	ctx := tx.Statement.Context
	events, err := t.extractors.Update(tx.WithContext(traces.shared(ctx)), t.workspace, t.notes)
	if err != nil || len(events) == 0 {
		return err
	}
	for i, e := range events {
		events[i] = t.outbox.Traced(traces.of(ctx, note.ID(e.Key)), e)
	}
	return t.outbox.Append(tx, events...)
}
