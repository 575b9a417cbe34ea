package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/task"
)

// ListTasks is GET /api/v1/tasks.
func (a *API) ListTasks(
	ctx context.Context, r noterest.ListTasksRequestObject,
) (noterest.ListTasksResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	selection, l, err := param.Tasks(actor, r.Params)
	if err != nil {
		return nil, err
	}
	list, err := a.Tasks.List(ctx, actor, selection)
	if err != nil {
		return nil, err
	}
	truncated := each(list.Truncated, func(n access.Title) noterest.TruncatedNote {
		return noterest.TruncatedNote{Id: string(n.ID), Title: n.Title}
	})
	page := noterest.ListTasks200JSONResponse{
		Items: each(list.Items, taskJSON), TruncatedNotes: truncated, NextCursor: l.Cursor(list.Next),
	}
	if selection.Counted {
		page.Count = &list.Count
	}
	return page, nil
}

// UpdateTask is PATCH /api/v1/notes/{id}/tasks.
func (a *API) UpdateTask(
	ctx context.Context, r noterest.UpdateTaskRequestObject,
) (noterest.UpdateTaskResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	ref, err := task.ParseRef(r.Body.Ref)
	if err != nil {
		return nil, err
	}
	changed, err := a.Tasks.Change(ctx, actor, id, ref, task.Change{Done: r.Body.Done, Due: r.Body.Due})
	if err != nil {
		return nil, err
	}
	return noterest.UpdateTask200JSONResponse(taskJSON(changed)), nil
}

// SetTimeZone is PUT /api/v1/notifications/time-zone.
func (a *API) SetTimeZone(
	ctx context.Context, r noterest.SetTimeZoneRequestObject,
) (noterest.SetTimeZoneResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	return noterest.SetTimeZone204Response{}, a.Tasks.SetTimeZone(ctx, actor, r.Body.TimeZone)
}

func taskJSON(t task.Task) noterest.Task {
	return noterest.Task{
		NoteId: string(t.Note), NoteTitle: t.NoteTitle, Heading: t.Heading, Version: t.Version, Line: t.Line,
		Text: t.Text, Done: t.Done, AssigneeIds: append([]string{}, t.Assignees...),
		CanEdit: t.CanEdit, Locked: unlessZero(t.IsLocked), Ref: t.Encode(),
		Due: unlessZero(t.Due), Cancelled: unlessZero(t.Cancelled),
		Markdown: unlessZero(t.Markdown), Parent: unlessZero(t.Parent),
	}
}

// unlessZero returns nil for the zero value, which leaves an optional field out.
func unlessZero[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}
