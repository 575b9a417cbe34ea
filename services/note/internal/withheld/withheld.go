// Package withheld tells whether an edit would show visitors what public links have left out of a text so far: its
// properties, a section that looks like them, or the settings of a view.
package withheld

import (
	"strings"
	"unicode"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
)

// ErrWouldShow refuses such an edit, unless the actor has MayShowWithheld.
var ErrWouldShow = errs.Conflict("shows-withheld",
	"Visitors of this public note would see text that they do not get now: properties, or the settings of a view. "+
		"Keep the lines around that text. To publish it, edit the note in the app. "+
		"A request to the API can add ?showWithheld=true.")

// Shown reports whether a line has left the withheld part of a text, and has appeared in the public one. It needs no
// positions, because an edit may replace the whole text.
func Shown(before, after string) bool {
	publicBefore, hiddenBefore := split(before)
	if hiddenBefore == "" {
		return false
	}
	publicAfter, hiddenAfter := split(after)
	if hiddenAfter == hiddenBefore || publicAfter == publicBefore {
		return false
	}
	lost, gained := surplus(hiddenBefore, hiddenAfter), surplus(publicAfter, publicBefore)
	return hasSameLine(lost, gained) || hasSameName(lost, gained) || hasPairInside(lost, gained)
}

func hasSameLine(lost, gained map[string]bool) bool {
	for line := range lost {
		if gained[line] && lettersOf(line) != "" {
			return true
		}
	}
	return false
}

// hasSameName finds a property that has become text together with its fence, whatever its value is now.
func hasSameName(lost, gained map[string]bool) bool {
	names := map[string]bool{}
	for line := range lost {
		name, _ := pairOf(line)
		names[name] = name != ""
	}
	hasFence, hasName := false, false
	for line := range gained {
		name, _ := pairOf(line)
		hasFence, hasName = hasFence || strings.HasSuffix(line, "--"), hasName || names[name]
	}
	return hasFence && hasName
}

// hasPairInside finds a name with its value among other words or marks.
func hasPairInside(lost, gained map[string]bool) bool {
	const most = 200 // searches of the text; hasSameLine has compared all lines
	var letters strings.Builder
	for line := range gained {
		letters.WriteString(lettersOf(line) + "\n")
	}
	searches := 0
	for line := range lost {
		name, value := pairOf(line)
		if name == "" || value == "" {
			continue
		}
		if strings.Contains(letters.String(), name+value) {
			return true
		}
		if searches++; searches == most {
			break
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

// surplus returns the lines that a has more often than b.
func surplus(a, b string) map[string]bool {
	counts, more := map[string]int{}, map[string]bool{}
	for line := range strings.FieldsFuncSeq(b, isBreak) {
		counts[strings.TrimSpace(line)]++
	}
	for line := range strings.FieldsFuncSeq(a, isBreak) {
		line = strings.TrimSpace(line)
		if counts[line]--; counts[line] < 0 {
			more[line] = true
		}
	}
	return more
}

func isBreak(r rune) bool { return r == '\n' || r == '\r' }

// pairOf returns the letters and digits before and behind a line's first colon.
func pairOf(line string) (name, value string) {
	colon := strings.IndexAny(line, ":：")
	if colon < 0 {
		return "", ""
	}
	return lettersOf(line[:colon]), lettersOf(line[colon:])
}

func lettersOf(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsNumber(r) {
			return r
		}
		return -1
	}, text)
}
