package share

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// HandOver is the job that takes a deleted person out of all notes: their own go to the successor, and
// their shares of others end. Without a successor, their own notes do not change.
type HandOver struct {
	Person    note.PersonID `json:"person"`
	Successor note.PersonID `json:"successor,omitempty"`
}

// Kind implements job.Job.
func (HandOver) Kind() string { return "hand-over" }

// Queue implements job.Job.
func (HandOver) Queue() string { return postgres.SlowQueue }

// HandOver runs the job.
func (s Shares) HandOver(ctx context.Context, in note.WorkspaceID, j HandOver) error {
	return job.Repeat(ctx, func() (bool, error) {
		ids, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) ([]note.ID, error) { return access.GivenTo(tx, j.Person, j.Successor != "") })
		if err != nil {
			return false, err
		}
		for _, id := range ids {
			if err := s.handOver(ctx, in, j, id); err != nil && errs.KindOf(err) != errs.KindNotFound { // they may have lost it meanwhile
				return false, fmt.Errorf("note %s: %w", id, err)
			}
		}
		return len(ids) == postgres.Batch, nil
	})
}

func (s Shares) handOver(ctx context.Context, in note.WorkspaceID, j HandOver, id note.ID) error {
	_, err := change.DoBranch(ctx, s.DB, note.Actor{Workspace: in, Person: j.Person}, id, note.ToHandOver, func(_ *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		switch {
		case n.Owner != j.Person:
			return change.OwnerRemoved{}, b.Grant(string(j.Person), false, note.RoleNone)
		case n.Nested || j.Successor == "":
			return nil, nil // it has been moved meanwhile
		}
		return change.OwnerRemoved{To: j.Successor}, b.Put(*b.First(), j.Successor)
	})
	return err
}
