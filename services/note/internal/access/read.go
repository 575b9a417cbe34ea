package access

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// NoteColumns returns the columns of a note n that NoteFields reads, with an expression for the body.
func NoteColumns(body string) string {
	return `n.id, n.owner_id, n.title, ` + body + `, n.tags, n.version, n.created_at, n.updated_at, n.updated_by,
	n.trashed_at, coalesce(n.trashed_by, n.owner_id), ` + author
}

// author avoids coalesce: under row-level security, PostgreSQL uses no index for a comparison with it.
const author = `case when n.created_by is null then n.owner_id else n.created_by end`

// NoteFields returns where to scan NoteColumns.
func NoteFields(n *note.Note) []any {
	return []any{
		&n.ID, &n.Owner, &n.Title, &n.Body, (*postgres.Texts)(&n.Tags), &n.Version, &n.CreatedAt, &n.UpdatedAt, &n.UpdatedBy, zeroTime{&n.TrashedAt}, &n.TrashedBy, &n.CreatedBy,
	}
}

// ViewColumns returns the columns that ViewFields reads: how a person sees the note n. They need ViewTables. Each
// subquery costs time at each save, also if it is skipped, so those that few notes need are in functions.
func ViewColumns(person string) string {
	return person + `::uuid, ` + Role("n.id", person) + `, coalesce(mark.pinned, false), coalesce(mark.archived, false),
	greatest(mark.changed_at, here.roles_changed_at,
		(select max(ms.changed_at) from memberships ms where own(ms.workspace_id) and ms.person_id = ` + person + `)),
	` + directory.Name("n.owner_id") + `, ` + directory.Name("n.updated_by") + `, ` + directory.Name(person) + `, ` + directory.Name(author) + `,
	here.parent_id is not null, here.restricted, here.draft,
	case when here.parent_id is not null and ` + Shown("here.parent_id", person) + ` then here.parent_id end,
	(select * from has_children(n.id, n.trashed_at is not null, ` + person + `)),
	coalesce(n.credit -> 'assistant' = 'true' and (n.credit ->> 'version')::int = n.version, false), here.locked,
	(select verification_json(n.id) from verifications v where own(v.workspace_id) and v.note_id = n.id),
	(select retirement_json(n.id, ` + person + `) from retirement_of(n.id))`
}

// ViewTables returns the joins that follow the note n for ViewColumns.
func ViewTables(person string) string {
	return ` left join lateral (select * from places where own(workspace_id) and note_id = n.id offset 0) here on true
	left join lateral (select * from note_marks
		where own(workspace_id) and note_id = n.id and person_id = ` + person + ` offset 0) mark on true`
}

// ViewFields returns where to scan ViewColumns.
func ViewFields(a *note.Access) []any {
	return []any{
		&a.Viewer, &a.Role, &a.Marks.Pinned, &a.Marks.Archived, zeroTime{&a.SeenAt}, &a.OwnerName, &a.UpdatedByName, &a.ViewerName, &a.CreatedByName,
		&a.Nested, &a.Restricted, &a.Draft, zeroID{&a.Parent}, &a.HasChildren, &a.UpdatedByAssistant,
		&a.Locked, postgres.NullJSON(&a.Verification), postgres.NullJSON(&a.Retirement),
	}
}

// zeroID reads null as the empty id.
type zeroID struct{ to *note.ID }

// Scan implements sql.Scanner.
func (z zeroID) Scan(src any) error {
	var id sql.NullString
	err := id.Scan(src)
	*z.to = note.ID(id.String)
	return err
}

// zeroTime reads null as the zero time.
type zeroTime struct{ to *time.Time }

// Scan implements sql.Scanner.
func (z zeroTime) Scan(src any) error {
	var t sql.NullTime
	err := t.Scan(src)
	*z.to = t.Time
	return err
}

// Scan reads NoteColumns and ViewColumns, and then more.
func Scan(s postgres.Scanner, a *note.Access, more ...any) error {
	return s.Scan(slices.Concat(NoteFields(&a.Note), ViewFields(a), more)...)
}

// Read returns a note as the actor sees it, if they may do want.
func Read(tx *gorm.DB, actor note.Actor, id note.ID, want note.Act) (note.Access, error) {
	return read(tx, actor, id, want, "n.body")
}

// Check returns an error unless the actor may do want.
func Check(tx *gorm.DB, actor note.Actor, id note.ID, want note.Act) error {
	_, err := read(tx, actor, id, want, "''")
	return err
}

// selectNote hides its arguments in a subquery. Otherwise PostgreSQL plans each call, which takes ten times as long as
// running it.
func selectNote(body string) string {
	return `select ` + NoteColumns(body) + `, ` + ViewColumns("wanted.person") + `
from (select $1::uuid as id, $2::uuid as person offset 0) wanted, lateral (
	select * from notes n where own(n.workspace_id) and n.id = wanted.id and ` + Sees("wanted.id", "wanted.person") + `
	offset 0) n` + ViewTables("wanted.person")
}

func read(tx *gorm.DB, actor note.Actor, id note.ID, want note.Act, body string) (note.Access, error) {
	a, found, err := postgres.Row(tx, func(s postgres.Scanner) (a note.Access, err error) { return a, Scan(s, &a) },
		selectNote(body), id, actor.Person)
	if err != nil {
		return note.Access{}, fmt.Errorf("read note %s: %w", id, err)
	}
	a.Outsider = actor.Outsider
	if found {
		if err := narrow(tx, actor.Restrictions, &a, want); err != nil {
			return note.Access{}, err
		}
	}
	if err := a.May(want); err != nil { // without a row there is no role
		return note.Access{}, err
	}
	return a, nil
}

// Notes answers questions about access, each in a transaction of its own.
type Notes struct{ DB *postgres.DB }

// Read returns a note as the actor sees it, if they may do want.
func (n Notes) Read(ctx context.Context, actor note.Actor, id note.ID, want note.Act) (note.Access, error) {
	return postgres.Get(pg.PlannedOnce(ctx), n.DB, actor.Workspace, func(tx *gorm.DB) (note.Access, error) {
		return Read(tx, actor, id, want)
	})
}

// Above returns the notes above one that the actor sees, the highest first, as far as they see them.
func (n Notes) Above(ctx context.Context, actor note.Actor, id note.ID) ([]Title, error) {
	return postgres.Get(pg.PlannedOnce(ctx), n.DB, actor.Workspace, func(tx *gorm.DB) ([]Title, error) {
		if err := Check(tx, actor, id, note.ToReadTrashed); err != nil {
			return nil, err
		}
		all, err := Titles(tx, actor.Person, string(id))
		return TitlesWithin(actor.Restrictions, id, all[id]), err
	})
}

// IsDeleted reports whether a note has been deleted permanently.
func (n Notes) IsDeleted(ctx context.Context, in note.WorkspaceID, id note.ID) (bool, error) {
	return postgres.Get(ctx, n.DB, in, func(tx *gorm.DB) (bool, error) {
		return postgres.Exists(tx.Table("deleted_notes").Where("id = ?", id))
	})
}

// GrantingAbove returns the notes above one whose grants hold there, the nearest first.
func (n Notes) GrantingAbove(ctx context.Context, in note.WorkspaceID, id note.ID) ([]string, error) {
	return postgres.Get(ctx, n.DB, in, func(tx *gorm.DB) ([]string, error) {
		path, err := ReadPath(tx, id)
		if err != nil || len(path) == 0 {
			return nil, err
		}
		return IDs(path.Open()[1:]), nil
	})
}

// MayShare returns which of people see the note, and whether each of them may share it. Nobody sees a note in the
// trash, and it is not present. One statement tells both, so a restore cannot look like a lost role.
func (n Notes) MayShare(
	ctx context.Context, workspace note.WorkspaceID, id note.ID, people []note.PersonID,
) (may map[note.PersonID]bool, present bool, _ error) {
	may = map[note.PersonID]bool{}
	err := n.DB.In(ctx, workspace, func(tx *gorm.DB) error {
		return postgres.Each(tx, func(s postgres.Scanner) error {
			var a note.Access
			err := s.Scan(&a.Viewer, &a.Role)
			if present = true; a.Viewer != "" && a.May(note.ToRead) == nil {
				may[a.Viewer] = a.May(note.ToShare) == nil
			}
			return err
		}, `select coalesce(p.id::text, ''), `+Role("n.id", "p.id")+`
			from notes n left join unnest($2::uuid[]) p (id) on true
			where own(n.workspace_id) and n.id = $1 and n.trashed_at is null`, id, postgres.IDs(people))
	})
	return may, present, err
}

// Collaborators returns the people whom a guest may know of: those who see one of their notes, other than as one of
// everybody, and who shared one with them.
func (n Notes) Collaborators(ctx context.Context, in note.WorkspaceID, guest note.PersonID) ([]string, error) {
	const most = 10_000
	return postgres.Get(ctx, n.DB, in, func(tx *gorm.DB) ([]string, error) {
		return postgres.Rows(tx, postgres.Value[string], `
select granted_by from grants where own(workspace_id) and principal_id = $1
union select one.id from (
	select distinct held.principal_id, held.is_group from scopes_of($1) mine,
		lateral (select * from scope_roles where own(workspace_id) and scope_id = mine.scope_id offset 0) held
	where held.principal_id <> held.workspace_id
) holder, people_of(holder.principal_id, holder.is_group) one limit $2`, guest, most)
	})
}

// VisibleNote returns a query for the row of a note. It finds none if the actor has no role there.
func VisibleNote(tx *gorm.DB, actor note.Actor, id note.ID) *gorm.DB {
	return tx.Model(&postgres.Note{}).Where("id = ?", id).Where(Sees("?", "?"), id, actor.Person)
}
