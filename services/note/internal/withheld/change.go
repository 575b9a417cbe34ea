package withheld

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// maxSpans limits what is stored with an edit. Beyond it, the last span reaches over all further parts.
const maxSpans = 8

// Check returns the withheld parts of a text that an edit changes. Without mayShow, it returns ErrWouldShow if Shown.
func Check(before, after string, mayShow bool) ([]edit.Span, error) {
	changed, _ := changedParts(before, after)
	if len(changed) > 0 && !mayShow && shownByMerge(before, before, after) {
		return nil, ErrWouldShow
	}
	return spansOf(before, changed), nil
}

// CheckTyped is Check for a typed change. Its positions are exact, so it may not show even one withheld letter.
func CheckTyped(before string, c edit.Change, after string, mayShow bool) ([]edit.Span, error) {
	changed, present := changedParts(before, after)
	if len(changed) == 0 || mayShow {
		return spansOf(before, changed), nil
	}
	replaces := c.Deleted() > 0 && c.Inserted() != "" // so it may move text
	if uncovers(c, lettersIn(before, changed), lettersIn(after, present)) ||
		replaces && shownByMerge(before, before, after) {
		return nil, ErrWouldShow
	}
	return spansOf(before, changed), nil
}

// changedParts returns the withheld parts of before that after does not have. If there are any, present has all
// those of after.
func changedParts(before, after string) (changed, present []markdown.Range) {
	if before == after || markdown.MayHaveView(before) && isInProse(before, after) { // most keystrokes need no parser
		return nil, nil
	}
	if changed = partsOf(before); len(changed) == 0 {
		return nil, nil
	}
	present = partsOf(after)
	left := map[string]int{}
	for _, p := range present {
		left[after[p.From:p.To]]++
	}
	return slices.DeleteFunc(changed, func(p markdown.Range) bool {
		left[before[p.From:p.To]]--
		return left[before[p.From:p.To]] >= 0
	}), present
}

// isInProse reports whether two texts differ only behind the first letter of one line, which is below the withheld
// section, is in no view, and has no sign that could begin or end a block.
func isInProse(before, after string) bool {
	same := 0
	for same < min(len(before), len(after)) && before[same] == after[same] {
		same++
	}
	start := strings.LastIndexAny(before[:same], "\r\n") + 1
	was, wasBelow, _ := strings.Cut(before[start:], "\n")
	is, isBelow, _ := strings.Cut(after[start:], "\n")
	if wasBelow != isBelow || strings.ContainsAny(was+is, "`~<>$\r") {
		return false
	}
	lastFence := max(0, strings.LastIndex(before[:start], "```"), strings.LastIndex(before[:start], "~~~"))
	if markdown.MayHaveView(before[lastFence:start]) {
		return false
	}
	_, end := frontmatter.Withhold(before)
	return start >= end && strings.ContainsFunc(before[start:same], unicode.IsLetter)
}

// partsOf returns the withheld sections as one part, and then the settings of views. What is inserted at the end of
// a part is withheld, too, so a closing line's break is not in it.
func partsOf(text string) (all []markdown.Range) {
	public, end := frontmatter.Withhold(text)
	if closed := strings.TrimRight(text[:end], " \t\r\n"); strings.HasSuffix(closed, "--") {
		end = len(closed)
	}
	if end > 0 {
		all = append(all, markdown.Range{To: end})
	}
	removed := len(text) - len(public)
	for _, view := range markdown.ViewSettings(public) {
		all = append(all, markdown.Range{From: view.From + removed, To: view.To + removed})
	}
	return all
}

func spansOf(text string, parts []markdown.Range) (all []edit.Span) {
	if len(parts) > maxSpans {
		rest := markdown.Range{From: parts[maxSpans-1].From, To: parts[len(parts)-1].To}
		parts = append(parts[:maxSpans-1:maxSpans-1], rest)
	}
	for _, p := range parts {
		all = append(all, edit.Span{From: edit.Length(text[:p.From]), To: edit.Length(text[:p.To])})
	}
	return all
}

// lettersIn tells for each unit of a text whether it is of a letter or a digit in one of the parts.
func lettersIn(text string, parts []markdown.Range) []bool {
	units := make([]bool, 0, len(text))
	for at, r := range text {
		for len(parts) > 0 && parts[0].To <= at {
			parts = parts[1:]
		}
		if r == '\n' && at > 0 && text[at-1] == '\r' {
			continue
		}
		isIn := len(parts) > 0 && parts[0].From <= at && isLetterOrDigit(r)
		for range utf16.RuneLen(r) {
			units = append(units, isIn)
		}
	}
	return units
}

// uncovers reports whether a change keeps a unit that is marked before it, and not after it.
func uncovers(c edit.Change, before, after []bool) bool {
	end := edit.Part{From: len(before), To: len(before), At: len(after)}
	from := 0
	for _, p := range append(c.Parts(), end) {
		for unit := from; unit < p.From; unit++ {
			if at := unit + p.At - p.From; before[unit] && (at < 0 || at >= len(after) || !after[at]) {
				return true
			}
		}
		from = p.To
	}
	return false
}

// InsertsWhereItWas reports whether a change inserts text at the place of a withheld part that one of the versions
// has changed. They lead up to the text that the change is for.
func InsertsWhereItWas(c edit.Change, versions []edit.Version) bool {
	var places []edit.Span
	for _, v := range versions {
		for _, e := range v.Edits {
			places = append(places, e.Withheld...)
			for i, s := range places {
				places[i] = edit.Span{From: e.Change.MapPos(s.From, -1), To: e.Change.MapPos(s.To, 1)}
			}
			slices.SortFunc(places, func(a, b edit.Span) int { return cmp.Or(a.From-b.From, b.To-a.To) })
			places = slices.CompactFunc(places, func(a, b edit.Span) bool { return a.From == b.From })
		}
	}
	return slices.ContainsFunc(c.Parts(), func(p edit.Part) bool {
		isAt := func(s edit.Span) bool { return p.To >= s.From && p.From <= s.To }
		return p.Text != "" && slices.ContainsFunc(places, isAt)
	})
}

// Adds reports whether a change inserts a whole withheld part.
func Adds(c edit.Change) bool {
	return slices.ContainsFunc(c.Parts(), func(p edit.Part) bool {
		return len(markdown.ViewSettings(p.Text)) > 0 || p.From == 0 && len(partsOf(p.Text)) > 0
	})
}

// Differences reports which parts of two texts differ: those that visitors get, and those that they do not.
func Differences(a, b string) (inPublic, inWithheld bool) {
	publicA, hiddenA := split(a)
	publicB, hiddenB := split(b)
	return publicA != publicB, hiddenA != hiddenB
}
