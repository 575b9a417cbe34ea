package rest

import (
	"context"

	"github.com/google/uuid"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/thread"
)

// ListThreads is GET /api/v1/notes/{id}/threads.
func (a *API) ListThreads(ctx context.Context, r noterest.ListThreadsRequestObject) (noterest.ListThreadsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	all, err := a.Threads.List(ctx, actor, id)
	if err != nil {
		return nil, err
	}
	return noterest.ListThreads200JSONResponse{Items: each(all, threadJSON)}, nil
}

// CreateThread is POST /api/v1/notes/{id}/threads.
func (a *API) CreateThread(ctx context.Context, r noterest.CreateThreadRequestObject) (noterest.CreateThreadResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	threadID, err := newID(r.Body.Id)
	if err != nil {
		return nil, err
	}
	var anchor *thread.Anchor
	if at := r.Body.Anchor; at != nil {
		if at.Version < 1 {
			return nil, errs.Invalid("invalid-version", "A version is a whole number from 1.").WithField("anchor.version")
		}
		anchor = &thread.Anchor{Version: at.Version, From: at.From, To: at.To}
	}
	t, err := a.startThread(ctx, actor, id, thread.ID(threadID), anchor, r.Body)
	if err != nil {
		return nil, err
	}
	return noterest.CreateThread201JSONResponse{
		Body: threadJSON(t), Headers: noterest.CreateThread201ResponseHeaders{Location: new(threadPath(id, t.ID))},
	}, nil
}

func (a *API) startThread(ctx context.Context, actor note.Actor, id note.ID, threadID thread.ID, at *thread.Anchor, given *noterest.NewThread) (thread.Thread, error) {
	var body string
	if given.Body != nil {
		body = *given.Body
	}
	switch {
	case given.Replacement == nil:
		return a.Threads.Start(ctx, actor, id, threadID, at, thread.Text{Body: body, Public: valueOf(given.Public)})
	case at == nil:
		return thread.Thread{}, errs.Invalid("invalid-anchor", "A suggestion needs an anchor.").WithField("anchor")
	}
	all, err := a.Threads.Suggest(ctx, actor, id, at.Version, thread.Proposal{ID: threadID, From: at.From, To: at.To, Replacement: *given.Replacement, Body: body})
	if err != nil {
		return thread.Thread{}, err
	}
	return all[0], nil
}

// AcceptSuggestion is POST /api/v1/notes/{id}/threads/{threadId}/accept.
func (a *API) AcceptSuggestion(ctx context.Context, r noterest.AcceptSuggestionRequestObject) (noterest.AcceptSuggestionResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	t, err := a.Threads.Accept(ctx, actor, id, threadID, thread.Agreed{SkipMissing: valueOf(r.Params.SkipMissing)})
	if err != nil {
		return nil, err
	}
	return noterest.AcceptSuggestion200JSONResponse(threadJSON(t)), nil
}

// KeepBothSentences is POST /api/v1/notes/{id}/threads/{threadId}/keep-both.
func (a *API) KeepBothSentences(
	ctx context.Context, r noterest.KeepBothSentencesRequestObject,
) (noterest.KeepBothSentencesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	t, err := a.Threads.KeepBoth(ctx, actor, id, threadID)
	if err != nil {
		return nil, err
	}
	return noterest.KeepBothSentences200JSONResponse(threadJSON(t)), nil
}

// GetThread is GET /api/v1/notes/{id}/threads/{threadId}.
func (a *API) GetThread(ctx context.Context, r noterest.GetThreadRequestObject) (noterest.GetThreadResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	t, err := a.Threads.Get(ctx, actor, id, threadID)
	if err != nil {
		return nil, err
	}
	return noterest.GetThread200JSONResponse(threadJSON(t)), nil
}

// UpdateThread is PATCH /api/v1/notes/{id}/threads/{threadId}.
func (a *API) UpdateThread(ctx context.Context, r noterest.UpdateThreadRequestObject) (noterest.UpdateThreadResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	if r.Body.Resolved == nil {
		return nil, errs.Invalid("nothing-to-change", "Say whether the thread is resolved.").WithField("resolved")
	}
	t, err := a.Threads.Resolve(ctx, actor, id, threadID, *r.Body.Resolved)
	if err != nil {
		return nil, err
	}
	return noterest.UpdateThread200JSONResponse(threadJSON(t)), nil
}

// DeleteThread is DELETE /api/v1/notes/{id}/threads/{threadId}.
func (a *API) DeleteThread(ctx context.Context, r noterest.DeleteThreadRequestObject) (noterest.DeleteThreadResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	return noterest.DeleteThread204Response{}, a.Threads.Delete(ctx, actor, id, threadID)
}

func noteAndThread(id, threadID string) (note.ID, thread.ID, error) {
	n, err := param.NoteID(id)
	if err == nil && !param.Canonical(threadID) {
		err = thread.ErrNoThread()
	}
	return n, thread.ID(threadID), err
}

// newID returns the id that the client chose for a new thread or comment, or another one.
func newID(chosen *string) (string, error) {
	if chosen == nil {
		id, err := uuid.NewV7()
		return id.String(), err
	}
	if !param.Canonical(*chosen) {
		return "", errNewID()
	}
	return *chosen, nil
}

func errNewID() error {
	return errs.Invalid("invalid-id", "A new id is a UUID in lower case.").WithField("id")
}

func threadPath(id note.ID, threadID thread.ID) string {
	return notesPath + "/" + string(id) + "/threads/" + string(threadID)
}

func threadJSON(t thread.Thread) noterest.Thread {
	answer := noterest.Thread{
		Id: string(t.ID), Revision: t.Revision, Quote: t.Quote, CreatedAt: t.CreatedAt, ResolvedAt: when(t.ResolvedAt),
		Comments: each(t.Comments, func(c thread.Comment) noterest.Comment { return commentJSON(c, t.AuthorOf(c)) }),
	}
	if t.Anchor.Shown() {
		answer.Anchor = &noterest.TextRange{Version: t.Anchor.Version, From: t.Anchor.From, To: t.Anchor.To}
	}
	if s := t.Suggestion; s != nil {
		answer.Replacement, answer.Replaces, answer.Accepted, answer.Outdated = &s.Replacement, &s.Words, &s.Accepted, &s.Outdated
		if ids := s.Companions(); len(ids) > 0 {
			answer.Companions = new(each(ids, func(id thread.ID) string { return string(id) }))
		}
	}
	if t.IsConflict() {
		answer.Conflict, answer.CanKeepBoth = new(true), new(t.CanKeepBoth())
	}
	if t.ResolvedBy != "" {
		answer.ResolvedBy = new(who(t.ResolvedBy, t.Names[t.ResolvedBy]))
	}
	return answer
}
