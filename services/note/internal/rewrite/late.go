package rewrite

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/withheld"
)

// maxLateEdits limits a late change, because each edit copies the text.
const maxLateEdits = 100

// Late is a change whose author could not see what others did meanwhile.
type Late struct {
	// Base is the text before the edits. It need not be that of a version, so it does not matter how old it is.
	Base string
	// Version is the last one that the author knows. The keys of edits are looked for in those after it.
	Version int32
	// Edits each start from the text after the one before. Earlier requests may have saved the first ones.
	Edits []edit.Edit
	// TypedAt is when the author began the edits, by the service's clock. Zero means now.
	TypedAt time.Time
}

// Merged is the note after a late change.
type Merged struct {
	note.Access
	Conflicts []Conflict
	// Other has made all other edits since the author's version. It is empty if several have, or nobody is known.
	Other     note.PersonID
	OtherName string
}

// Conflict is a part of a late change that has become a suggestion.
type Conflict struct {
	Thread      thread.ID
	Saved, Late string
}

// Merge merges a late change. Where others have changed the same sentence, theirs stays, and the late one becomes a
// suggestion of the actor. If that cannot be made, nothing is saved.
func (s Notes) Merge(ctx context.Context, actor note.Actor, id note.ID, late Late) (m Merged, err error) {
	text, err := late.check()
	if err != nil {
		return m, err
	}
	n, err := typing.Amend(ctx, s.DB, actor, id, func(tx *gorm.DB, n *note.Access) (*typing.Amendment, error) {
		missed, err := history.KeptKeys(tx, id, late.Version)
		if err != nil {
			return nil, err
		}
		older, err := history.OlderKeys(tx, id, actor.Person)
		if err != nil {
			return nil, err
		}
		done := late.saved(missed, older)
		if len(missed) > 0 && missed[0].Version != int(late.Version)+1 {
			missed = nil // the authors of the deleted edits are unknown
		}
		var open []thread.Thread
		m, open, err = earlier(tx, actor, &n.Note, late.Edits[:done], missed)
		if err != nil || done == len(late.Edits) {
			return nil, err
		}
		a, next, err := late.merge(ctx, actor, done, text, n.Body, open)
		if err != nil {
			return nil, err
		}
		next.Others = othersOf(&n.Note, missed)
		if next.Replaces {
			m.Conflicts = nil
		}
		for _, p := range next.Proposals {
			saved, _ := edit.Slice(next.Text, p.From, p.To) // the merge has found them there
			m.Conflicts = slices.DeleteFunc(m.Conflicts, func(c Conflict) bool { return c.Thread == p.ID })
			m.Conflicts = append(m.Conflicts, Conflict{p.ID, saved, p.Replacement})
		}
		a.Also, err = thread.Threads{DB: s.DB}.SaveConflicts(tx, actor, n, next)
		return a, err
	})
	m.Access = n
	return m, err
}

// merge merges the edits after the first done ones, which lead to text, into the saved text. open are the conflicts of
// the first ones.
func (l Late) merge(
	ctx context.Context, actor note.Actor, done int, text, saved string, open []thread.Thread,
) (_ *typing.Amendment, next thread.Merge, err error) {
	base, _ := l.textAfter(done) // check has applied them
	if err := checkOwn(actor, base, l.Edits[done:], text); err != nil {
		return nil, next, err
	}
	merged, err := mergeTexts(ctx, base, text, saved)
	if err != nil {
		return nil, next, err
	}
	key := l.Edits[len(l.Edits)-1].Key
	a := &typing.Amendment{Change: merge.Between(saved, merged.Text), Key: key, TypedAt: l.TypedAt}
	for _, e := range l.Edits[done : len(l.Edits)-1] {
		a.Includes = append(a.Includes, e.Key)
	}
	idOf := func(i int) thread.ID { return conflictID(actor, key, i) }
	next = thread.Merge{Text: merged.Text, Key: key, Proposals: thread.Proposals(merged.Conflicts, idOf), Earlier: open}
	if len(open) == 0 || len(merged.Conflicts) == 0 {
		return a, next, nil
	}
	whole, err := mergeTexts(ctx, l.Base, text, merged.Text)
	if err != nil {
		return nil, next, err
	}
	return a, extended(next, whole, a.Change, idOf), nil
}

// mergeTexts merges the change from base to text into the saved text.
func mergeTexts(ctx context.Context, base, text, saved string) (merge.Result, error) {
	merged, err := merge.Merge(ctx, base, text, saved)
	if err == nil && withheld.ShownUnseen(base, text, saved, merged.Text) {
		merged = merged.AsConflict()
	}
	return merged, err
}

// checkOwn refuses edits that show withheld text of their base. The merge could add a public copy of it, also if the
// saved text still withholds its own, or has none left.
func checkOwn(actor note.Actor, base string, edits []edit.Edit, text string) (err error) {
	if actor.MayShowWithheld {
		return nil
	}
	all := edits[0].Change
	for _, e := range edits[1:] {
		if all, err = all.Compose(e.Change); err != nil {
			return err
		}
	}
	_, err = withheld.CheckTyped(base, all, text, false)
	return err
}

// check returns the text after all edits.
func (l Late) check() (string, error) {
	if len(l.Edits) == 0 || len(l.Edits) > maxLateEdits {
		return "", errs.Invalid("invalid-edits", "Give 1 to %d edits.", maxLateEdits).WithField("edits")
	}
	text, err := l.textAfter(len(l.Edits))
	if err != nil {
		return "", errs.Invalid("invalid-edits", "The edits do not fit the base.").WithField("edits").WithCause(err)
	}
	_, err = note.Edit{Body: &text}.Clean()
	return text, err
}

// textAfter returns the text after the first edits.
func (l Late) textAfter(edits int) (text string, err error) {
	text = l.Base
	for i := 0; i < edits && err == nil; i++ {
		text, err = l.Edits[i].Change.Apply(text)
	}
	return text, err
}

// saved returns how many of the edits are in the versions, or in older ones with these keys. The
// last saved edit decides, because a merge by 0.5.0 has only the keys of its first and last edit.
func (l Late) saved(missed history.Versions, olderKeys []string) int {
	for n := len(l.Edits); n > 0; n-- {
		key := l.Edits[n-1].Key
		if _, done := missed.With(key); done || slices.Contains(olderKeys, key) {
			return n
		}
	}
	return 0
}

// earlier returns who else has edited the note, and the conflicts of saved edits, whose response may have been lost.
// open are those that a further edit continues.
func earlier(
	tx *gorm.DB, actor note.Actor, n *note.Note, saved []edit.Edit, missed history.Versions,
) (m Merged, open []thread.Thread, err error) {
	var keys []string
	for _, e := range saved {
		keys = append(keys, e.Key)
		for i := 0; ; i++ {
			s, err := thread.Suggested(tx, n.ID, conflictID(actor, e.Key, i))
			if err != nil {
				return m, nil, err
			}
			if s == nil {
				break
			}
			m.Conflicts = append(m.Conflicts, Conflict{conflictID(actor, e.Key, i), s.Words, s.Replacement})
		}
	}
	if open, err = thread.OpenConflicts(tx, n, actor.Person, keys); err != nil {
		return m, nil, err
	}
	for _, t := range open {
		if !slices.ContainsFunc(m.Conflicts, func(c Conflict) bool { return c.Thread == t.ID }) {
			m.Conflicts = append(m.Conflicts, Conflict{t.ID, t.Suggestion.Words, t.Suggestion.Replacement})
		}
	}
	if m.Other = onlyOther(actor.Person, missed); m.Other == "" {
		return m, open, nil
	}
	names, err := directory.Names(tx, m.Other)
	m.OtherName = names[m.Other]
	return m, open, err
}

// othersOf returns who has made the missed edits, or else the note's last editor.
func othersOf(n *note.Note, missed history.Versions) (all []note.PersonID) {
	for _, v := range missed {
		for _, e := range v.Edits {
			if by := note.PersonID(e.ActorID); by != "" && !slices.Contains(all, by) {
				all = append(all, by)
			}
		}
	}
	if len(all) == 0 && n.UpdatedBy != "" {
		return []note.PersonID{n.UpdatedBy}
	}
	return all
}

// onlyOther returns the author of all edits that are not the person's, if they have one.
func onlyOther(person note.PersonID, missed history.Versions) (other note.PersonID) {
	for _, v := range missed {
		for _, e := range v.Edits {
			switch by := note.PersonID(e.ActorID); {
			case by == person:
			case other == "":
				other = by
			case other != by:
				return ""
			}
		}
	}
	return other
}

// conflictID returns the id of a conflict's suggestion, which is the same when a request is repeated.
func conflictID(actor note.Actor, key string, number int) thread.ID {
	return thread.ID(uuid.NewSHA1(uuid.NameSpaceOID, fmt.Appendf(nil, "%s conflict %d %s", actor.Person, number, key)).String())
}
