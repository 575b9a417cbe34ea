package share

import (
	"context"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/note"
)

// Promise is the job that shares a note with a guest who has joined by an invitation to it.
type Promise struct {
	Note note.ID       `json:"note"`
	To   note.PersonID `json:"to"`
	Role string        `json:"role"`
	By   note.PersonID `json:"by"`
}

// Kind implements job.Job.
func (Promise) Kind() string { return "keep-promise" }

// Queue implements job.Job.
func (Promise) Queue() string { return job.Default }

// Keep runs the job. If the one who invited may not share the note any more, it does nothing.
func (s Shares) Keep(ctx context.Context, in note.WorkspaceID, p Promise) error {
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
