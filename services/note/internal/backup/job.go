package backup

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/leaving"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/share"
)

// Work that waits at the moment of a backup goes on in the restored workspace, if it changes what people
// see. jobsEntry has it, and earlierJobsEntry in the archives of earlier releases.
const jobsEntry, earlierJobsEntry = "data/jobs.jsonl", "data/chores.jsonl"

// ArchivedJobs returns the kinds of job that an archive has.
func ArchivedJobs() []string {
	return []string{
		share.HandOver{}.Kind(), leaving.Leave{}.Kind(), share.Pending{}.Kind(), notification.Cause{}.Kind(),
		access.ForgetGroup{}.Kind(),
	}
}

// dumpJobs writes a line for each job. The group of everybody is null in it.
func dumpJobs(tx *gorm.DB, to io.Writer) error {
	return postgres.Each(tx, func(s postgres.Scanner) error {
		line, err := postgres.Value[string](s)
		if err == nil {
			_, err = io.WriteString(to, line+"\n")
		}
		return err
	}, `
select replace(json_build_object('kind', kind, 'args', args)::text, '"' || workspace_id || '"', 'null')
from river_job where own(workspace_id) and finalized_at is null and kind = any($1::text[]) order by id`,
		ArchivedJobs())
}

// dumpErrands writes a line for each job that an event of the user service is about to add.
func (a Archive) dumpErrands(tx *gorm.DB, errands []*archivev1.Errand, to io.Writer) error {
	for _, e := range errands {
		jobs, err := a.JobsToCome(tx, event.Event{ID: e.GetEventId(), Type: e.GetType(), Data: e.GetData()})
		if err != nil {
			return err
		}
		for _, j := range jobs {
			if err := json.NewEncoder(to).Encode(map[string]any{"kind": j.Kind(), "args": j}); err != nil {
				return err
			}
		}
	}
	return nil
}

// jobLine is a line of either entry.
type jobLine struct {
	Kind string
	Args json.RawMessage

	Person    note.PersonID  `json:"person_id"`
	Successor note.PersonID  `json:"successor_id"`
	Notes     []note.ID      `json:"notes"`
	Groups    []note.GroupID `json:"groups"`
	At        time.Time      `json:"created_at"`
}

func (l *loaded) readJobs(in note.WorkspaceID, from io.Reader) error {
	for lines := json.NewDecoder(from); ; {
		var line jobLine
		err := lines.Decode(&line)
		if err == io.EOF { //nolint:errorlint // as io.Reader: an error that wraps it is another one
			return nil
		}
		var j job.Job
		if err == nil {
			j, err = line.job(in)
		}
		if err != nil {
			return errs.Invalid("invalid-archive", "The archive has a job that cannot be read.").WithCause(err)
		}
		if j != nil {
			l.jobs = append(l.jobs, j)
		}
	}
}

// job returns nil for work of an earlier release that is not needed any more.
func (l jobLine) job(in note.WorkspaceID) (job.Job, error) {
	handOver, group := share.HandOver{Person: l.Person, Successor: l.Successor}, access.ForgetGroup{}
	leave, pending := leaving.Leave{}, share.Pending{}
	cause := notification.Cause{By: l.Person, At: l.At, Why: notification.KindMention, Groups: l.Groups}
	args := func(into any) error {
		if l.Args == nil {
			return nil
		}
		return json.Unmarshal(l.Args, into)
	}
	switch l.Kind {
	case handOver.Kind():
		err := args(&handOver)
		return handOver, cmp.Or(err, uuid.Validate(string(handOver.Person)))
	case leave.Kind():
		err := args(&leave)
		for _, site := range leave.Sites {
			err = cmp.Or(err, uuid.Validate(string(site)))
		}
		return leave, cmp.Or(err, uuid.Validate(string(leave.Person)), uuid.Validate(string(leave.Successor)))
	case pending.Kind():
		err := args(&pending)
		return pending, cmp.Or(err, uuid.Validate(string(pending.Note)), uuid.Validate(string(pending.To)), uuid.Validate(string(pending.By)))
	case group.Kind():
		err := args(&group)
		return group, cmp.Or(err, uuid.Validate(string(group.Group)))
	case cause.Kind(), "mention-groups":
		if len(l.Notes) > 0 {
			cause.Note = l.Notes[0]
		}
		err := args(&cause)
		for i := range cause.Groups {
			cause.Groups[i] = cmp.Or(cause.Groups[i], note.Everybody(in))
		}
		return cause, cmp.Or(err, uuid.Validate(string(cause.Note)))
	case "settle-access":
		return nil, nil //nolint:nilnil // roles need no calculation
	}
	return nil, fmt.Errorf("unknown kind %.50q", l.Kind)
}
