package publish

import (
	"context"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
)

// Thread is the published form of a thread.
type Thread struct {
	ID thread.ID
	// Quote is empty unless the published text has all of it, so that it shows no deleted words.
	Quote    string
	Comments []Comment
}

// Comment is the published form of a comment.
type Comment struct {
	ID           thread.CommentID
	Author, Body string
	ByVisitor    bool
	CreatedAt    time.Time
}

// CommentParams are those of a visitor's comment. Without Thread, it starts one about the whole note.
type CommentParams struct {
	Author note.Guest
	Thread thread.ID
	ID     thread.CommentID
	Body   string
}

// AddComment returns the comment's thread. A second call with the same ids changes nothing.
func (s Pages) AddComment(ctx context.Context, link Link, id note.ID, c CommentParams) (Thread, error) {
	_, public, err := s.open(ctx, link, id)
	if err != nil {
		return Thread{}, err
	}
	visitor := link.Creator
	visitor.Guest = &c.Author
	isPublic := func(t *thread.Thread) bool { return public.shows(t) && len(link.comments(id, t)) > 0 }
	threads := thread.Threads{DB: s.DB, IsPublic: isPublic}
	said := thread.Text{Body: c.Body, Public: true}
	var t thread.Thread
	if c.Thread == "" {
		t, err = threads.Start(ctx, visitor, id, thread.ID(c.ID), nil, said)
	} else {
		t, err = threads.Reply(ctx, visitor, id, c.Thread, c.ID, said)
	}
	if err != nil {
		return Thread{}, err
	}
	return public.thread(&t, link.comments(id, &t)), nil
}

func (s Pages) threads(ctx context.Context, link Link, id note.ID, public text) (shown []Thread, err error) {
	threads := thread.Threads{DB: s.DB}
	release, err := threads.Reserve(ctx, s.Admission, link.Creator, id)
	if err != nil {
		return nil, err
	}
	defer release()
	all, err := threads.List(ctx, link.Creator, id)
	if err != nil {
		return nil, err
	}
	for _, t := range all {
		if comments := link.comments(id, &t); len(comments) > 0 && public.shows(&t) {
			shown = append(shown, public.thread(&t, comments))
		}
	}
	return shown, nil
}

// comments returns the comments of a thread in a note whose authors knew that visitors read them.
func (l Link) comments(in note.ID, t *thread.Thread) []thread.Comment {
	return slices.DeleteFunc(slices.Clone(t.Comments), func(c thread.Comment) bool {
		if c.Public != nil {
			return !*c.Public
		}
		// Nobody asked its author. A link above does not count: the note may have been moved below it since.
		return in != l.Note || l.CreatedAt.IsZero() || !l.CreatedAt.Before(c.CreatedAt)
	})
}

func (p text) shows(t *thread.Thread) bool {
	subject := t.Subject()
	if !t.ResolvedAt.IsZero() || t.Suggestion != nil || subject == thread.Withheld || p.mayBeInFrontMatter(t.Anchor) {
		return false
	}
	if strings.Contains(p.markdown, t.Quote) {
		return true
	}
	// The words have changed or are withheld now. Threads of 0.7.0 do not know where they were.
	return subject == thread.Published && !strings.Contains(p.stored, t.Quote) && !t.IsAtWithheld(p.stored)
}

// mayBeInFrontMatter also counts words that were deleted at the start of the text, where removed properties were.
func (p text) mayBeInFrontMatter(a *thread.Anchor) bool {
	return a != nil && (a.From < p.start || a.Gone && a.From == p.start)
}

func (p text) thread(t *thread.Thread, comments []thread.Comment) Thread {
	shown := Thread{ID: t.ID}
	if strings.Contains(p.markdown, t.Quote) {
		shown.Quote = t.Quote
	}
	for _, c := range comments {
		shown.Comments = append(shown.Comments, Comment{
			ID: c.ID, Author: t.AuthorOf(c), Body: c.Body, ByVisitor: c.Guest != "", CreatedAt: c.CreatedAt,
		})
	}
	return shown
}
