package collision

import (
	"slices"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
)

// tornProperty takes back the deletion of a property that somebody else has just changed. Their new name or value
// would be left, in front of the next line. As with two changes of a value, the first one is saved.
func tornProperty(e Edit) []edit.Replacement {
	mine := e.Change.Parts()
	if e.Change.Deleted() == 0 || mine[0].From >= frontmatter.MaxSize {
		return nil
	}
	block := frontmatter.Find(e.Before)
	length := edit.Length(block.Text)
	if mine[0].From >= length || mine[len(mine)-1].To > length {
		return nil
	}
	theirs := e.theirs()
	isTorn := func(entry frontmatter.Entry) bool {
		from := edit.Length(block.Text[:entry.From])
		to := from + edit.Length(block.Text[entry.From:entry.To])
		deleted, fresh := 0, 0
		for _, p := range mine {
			deleted += max(0, min(to, p.To)-max(from, p.From))
		}
		for _, p := range theirs {
			fresh += max(0, min(to, end(p))-max(from, p.At))
		}
		return deleted > 0 && fresh > 0 && deleted+fresh == to-from
	}
	if !slices.ContainsFunc(block.Entries, isTorn) {
		return nil
	}
	var back []edit.Replacement
	for _, p := range mine {
		words, _ := edit.Slice(block.Text, p.From, p.To) // the change has been applied to it
		back = append(back, insertion(p.At, words))
	}
	return back
}
