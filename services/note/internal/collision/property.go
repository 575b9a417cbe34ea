package collision

import (
	"slices"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/withheld"
)

// TearsProperty reports whether one has deleted a piece of the properties where the other has changed them. The new
// name or value would be left in front of the next line, or of the public text. No mend can tell what the deleted
// line was, but a late change is merged by properties.
func TearsProperty(e Edit) bool {
	mine := e.Change.Parts()
	if len(mine) == 0 || mine[0].From > frontmatter.MaxSize {
		return false
	}
	length := edit.Length(frontmatter.Find(e.Before).Text)
	mine = slices.DeleteFunc(mine, func(p edit.Part) bool { return p.From >= length && p.From > 0 })
	if len(mine) == 0 || len(mine) > most {
		return false
	}
	for _, other := range e.theirs() {
		for _, p := range mine {
			touches := p.From <= end(other) && other.At <= p.To
			// Without properties, the other may have deleted the last ones.
			if touches && (deletesPiece(other) && other.At <= length || deletesPiece(p) && other.At < length) {
				return true
			}
		}
	}
	return false
}

// deletesPiece is false for Backspace.
func deletesPiece(p edit.Part) bool { return p.To-p.From > 1 }

// ShowsSection reports whether an edit publishes a withheld section in which another has just been made. Its author
// may not have been asked, because it did not do that in their text.
func ShowsSection(e Edit) bool {
	mine := e.Change.Parts()
	if len(mine) == 0 || mine[0].From > frontmatter.MaxSize {
		return false
	}
	_, length := frontmatter.Withhold(e.Before) // in bytes, which are at least as many as units
	if length == 0 || mine[0].From > length {
		return false
	}
	theirs := e.theirs()
	return len(theirs) > 0 && theirs[0].At <= length && withheld.Shown(e.Before, e.After)
}
