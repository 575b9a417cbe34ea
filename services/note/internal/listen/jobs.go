package listen

import (
	"gorm.io/gorm"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/leaving"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/share"
)

// PeopleConsumer is the consumer of RegisterPeople.
const PeopleConsumer = "note-people"

// JobsToCome returns the jobs that a departure or a registration will add, and none if it has been processed.
func JobsToCome(tx *gorm.DB, e event.Event) ([]job.Job, error) {
	if isDone, err := inbox.TookEffect(tx, PeopleConsumer, e.ID); err != nil || isDone {
		return nil, err
	}
	if departed, err := event.Decode[*userv1.UserDeparted](e); err == nil {
		return []job.Job{leave(departed)}, nil
	}
	joined, err := event.Decode[*userv1.UserRegistered](e)
	return promisedShares(joined), err
}

func leave(e *userv1.UserDeparted) job.Job {
	j := leaving.Leave{
		Person: note.PersonID(e.GetUserId()), Successor: note.PersonID(e.GetSuccessorId()),
		Private: e.GetPrivateNotes(),
	}
	for _, id := range e.GetSiteNoteIds() {
		j.Sites = append(j.Sites, note.ID(id))
	}
	return j
}

func promisedShares(e *userv1.UserRegistered) (jobs []job.Job) {
	for _, s := range e.GetShares() {
		jobs = append(jobs, share.Pending{
			Note: note.ID(s.GetNoteId()), To: note.PersonID(e.GetUserId()),
			Role: s.GetRole(), By: note.PersonID(s.GetById()),
		})
	}
	return jobs
}
