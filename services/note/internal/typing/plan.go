package typing

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/usage"
	"noteworks.dev/services/telemetry"
)

// plan is what a transaction is going to write in one workspace. It only grows, so a copy of it is a
// state to return to.
type plan struct {
	workspace note.WorkspaceID
	changes   []edited // they share one statement
	rows      []postgres.Statement
	events    []event.Event
	// more is added to the workspace's usage, in the shard of one of the notes.
	more  note.Usage
	shard int16
	bytes int // of the bodies
	// now is when the queue had locked the notes.
	now time.Time
	// cause has the trace of the write that is being added.
	cause context.Context //nolint:containedctx // it changes with each write
}

// add adds the rows and events of a domain event; nil changes nothing. got is the note after it. It returns an
// error if the change exceeds a limit of the workspace.
func (p *plan) add(actor note.Actor, got *locked, happened change.Event) error {
	if happened == nil {
		return nil
	}
	more := got.Usage().Since(got.was)
	if err := got.remaining.Check(more); err != nil {
		return err
	}
	p.more.Notes, p.more.Bytes, p.shard = p.more.Notes+more.Notes, p.more.Bytes+more.Bytes, usage.ShardOf(got.ID)
	p.bytes += len(got.Body)
	got.restrict(actor)
	events, notices, err := change.EventsFor(actor, &got.Access, got.holders, happened)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(notices, notification.Notice.HasRecipients) {
		p.cause = telemetry.Record(p.cause)
	}
	p.keep(got, happened)
	if err := p.notify(notices); err != nil {
		return err
	}
	p.events = append(p.events, events...)
	return nil
}

// notify adds the rows and events of notifications.
func (p *plan) notify(notices []notification.Notice) error {
	for _, n := range notices {
		rows, told, err := notification.Plan(p.cause, p.workspace, n)
		if err != nil {
			return err
		}
		p.rows, p.events = append(p.rows, rows...), append(p.events, told...)
	}
	return nil
}

// keep adds the statements that save a changed or a new note.
func (p *plan) keep(got *locked, happened change.Event) {
	n, traceID := &got.Note, telemetry.RecordedTraceID(p.cause)
	if f, changed := happened.(change.Changed); changed {
		p.changes = append(p.changes, got.edited(f, traceID))
		if f.Tags != nil {
			p.exec(`delete from note_tags where own(workspace_id) and note_id = $1`, n.ID)
			p.keepTags(n.ID, *f.Tags)
		}
		if f.Body != nil {
			p.keepFiles(got, f.Edits)
		}
		return
	}
	p.exec(`
insert into notes (workspace_id, id, owner_id, title, body, tags, version, created_at, updated_at, updated_by, created_by, trace_id)
values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $11, $11, nullif($10, '')::uuid)`,
		p.workspace, n.ID, n.Owner, n.Title, n.Body, postgres.JSON(n.Tags), n.Version, n.CreatedAt, n.UpdatedAt, traceID, n.CreatedBy)
	p.rows = append(p.rows, access.Created(p.workspace, n, got.place)...)
	p.keepTags(n.ID, n.Tags)
	p.keepFiles(got, nil)
}

// keepFiles gives a note the files that are new in its text. Several people may have typed a version, so an address
// counts for the one who inserted or suggested it. If it came in parts, it counts only in a version with one writer.
func (p *plan) keepFiles(got *locked, edits []edit.Edit) {
	fresh := file.NewIn(got.Body, got.before.body)
	if len(fresh) == 0 {
		return
	}
	use := func(writer note.PersonID, files []string) {
		from := file.Source{Reader: writer, Below: got.restrictions[writer].Below, Note: got.origin.source}
		if got.origin.suggester != "" {
			from.Reader, from.Below = got.origin.suggester, got.origin.below
		}
		p.rows = append(p.rows, file.Use(p.workspace, got.ID, from, files))
	}
	if !slices.ContainsFunc(edits, func(e edit.Edit) bool { return e.ActorID != string(got.UpdatedBy) }) {
		use(got.UpdatedBy, fresh)
		return
	}
	for _, e := range edits {
		if inserted := file.NewIn(e.Change.Inserted(), got.before.body); len(inserted) > 0 {
			use(note.PersonID(e.ActorID), inserted)
		}
	}
}

// exec adds a statement.
func (p *plan) exec(sql string, args ...any) {
	p.rows = append(p.rows, postgres.NewStatement(sql, args...))
}

// run runs the statements in an ordinary transaction.
func (p *plan) run(tx *gorm.DB) error {
	for _, one := range p.statements() {
		if _, err := postgres.Exec(tx, one.SQL, one.Args...); err != nil {
			return fmt.Errorf("insert a note: %w", err)
		}
	}
	return nil
}

// statements returns all but the events, with the usage last.
func (p *plan) statements() []postgres.Statement {
	if len(p.rows) == 0 { // as for nearly every keystroke
		return p.keepChanges(p.more)
	}
	all := slices.Concat(p.keepChanges(note.Usage{}), p.rows)
	if p.more != (note.Usage{}) {
		all = append(all, usage.Addition(p.workspace, p.shard, p.more))
	}
	return all
}
