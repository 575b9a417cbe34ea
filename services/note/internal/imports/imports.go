// Package imports creates a note that comes from elsewhere. Its comments and marks are saved in the same transaction,
// because a repeated import could not tell whether they never arrived, or somebody has removed them.
package imports

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/mark"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/typing"
)

// Note is a note to import.
type Note struct {
	note.CreateParams
	Marks   note.Marks
	Threads []thread.Imported
}

// Create is typing.Queue.Create for such a note.
func Create(
	ctx context.Context, q *typing.Queue, actor note.Actor, n Note, now time.Time,
) (_ note.Access, existed bool, err error) {
	n.Imported = true
	hasMarks := n.Marks != note.Marks{}
	if !hasMarks && len(n.Threads) == 0 {
		return q.Create(ctx, actor, n.CreateParams, "")
	}
	if n.CreateParams, err = n.Clean(); err != nil {
		return note.Access{}, false, err
	}
	threads, err := thread.OfNewNote(actor, n.Body, n.Threads, now)
	if err != nil {
		return note.Access{}, false, err
	}
	return q.CreateWith(ctx, actor, n.CreateParams, func(tx *gorm.DB, id note.ID) error {
		if err := thread.SaveNew(tx, actor.Workspace, id, threads); err != nil || !hasMarks {
			return err
		}
		return mark.Save(tx, actor, id, n.Marks, now)
	})
}
