package backup

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/note/internal/cleanup"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/leaving"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/share"
	"noteworks.dev/services/note/internal/trash"
)

// comparisonTime is how long jobs that delete rows wait after a restore, so that it can be compared with its archive.
// It is the usual time between two clean-ups.
const comparisonTime = time.Hour

// loaded is what a load has found besides the rows.
type loaded struct {
	// entries has the names of the tables' entries. Archives of earlier releases lack some.
	entries map[string]bool
	jobs    []job.Job
	owner   ownerFinder
	isMove  bool
}

// adjust adds the jobs, and gives a restored workspace its grace. Package cli lists the adjustments,
// and the command's comparison has to allow for those that change an archived row.
func (l *loaded) adjust(tx *gorm.DB, now time.Time) error {
	if err := l.handOverOrphans(tx); err != nil {
		return fmt.Errorf("find the notes of deleted people: %w", err)
	}
	for _, j := range l.jobs {
		if err := l.add(tx, j); err != nil {
			return err
		}
	}
	if err := file.Restored(tx, now); err != nil {
		return fmt.Errorf("keep the unused files: %w", err)
	}
	if l.isMove {
		return nil
	}
	if err := trash.Keep(tx, now.Add(transfer.Grace)); err != nil {
		return fmt.Errorf("keep the trash: %w", err)
	}
	return job.AddAfter(tx, cleanup.DeleteOld{}, comparisonTime) // the schedule adds no second one
}

// add adds a job of the archive.
func (l *loaded) add(tx *gorm.DB, j job.Job) error {
	if l.isMove {
		return job.Add(tx, j)
	}
	if cause, isCause := j.(notification.Cause); isCause {
		cause.Version = 0 // the archive has no index of mentions
		return job.Add(tx, cause)
	}
	if leave, isLeave := j.(leaving.Leave); isLeave && leave.Private == leaving.Delete {
		return job.AddAfter(tx, leave, comparisonTime)
	}
	return job.Add(tx, j)
}

// selectDeleted returns those who own a note, have a share or are in $1, and whom the archive's people lack.
const selectDeleted = `-- SELECT notes
select owner_id from notes where own(workspace_id)
union select principal_id from grants where own(workspace_id) and not is_group
union select unnest($1::uuid[])
except select id from people where own(workspace_id)`

// handOverOrphans completes the deletion of people who were deleted between the snapshots of the two services.
// The archive lacks the event, which would have given all their notes to the workspace's owner.
func (l *loaded) handOverOrphans(tx *gorm.DB) error {
	if l.owner.id == "" {
		return nil // the user service refuses such an archive
	}
	deleted, err := postgres.Rows(tx, postgres.Value[note.PersonID], selectDeleted, postgres.Array(namedIn(l.jobs)))
	if err != nil {
		return err
	}
	l.jobs = slices.DeleteFunc(l.jobs, func(j job.Job) bool {
		leave, isLeave := j.(leaving.Leave)
		return isLeave && slices.Contains(deleted, leave.Person)
	})
	heirOf := func(successor note.PersonID) note.PersonID {
		if successor == "" || slices.Contains(deleted, successor) {
			return l.owner.id
		}
		return successor
	}
	hasJob := map[note.PersonID]bool{}
	for i, j := range l.jobs {
		switch j := j.(type) {
		case leaving.Leave:
			j.Successor = heirOf(j.Successor)
			l.jobs[i] = j
		case share.HandOver:
			j.Successor = heirOf(j.Successor)
			l.jobs[i] = j
			hasJob[j.Person] = true
		}
	}
	for _, person := range deleted {
		if !hasJob[person] {
			l.jobs = append(l.jobs, share.HandOver{Person: person, Successor: l.owner.id})
		}
	}
	return nil
}

// namedIn returns the leavers and successors of jobs.
func namedIn(jobs []job.Job) (people []string) {
	for _, j := range jobs {
		switch j := j.(type) {
		case leaving.Leave:
			people = append(people, string(j.Person), string(j.Successor))
		case share.HandOver:
			if j.Successor != "" {
				people = append(people, string(j.Successor))
			}
		}
	}
	return people
}

// ownerFinder finds the workspace's owner in the lines of people, because this service's copy has no roles.
type ownerFinder struct {
	id   note.PersonID
	rest []byte // an incomplete line
}

// Write implements io.Writer. It ignores a line that is no row, which the table reports.
func (f *ownerFinder) Write(data []byte) (int, error) {
	f.rest = append(f.rest, data...)
	for {
		line, rest, isComplete := bytes.Cut(f.rest, []byte("\n"))
		if !isComplete {
			return len(data), nil
		}
		f.rest = rest
		var person struct {
			ID   note.PersonID
			Role string
		}
		if json.Unmarshal(line, &person) == nil && person.Role == "owner" {
			f.id = person.ID
		}
	}
}
