package thread

import (
	"context"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
)

// MaxSuggestion limits the words of a suggestion, and their replacement, in characters.
const MaxSuggestion = 10_000

// Suggestion proposes another text for the words of a thread. Resolving the thread rejects it. The JSON is how it is stored.
type Suggestion struct {
	// Words are those of the anchor when it was made; empty to insert.
	Words       string `json:"words"`
	Replacement string `json:"replacement"`
	Accepted    bool   `json:"accepted,omitempty"`
	// Context is what its author saw around the words; nil in suggestions of earlier releases.
	Context *merge.Context `json:"context,omitempty"`
	// Below is the subtree to which its author's token was restricted. It brings no files from outside.
	Below note.ID `json:"below,omitempty"`
	// Conflict is set if a merge has made it.
	Conflict *Conflict `json:"conflict,omitempty"`
	Links
	// Outdated means that somebody has changed the words.
	Outdated bool `json:"-"`
}

// Proposal is a new suggestion for the units [From:To] of a text. Body may be empty.
type Proposal struct {
	ID                ID
	From, To          int
	Replacement, Body string
	Links             Links
}

// ErrWordsChanged is the error for a change of words that somebody else has changed meanwhile.
func ErrWordsChanged() error {
	return errs.Conflict("words-changed", "Somebody has changed these words meanwhile.")
}

func (p Proposal) check() error {
	switch {
	case p.From < 0 || p.To < p.From:
		return errInvalidAnchor()
	case !utf8.ValidString(p.Replacement) || strings.ContainsRune(p.Replacement, 0):
		return errs.Invalid("invalid-text", "The replacement is not valid text.").WithField("replacement")
	case utf8.RuneCountInString(p.Replacement) > MaxSuggestion || p.To-p.From > MaxSuggestion:
		return errs.Invalid("suggestion-too-long", "A suggestion replaces at most %d characters, by at most as many.", MaxSuggestion).WithField("replacement")
	case p.Body != "":
		return checkComment(p.Body)
	}
	return nil
}

// Suggest is Start for suggestions about the text of a version. It saves all or none.
func (s Threads) Suggest(ctx context.Context, actor note.Actor, id note.ID, version int32, proposals ...Proposal) ([]Thread, error) {
	text, err := history.History{DB: s.DB}.Text(ctx, actor, id, version, note.ToComment)
	if errs.KindOf(err) == errs.KindUnprocessable {
		return nil, errInvalidAnchor()
	}
	if err != nil {
		return nil, err
	}
	threads, err := s.newSuggestions(actor, text, version, proposals)
	if err != nil {
		return nil, err
	}
	return s.startAll(ctx, actor, id, threads)
}

// Suggested returns a stored suggestion, or nil.
func Suggested(tx *gorm.DB, id note.ID, thread ID) (*Suggestion, error) {
	all, err := load(tx, id, thread)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	return all[0].Suggestion, nil
}

// newSuggestions returns the threads for proposals about the text of a version, which has plain line breaks.
func (s Threads) newSuggestions(actor note.Actor, text string, version int32, proposals []Proposal) ([]Thread, error) {
	if err := checkLimits(len(proposals), 0); err != nil {
		return nil, err
	}
	threads := make([]Thread, len(proposals))
	for i, p := range proposals {
		if err := p.check(); err != nil {
			return nil, err
		}
		words, err := edit.Slice(text, p.From, p.To)
		if err != nil {
			return nil, errInvalidAnchor()
		}
		seen, whole := merge.ContextOf(text, edit.Passage{From: p.From, To: p.To, Words: words})
		if !whole {
			return nil, errInvalidAnchor()
		}
		threads[i] = s.newThread(actor, p.ID, &Anchor{Version: version, From: p.From, To: p.To}, Text{Body: p.Body})
		threads[i].Quote = note.Beginning(words, maxQuote)
		threads[i].Suggestion = &Suggestion{
			Words: words, Replacement: edit.PlainBreaks(p.Replacement), Context: &seen, Links: p.Links,
			Below: actor.Restrictions.Below,
		}
		if words == threads[i].Suggestion.Replacement {
			return nil, errs.Invalid("nothing-to-change", "The replacement is the same as the current text.").WithField("replacement")
		}
	}
	return threads, nil
}

func (t *Thread) startSuggestion(a *note.Access, missed history.Versions) error {
	t.Follow(missed)
	if _, fits := t.replacement(a.Body); !fits {
		return ErrWordsChanged()
	}
	return nil
}

// compare finds out whether a suggestion is outdated. An anchor can be newer than a note that is not locked.
func (t *Thread) compare(n *note.Note) {
	switch s := t.Suggestion; {
	case s == nil || s.Accepted:
	case t.Anchor.Version != n.Version:
		s.Outdated = t.Anchor.Gone
	default:
		_, fits := t.replacement(n.Body)
		s.Outdated = !fits
	}
}

// replacement returns the one that accepting makes in the text of the anchor's version, and false if the words
// have changed. If their line has been moved, it moves the anchor there.
func (t *Thread) replacement(text string) (edit.Replacement, bool) {
	s, text := t.Suggestion, edit.PlainBreaks(text)
	r := edit.Replacement{Passage: t.Anchor.passage(s.Words), Text: s.Replacement}
	if s.Context == nil {
		return r, r.Stands(text)
	}
	var applies bool
	r.Passage, applies = s.Context.Locate(text, r)
	t.Anchor.at(r.Passage)
	return r, applies
}

// outcome returns the notice for the author of a suggestion that has just been resolved, in place of an earlier one.
func (t *Thread) outcome(tx *gorm.DB, in note.ID, is notification.Outcome) ([]notification.Notice, error) {
	if err := notification.ForgetOutcome(tx, in, string(t.ID)); err != nil {
		return nil, err
	}
	first := t.Comments[0]
	return []notification.Notice{{
		Cause: notification.Cause{
			Note: in, Thread: string(t.ID), Comment: string(first.ID), By: t.ResolvedBy, At: t.ResolvedAt,
		},
		People:  map[note.PersonID]notification.Kind{first.Author: notification.KindReply},
		Outcome: is,
	}}, nil
}

func (a *Anchor) passage(words string) edit.Passage {
	return edit.Passage{From: a.From, To: a.To, Words: words, Gone: a.Gone}
}

func (a *Anchor) at(p edit.Passage) { a.From, a.To, a.Gone = p.From, p.To, p.Gone }
