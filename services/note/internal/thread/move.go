package thread

import (
	"slices"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
)

// Move has words that a suggestion removes, although nobody has deleted them. The JSON is how it is stored.
type Move struct {
	// Words are the first ones, with a space between them.
	Words string `json:"words"`
	// To is the suggestion that puts them in their other place. It is empty if there is none.
	To ID `json:"to,omitempty"`
}

// NewMove returns a move of words to nowhere. It names the paths of links only if there is nothing else.
func NewMove(words []string) Move {
	isPath := func(word string) bool { return strings.HasPrefix(word, "/") }
	if readable := slices.DeleteFunc(slices.Clone(words), isPath); len(readable) > 0 {
		words = readable
	}
	return Move{Words: note.Beginning(strings.Join(words, " "), maxQuote)}
}

func errRemovesMoved(words []string) error {
	named := note.Beginning(strings.Join(words, " … "), maxQuote)
	return errs.Conflict("removes-moved",
		"Accepting removes words that somebody has only moved, and no open suggestion puts them back: %q. "+
			"A request to the API can have the header Remove-Moved: true.", named)
}

// withOtherHalves returns t, the suggestions that complete its moves, those that complete theirs, and so on. removed
// has the words of the moves that none can complete.
func (t *Thread) withOtherHalves(tx *gorm.DB, n *note.Note) (all []*Thread, removed []string, err error) {
	all = []*Thread{t}
	if len(t.Suggestion.Moves) == 0 {
		return all, nil, nil
	}
	threads, err := read(tx, n, "")
	if err != nil {
		return nil, nil, err
	}
	isDone, open := map[ID]bool{t.ID: true}, map[ID]*Thread{}
	for i, other := range threads {
		switch s := other.Suggestion; {
		case s == nil:
		case s.Accepted:
			isDone[other.ID] = true
		case other.ResolvedAt.IsZero() && !s.Outdated && other.Comments[0].Author == t.Comments[0].Author:
			open[other.ID] = &threads[i]
		}
	}
	for next := 0; next < len(all); next++ {
		for _, m := range all[next].Suggestion.Moves {
			switch {
			case isDone[m.To]:
			case open[m.To] == nil:
				removed = append(removed, m.Words)
			default:
				isDone[m.To] = true
				all = append(all, open[m.To])
			}
		}
	}
	return all, removed, nil
}
