package typing

import (
	"slices"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/history"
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

// refuseLate returns an error if t has missed a change of the text, and one of the two is older than lateAfter.
func (m *merger) refuseLate(t typed) error {
	if t.Seen == 0 {
		return nil
	}
	unseen, err := m.Versions.Since(t.Seen, m.first)
	if err != nil {
		return err
	}
	limit := m.Now.Add(-lateAfter)
	for _, v := range slices.Concat(unseen, history.Versions{m.made()}) {
		if changesText(v) && (v.TypedAt.Before(limit) || t.TypedAt.Before(limit)) {
			return errs.Conflict("edit-late", "The edit has missed another change. Send it as a late change.")
		}
	}
	return nil
}

func changesText(v edit.Version) bool {
	return slices.ContainsFunc(v.Edits, func(e edit.Edit) bool { return !e.Change.Empty() })
}
