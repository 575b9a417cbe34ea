package typing

import (
	"cmp"
	"slices"
	"strings"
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

// checkWithheld is withheld.CheckTyped for an edit that may have missed others; change and body are t after those.
// Merged by characters, an edit of withheld text could tear a line, or publish it. So it is late at any age, or is
// refused if its client cannot handle that.
func (m *merger) checkWithheld(t typed, change edit.Change, body string, unseen history.Versions) ([]edit.Span, error) {
	spans, err := withheld.CheckTyped(m.Note.Body, change, body, t.MayShowWithheld)
	if len(unseen) == 0 {
		return spans, err
	}
	concurrent := withheld.Concurrent{Earlier: m.typedBefore(t), Change: change, Before: m.Note.Body, After: body}
	for _, v := range unseen {
		concurrent.Missed = append(concurrent.Missed, v.Edits...)
	}
	switch {
	case t.Seen != 0 && (err != nil || len(spans) > 0 || concurrent.MayHaveStrayed()):
		return nil, errLate
	case t.Seen == 0 && !t.MayShowWithheld && concurrent.MayHaveStrayed():
		return nil, withheld.ErrWouldShow
	}
	return spans, err
}

// typedBefore returns what t's editor has inserted since the version on its screen.
func (m *merger) typedBefore(t typed) string {
	var all strings.Builder
	for _, e := range m.earlier(t) {
		if e.IsSeen {
			all.WriteString(e.Change.Inserted())
		}
	}
	return all.String()
}

func changesText(v edit.Version) bool {
	return slices.ContainsFunc(v.Edits, func(e edit.Edit) bool { return !e.Change.Empty() })
}
