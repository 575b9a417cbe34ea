package withheld

import (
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
	changed := partsAround(before, after).changed
	if len(changed) > 0 && !mayShow && shownByMerge(before, before, after) {
		return nil, ErrWouldShow
	}
	return spansOf(before, changed), nil
}

// CheckTyped is Check for a typed change. Its positions are exact, so it may not show even one withheld letter.
func CheckTyped(before string, c edit.Change, after string, mayShow bool) ([]edit.Span, error) {
	p := partsAround(before, after)
	if len(p.changed) > 0 && !mayShow {
		// The lines tell what the positions cannot: text that is deleted, and inserted elsewhere.
		if uncovers(c, lettersIn(before, p.before), lettersIn(after, p.after)) || shownByMerge(before, before, after) {
			return nil, ErrWouldShow
		}
	}
	return spansOf(before, p.changed), nil
}

// parts are the withheld parts before and after an edit. changed are those before it that are not there after it.
type parts struct{ before, after, changed []markdown.Range }

// partsAround may return no parts if none has changed.
func partsAround(before, after string) (p parts) {
	if before == after || markdown.MayHaveView(before) && isInProse(before, after) { // most keystrokes need no parser
		return p
	}
	if p.before = partsOf(before); len(p.before) == 0 {
		return p
	}
	p.after = partsOf(after)
	left := map[string]int{}
	for _, r := range p.after {
		left[after[r.From:r.To]]++
	}
	for _, r := range p.before {
		text := before[r.From:r.To]
		if left[text]--; left[text] < 0 {
			p.changed = append(p.changed, r)
		}
	}
	return p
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
	mayBeBlock := strings.ContainsAny(was+is, "`~<>$\r") || strings.Contains(was+is, "[^")
	if wasBelow != isBelow || mayBeBlock || mayEndInView(before[:start]) {
		return false
	}
	_, end := frontmatter.Withhold(before)
	return start >= end && strings.ContainsFunc(before[start:same], unicode.IsLetter)
}

// mayEndInView reports whether the last fence of a text opens a view, or stands behind words, and so closes none.
func mayEndInView(text string) bool {
	fence := max(0, strings.LastIndex(text, "```"), strings.LastIndex(text, "~~~"))
	beforeFence := text[strings.LastIndexAny(text[:fence], "\r\n")+1 : fence]
	return markdown.MayHaveView(text[fence:]) || strings.ContainsFunc(beforeFence, unicode.IsLetter)
}

// partsOf returns the withheld sections, and then the settings of views. What is inserted at the end of a part is
// withheld, too, so a closing line's break is not in it.
func partsOf(text string) (all []markdown.Range) {
	for from, to := range frontmatter.Withheld(text) {
		if closed := strings.TrimRight(text[:to], " \t\r\n"); strings.HasSuffix(closed, "--") {
			to = len(closed)
		}
		all = append(all, markdown.Range{From: from, To: to})
	}
	public, end := frontmatter.Withhold(text)
	removed := len(text) - len(public)
	for _, view := range markdown.ViewSettings(public) {
		if view.To+removed > end { // one between the sections has no settings, because those look like a key
			all = append(all, markdown.Range{From: max(view.From+removed, end), To: view.To + removed})
		}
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
