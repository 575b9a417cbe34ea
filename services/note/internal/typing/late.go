package typing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/collision"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/withheld"
)

const (
	// lateAfter is the age up to which two edits count as typed at the same moment.
	lateAfter = 3 * time.Second
	// maxStall is the age up to which an insertion may still be merged by characters.
	maxStall = 30 * time.Second
)

// clampTypedAt limits a time that a client has given. Any age above maxStall has the same effect, and an
// earlier time would let history.ForgetEdits delete the edit too soon.
func clampTypedAt(typedAt, now time.Time) time.Time {
	if typedAt.IsZero() || typedAt.After(now) {
		return now
	}
	return now.Add(-min(now.Sub(typedAt), 2*maxStall))
}

var errLate = errs.Conflict("edit-late", "The edit has missed another change. Send it as a late change.")

// unseen returns the versions that have changed the text since the one on the screen of t's author.
func (m *merger) unseen(t typed) (history.Versions, error) {
	since, err := m.Versions.Since(cmp.Or(t.Seen, t.Version), m.first)
	all := slices.Concat(since, history.Versions{m.made()})
	return slices.DeleteFunc(all, func(v edit.Version) bool { return !changesText(v) }), err
}

// isLate reports whether t must not be merged by characters with the versions that it has missed; merged is t after
// those. A client that does not say what it has seen may be unable to send a late change, so it is refused less often.
func (m *merger) isLate(t typed, merged collision.Edit, unseen history.Versions) bool {
	oldest := t.TypedAt
	for _, v := range unseen {
		if v.TypedAt.Before(oldest) {
			oldest = v.TypedAt
		}
	}
	age := m.Now.Sub(oldest)
	if len(unseen) == 0 || age <= lateAfter {
		return false
	}
	merged.Earlier = nil
	for _, v := range unseen {
		for _, e := range v.Edits {
			// Only the edit that t follows is surely from its editor. Its author may type on another device, too.
			isSeen := v.Version == int(t.Version) && e.ActorID == string(t.By)
			merged.Earlier = append(merged.Earlier, collision.Earlier{Change: e.Change, IsSeen: isSeen})
		}
	}
	if t.Seen == 0 {
		return collision.Overlaps(t.Change, merged.Earlier)
	}
	if age > maxStall {
		return true
	}
	isFresh := m.Now.Sub(t.TypedAt) <= lateAfter
	isInsertion := t.Change.Deleted() == 0 || isFresh && merged.OnlyInserts()
	return !isInsertion || merged.Meets()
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
