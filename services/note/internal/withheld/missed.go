package withheld

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// maxPlaces limits the time of a check. Beyond it, the check cannot tell, and assumes the worse.
const maxPlaces = 64

var (
	// dashes matches a line of them, or its end.
	dashes = regexp.MustCompile(`(?m)^[ \t]*--+[ \t]*$|\A-\n`)
	// endOfViewFence matches the rest of a view's first line, and a letter below it.
	endOfViewFence = regexp.MustCompile("\\A(?:[`~]*base|ase|se|e)\n+.")
)

// Concurrent is a typed edit that has missed others. The server does not have the text that its author saw.
type Concurrent struct {
	// Missed lead up to Before.
	Missed []edit.Edit
	// Earlier is what the author has inserted before this edit, and also without seeing the others.
	Earlier string
	// Change is the edit after those. It turns Before into After.
	Change        edit.Change
	Before, After string
}

// MayHaveStrayed reports whether the edit shows text that may have been in a withheld part for its author.
func (c Concurrent) MayHaveStrayed() bool {
	return (c.insertsWhereItWas() || c.mayBeginPart()) && divide(c.Before).public() != divide(c.After).public()
}

// insertsWhereItWas reports whether the edit inserts text at the place of a withheld part that has changed.
func (c Concurrent) insertsWhereItWas() bool {
	var places []edit.Span
	for _, e := range c.Missed {
		if places = append(places, e.Withheld...); len(places) > maxPlaces {
			return true
		}
		for i, s := range places {
			places[i] = edit.Span{From: e.Change.MapPos(s.From, -1), To: e.Change.MapPos(s.To, 1)}
		}
		slices.SortFunc(places, func(a, b edit.Span) int { return cmp.Or(a.From-b.From, b.To-a.To) })
		places = slices.CompactFunc(places, func(a, b edit.Span) bool { return a.From == b.From })
	}
	return slices.ContainsFunc(c.Change.Parts(), func(p edit.Part) bool {
		isAt := func(s edit.Span) bool { return p.To >= s.From && p.From <= s.To }
		return p.Text != "" && slices.ContainsFunc(places, isAt)
	})
}

// mayBeginPart reports whether the author has typed a view, or a key together with its fence, or has deleted what
// stands above one. Whether that began a part depends on text that others may have changed.
func (c Concurrent) mayBeginPart() bool {
	typed := c.Earlier + c.Change.Inserted()
	if markdown.MayHaveView(typed) || endOfViewFence.MatchString(typed) && strings.Contains(c.Before, "``") {
		return true
	}
	if !strings.ContainsAny(typed, ":：") { // most keystrokes end here
		return false
	}
	_, end := frontmatter.Withhold(c.Before)
	top := edit.Length(c.Before[:end])
	return mayBeFence(typed) || slices.ContainsFunc(c.Change.Parts(), func(p edit.Part) bool {
		return mayBeFence(p.Text) || p.From <= top && top < p.To
	})
}

func mayBeFence(text string) bool {
	return dashes.MatchString(text) || endOfViewFence.MatchString(text)
}
