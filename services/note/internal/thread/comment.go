package thread

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
)

// MaxComment is the length of the longest comment, in characters.
const MaxComment = 10_000

// reactions are the emojis that people can react with.
var reactions = []string{"👍", "👎", "😄", "🎉", "😕", "❤️", "🚀", "👀"} //nolint:gochecknoglobals // a constant

// CommentID is the id of a comment, a UUID in canonical form that its author chose. It is unique
// within the thread.
type CommentID string

// Comment is a Markdown text in a thread. The JSON is how threads are stored.
type Comment struct {
	ID        CommentID     `json:"id"`
	Author    note.PersonID `json:"author"`
	Guest     string        `json:"guest,omitempty"`     // the name, if the author is a Guest
	Assistant bool          `json:"assistant,omitempty"` // the author's assistant wrote it
	Body      string        `json:"body"`
	CreatedAt time.Time     `json:"at"`
	EditedAt  time.Time     `json:"edited,omitzero"`
	Reactions []Reaction    `json:"reactions,omitempty"`
	Subject   Subject       `json:"subject,omitempty"`
	// Public says whether its author lets visitors read it. It is nil for a comment of 0.8.0 or earlier, and is
	// stored in a column of its own.
	Public *bool `json:"-"`
}

// Text is what a request writes into a comment.
type Text struct {
	Body string
	// Public means that the author lets visitors read it.
	Public bool
}

// Reaction is an emoji with the people who chose it, in that order.
type Reaction struct {
	Emoji string          `json:"emoji"`
	By    []note.PersonID `json:"by"`
}

// newComment returns a new comment of the actor.
func newComment(a note.Actor, id CommentID, text Text, now time.Time) Comment {
	c := Comment{ID: id, Author: a.Person, Assistant: a.Assistant, Body: text.Body, CreatedAt: now}
	c.Public = &text.Public
	if a.Guest != nil {
		c.Author, c.Guest = a.Guest.Link, a.Guest.Name
	}
	return c
}

func errNoComment() error {
	return errs.NotFound("comment-not-found", "The thread has no such comment.").WithField("commentId")
}

func checkComment(body string) error {
	switch {
	case !utf8.ValidString(body) || strings.ContainsRune(body, 0):
		return errs.Invalid("invalid-text", "The comment is not valid text.").WithField("body")
	case strings.TrimSpace(body) == "":
		return errs.Invalid("empty-comment", "A comment must not be empty.").WithField("body")
	case utf8.RuneCountInString(body) > MaxComment:
		return errs.Invalid("comment-too-long", "A comment has at most %d characters.", MaxComment).WithField("body")
	}
	return nil
}

func checkReactions(emojis []string) error {
	for _, emoji := range emojis {
		if !slices.Contains(reactions, emoji) {
			return errs.Invalid("invalid-reaction", "People can react with %s.", strings.Join(reactions, " ")).WithField("emojis")
		}
	}
	return nil
}

func (t *Thread) comment(id CommentID) *Comment {
	for i := range t.Comments {
		if t.Comments[i].ID == id {
			return &t.Comments[i]
		}
	}
	return nil
}

// reply adds a comment. It reopens a discussion, but the decision on a suggestion stands.
// It returns false if the viewer has added it before.
func (t *Thread) reply(a *note.Access, c Comment) (bool, error) {
	if had := t.comment(c.ID); had != nil {
		return false, had.repeats(a)
	}
	if len(t.Comments) >= MaxComments {
		return false, errs.Conflict("too-many-comments", "A thread has at most %d comments.", MaxComments)
	}
	subject := t.nextSubject(a.Body)
	t.Comments = append(t.Comments, c)
	t.setSubject(subject)
	if t.Suggestion == nil {
		t.ResolvedAt, t.ResolvedBy = time.Time{}, ""
	}
	return true, nil
}

// repeats returns an error if a new comment of the viewer has the id of somebody else's.
func (c *Comment) repeats(a *note.Access) error {
	if c.Author != a.Viewer {
		return errs.Conflict("id-taken", "Another comment has this id. Choose a new one.").WithField("id")
	}
	return nil
}

// Repeats returns an error if a new thread of the viewer has the id of somebody else's.
func (t *Thread) Repeats(a *note.Access) error { return t.Comments[0].repeats(a) }

// edit changes a comment of the viewer. It returns false if there is nothing to do.
func (t *Thread) edit(a *note.Access, id CommentID, text Text, now time.Time) (bool, error) {
	c := t.comment(id)
	switch {
	case c == nil:
		return false, errNoComment()
	case c.Author != a.Viewer:
		return false, errs.Forbidden("not-author", "Only the person who wrote a comment can change it.")
	case c.Body == text.Body && c.Public != nil && *c.Public == text.Public:
		return false, nil
	}
	c.Body, c.Public, c.EditedAt = text.Body, &text.Public, now
	t.setSubject(t.nextSubject(a.Body))
	return true, nil
}

// remove deletes a comment.
func (t *Thread) remove(a *note.Access, id CommentID) error {
	c := t.comment(id)
	switch {
	case c == nil:
		return errNoComment()
	case c.Author != a.Viewer && a.Role < note.RoleEditor:
		return errs.Forbidden("role-too-low", "You can delete your own comments. Only editors can delete those of others.")
	case t.Suggestion != nil && c == &t.Comments[0] && len(t.Comments) > 1:
		c.Body = "" // it says whose suggestion this is
		return nil
	}
	t.Comments = slices.DeleteFunc(t.Comments, func(c Comment) bool { return c.ID == id })
	return nil
}

// react sets the viewer's reactions to a comment. It returns false if there is nothing to do.
func (t *Thread) react(a *note.Access, id CommentID, emojis []string) (changed bool, err error) {
	c := t.comment(id)
	if c == nil {
		return false, errNoComment()
	}
	for _, emoji := range reactions {
		at := slices.IndexFunc(c.Reactions, func(r Reaction) bool { return r.Emoji == emoji })
		had := at >= 0 && slices.Contains(c.Reactions[at].By, a.Viewer)
		switch wanted := slices.Contains(emojis, emoji); {
		case wanted == had:
			continue
		case wanted && at < 0:
			c.Reactions = append(c.Reactions, Reaction{Emoji: emoji, By: []note.PersonID{a.Viewer}})
		case wanted:
			c.Reactions[at].By = append(c.Reactions[at].By, a.Viewer)
		default:
			c.Reactions[at].By = slices.DeleteFunc(c.Reactions[at].By, func(p note.PersonID) bool { return p == a.Viewer })
		}
		changed = true
	}
	c.Reactions = slices.DeleteFunc(c.Reactions, func(r Reaction) bool { return len(r.By) == 0 })
	return changed, nil
}
