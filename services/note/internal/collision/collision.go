// Package collision mends what two edits of the same moment make of each other. Merging by characters keeps both, and
// that can break the Markdown that each of them meant. Clients expect their edit as they have mapped it, so the mend
// is a further edit in the same version. It never removes words that somebody typed.
package collision

import (
	"slices"

	"noteworks.dev/services/api/edit"
)

// Edit is one that has been merged.
type Edit struct {
	// Change leads from Before to After.
	Change        edit.Change
	Before, After string
	// Unseen are the last changes that led to Before, which the author had not seen. There is at least one.
	Unseen []edit.Change
}

// Mend returns the change of e.After, which is empty if nothing is broken.
func Mend(e Edit) edit.Change {
	for _, find := range []func(Edit) []edit.Replacement{tornProperty, doubledBoxes, splitPairs} {
		if all := find(e); len(all) > 0 {
			slices.SortStableFunc(all, func(a, b edit.Replacement) int { return a.From - b.From })
			return edit.Replacing(e.Change.NewLen(), all...)
		}
	}
	return edit.Replacing(e.Change.NewLen())
}

// theirs returns the unseen changes as one. Its parts' At is in Before.
func (e Edit) theirs() []edit.Part {
	all := e.Unseen[0]
	for _, next := range e.Unseen[1:] {
		var err error
		if all, err = all.Compose(next); err != nil {
			return nil // they are stored, and follow each other
		}
	}
	return all.Parts()
}

// end returns where a part's new text ends.
func end(p edit.Part) int { return p.At + edit.Length(p.Text) }

func insertion(at int, text string) edit.Replacement {
	return edit.Replacement{Passage: edit.Passage{From: at, To: at}, Text: text}
}

func deletion(at int, words string) edit.Replacement {
	return edit.Replacement{Passage: edit.Passage{From: at, To: at + edit.Length(words), Words: words}}
}
