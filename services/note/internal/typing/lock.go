package typing

import (
	"cmp"
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/usage"
)

// The statements take arrays with an element for each note, and return its place in them first. Roles are read in a
// second statement, after the lock: one that has waited for a row still sees the other tables as they were before.
//
//nolint:gochecknoglobals // constants that other packages help to write
var (
	// lockFree skips the notes that somebody else has locked. lockWaiting waits, but only for those who
	// see the note.
	lockFree    = lockNotes("true", "skip locked")
	lockWaiting = lockNotes(access.Sees("n.id", "i.person"), "")

	roleColumns = `-- SELECT scope_roles
select i.at, array(select h from (` + access.HoldersOf("i.id") + `) h),
	array(select (asked.id, ` + access.Role("i.id", "asked.id") + `) from unnest(i.people::uuid[]) asked (id))`

	// readForTyping adds the versions that the typists have missed: the latest ones, up to a number of bytes.
	readForTyping = roleColumns + `, array(select (version, edits, created_at) from (
		select *, sum(octet_length(edits)) over (order by version desc) - octet_length(edits) as newer
		from note_edits where own(workspace_id) and note_id = i.id and version > i.since
	) e where newer < $4 order by version)
from unnest($1::uuid[], $2::text[], $3::int[]) with ordinality as i (id, people, since, at)`

	// readForViewer adds the names and marks for the response.
	readForViewer = roleColumns + `, n.*
from unnest($1::uuid[], $2::text[], $3::uuid[]) with ordinality as i (id, people, person, at), lateral (
	select ` + access.ViewColumns("i.person") + `
	from (select * from notes where own(workspace_id) and id = i.id) n` + access.ViewTables("i.person") + ` offset 0
) n`
)

func lockNotes(condition, skip string) string {
	return `-- LOCK notes
select i.at, ` + usage.RemainingBytes + `, l.*
from unnest($1::uuid[], $2::uuid[]) with ordinality as i (id, person, at), lateral (
	select n.typing_since, n.typed_inserted, n.typed_deleted, ` + access.NoteColumns("n.body") + ` from notes n
	where own(n.workspace_id) and n.id = i.id and ` + condition + ` for update of n ` + skip + `
) l`
}

// existingNotes are those of a part that have a row. People type in all of them or in none.
type existingNotes []*noteWrites

// lock locks and reads the notes with their roles. It takes the size of their bodies and edits from room, and keeps
// no more notes when that is used up.
func (p *part) lock(first *pg.First, statement string, room *int) {
	var (
		notes                existingNotes
		ids, writers, people []string
		since                []int32
	)
	for _, n := range p.notes {
		n.got, n.versions = nil, nil
		if n.creates {
			continue
		}
		notes = append(notes, n)
		ids = append(ids, string(n.id))
		writers = append(writers, string(n.actor.Person))
		people = append(people, arrayText(n.people()))
		since = append(since, n.oldestVersion())
	}
	if len(notes) == 0 {
		return
	}
	first.Queue(statement, ids, writers).Query(func(rows pgx.Rows) error { return notes.scanLocked(rows, room) })
	if notes[0].types() {
		first.Queue(readForTyping, ids, people, since, history.MaxMissed).
			Query(func(rows pgx.Rows) error { return notes.scanForTyping(rows, room) })
	} else {
		first.Queue(readForViewer, ids, people, writers).Query(notes.scanForViewer)
	}
}

// arrayText returns ids as an array of PostgreSQL. A list of those can have arrays of different lengths.
func arrayText(ids []string) string { return "{" + strings.Join(ids, ",") + "}" }

// people returns those whose roles matter: the typists, and those whom the writers mention.
func (n *noteWrites) people() []string {
	var all []note.PersonID
	for _, one := range n.writes {
		all = append(all, one.Value.mentioned...)
		if n.types() {
			all = append(all, one.Value.actor.Person)
		}
	}
	slices.Sort(all)
	return postgres.IDs(slices.Compact(all))
}

// oldestVersion returns the oldest one that a typist has on the screen.
func (n *noteWrites) oldestVersion() int32 {
	oldest := n.typing.Version
	for _, one := range n.writes {
		oldest = min(oldest, cmp.Or(one.Value.typing.Seen, one.Value.typing.Version))
	}
	return oldest
}

func (notes existingNotes) scanLocked(rows pgx.Rows, room *int) error {
	for *room > 0 && rows.Next() {
		var (
			at     int
			typing sql.NullTime
		)
		got := &locked{roles: map[note.PersonID]note.Role{}}
		fields := append([]any{&at, &got.remaining.Bytes, &typing, &got.counts.inserted, &got.counts.deleted},
			access.NoteFields(&got.Note)...)
		if err := rows.Scan(fields...); err != nil {
			return err
		}
		got.was, got.typingSince = got.Usage(), typing.Time
		got.before.by, got.before.at, got.before.body = got.UpdatedBy, got.UpdatedAt, got.Body
		notes[at-1].got = got
		*room -= len(got.Body)
	}
	return rows.Err()
}

func (notes existingNotes) scanForTyping(rows pgx.Rows, room *int) error {
	var missed []history.EditsRow
	return notes.scanRoles(rows, []any{&missed}, func(n *noteWrites) error {
		if *room <= 0 && len(missed) > 0 {
			n.got = nil
			return nil
		}
		for _, row := range missed {
			*room -= len(row.Edits)
			version, err := row.Decode()
			if err != nil {
				return fmt.Errorf("edits of note %s: %w", n.id, err)
			}
			n.versions = append(n.versions, version)
		}
		return nil
	})
}

func (notes existingNotes) scanForViewer(rows pgx.Rows) error {
	var view note.Access
	return notes.scanRoles(rows, access.ViewFields(&view), func(n *noteWrites) error {
		view.Note = n.got.Note
		n.got.Access = view
		return nil
	})
}

// scanRoles reads roleColumns and then more, and calls found for each note that is locked.
func (notes existingNotes) scanRoles(rows pgx.Rows, more []any, found func(*noteWrites) error) error {
	var (
		at      int
		holders []access.Holder
		roles   []struct {
			Person note.PersonID
			Role   note.Role
		}
	)
	_, err := pgx.ForEachRow(rows, append([]any{&at, &holders, &roles}, more...), func() error {
		n := notes[at-1]
		if n.got == nil {
			return nil
		}
		n.got.holders = holders
		for _, r := range roles {
			n.got.roles[r.Person] = r.Role
		}
		return found(n)
	})
	return err
}
