package withheld

import (
	"slices"
	"sort"
	"strings"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
)

// maxSpans limits what is stored with an edit. Beyond it, the last span reaches over all further parts.
const maxSpans = 8

// places returns where somebody who has missed the edit may type withheld text that is not withheld after it.
func (d difference) places(edits []edit.Part) []edit.Span {
	all := d.changedParts(edits)
	if end := d.changedKeyless(edits, all); end > 0 {
		all = slices.DeleteFunc(all, func(s edit.Span) bool { return s.To <= end })
		all = slices.Insert(all, 0, edit.Span{From: 1, To: end}) // what is typed before the dashes is public
	}
	if len(all) > maxSpans {
		all[maxSpans-1].To = all[len(all)-1].To
		all = all[:maxSpans]
	}
	return all
}

// changedParts includes those that are only touched, such as by a second closing line above the first.
func (d difference) changedParts(edits []edit.Part) (all []edit.Span) {
	var s edit.Span
	text, done := d.before.text, 0
	for _, r := range d.before.parts {
		s.From = s.To + edit.Length(text[done:r.From])
		s.To = s.From + edit.Length(text[r.From:r.To])
		done = r.To
		next := sort.Search(len(edits), func(i int) bool { return edits[i].To >= s.From-1 }) // or the break above
		if d.changed[r] || next < len(edits) && edits[next].From <= s.To {
			all = append(all, s)
		}
	}
	return all
}

// changedKeyless returns the unit at which the leading sections without a key end, if the edit changes more than
// their words. Somebody else may be typing the first key.
func (d difference) changedKeyless(edits []edit.Part, changed []edit.Span) int {
	keyless := d.before.text[:frontmatter.KeylessEnd(d.before.text)]
	if keyless == "" {
		return 0
	}
	end := edit.Length(keyless)
	hasNewLine := slices.ContainsFunc(edits, func(p edit.Part) bool {
		return p.From < end && strings.Contains(p.Text, "\n")
	})
	isBelowChange := len(changed) > 0 && changed[0].From < end
	keylessAfter := d.after.text[:frontmatter.KeylessEnd(d.after.text)]
	if hasNewLine || isBelowChange || outlineOf(keyless) != outlineOf(keylessAfter) {
		return end
	}
	return 0
}

// outlineOf returns a text with "w" in place of each line that has words.
func outlineOf(text string) string {
	var outline strings.Builder
	for line := range strings.Lines(text) {
		if strings.ContainsFunc(line, isLetterOrDigit) {
			line = "w"
		}
		outline.WriteString(line)
	}
	return outline.String()
}
