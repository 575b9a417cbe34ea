package share

import (
	"context"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/note"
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

// Apply runs the job. If the one who invited may not share the note any more, it does nothing.
func (s Shares) Apply(ctx context.Context, in note.WorkspaceID, p Pending) error {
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
