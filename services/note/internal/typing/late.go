package typing

import (
	"cmp"
	"slices"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/withheld"
)

// lateAfter is the age up to which two edits count as typed at the same moment. The web app has it, too.
const lateAfter = 3 * time.Second

// clampTypedAt limits a time that a client has given. Any age above lateAfter has the same effect, and an
// earlier time would let history.ForgetEdits delete the edit too soon.
func clampTypedAt(typedAt, now time.Time) time.Time {
	if typedAt.IsZero() || typedAt.After(now) {
		return now
	}
	return now.Add(-min(now.Sub(typedAt), 2*lateAfter))
}

var errLate = errs.Conflict("edit-late", "The edit has missed another change. Send it as a late change.")

// unseen returns the versions that have changed the text since the one on the screen of t's author.
func (m *merger) unseen(t typed) (history.Versions, error) {
	since, err := m.Versions.Since(cmp.Or(t.Seen, t.Version), m.first)
	all := slices.Concat(since, history.Versions{m.made()})
	return slices.DeleteFunc(all, func(v edit.Version) bool { return !changesText(v) }), err
}

// isLate reports whether t or a version that it has missed is older than lateAfter. Only a client that says what it
// has seen can send a late change.
func (m *merger) isLate(t typed, unseen history.Versions) bool {
	limit := m.Now.Add(-lateAfter)
	return t.Seen != 0 && slices.ContainsFunc(unseen, func(v edit.Version) bool {
		return v.TypedAt.Before(limit) || t.TypedAt.Before(limit)
	})
}

// checkWithheld is withheld.Check for a typed edit. Merged by characters, an edit of withheld text and another one
// could tear a line, or publish it. So the second is late at any age, or is refused if its client cannot handle that.
func (m *merger) checkWithheld(t typed, result mapped, unseen history.Versions) (*edit.Span, error) {
	span, err := withheld.Check(m.Note.Body, result.body, t.MayShowWithheld)
	if len(unseen) == 0 {
		return span, err
	}
	adds := withheld.Adds(t.Change)
	if t.Seen != 0 && (span != nil || adds || slices.ContainsFunc(unseen, changesWithheld)) {
		return nil, errLate
	}
	if !t.MayShowWithheld && (result.wasWithheld || adds) {
		inPublic, inWithheld := withheld.Differences(m.Note.Body, result.body)
		if inPublic && (result.wasWithheld || !inWithheld) {
			return nil, withheld.ErrWouldShow
		}
	}
	return span, err
}

func changesWithheld(v edit.Version) bool {
	return slices.ContainsFunc(v.Edits, func(e edit.Edit) bool { return e.Withheld != nil })
}

func changesText(v edit.Version) bool {
	return slices.ContainsFunc(v.Edits, func(e edit.Edit) bool { return !e.Change.Empty() })
}
