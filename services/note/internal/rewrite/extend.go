package rewrite

import (
	"cmp"
	"slices"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/thread"
)

// span is a range of the merged text.
type span struct{ from, to int }

func (s span) touches(c merge.Conflict) bool { return s.from <= c.To && c.From <= s.to }

// extended returns a merge whose conflicts replace the earlier ones. whole is the merge of all edits, also the saved
// ones, into its text, and by is its change of the note.
//
// That needs a whole merge which leaves the text as it is, and has a conflict at each new and earlier one, and no
// further part. Otherwise it returns superseding.
func extended(m thread.Merge, whole merge.Result, by edit.Change, newID func(int) thread.ID) thread.Merge {
	if whole.Text != m.Text {
		return superseding(m, by)
	}
	// By First. The other conflicts were resolved, or are about words that were saved and then changed by others.
	isOpen, isTouched := map[int]bool{}, map[merge.Conflict]bool{}
	opens := func(s span) (found bool) {
		for _, c := range whole.Conflicts {
			if s.touches(c) {
				isOpen[c.First], isTouched[c], found = true, true, true
			}
		}
		return found
	}
	for _, p := range m.Proposals {
		if !opens(span{p.From, p.To}) {
			return superseding(m, by)
		}
	}
	ids := map[int]thread.ID{}
	for _, t := range m.Earlier {
		s := span{by.MapPos(t.Anchor.From, -1), by.MapPos(t.Anchor.To, 1)}
		if !opens(s) {
			return superseding(m, by)
		}
		i := slices.IndexFunc(whole.Conflicts, s.touches)
		if ids[i] == "" {
			ids[i] = t.ID
		}
	}
	isUntouched := func(c merge.Conflict) bool { return isOpen[c.First] && !isTouched[c] }
	if slices.ContainsFunc(whole.Conflicts, isUntouched) { // somebody may have rejected it
		return superseding(m, by)
	}
	all := thread.Proposals(whole.Conflicts, func(i int) thread.ID { return cmp.Or(ids[i], newID(i)) })
	m.Proposals, m.Replaces = nil, true
	for i, c := range whole.Conflicts {
		if isOpen[c.First] {
			m.Proposals = append(m.Proposals, all[i])
		}
	}
	return m
}

// superseding lets each new conflict take the place of an earlier one within its words. The others are added to the
// earlier ones, so that no words are lost. So are those in parts or of several sentences.
func superseding(m thread.Merge, by edit.Change) thread.Merge {
	for _, t := range m.Earlier {
		from, to := by.MapPos(t.Anchor.From, -1), by.MapPos(t.Anchor.To, 1)
		at := slices.IndexFunc(m.Proposals, func(p thread.Proposal) bool {
			return p.Links.Next == "" && p.From <= from && to <= p.To
		})
		if at >= 0 && t.Suggestion.Next == "" && len(merge.Sentences(t.Suggestion.Replacement)) <= 1 {
			m.Proposals[at].ID = t.ID
		}
	}
	return m
}
