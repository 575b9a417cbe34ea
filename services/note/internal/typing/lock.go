package typing

import (
	"cmp"
	"database/sql"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/usage"
)

// locked is a note that no other transaction can change until this one ends.
type locked struct {
	note.Access
	holders access.Holders
	// roles has those of the people who type, and of those whom the writers mention.
	roles map[note.PersonID]note.Role
	// origin is set if the viewer did not write the new text.
	origin origin
	// restrictions has those of the writers who have some.
	restrictions map[note.PersonID]note.Restrictions
	// was is the note's usage before the change, and remaining what the limits still allow.
	// remaining.Notes is set only for writes that add a note.
	was       note.Usage
	remaining note.Remaining
	// before is the version before the change.
	before struct {
		by   note.PersonID
		at   time.Time
		body string
	}
	// place is that of a new note.
	place access.Place
	// typingSince is when people began to type the present text; zero if they do not.
	typingSince time.Time
	// typedAt is when the oldest edit of the change was typed; zero if it is as old as its version.
	typedAt time.Time
}

// origin says where a text comes from, which decides about the files that it brings along.
type origin struct {
	// source is the note that it is copied from.
	source note.ID
	// suggester has suggested it, with a token that was restricted to the subtree below, if any.
	suggester note.PersonID
	below     note.ID
}

func (l *locked) restrict(writer note.Actor) {
	if writer.Restrictions == (note.Restrictions{}) {
		return
	}
	if l.restrictions == nil {
		l.restrictions = map[note.PersonID]note.Restrictions{}
	}
	l.restrictions[writer.Person] = writer.Restrictions
}

// The statements take arrays with an element for each note, and return its place in them first. Roles
// have statements of their own, after the lock: one that has waited for a row still sees the other tables
// as they were before.
//
//nolint:gochecknoglobals // constants that other packages help to write
var (
	// lockFree skips the notes that somebody else has locked. lockWaiting waits, but only for those who
	// see the note.
	lockFree    = lockNotes("true", "skip locked")
	lockWaiting = lockNotes(access.Sees("n.id", "i.person"), "")

	readHolders = `-- SELECT scope_roles
select i.at, h.* from unnest($1::uuid[]) with ordinality as i (id, at), lateral (` + access.HoldersOf("i.id") + ` offset 0) h`
	readRoles = `select i.at, i.person, ` + access.Role("i.id", "i.person") + ` from ` + pairs
	readViews = `select i.at, n.* from ` + pairs + `, lateral (select ` + access.ViewColumns("i.person") + `
		from notes n where own(n.workspace_id) and n.id = i.id offset 0) n`
)

const pairs = `unnest($1::uuid[], $2::uuid[]) with ordinality as i (id, person, at)`

func lockNotes(condition, skip string) string {
	return `-- LOCK notes
select i.at, ` + usage.RemainingBytes + `, l.* from ` + pairs + `, lateral (
	select n.typing_since, ` + access.NoteColumns("n.body") + ` from notes n
	where own(n.workspace_id) and n.id = i.id and ` + condition + ` for update of n ` + skip + `
) l`
}

// question is the parameters of one of these statements.
type question struct {
	about       []*noteWrites
	ids, people []string
}

func (q *question) add(n *noteWrites, person note.PersonID) {
	q.about, q.ids, q.people = append(q.about, n), append(q.ids, string(n.id)), append(q.people, string(person))
}

// ask queues a statement. For each row it scans into what fields returns, and then calls found with the
// row's note. The rest is skipped after found has returned false.
func (q *question) ask(first *pg.First, statement string, args []any, fields func() []any, found func(*noteWrites) bool) {
	if len(q.about) == 0 {
		return
	}
	first.Queue(statement, args...).Query(func(rows pgx.Rows) error {
		for at, more := 0, true; more && rows.Next(); more = found(q.about[at-1]) {
			if err := rows.Scan(append([]any{&at}, fields()...)...); err != nil {
				return err
			}
		}
		return rows.Err()
	})
}

// lock locks and reads the notes with their roles. It takes the size of their bodies from room, and keeps
// no more notes when that is used up.
func (p *part) lock(first *pg.First, statement string, room *int) {
	var notes, roles, views question
	for _, n := range p.notes {
		if n.got = nil; n.creates {
			continue
		}
		notes.add(n, n.actor.Person)
		var people []note.PersonID
		for _, one := range n.writes {
			if people = append(people, one.Value.mentioned...); n.types() {
				people = append(people, one.Value.actor.Person)
			}
		}
		slices.Sort(people)
		for _, person := range slices.Compact(people) {
			roles.add(n, person)
		}
		if !n.types() { // the answer has names and marks
			views.add(n, n.actor.Person)
		}
	}
	notes.askNotes(first, statement, room)
	notes.askHolders(first)
	roles.askRoles(first)
	views.askViews(first)
}

func (q *question) askNotes(first *pg.First, statement string, room *int) {
	var (
		got    *locked
		typing sql.NullTime
	)
	q.ask(first, statement, []any{q.ids, q.people}, func() []any {
		got = &locked{roles: map[note.PersonID]note.Role{}}
		return append([]any{&got.remaining.Bytes, &typing}, access.NoteFields(&got.Note)...)
	}, func(n *noteWrites) bool {
		if *room <= 0 {
			return false
		}
		got.was, got.typingSince = got.Usage(), typing.Time
		got.before.by, got.before.at, got.before.body = got.UpdatedBy, got.UpdatedAt, got.Body
		n.got = got
		*room -= len(got.Body)
		return true
	})
}

func (q *question) askHolders(first *pg.First) {
	var h access.Holder
	q.ask(first, readHolders, []any{q.ids}, h.Fields, ifLocked(func(got *locked) { got.holders = append(got.holders, h) }))
}

func (q *question) askRoles(first *pg.First) {
	var (
		person note.PersonID
		role   note.Role
	)
	q.ask(first, readRoles, []any{q.ids, q.people}, func() []any { return []any{&person, &role} }, ifLocked(func(got *locked) { got.roles[person] = role }))
}

func (q *question) askViews(first *pg.First) {
	var view note.Access
	q.ask(first, readViews, []any{q.ids, q.people}, func() []any { return access.ViewFields(&view) }, ifLocked(func(got *locked) {
		view.Note = got.Note
		got.Access = view
	}))
}

func ifLocked(set func(*locked)) func(*noteWrites) bool {
	return func(n *noteWrites) bool {
		if n.got != nil {
			set(n.got)
		}
		return true
	}
}

// askMissed reads the edits that typing people have missed.
func (p *part) askMissed(first *pg.First) {
	var (
		ids   []string
		since []int32
		into  []*history.Versions
	)
	for _, n := range p.notes {
		if !n.types() {
			continue
		}
		oldest := n.typing.Version
		for _, one := range n.writes {
			oldest = min(oldest, cmp.Or(one.Value.typing.Seen, one.Value.typing.Version))
		}
		n.versions = nil
		ids, since, into = append(ids, string(n.id)), append(since, oldest), append(into, &n.versions)
	}
	if len(ids) == 0 {
		return
	}
	first.Queue(history.VersionsSince, ids, since).Query(func(rows pgx.Rows) error {
		for rows.Next() {
			at, version, err := history.ScanVersion(rows)
			if err != nil {
				return fmt.Errorf("edits of note %s: %w", ids[max(at-1, 0)], err)
			}
			*into[at-1] = append(*into[at-1], version)
		}
		return rows.Err()
	})
}
