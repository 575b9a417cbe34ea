package withheld

import (
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// Check returns where an edit changes withheld text, in the text before it, or nil. Without mayShow, it returns
// ErrWouldShow if Shown.
func Check(before, after string, mayShow bool) (*edit.Span, error) {
	changed := changedSpan(before, after)
	if changed != nil && !mayShow && shownByMerge(before, before, after) {
		return changed, ErrWouldShow
	}
	return changed, nil
}

// changedSpan reaches from the first to the last withheld part of before that after does not have.
func changedSpan(before, after string) *edit.Span {
	if before == after || markdown.MayHaveView(before) && isInProse(before, after) { // most keystrokes need no parser
		return nil
	}
	parts := partsOf(before)
	if len(parts) == 0 {
		return nil
	}
	left := map[string]int{}
	for _, p := range partsOf(after) {
		left[after[p.From:p.To]]++
	}
	parts = slices.DeleteFunc(parts, func(p markdown.Range) bool {
		left[before[p.From:p.To]]--
		return left[before[p.From:p.To]] >= 0
	})
	if len(parts) == 0 {
		return nil
	}
	return &edit.Span{From: edit.Length(before[:parts[0].From]), To: edit.Length(before[:parts[len(parts)-1].To])}
}

// partsOf returns the withheld sections as one part, without their last line break, and then the settings of views.
func partsOf(text string) (all []markdown.Range) {
	public, end := frontmatter.Withhold(text)
	if end > 0 {
		all = append(all, markdown.Range{To: len(strings.TrimRight(text[:end], "\r\n"))})
	}
	removed := len(text) - len(public)
	for _, view := range markdown.ViewSettings(public) {
		all = append(all, markdown.Range{From: view.From + removed, To: view.To + removed})
	}
	return all
}

// InsertsInto reports whether a change inserts text into a span that Check has returned for the same text.
func InsertsInto(c edit.Change, span *edit.Span) bool {
	return span != nil && slices.ContainsFunc(c.Parts(), func(p edit.Part) bool {
		return p.Text != "" && p.To > 0 && p.To >= span.From && p.From <= span.To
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
