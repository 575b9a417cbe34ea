package thread

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/withheld"
)

// Agreed says what a person has been asked about, and accepts.
type Agreed struct {
	// SkipMissing allows that a conflict is accepted without its resolved, deleted and outdated parts.
	SkipMissing bool
}

// Accept makes the edit that a thread suggests, and resolves the thread. It does the same for its companions. A second
// call changes nothing.
func (s Threads) Accept(
	ctx context.Context, actor note.Actor, id note.ID, thread ID, agreed Agreed,
) (Thread, error) {
	return s.apply(ctx, actor, id, thread, func(tx *gorm.DB, n *note.Access, t *Thread) (*typing.Amendment, error) {
		if t.Suggestion.Outdated {
			return nil, ErrWordsChanged()
		}
		linked, err := t.siblings(tx, &n.Note)
		if err != nil {
			return nil, err
		}
		parts, isWhole := linked.parts(t)
		if !isWhole && !agreed.SkipMissing {
			return nil, errPartMissing()
		}
		all, text := linked.withCompanions(parts), edit.PlainBreaks(n.Body)
		edited, err := replaceAll(text, all)
		if err != nil {
			return nil, err
		}
		// The missing part may be what withholds the others. tree.UnlessPublic permits it in a note without visitors.
		if !isWhole && !actor.MayShowWithheld {
			return nil, withheld.ErrWouldShow
		}
		return s.acceptAll(tx, actor.Workspace, n, all, edited)
	})
}

// apply makes the edit that decide returns for an open suggestion, and does nothing for an accepted one.
func (s Threads) apply(
	ctx context.Context, actor note.Actor, id note.ID, thread ID,
	decide func(*gorm.DB, *note.Access, *Thread) (*typing.Amendment, error),
) (t Thread, err error) {
	_, err = typing.Amend(ctx, s.DB, actor, id, func(tx *gorm.DB, n *note.Access) (_ *typing.Amendment, err error) {
		if t, err = readOne(tx, &n.Note, thread); err != nil {
			return nil, err
		}
		switch {
		case t.Suggestion == nil:
			return nil, errs.Conflict("not-a-suggestion", "This thread suggests no change.")
		case t.Suggestion.Accepted:
			return nil, nil
		case !t.ResolvedAt.IsZero():
			return nil, errs.Conflict("suggestion-rejected", "This suggestion was rejected. Reopen it first.")
		}
		return decide(tx, n, &t)
	})
	if err != nil {
		return t, err
	}
	return t, notification.Notifications{DB: s.DB}.ReadThread(ctx, actor, id, string(thread))
}

// acceptAll resolves suggestions of one author, who is notified of the first one. edited is their change.
func (s Threads) acceptAll(
	tx *gorm.DB, in note.WorkspaceID, n *note.Access, all []*Thread, edited edit.Change,
) (_ *typing.Amendment, err error) {
	var resolved change.Discussed
	for _, t := range all {
		if err := t.accepted(tx, n); err != nil {
			return nil, err
		}
		t.ResolvedAt = s.DB.Now()
		one, err := save(tx, in, n, slices.Clone(t.Comments), t)
		if err != nil {
			return nil, err
		}
		resolved.Messages = append(resolved.Messages, one.Messages...)
	}
	t, first := all[0], all[0].Comments[0]
	resolved.Notices, err = t.outcome(tx, n.ID, notification.Accepted)
	return &typing.Amendment{
		Change:         edited,
		Key:            AcceptKey + string(t.ID),
		Credit:         history.Credit{SuggestedBy: first.Author, SuggestedByAssistant: first.Assistant},
		SuggestedBelow: t.Suggestion.Below,
		Also:           resolved,
	}, err
}

// replaceAll returns the change that some suggestions make in a text, and moves their anchors to the new words. None
// of them is outdated.
func replaceAll(text string, threads []*Thread) (edit.Change, error) {
	replacements := map[*Thread]edit.Replacement{}
	for _, t := range threads {
		replacements[t], _ = t.replacement(text)
	}
	threads = slices.SortedFunc(slices.Values(threads), func(a, b *Thread) int {
		return cmp.Or(a.Anchor.From-b.Anchor.From, a.Anchor.To-b.Anchor.To, a.Suggestion.Order-b.Suggestion.Order)
	})
	all := make([]edit.Replacement, len(threads))
	for i, t := range threads {
		if all[i] = replacements[t]; i > 0 && all[i].From < all[i-1].To { // it has followed its words into that one
			return edit.Change{}, ErrWordsChanged()
		}
	}
	later := edit.Replacing(edit.Length(text), all[1:]...)
	text, err := later.Apply(text)
	if err != nil {
		return later, err
	}
	all[0] = withoutEmptyBlock(text, all[0])
	first := edit.Replacing(edit.Length(text), all[0])
	shift := 0
	for i, r := range all {
		from, length := max(0, r.From+shift), edit.Length(r.Text) // it may have gone with the empty block
		threads[i].Anchor = &Anchor{From: from, To: min(from+length, first.NewLen())}
		shift += length - (r.To - r.From)
	}
	return later.Compose(first)
}

// AcceptKey begins the key of an accepted suggestion's edit.
const AcceptKey = "accept-"

// withoutEmptyBlock extends a replacement that removes the last property to the whole front matter.
func withoutEmptyBlock(text string, r edit.Replacement) edit.Replacement {
	block := frontmatter.Find(text).Text
	length := edit.Length(block)
	if r.To > length {
		return r
	}
	edited, err := edit.Replace(length, r.From, r.To, r.Text).Apply(block)
	tidy := frontmatter.Tidy(text, edited)
	if err != nil || tidy == edited {
		return r
	}
	return edit.Replacement{Passage: edit.Passage{To: length, Words: block}, Text: tidy}
}

// accepted saves the thread's anchor as one in the version that the viewer is about to make.
func (t *Thread) accepted(tx *gorm.DB, n *note.Access) error {
	t.Revision++
	t.Suggestion.Accepted, t.ResolvedBy, t.Names[n.Viewer] = true, n.Viewer, n.ViewerName
	t.Anchor.Version = n.Version + 1
	return t.saveAnchor(tx, n.ID)
}

// saveAnchor stores a new place of the thread's words.
func (t *Thread) saveAnchor(tx *gorm.DB, in note.ID) error {
	return tx.Model(&row{NoteID: in, ID: t.ID}).Updates(map[string]any{
		"anchor_version": t.Anchor.Version, "anchor_from": t.Anchor.From, "anchor_to": t.Anchor.To,
		"anchor_gone": false,
	}).Error
}
