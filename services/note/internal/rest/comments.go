package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
)

// CreateComment is POST /api/v1/notes/{id}/threads/{threadId}/comments.
func (a *API) CreateComment(ctx context.Context, r noterest.CreateCommentRequestObject) (noterest.CreateCommentResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	comment, err := newID(r.Body.Id)
	if err != nil {
		return nil, err
	}
	text := thread.Text{Body: r.Body.Body, Public: valueOf(r.Body.Public)}
	t, err := a.Threads.Reply(ctx, actor, id, threadID, thread.CommentID(comment), text)
	if err != nil {
		return nil, err
	}
	return noterest.CreateComment201JSONResponse{
		Body: threadJSON(t), Headers: noterest.CreateComment201ResponseHeaders{Location: new(threadPath(id, threadID) + "/comments/" + comment)},
	}, nil
}

// UpdateComment is PATCH /api/v1/notes/{id}/threads/{threadId}/comments/{commentId}.
func (a *API) UpdateComment(ctx context.Context, r noterest.UpdateCommentRequestObject) (noterest.UpdateCommentResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	text := thread.Text{Body: r.Body.Body, Public: valueOf(r.Body.Public)}
	t, err := a.Threads.EditComment(ctx, actor, id, threadID, thread.CommentID(r.CommentId), text)
	if err != nil {
		return nil, err
	}
	return noterest.UpdateComment200JSONResponse(threadJSON(t)), nil
}

// DeleteComment is DELETE /api/v1/notes/{id}/threads/{threadId}/comments/{commentId}.
func (a *API) DeleteComment(ctx context.Context, r noterest.DeleteCommentRequestObject) (noterest.DeleteCommentResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	return noterest.DeleteComment204Response{}, a.Threads.DeleteComment(ctx, actor, id, threadID, thread.CommentID(r.CommentId))
}

// React is PUT /api/v1/notes/{id}/threads/{threadId}/comments/{commentId}/reactions.
func (a *API) React(ctx context.Context, r noterest.ReactRequestObject) (noterest.ReactResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, threadID, err := noteAndThread(r.Id, r.ThreadId)
	if err != nil {
		return nil, err
	}
	if r.Body.Emojis == nil {
		return nil, errs.Invalid("invalid-reaction", "Give a list of emojis. An empty one removes your reactions.").WithField("emojis")
	}
	t, err := a.Threads.React(ctx, actor, id, threadID, thread.CommentID(r.CommentId), r.Body.Emojis)
	if err != nil {
		return nil, err
	}
	return noterest.React200JSONResponse(threadJSON(t)), nil
}

func commentJSON(c thread.Comment, author string) noterest.Comment {
	comment := noterest.Comment{
		Id: string(c.ID), Author: writer(c.Author, author, c.Assistant), Body: c.Body, CreatedAt: c.CreatedAt, EditedAt: when(c.EditedAt),
		Public: c.Public,
		Reactions: each(c.Reactions, func(r thread.Reaction) noterest.Reaction {
			return noterest.Reaction{Emoji: r.Emoji, UserIds: each(r.By, func(p note.PersonID) string { return string(p) })}
		}),
	}
	if c.Guest != "" {
		comment.Guest = new(true)
	}
	return comment
}
