// Package withheld tells whether an edit would show visitors what public links have left out of a text so far: its
// properties, a section that looks like them, or the settings of a view.
package withheld

import (
	"iter"
	"strings"
	"unicode"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
)

// ErrWouldShow refuses such an edit, unless the actor has MayShowWithheld.
var ErrWouldShow = errs.Conflict("shows-withheld",
	"Visitors of this public note would see text that they do not get now: properties, or the settings of a view. "+
		"Keep the lines around that text. To publish it, edit the note in the app, or add ?showWithheld=true.")

// Shown reports whether a line, or its name before a colon, has left the withheld part of a text, and has appeared in
// the public one. It needs no positions, because an edit may replace the whole text.
func Shown(before, after string) bool {
	publicBefore, hiddenBefore := split(before)
	if hiddenBefore == "" {
		return false
	}
	publicAfter, hiddenAfter := split(after)
	if hiddenAfter == hiddenBefore {
		return false
	}
	lost, gained := surplus(hiddenBefore, hiddenAfter), surplus(publicAfter, publicBefore)
	for piece, count := range lost {
		if count > 0 && gained[piece] > 0 {
			return true
		}
	}
	return false
}

// split returns what visitors get of a text, and what they do not.
func split(text string) (public, hidden string) {
	public, end := frontmatter.Withhold(text)
	parts := []string{text[:end]}
	if markdown.MayHaveView(public) {
		public = markdown.ReplaceViews(public, func(settings string) string {
			parts = append(parts, settings)
			return ""
		})
	}
	return public, strings.Join(parts, "\n")
}

// surplus counts how much more often each piece is in a than in b.
func surplus(a, b string) map[string]int {
	counts := map[string]int{}
	for piece := range pieces(a) {
		counts[piece]++
	}
	for piece := range pieces(b) {
		counts[piece]--
	}
	return counts
}

// pieces returns the letters and digits of each line, and those before its first colon.
func pieces(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
			whole := lettersOf(line)
			if whole != "" && !yield(whole) {
				return
			}
			colon := strings.IndexAny(line, ":：")
			if name := lettersOf(line[:max(0, colon)]); name != "" && !yield(name+":") {
				return
			}
		}
	}
}

func lettersOf(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsNumber(r) {
			return r
		}
		return -1
	}, text)
}
