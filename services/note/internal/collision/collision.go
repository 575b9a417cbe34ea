// Package collision mends what two edits of the same moment make of each other. Merging by characters keeps both, and
// that can break the Markdown that each of them meant. Clients expect their edit as they have mapped it, so a mend
// is a further edit in the same version. It adds and removes only marks. The package also tells whether edits that
// are further apart in time touch each other.
package collision

import (
	"slices"

	"noteworks.dev/services/api/edit"
)

// Edit is one that has been merged.
type Edit struct {
	// Change leads to the text After.
	Change edit.Change
	After  string
	// Earlier are the last changes before it.
	Earlier []Earlier
}

// Earlier is a change that was saved while the author made their edit.
type Earlier struct {
	Change edit.Change
	// IsSeen means that the author has made it, too.
	IsSeen bool
}

// most limits the changes and the parts that are compared. More are no gesture of one moment, and would take long.
const most = 200

// Mend returns the change of e.After, which is empty if nothing is broken.
func Mend(e Edit) edit.Change {
	all := doubledBoxes(e)
	if len(all) == 0 {
		all = splitPairs(e)
	}
	slices.SortStableFunc(all, func(a, b edit.Replacement) int { return a.From - b.From })
	return edit.Replacing(e.Change.NewLen(), all...)
}

// theirs returns the parts of the changes that the author had not seen, sorted by At, which is before e.Change.
func (e Edit) theirs() (all []edit.Part) {
	if len(e.Earlier) > most {
		return nil
	}
	for _, next := range e.Earlier {
		all = moved(all, next.Change)
		if !next.IsSeen {
			all = append(all, next.Change.Parts()...)
		}
		if len(all) > most {
			return nil
		}
	}
	slices.SortStableFunc(all, func(a, b edit.Part) int { return a.At - b.At })
	return all
}

// moved sets At to the place after a later change.
func moved(parts []edit.Part, by edit.Change) []edit.Part {
	for i, p := range parts {
		parts[i].At = by.MapPos(p.At, 1)
	}
	return parts
}

// end returns where a part's new text ends.
func end(p edit.Part) int { return p.At + edit.Length(p.Text) }

func insertion(at int, text string) edit.Replacement {
	return edit.Replacement{Passage: edit.Passage{From: at, To: at}, Text: text}
}

func deletion(at int, words string) edit.Replacement {
	return edit.Replacement{Passage: edit.Passage{From: at, To: at + edit.Length(words), Words: words}}
}
