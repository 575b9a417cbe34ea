package thread

import (
	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/note"
)

// Links tie a suggestion to others from the same late change. The JSON is how they are stored.
type Links struct {
	// Order is its place among them.
	Order int `json:"order,omitempty"`
	// Next is the next part of a conflict that takes several suggestions. The last part has the first one.
	Next  ID     `json:"next,omitempty"`
	Moves []Move `json:"moves,omitempty"`
}

// Move has words that a suggestion removes, although somebody may only have moved them.
type Move struct {
	Quote string     `json:"quote"`
	Kept  merge.Kept `json:"kept"`
	// Half is the suggestion with their other place, if the two belong together.
	Half ID `json:"half,omitempty"`
}

// Proposals returns one for each conflict of a merge.
func Proposals(conflicts []merge.Conflict, idOf func(index int) ID) []Proposal {
	all := make([]Proposal, len(conflicts))
	for i, c := range conflicts {
		links := Links{Order: i}
		if c.Next != i {
			links.Next = idOf(c.Next)
		}
		for _, m := range c.Moves {
			move := Move{Quote: note.Beginning(m.Quote, maxQuote), Kept: m.Kept}
			if m.Half != merge.Nowhere {
				move.Half = idOf(m.Half)
			}
			links.Moves = append(links.Moves, move)
		}
		all[i] = Proposal{ID: idOf(i), From: c.From, To: c.To, Replacement: c.Late, Links: links}
	}
	return all
}

// Companions returns the suggestions that are accepted with this one, if they are open.
func (l Links) Companions() (all []ID) {
	if l.Next != "" {
		all = append(all, l.Next)
	}
	for _, m := range l.Moves {
		if m.Half != "" {
			all = append(all, m.Half)
		}
	}
	return all
}

// withCompanions returns t, its open companions, theirs, and so on. The parts of a conflict go all or none.
func (t *Thread) withCompanions(tx *gorm.DB, n *note.Note) ([]*Thread, error) {
	if len(t.Suggestion.Companions()) == 0 {
		return []*Thread{t}, nil
	}
	threads, err := read(tx, n, "")
	if err != nil {
		return nil, err
	}
	open := map[ID]*Thread{}
	for i, other := range threads {
		s, isOwn := other.Suggestion, other.Comments[0].Author == t.Comments[0].Author
		if s != nil && isOwn && !s.Accepted && !s.Outdated && other.ResolvedAt.IsZero() {
			open[other.ID] = &threads[i]
		}
	}
	open[t.ID] = t
	all := takeParts(open, t.ID)
	if all == nil {
		return nil, errs.Conflict("part-missing",
			"This is one part of a long suggestion. Another part is rejected, deleted or outdated.")
	}
	for next := 0; next < len(all); next++ {
		for _, id := range all[next].Suggestion.Companions() {
			all = append(all, takeParts(open, id)...)
		}
	}
	return all, nil
}

// takeParts removes a suggestion and its other parts from open. It returns them, or nil if one is not there.
func takeParts(open map[ID]*Thread, first ID) (parts []*Thread) {
	for id := first; open[id] != nil; {
		part := open[id]
		delete(open, id)
		parts, id = append(parts, part), part.Suggestion.Next
		if id == "" || id == first {
			return parts
		}
	}
	return nil
}

// MovedWordsError means that accepting would remove words that somebody may only have moved.
type MovedWordsError struct{ Quotes []string }

func (e *MovedWordsError) Error() string { return "accepting removes moved words" }

// Unwrap returns an errs.Conflict for callers that do not know this type.
func (e *MovedWordsError) Unwrap() error {
	return errs.Conflict("removes-moved", "Accepting removes words that somebody may only have moved, such as %q. "+
		"A request to the API can have the header Remove-Moved: true.", e.Quotes[0])
}

// checkMoves refuses the change of some suggestions if it takes words out of a text that they should only move.
func checkMoves(text string, by edit.Change, threads []*Thread) error {
	var moves []Move
	var kept []merge.Kept
	for _, t := range threads {
		for _, m := range t.Suggestion.Moves {
			moves, kept = append(moves, m), append(kept, m.Kept)
		}
	}
	if len(moves) == 0 {
		return nil
	}
	after, err := by.Apply(text)
	if err != nil {
		return err
	}
	var lost []string
	for _, i := range merge.LostBetween(text, after, kept) {
		lost = append(lost, moves[i].Quote)
	}
	if len(lost) > 0 {
		return &MovedWordsError{lost}
	}
	return nil
}
