// Package leaving deals with the notes of a person who has left. Those that another active
// person sees go to a successor, and so do the pages of sites. The private ones wait,
// also if they are in the middle of a shared tree, and nobody gets them by accident.
package leaving

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/trash"
)

// Leave is the job. It can be repeated, and stops if the person comes back.
type Leave struct {
	Person    note.PersonID `json:"person"`
	Successor note.PersonID `json:"successor"`
	// Private says what happens to the private notes: HandOver, Delete, or else nothing.
	Private string `json:"private"`
	// Sites has the top notes of the sites that wait for a new publisher.
	Sites []note.ID `json:"sites,omitempty"`
}

// What can happen to private notes, in the words of the event UserDeparted.
const (
	HandOver = "hand-over"
	Delete   = "delete"
)

// Kind implements job.Job.
func (Leave) Kind() string { return "leave" }

// Queue implements job.Job.
func (Leave) Queue() string { return postgres.SlowQueue }

// Leavers runs the job.
type Leavers struct{ DB *postgres.DB }

// Leave first cuts the person's trees where shared and private notes meet. Then each tree is of one kind.
func (l Leavers) Leave(ctx context.Context, in note.WorkspaceID, j Leave) error {
	shared := isShared("p.note_id")
	// Only a note with roles or a site of its own, or one that was trashed by itself, can differ from its parent.
	const mayDiffer = `p.parent_id is not null and (p.scope_id = p.note_id or p.note_id = any($2::uuid[])
		or (select trashed_at is not null and trashed_with is null from notes
			where own(workspace_id) and id = p.note_id))`
	differs := `case when ` + mayDiffer + ` then ` + shared + ` <> ` + isShared("p.parent_id") + ` end`
	if err := l.each(ctx, in, j, differs, cut); err != nil {
		return err
	}
	successor := change.Successor{ID: j.Successor, Sites: j.Sites}
	handOver := func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if to, _, err := directory.Find(tx, j.Successor); err != nil || to.Deleted {
			return nil, err
		}
		return successor.Receive(n, b, l.DB.Now())
	}
	if j.Private == HandOver {
		return l.each(ctx, in, j, `p.parent_id is null`, handOver)
	}
	if err := l.each(ctx, in, j, `p.parent_id is null and `+shared, handOver); err != nil || j.Private != Delete {
		return err
	}
	return l.each(ctx, in, j, `p.parent_id is null and not `+shared, erase)
}

// isShared returns the condition, for each, that a note goes to the successor.
func isShared(id string) string {
	return `(` + access.SeenByOthers(id) + ` or ` + access.IsPage(id, "$2::uuid[]") + `)`
}

func erase(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
	n.Viewer, n.TrashedBy = "", n.Owner // nobody did it
	return change.Destroyed{}, trash.Erase(tx, b.Branch)
}

// cut moves a note to the top, which changes nothing for the active people who see a
// note outside the trash. If it went to the trash with a note above, it now is there
// by itself.
func cut(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
	at := *b.First()
	at.Parent, at.Restricted, n.Viewer = "", false, ""
	trashedWith := tx.Model(&postgres.Note{}).Select("trashed_with").Where("id = ?", at.ID)
	err := postgres.Notes(tx, b.IDs()).Where("trashed_with = (?)", trashedWith).
		Update("trashed_with", gorm.Expr("nullif(?::uuid, id)", at.ID)).Error
	if err != nil {
		return nil, err
	}
	return change.Moved{Placed: change.Placed{Had: b.Holders}}, b.Put(at, n.Owner)
}

// each changes the person's notes whose place p meets a condition, also under the lock. In it, $2 has the sites.
func (l Leavers) each(ctx context.Context, in note.WorkspaceID, j Leave, condition string, do change.BranchCase) error {
	who, sites := note.Actor{Workspace: in, Person: j.Person}, postgres.Array(postgres.IDs(j.Sites))
	// PostgreSQL needs the type of $2 also if the condition does not use it.
	matching := func(places string) string {
		return `select p.note_id from scope_roles held, lateral (select * from places
			where own(workspace_id) and scope_id = held.scope_id and ` + places + ` offset 0) p
where own(held.workspace_id) and held.principal_id = $1 and held.role = 4 and $2::uuid[] is not null
	and not exists (select from people where own(workspace_id) and id = $1 and active) and ` + condition
	}
	return job.Repeat(ctx, func() (more bool, err error) {
		ids, err := postgres.Get(ctx, l.DB, who.Workspace, func(tx *gorm.DB) ([]note.ID, error) {
			next := matching("true") + ` limit $3`
			return postgres.Rows(tx, postgres.Value[note.ID], next, who.Person, sites, postgres.Batch)
		})
		for _, id := range ids {
			_, failed := change.DoBranch(ctx, l.DB, who, id, note.ToHandOver, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
				again := matching("note_id = $3") + ` and held.scope_id = $4`
				args := []any{who.Person, sites, id, b.First().Scope}
				_, still, err := postgres.Row(tx, postgres.Value[note.ID], again, args...)
				if err != nil || !still {
					return nil, err
				}
				e, err := do(tx, n, b)
				more = more || e != nil
				return e, err
			})
			if failed != nil && errs.KindOf(failed) != errs.KindNotFound { // it may be gone meanwhile
				err = cmp.Or(err, fmt.Errorf("note %s: %w", id, failed))
			}
		}
		return more, err
	})
}
