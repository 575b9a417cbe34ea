package thread

import (
	"slices"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/merge"
)

// MovedWordsError means that accepting would remove words that somebody may only have moved.
type MovedWordsError struct{ Quotes []string }

func (e *MovedWordsError) Error() string { return "accepting removes moved words" }

// Unwrap returns an errs.Conflict for callers that do not know this type.
func (e *MovedWordsError) Unwrap() error {
	return errs.Conflict("removes-moved", "Accepting removes words that somebody may only have moved, such as %q. "+
		"A request to the API can have the header Remove-Moved: true.", e.Quotes[0])
}

// checkMoves refuses the change of some suggestions if it takes words out of a text that they should only move. Their
// anchors are those after the change.
func (s siblings) checkMoves(text string, by edit.Change, accepted []*Thread) error {
	var moves []Move
	var kept []merge.Kept
	for _, t := range accepted {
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
	otherPlace := func(i int) string {
		switch there := s[moves[i].To]; {
		case there == nil:
			return ""
		case slices.Contains(accepted, there):
			return merge.SentencesAt(after, there.Anchor.From, there.Anchor.To)
		default:
			return merge.SentencesAt(after, by.MapPos(there.Anchor.From, -1), by.MapPos(there.Anchor.To, -1))
		}
	}
	var lost []string
	for _, i := range merge.LostBetween(text, after, kept, otherPlace) {
		if !slices.Contains(lost, moves[i].Quote) { // several parts can have the same move
			lost = append(lost, moves[i].Quote)
		}
	}
	if len(lost) > 0 {
		return &MovedWordsError{lost}
	}
	return nil
}
