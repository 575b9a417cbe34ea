package mcp

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/thread"
)

type commentsInput struct {
	ID       string `json:"id"`
	Resolved bool   `json:"resolved,omitempty" jsonschema:"Also the resolved threads."`
	Cursor   string `json:"cursor,omitempty" jsonschema:"nextCursor of the page before."`
}

type threadList struct {
	Threads    []listedThread `json:"threads"`
	NextCursor thread.ID      `json:"nextCursor,omitempty"`
}

type listedThread struct {
	ID          thread.ID       `json:"id"`
	Quote       string          `json:"quote,omitempty" jsonschema:"How the words that it is about began."`
	Replacement *string         `json:"replacement,omitempty" jsonschema:"What a suggestion puts in their place."`
	State       string          `json:"state" jsonschema:"open or resolved; for a suggestion also outdated, accepted or rejected."`
	Comments    []listedComment `json:"comments"`
}

type listedComment struct {
	By   string `json:"by"`
	At   string `json:"at"`
	Text string `json:"text,omitempty"`
}

func (t *Tools) listComments(ctx context.Context, actor note.Actor, in commentsInput) (threadList, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return threadList{}, err
	}
	all, err := t.Threads.List(ctx, actor, id)
	if err != nil {
		return threadList{}, err
	}
	first := slices.IndexFunc(all, func(one thread.Thread) bool { return string(one.ID) == in.Cursor })
	if in.Cursor != "" && first < 0 {
		return threadList{}, thread.ErrNoThread()
	}
	out, room := threadList{Threads: []listedThread{}}, maxRead
	for _, one := range all[max(0, first):] {
		if !in.Resolved && !one.ResolvedAt.IsZero() {
			continue
		}
		if room <= 0 {
			out.NextCursor = one.ID
			break
		}
		listed, size := listThread(&one)
		out.Threads, room = append(out.Threads, listed), room-size
	}
	return out, nil
}

// listThread also returns about how many bytes the thread takes.
func listThread(t *thread.Thread) (out listedThread, size int) {
	const overhead = 100
	out, size = listedThread{ID: t.ID, Quote: t.Quote, State: stateOf(t)}, overhead+len(t.Quote)
	if s := t.Suggestion; s != nil {
		out.Replacement, size = &s.Replacement, size+len(s.Replacement)
	}
	for _, c := range t.Comments {
		by := writer(t.AuthorOf(c), c.Assistant)
		if c.Guest != "" {
			by += " (a guest without an account)"
		}
		out.Comments, size = append(out.Comments, listedComment{By: by, At: stamp(c.CreatedAt), Text: c.Body}), size+overhead+len(c.Body)
	}
	return out, size
}

func stateOf(t *thread.Thread) string {
	switch s, open := t.Suggestion, t.ResolvedAt.IsZero(); {
	case s != nil && s.Accepted:
		return "accepted"
	case s != nil && !open:
		return "rejected"
	case s != nil && s.Outdated:
		return "outdated"
	case open:
		return "open"
	}
	return "resolved"
}

type commentInput struct {
	ID     string `json:"id"`
	Text   string `json:"text" jsonschema:"Markdown."`
	Quote  string `json:"quote,omitempty" jsonschema:"The words to comment on. They must occur once in the note."`
	Thread string `json:"thread,omitempty" jsonschema:"The id of a thread to reply in."`
}

type commented struct {
	Thread thread.ID `json:"thread"`
}

func (t *Tools) addComment(ctx context.Context, actor note.Actor, in commentInput) (commented, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return commented{}, err
	}
	var anchor *thread.Anchor
	switch {
	case in.Thread != "" && !param.Canonical(in.Thread):
		return commented{}, thread.ErrNoThread()
	case in.Thread != "":
		comment := thread.CommentID(uuid.NewString())
		got, err := t.Threads.Reply(ctx, actor, id, thread.ID(in.Thread), comment, thread.Text{Body: in.Text})
		return commented{got.ID}, err
	case in.Quote != "":
		if anchor, err = t.Rewrite.Anchor(ctx, actor, id, in.Quote); err != nil {
			return commented{}, err
		}
	}
	got, err := t.Threads.Start(ctx, actor, id, thread.ID(uuid.NewString()), anchor, thread.Text{Body: in.Text})
	return commented{got.ID}, err
}

type suggestInput struct {
	editInput
	Comment string `json:"comment,omitempty" jsonschema:"Why you suggest it."`
}

type suggested struct {
	Threads []thread.ID `json:"threads"`
}

func (t *Tools) suggestEdit(ctx context.Context, actor note.Actor, in suggestInput) (out suggested, err error) {
	call, err := in.call(ctx)
	if err != nil {
		return out, err
	}
	all, err := t.Rewrite.Suggest(ctx, actor, call, in.Comment)
	for _, one := range all {
		out.Threads = append(out.Threads, one.ID)
	}
	return out, err
}
