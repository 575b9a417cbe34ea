package thread

import (
	"cmp"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
)

// siblings has a suggestion, and those that its links may name: the others of its author in the note.
type siblings map[ID]*Thread

func (t *Thread) siblings(tx *gorm.DB, n *note.Note) (siblings, error) {
	all := siblings{t.ID: t}
	if t.Suggestion.Next == "" && len(t.Suggestion.Moves) == 0 {
		return all, nil
	}
	threads, err := read(tx, n, "")
	for i, other := range threads {
		if other.Suggestion != nil && other.ID != t.ID && other.Comments[0].Author == t.Comments[0].Author {
			all[other.ID] = &threads[i]
		}
	}
	return all, err
}

// isAcceptable reports whether a suggestion, which may be nil, is open and not outdated.
func (t *Thread) isAcceptable() bool {
	return t != nil && t.ResolvedAt.IsZero() && !t.Suggestion.Accepted && !t.Suggestion.Outdated
}

func errPartMissing() error {
	return errs.Conflict("part-missing",
		"This suggestion has several parts, and one is resolved, deleted or outdated. "+
			"To accept the others, a request to the API can have the header Skip-Missing: true.")
}

// parts returns an acceptable suggestion, and then the other acceptable parts of its conflict. isWhole means that there
// is no further one, not even an accepted one, which may have been undone.
func (s siblings) parts(t *Thread) (all []*Thread, isWhole bool) {
	if t.Suggestion.First == "" {
		return []*Thread{t}, true
	}
	isWhole = true
	for _, part := range s {
		if part.Suggestion.First != t.Suggestion.First {
			continue
		}
		isWhole = isWhole && s[part.Suggestion.Next].isAcceptable()
		if part != t && part.isAcceptable() {
			all = append(all, part)
		}
	}
	slices.SortFunc(all, func(a, b *Thread) int { return cmp.Compare(a.Suggestion.Order, b.Suggestion.Order) })
	return slices.Insert(all, 0, t), isWhole
}

// withCompanions adds to some suggestions their companions, those of these, and so on. It takes only whole ones.
func (s siblings) withCompanions(all []*Thread) []*Thread {
	for next := 0; next < len(all); next++ {
		for _, id := range all[next].Suggestion.Companions() {
			if !s[id].isAcceptable() || slices.Contains(all, s[id]) {
				continue
			}
			if parts, isWhole := s.parts(s[id]); isWhole {
				all = append(all, parts...)
			}
		}
	}
	return all
}
