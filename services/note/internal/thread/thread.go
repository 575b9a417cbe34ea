// Package thread has the comments on a note. A thread is read, changed and sent as a whole, so it is one
// row. Threads change one after the other, under the lock of their note.
package thread

import (
	"slices"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
)

// Limits of the comments on a note.
const (
	MaxThreads       = 1_000
	MaxComments      = 1_000   // in a thread
	MaxCommentsBytes = 4 << 20 // of all comments, as stored
	maxQuote         = 200     // characters
)

// ID is the id of a thread, a UUID in canonical form that its author chose. It is unique
// within the note.
type ID string

// Thread is a discussion about words of a note, or about the whole note. It has at least one
// comment. It belongs to whoever wrote the first one.
type Thread struct {
	ID ID
	// Revision increases by one with each change, except of the anchor.
	Revision int32
	// Quote is the beginning of the words when the thread was started; empty for the whole note.
	Quote string
	// Anchor is where the words are or were; nil for the whole note.
	Anchor *Anchor
	// Suggestion is nil if the thread only has comments.
	Suggestion *Suggestion
	Comments   []Comment
	CreatedAt  time.Time
	ResolvedAt time.Time // zero if the thread is open
	ResolvedBy note.PersonID
	// Names of all people in the thread, as far as this service knows them.
	Names map[note.PersonID]string
}

// ErrNoThread is the error for a thread that the note does not have.
func ErrNoThread() error {
	return errs.NotFound("thread-not-found", "The note has no such thread of comments.").WithField("threadId")
}

// Follow moves the anchor to the newest version, unless versions lacks one of those after the anchor's.
func (t *Thread) Follow(versions history.Versions) {
	if t.Anchor == nil {
		return
	}
	moved := *t.Anchor
	for _, v := range versions {
		if v.Version <= int(moved.Version) {
			continue
		}
		if v.Version != int(moved.Version)+1 {
			return
		}
		moved.Version++
		for _, e := range v.Edits {
			if t.Suggestion != nil {
				moved.at(moved.passage(t.Suggestion.Words).Follow(e.Change))
			} else {
				moved.follow(e.Change, t.Quote)
			}
		}
	}
	t.Anchor = &moved
}

// Search looks for the words in the whole note, because the edits since the anchor's version are
// missing.
func (t *Thread) Search(n *note.Note) {
	t.Anchor = &Anchor{Version: n.Version, Gone: true}
	if t.Suggestion == nil {
		t.Anchor.find([]edit.Part{{Text: n.Body}}, t.Quote, nil)
		return
	}
	t.Anchor.at(t.Anchor.passage(t.Suggestion.Words).Follow(edit.Replace(0, 0, 0, n.Body)))
}

// start prepares a new thread of the viewer: it moves the anchor to the present text and quotes
// the words there. kept are the versions after the anchor's, if they are kept.
func (t *Thread) start(a *note.Access, kept history.Versions) error {
	t.Names = map[note.PersonID]string{a.Viewer: a.ViewerName}
	if t.Anchor == nil {
		return nil
	}
	missed, err := kept.Since(t.Anchor.Version, a.Version)
	if errs.KindOf(err) == errs.KindUnprocessable {
		return errInvalidAnchor()
	}
	if err != nil {
		return err
	}
	if t.Anchor.To > lengthBefore(missed, a.Body) {
		return errInvalidAnchor()
	}
	if t.Suggestion != nil {
		return t.startSuggestion(a, missed)
	}
	if t.Follow(missed); t.Anchor.Gone {
		return errs.Conflict("words-gone", "Somebody has deleted these words. Comment on others, or on the whole note.").WithField("anchor")
	}
	words, err := edit.Slice(a.Body, t.Anchor.From, t.Anchor.To)
	if err != nil {
		return errInvalidAnchor()
	}
	t.Quote = note.Beginning(words, maxQuote)
	t.Anchor.place(t.Anchor.From, words)
	return t.rememberSubject(a.Body, words)
}

// lengthBefore returns the length that a text had before these versions.
func lengthBefore(versions history.Versions, body string) int {
	for _, v := range versions {
		if len(v.Edits) > 0 {
			return v.Edits[0].Change.Len()
		}
	}
	return edit.Length(body)
}

func errInvalidAnchor() error {
	return errs.Invalid("invalid-anchor", "An anchor is a range of the text of its version that contains words.").WithField("anchor")
}

// checkLimits returns an error if a note has no room for another thread, or for more comments. bytes
// are those of all comments.
func checkLimits(threads int, bytes int64) error {
	switch {
	case threads > MaxThreads:
		return errs.Conflict("too-many-threads", "A note has at most %d threads of comments. Delete old ones.", MaxThreads)
	case bytes > MaxCommentsBytes:
		return errs.Conflict("too-many-comments", "The comments on this note are too long altogether. Delete old ones.")
	}
	return nil
}

// AuthorOf returns the name of a comment's author, as far as it is known.
func (t *Thread) AuthorOf(c Comment) string {
	if c.Guest != "" {
		return c.Guest
	}
	return t.Names[c.Author]
}

// people returns the ids of all people in the thread, except guests.
func (t *Thread) people() []note.PersonID {
	var all []note.PersonID
	for _, c := range t.Comments {
		if c.Guest == "" {
			all = append(all, c.Author)
		}
	}
	if t.ResolvedBy != "" {
		all = append(all, t.ResolvedBy)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// resolve resolves or reopens the thread. It returns false if there is nothing to do.
func (t *Thread) resolve(a *note.Access, on bool, now time.Time) (bool, error) {
	if a.Role < note.RoleEditor && t.Comments[0].Author != a.Viewer {
		return false, errs.Forbidden("role-too-low", "You can resolve and reopen your own threads. Only editors can resolve those of others.")
	}
	switch {
	case on == !t.ResolvedAt.IsZero():
		return false, nil
	case on:
		t.ResolvedAt, t.ResolvedBy = now, a.Viewer
	default:
		t.ResolvedAt, t.ResolvedBy = time.Time{}, ""
	}
	return true, nil
}

// clear removes all comments, and with them the thread.
func (t *Thread) clear(a *note.Access) error {
	others := slices.ContainsFunc(t.Comments, func(c Comment) bool { return c.Author != a.Viewer })
	if a.Role < note.RoleEditor && others {
		return errs.Forbidden("role-too-low", "Others have commented in this thread. Only editors can delete it.")
	}
	t.Comments = nil
	return nil
}
