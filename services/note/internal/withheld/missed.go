package withheld

import (
	"cmp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/markdown"
)

// These limit the time of a check. Beyond them, it cannot tell, and assumes the worse.
const maxPlaces, maxMissed = 64, 500

// Concurrent is a typed edit that has missed others. The server does not have the text that its author saw.
type Concurrent struct {
	// Missed lead up to Before.
	Missed []edit.Edit
	// Change is the edit after those. It turns Before into After.
	Change        edit.Change
	Before, After string
}

// MayHaveStrayed reports whether the edit shows text that may have been in a withheld part for its author.
func (c Concurrent) MayHaveStrayed() bool {
	if c.insertsWhereItWas() {
		before, _ := split(c.Before)
		after, _ := split(c.After)
		if before != after {
			return true
		}
	}
	return c.beginsPart()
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

// beginsPart reports whether a line of the edit is public only because of what the others have inserted.
func (c Concurrent) beginsPart() bool {
	hasKey := strings.ContainsAny(c.Change.Inserted(), ":：") // most keystrokes end here
	if !hasKey || !strings.Contains(c.After, "--") && !markdown.MayHaveView(c.After) {
		return false
	}
	parts := 0
	for _, e := range c.Missed {
		parts += max(1, len(e.Change.Parts()))
	}
	if parts > maxMissed {
		return true
	}
	own, err := c.withoutOthers()
	return err != nil || shownByMerge(own, c.Before, c.After)
}

// withoutOthers returns the author's text, except for what the others have deleted.
func (c Concurrent) withoutOthers() (_ string, err error) {
	others := c.Missed[0].Change
	for _, e := range c.Missed[1:] {
		if others, err = others.Compose(e.Change); err != nil {
			return "", err
		}
	}
	undo := edit.Replace(others.NewLen(), 0, 0, "")
	for _, p := range slices.Backward(others.Parts()) {
		if undo, err = undo.Compose(edit.Replace(undo.NewLen(), p.At, p.At+edit.Length(p.Text), "")); err != nil {
			return "", err
		}
	}
	if undo, err = undo.Map(c.Change, false); err != nil {
		return "", err
	}
	return undo.Apply(c.After)
}
