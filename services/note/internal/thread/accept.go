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
)

// Accept makes the edit that a thread suggests, and resolves the thread. It does the same for its companions. If
// moved words would leave the note, it fails without mayRemoveMoved. A second call changes nothing.
func (s Threads) Accept(
	ctx context.Context, actor note.Actor, id note.ID, thread ID, mayRemoveMoved bool,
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
		case t.Suggestion.Outdated:
			return nil, ErrWordsChanged()
		}
		all, err := t.withCompanions(tx, &n.Note)
		if err != nil {
			return nil, err
		}
		text := edit.PlainBreaks(n.Body)
		edited, err := changeOf(text, all)
		if err == nil && !mayRemoveMoved {
			err = checkMoves(text, edited, all)
		}
		if err != nil {
			return nil, err
		}
		return s.acceptAll(tx, actor.Workspace, n, all, edited)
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
		if err := t.accepted(tx, n, edited); err != nil {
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

// changeOf returns the change that some suggestions make in a text. None of them is outdated.
func changeOf(text string, threads []*Thread) (edit.Change, error) {
	var all []edit.Replacement
	byOrder := func(a, b *Thread) int { return a.Suggestion.Order - b.Suggestion.Order }
	for _, t := range slices.SortedFunc(slices.Values(threads), byOrder) {
		r, _ := t.replacement(text)
		all = append(all, r)
	}
	slices.SortStableFunc(all, func(a, b edit.Replacement) int { return cmp.Or(a.From-b.From, a.To-b.To) })
	for i, r := range all[1:] {
		if r.From < all[i].To { // one has followed its words into the other
			return edit.Change{}, ErrWordsChanged()
		}
	}
	later := edit.Replacing(edit.Length(text), all[1:]...)
	text, err := later.Apply(text)
	if err != nil {
		return later, err
	}
	return later.Compose(edit.Replacing(edit.Length(text), withoutEmptyBlock(text, all[0])))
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

// accepted gives the thread the new words, in the version that the viewer is about to make by a change.
func (t *Thread) accepted(tx *gorm.DB, n *note.Access, by edit.Change) error {
	t.Revision++
	t.Suggestion.Accepted, t.ResolvedBy, t.Names[n.Viewer] = true, n.Viewer, n.ViewerName
	t.Anchor = &Anchor{Version: n.Version + 1, From: by.MapPos(t.Anchor.From, -1), To: by.MapPos(t.Anchor.To, 1)}
	return tx.Model(&row{NoteID: n.ID, ID: t.ID}).Updates(map[string]any{
		"anchor_version": t.Anchor.Version, "anchor_from": t.Anchor.From, "anchor_to": t.Anchor.To,
		"anchor_gone": false,
	}).Error
}
