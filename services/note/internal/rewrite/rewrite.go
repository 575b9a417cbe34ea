// Package rewrite changes a text for callers who do not see what others type: assistants, who name words instead of
// counting units, and editors that were offline or are in a terminal. Package merge has the rule for all of them.
//
// It guarantees:
//   - All pairs of an assistant's call apply or none. The same call or late change again changes nothing.
//   - What others have typed since the caller's version stays. If it changed the same words, an assistant's call is
//     refused. If it changed the same sentence, that part of a late change becomes a suggestion.
package rewrite

import (
	"cmp"
	"context"
	"fmt"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/typing"
)

// Notes has the use cases.
type Notes struct{ DB *postgres.DB }

// Call replaces words in the text of a version.
type Call struct {
	Note    note.ID
	Version int32
	Pairs   []Pair
}

// id returns a UUID that only the same call of the same person has.
func (c Call) id(actor note.Actor, part int) string {
	return uuid.NewSHA1(uuid.NameSpaceOID, fmt.Appendf(nil, "%s %d %s", actor.Person, part, postgres.JSON(c))).String()
}

// Edit makes the replacements, and returns the version that has them.
func (s Notes) Edit(ctx context.Context, actor note.Actor, c Call) (version int32, err error) {
	text, found, err := s.locate(ctx, actor, c, note.ToEdit)
	if err != nil {
		return 0, err
	}
	key := c.id(actor, 0)
	_, err = typing.Amend(ctx, s.DB, actor, c.Note, func(tx *gorm.DB, n *note.Access) (*typing.Amendment, error) {
		missed, err := since(tx, n, c.Version)
		if err != nil {
			return nil, err
		}
		if upTo, done := missed.With(key); done {
			version = c.Version + int32(len(upTo)) //nolint:gosec // at most the note's version
			return nil, nil
		}
		now, err := relocate(text, found, n)
		if err != nil {
			return nil, err
		}
		version = n.Version + 1
		return &typing.Amendment{Change: edit.Replacing(edit.Length(n.Body), now...), Key: key}, nil
	})
	return version, err
}

// Suggest makes a suggestion of each replacement, in the order of the text. The first one gets the comment.
func (s Notes) Suggest(ctx context.Context, actor note.Actor, c Call, comment string) ([]thread.Thread, error) {
	text, found, err := s.locate(ctx, actor, c, note.ToComment)
	if err != nil {
		return nil, err
	}
	proposals := make([]thread.Proposal, len(found))
	for i, r := range found {
		proposals[i] = thread.Proposal{ID: thread.ID(c.id(actor, i+1)), From: r.From, To: r.To, Replacement: r.Text}
	}
	proposals[0].Body = comment
	all, err := thread.Threads{DB: s.DB}.Suggest(ctx, actor, c.Note, c.Version, proposals...)
	if errs.CodeOf(err) != errs.CodeOf(thread.ErrWordsChanged()) {
		return all, err
	}
	n, err := access.Notes{DB: s.DB}.Read(ctx, actor, c.Note, note.ToRead)
	if err != nil {
		return nil, err
	}
	_, err = relocate(text, found, &n) // its error shows the words
	return nil, cmp.Or(err, thread.ErrWordsChanged())
}

// Append adds text to the end, and returns the version that has it.
func (s Notes) Append(ctx context.Context, actor note.Actor, id note.ID, text string) (int32, error) {
	if text == "" {
		return 0, errs.Invalid("nothing-to-change", "Give a text.")
	}
	if _, err := (note.Edit{Body: &text}).Clean(); err != nil {
		return 0, err
	}
	n, err := typing.Amend(ctx, s.DB, actor, id, func(_ *gorm.DB, n *note.Access) (*typing.Amendment, error) {
		return &typing.Amendment{Change: edit.Appending(n.Body, text), Key: uuid.NewString()}, nil
	})
	return n.Version, err
}

// Anchor returns the place of words that the present text has once.
func (s Notes) Anchor(ctx context.Context, actor note.Actor, id note.ID, words string) (*thread.Anchor, error) {
	n, err := access.Notes{DB: s.DB}.Read(ctx, actor, id, note.ToComment)
	if err != nil {
		return nil, err
	}
	p, err := find(edit.PlainBreaks(n.Body), words, "quote", n.Version)
	return &thread.Anchor{Version: n.Version, From: p.From, To: p.To}, err
}

// locate returns the text of the call's version, and the replacements in it.
func (s Notes) locate(ctx context.Context, actor note.Actor, c Call, want note.Act) (string, []edit.Replacement, error) {
	text, err := history.History{DB: s.DB}.Text(ctx, actor, c.Note, c.Version, want)
	if err != nil {
		return "", nil, err
	}
	found, err := locate(text, c)
	return text, found, err
}

// since returns the versions from one to that of n, with only the keys of their edits.
func since(tx *gorm.DB, n *note.Access, version int32) (history.Versions, error) {
	kept, err := history.KeptKeys(tx, n.ID, version)
	if err != nil {
		return nil, err
	}
	return kept.Until(n.Version).Since(version, n.Version)
}
