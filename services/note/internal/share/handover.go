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
	leaver, successor := note.Actor{Workspace: in, Person: j.Person}, &change.Successor{ID: j.Successor}
	return job.Repeat(ctx, func() (bool, error) {
		ids, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) ([]note.ID, error) { return access.GivenTo(tx, j.Person, j.Successor != "") })
		if err != nil {
			return false, err
		}
		for _, id := range ids {
			err := s.handOver(ctx, leaver, successor, id)
			if err != nil && errs.KindOf(err) != errs.KindNotFound { // they may have lost it meanwhile
				return false, fmt.Errorf("note %s: %w", id, err)
			}
		}
		return len(ids) == postgres.Batch, nil
	})
}

func (s Shares) handOver(ctx context.Context, leaver note.Actor, successor *change.Successor, id note.ID) error {
	remove := func(_ *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		switch {
		case n.Owner != leaver.Person:
			return change.OwnerRemoved{}, b.Grant(string(leaver.Person), false, note.RoleNone)
		case n.Nested || successor.ID == "":
			return nil, nil // it has been moved meanwhile
		}
		return successor.Receive(n, b, s.DB.Now())
	}
	_, err := change.DoBranch(ctx, s.DB, leaver, id, note.ToHandOver, remove)
	return err
}
