package trust

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxReviews is how many due reviews a person's list has.
const MaxReviews = 100

// The first conditions are the cheapest, and exclude the most.
const selectReviews = `-- SELECT verifications
select note_id from (
	select note_id, reviewer_id, due_at from verifications where own(workspace_id) and due_at <= :'now'
	order by due_at, note_id offset 0) v
where case when v.reviewer_id = :'person'
		or (select owner_id = :'person' from notes where own(workspace_id) and id = v.note_id)
	then (select id = :'person' from reviewer_of(v.note_id, v.reviewer_id)) and (select * from is_in_use(v.note_id)) end
order by due_at, note_id limit :'limit'`

// Reviews returns the notes whose review is due and is the actor's, the longest overdue first.
func (s Notes) Reviews(ctx context.Context, actor note.Actor) ([]listing.Item, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]listing.Item, error) {
		args := postgres.Named{"person": actor.Person, "now": s.DB.Now(), "limit": MaxReviews}
		ids, err := postgres.Rows(tx, postgres.Value[string], selectReviews, args)
		if err != nil {
			return nil, fmt.Errorf("find the reviews that are due: %w", err)
		}
		return listing.WithPaths(tx, actor, ids)
	})
}

// Remind is the job that reminds reviewers, once for each verification.
type Remind struct{}

// Kind implements job.Job.
func (Remind) Kind() string { return "remind-of-reviews" }

// Queue implements job.Job.
func (Remind) Queue() string { return job.Default }

// ToRemind returns the workspaces that need the job.
func (s Notes) ToRemind(ctx context.Context) ([]string, error) {
	return s.DB.WorkspacesWith(ctx, &verification{}, "not reminded and due_at <= ?", s.DB.Now())
}

// Remind runs the job.
func (s Notes) Remind(ctx context.Context, in note.WorkspaceID, _ Remind) error {
	return job.Repeat(ctx, func() (bool, error) {
		return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (bool, error) { return s.remindSome(tx, in) })
	})
}

// A note that is not in use gets no reviewer, and so no reminder.
const markReminded = `-- UPDATE verifications
update verifications v set reminded = true
where own(v.workspace_id) and v.note_id in (
	select note_id from verifications where own(workspace_id) and not reminded and due_at <= :'now'
	limit :'limit' for update skip locked)
returning v.note_id, coalesce((
	select id::text from reviewer_of(v.note_id, v.reviewer_id) where (select * from is_in_use(v.note_id))), '')`

// remindSome reports whether there may be more.
func (s Notes) remindSome(tx *gorm.DB, in note.WorkspaceID) (bool, error) {
	if w, err := directory.ThisWorkspace(tx); err != nil || w.IsSilent() {
		return false, err
	}
	now := s.DB.Now()
	due, err := postgres.Rows(tx, func(r postgres.Scanner) (v verification, err error) {
		return v, r.Scan(&v.NoteID, &v.ReviewerID)
	}, markReminded, postgres.Named{"now": now, "limit": postgres.Batch})
	if err != nil {
		return false, fmt.Errorf("find the reviews that are due: %w", err)
	}
	notes := map[note.PersonID][]string{}
	for _, v := range due {
		notes[v.ReviewerID] = append(notes[v.ReviewerID], string(v.NoteID))
	}
	delete(notes, "")
	var events []event.Event
	for reviewer, ids := range notes {
		sent, err := notification.SendReviews(tx, in, reviewer, ids, now)
		if err != nil {
			return false, err
		}
		events = append(events, sent...)
	}
	return len(due) == postgres.Batch, s.DB.Outbox.Append(tx, events...)
}
