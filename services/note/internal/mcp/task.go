package mcp

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
)

type tasksInput struct {
	Person string `json:"person,omitempty" jsonschema:"me (if missing), anybody, or a person's id."`
	Below  string `json:"below,omitempty" jsonschema:"Only this note (id) and those below it."`
	Done   bool   `json:"done,omitempty" jsonschema:"Done tasks in place of open ones."`
	paging
}

type taskList struct {
	Tasks          []listedTask `json:"tasks"`
	TruncatedNotes []note.ID    `json:"truncatedNotes,omitempty" jsonschema:"Only their first 5,000 tasks are listed."`
	NextCursor     *string      `json:"nextCursor,omitempty"`
}

type listedTask struct {
	Text      string   `json:"text"`
	Due       string   `json:"due,omitempty"`
	Cancelled bool     `json:"cancelled,omitempty"`
	Assignees []string `json:"assignees,omitempty"`
	Note      note.ID  `json:"note"`
	Title     string   `json:"title"`
	Section   string   `json:"section,omitempty"`
}

func (t *Tools) listTasks(ctx context.Context, actor note.Actor, in tasksInput) (taskList, error) {
	selection, l, err := param.Tasks(actor, noterest.ListTasksParams{
		Person: given(in.Person), Below: given(bareID(in.Below)), Done: &in.Done,
		Limit: in.limit(), Cursor: given(in.Cursor),
	})
	if err != nil {
		return taskList{}, err
	}
	list, err := t.Tasks.List(ctx, actor, selection)
	out := taskList{Tasks: []listedTask{}, NextCursor: l.Cursor(list.Next)}
	for _, i := range list.Items {
		out.Tasks = append(out.Tasks, listedTask{
			Text: i.Text, Due: i.Due, Assignees: i.Assignees, Note: i.Note, Title: i.NoteTitle, Section: i.Heading,
			Cancelled: i.Cancelled,
		})
	}
	for _, n := range list.Truncated {
		out.TruncatedNotes = append(out.TruncatedNotes, n.ID)
	}
	return out, err
}
