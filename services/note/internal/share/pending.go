package share

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Pending is a pending share: the job that shares a note with a guest who has joined by an
// invitation to it.
type Pending struct {
	Note note.ID       `json:"note"`
	To   note.PersonID `json:"to"`
	Role string        `json:"role"`
	By   note.PersonID `json:"by"`
}

// Kind implements job.Job. Queues and archives of earlier releases have this name.
func (Pending) Kind() string { return "keep-promise" }

// Queue implements job.Job.
func (Pending) Queue() string { return job.Default }

// Apply runs the job. It does nothing unless the inviter is active and may still share the note.
func (s Shares) Apply(ctx context.Context, in note.WorkspaceID, p Pending) error {
	inactive, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (bool, error) {
		inviter, known, err := directory.Find(tx, p.By)
		return known && !inviter.Active, err
	})
	if err != nil || inactive {
		return err
	}
	role, err := note.ShareRole(p.Role)
	if err == nil {
		_, err = s.WithPerson(ctx, note.Actor{Workspace: in, Person: p.By}, p.Note, p.To, role)
	}
	switch errs.KindOf(err) {
	case errs.KindInvalid, errs.KindNotFound, errs.KindForbidden, errs.KindConflict:
		return nil
	default:
		return err
	}
}
