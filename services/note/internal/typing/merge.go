package typing

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/collision"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
)

// typed is an edit with its author and the time of its arrival.
type typed struct {
	Edit

	By note.PersonID
	At time.Time
	// MayShowWithheld is that of the actor.
	MayShowWithheld bool
}

// merger makes one version of a note's text from the edits that arrive together.
type merger struct {
	// Note is the locked note, and after Add the note after the edits.
	Note *note.Access
	// Roles are those of the people who type, and of those whom they mention.
	Roles map[note.PersonID]note.Role
	// Versions reach back to the oldest version that an edit starts from, if they are kept.
	Versions history.Versions
	// Remaining is what the workspace's limits allow.
	Remaining note.Remaining
	// Now is the time after the waits for the queue and the lock.
	Now time.Time

	first   int32          // the note's version before the edits
	event   change.Changed // with the edits so far
	typedAt time.Time      // of the oldest edit
	deleted int            // units
}

// merged is the result of merger.
type merged struct {
	// Event is nil if no edit was added.
	Event change.Event

	first    int32
	versions history.Versions // with the new one
}

// Add merges t with the edits before it. If t cannot be merged, the note stays as it was.
func (m *merger) Add(t typed) error {
	if m.first == 0 {
		m.first, m.event = m.Note.Version, change.Changed{Before: m.Note.Body, Roles: m.Roles, Typed: true}
	}
	viewer := note.Access{Note: m.Note.Note, Viewer: t.By, Role: m.Roles[t.By]}
	if err := viewer.May(note.ToEdit); err != nil {
		return err
	}
	missed, err := m.Versions.After(t.Base, m.first, m.event.Before)
	if err != nil {
		return err
	}
	if _, done := append(missed[:len(missed):len(missed)], m.made()).With(t.Key); done {
		return nil
	}
	unseen, err := m.unseen(t)
	if err != nil {
		return err
	}
	change, body, err := m.merge(t.Key, t.Change, missed)
	if err != nil {
		return err
	}
	met := collision.Edit{Change: change, After: body, Earlier: m.earlier(t)}
	if m.isLate(t, met, unseen) {
		return errLate
	}
	check := func(_ string, change edit.Change, body string) ([]edit.Span, error) {
		spans, err := m.checkWithheld(t, change, body, unseen)
		return spans, cmp.Or(err, m.Remaining.Check(note.Usage{Bytes: int64(len(body) - len(m.event.Before))}))
	}
	own := edit.Edit{Key: t.Key, ActorID: string(t.By), Change: change}
	if err := changeText(&m.Note.Note, &m.event, own, body, check); err != nil {
		return err
	}
	if m.typedAt.IsZero() || t.TypedAt.Before(m.typedAt) {
		m.typedAt = t.TypedAt
	}
	m.deleted += change.Deleted()
	if len(met.Earlier) > 0 {
		m.mend(t.By, met)
	}
	m.Note.Viewer, m.Note.ViewerName = t.By, ""
	if m.Note.Version == m.first {
		m.Note.Touch(t.At)
	}
	m.Note.UpdatedBy, m.Note.UpdatedByName = t.By, ""
	return nil
}

// earlier returns the edits that were saved while t was made. Up to its base, its author's are from the same editor.
func (m *merger) earlier(t typed) (all []collision.Earlier) {
	versions, _ := m.Versions.Since(cmp.Or(t.Seen, t.Version), m.first) // Add has found them
	for _, v := range append(slices.Clip(versions), m.made()) {
		for _, e := range v.Edits {
			isSeen := v.Version <= int(t.Version) && e.ActorID == string(t.By)
			all = append(all, collision.Earlier{Change: e.Change, IsSeen: isSeen})
		}
	}
	return all
}

// mend adds an edit if the last one and those that its author had not seen have broken each other's Markdown.
func (m *merger) mend(by note.PersonID, last collision.Edit) {
	change := collision.Mend(last)
	if change.Empty() {
		return
	}
	if body, err := change.Apply(last.After); err == nil {
		mend := edit.Edit{Key: uuid.NewString(), ActorID: string(by), Change: change}
		onlyMarks := func(string, edit.Change, string) ([]edit.Span, error) { return nil, nil }
		_ = changeText(&m.Note.Note, &m.event, mend, body, onlyMarks) // if it is too long, the edit is saved without it
	}
}

// continuing begins the key of an edit that goes on with its author's last words. Where somebody else has inserted
// at the same place, it comes first; otherwise the letters of two people would alternate.
const continuing = "continue-"

// merge returns the change after all edits that it does not know, and the text after it.
func (m *merger) merge(key string, change edit.Change, missed history.Versions) (edit.Change, string, error) {
	var err error
	for _, edits := range append(missed[:len(missed):len(missed)], m.made()) {
		for _, e := range edits.Edits {
			if change, err = change.Map(e.Change, strings.HasPrefix(key, continuing)); err != nil {
				return change, "", invalidChange(err)
			}
		}
	}
	body, err := change.Apply(m.Note.Body)
	if err != nil {
		return change, "", invalidChange(err)
	}
	return change, body, nil
}

func invalidChange(err error) error {
	detail := "The change belongs to a text of another length."
	if errors.Is(err, edit.ErrSurrogate) {
		detail = "The change cuts a character in half."
	}
	return errs.Unprocessable("change-invalid", "%s", detail).WithField("change").WithCause(err)
}

// made returns the version so far.
func (m *merger) made() edit.Version {
	return edit.Version{Version: int(m.first) + 1, Edits: m.event.Edits, TypedAt: m.typedAt}
}

// Finish ends the version.
func (m *merger) Finish() (merged, error) {
	if len(m.event.Edits) == 0 {
		return merged{first: m.first, versions: m.Versions}, nil
	}
	made, err := edit.NewVersion(int(m.first)+1, m.event.Edits)
	if err != nil {
		return merged{}, err
	}
	const much = 10 // UTF-16 units
	m.event.Cleared = m.deleted >= much && 2*m.deleted >= m.event.Edits[0].Change.Len()
	return merged{Event: m.event, first: m.first, versions: append(slices.Clip(m.Versions), made)}, nil
}

// Answer returns the versions after the one that t starts from, up to the one with t.
func (m *merged) Answer(t typed) history.Versions {
	present := m.first
	if m.Event != nil {
		present++
	}
	missed, err := m.versions.Since(t.Version, present)
	if err != nil {
		return nil // Add has returned the error
	}
	upTo, _ := missed.With(t.Key)
	return upTo
}
