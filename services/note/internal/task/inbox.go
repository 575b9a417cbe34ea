package task

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// perNotification is how many tasks a notification shows.
const perNotification = 5

// wanted selects a person's tasks in a note: that of a line, those of a day, or else the open ones.
type wanted struct {
	Note note.ID `json:"note"`
	Line int32   `json:"line,omitempty"`
	Due  *string `json:"due,omitempty"`
}

func hasTasks(n notification.Notification) bool {
	return n.Assigned || n.Due != nil || n.Kind == notification.KindShare
}

// isAbout compares the words of an assigned task, because the index may not have its version yet.
func isAbout(n notification.Notification, t Task) bool {
	switch {
	case t.Note != n.Note || !hasTasks(n):
		return false
	case n.Assigned:
		return t.Line == n.Line && t.Markdown == n.Quote
	case n.Due != nil:
		return t.Due == *n.Due
	}
	return !t.Done && len(t.Assignees) > 0
}

// Of returns the actor's tasks for each of their notifications: the assigned one, those of a reminder,
// or the open ones in a note that was shared with them.
func (s Tasks) Of(ctx context.Context, actor note.Actor, all ...notification.Notification) ([][]Task, error) {
	found, err := s.readWanted(ctx, actor, all)
	if err != nil {
		return nil, fmt.Errorf("read the tasks of notifications: %w", err)
	}
	tasks := make([][]Task, len(all))
	for i, n := range all {
		for _, t := range found {
			if isAbout(n, t) && len(tasks[i]) < perNotification {
				tasks[i] = append(tasks[i], t)
			}
		}
	}
	return tasks, nil
}

func (s Tasks) readWanted(ctx context.Context, actor note.Actor, of []notification.Notification) ([]Task, error) {
	var all []wanted
	for _, n := range of {
		if hasTasks(n) {
			all = append(all, wanted{Note: n.Note, Line: n.Line, Due: n.Due})
		}
	}
	if len(all) == 0 {
		return nil, nil
	}
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]Task, error) {
		l := lister{tx, actor, Selection{Window: note.Window{Limit: perNotification * len(all)}}}
		args := l.args(actor.Person)
		args["wanted"], args["each"], args["nobody"] = postgres.JSON(all), perNotification, nobody
		return l.read(selectWanted, args)
	})
}

const selectWanted = `-- SELECT tasks
select t.*, ` + isLocked + ` from (
	select * from (select distinct a.due, a.note_id, a.line
		from json_to_recordset(:'wanted'::text::json) w (note uuid, line int, due date), lateral (
			select * from (select * from task_assignees where own(workspace_id) and note_id = w.note offset 0) a
			where coalesce(a.line = w.line, a.due = w.due, not a.done) and (a.person_id = :'person'
				or a.person_id = :'nobody' and w.due is not null and (select * from is_private(w.note, :'person')))
			order by a.line limit :'each') a
		offset 0) c
	where (select * from lists_tasks_of(c.note_id, :'person', :'selection')) order by due, note_id, line limit :'limit'
) c, task_at(c.note_id, c.line, :'person') t order by c.due, c.note_id, c.line`
