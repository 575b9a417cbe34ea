// Package withheld tells whether an edit would show visitors what public links have left out of a text so far: its
// properties, a section that looks like them, or the settings of a view.
package withheld

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"noteworks.dev/services/internal/errs"
)

// ErrWouldShow refuses such an edit, unless the actor has MayShowWithheld.
var ErrWouldShow = errs.Conflict("shows-withheld",
	"Visitors of this public note would see text that they do not get now: properties, or the settings of a view. "+
		"Keep the lines around that text. To publish it, edit the note in the app, and reload it if it does not ask. "+
		"A request to the API can have the header Show-Withheld: true.")

// ShownUnseen reports whether a merge shows text that its author has not seen become public, when they turned base
// into own. They cannot have agreed to that.
func ShownUnseen(base, own, saved, merged string) bool {
	b, o, s, m := divide(base), divide(own), divide(saved), divide(merged)
	if shownByMerge(o, s, m) || copiedByMerge(o, s, m) {
		return true
	}
	return shown(s, m) && (b.hidden() != s.hidden() || !shown(b, o))
}

// shown reports whether a line has left the withheld part of a text, and has appeared in the public one. It needs no
// positions, because an edit may replace the whole text.
func shown(before, after divided) bool { return shownByMerge(before, before, after) }

// copiedByMerge reports whether a merge shows a line that one side withholds, and neither shows.
func copiedByMerge(own, saved, merged divided) bool {
	hidden := own.hidden() + saved.hidden()
	return hidden != "" && hasSameLine(surplus(hidden, ""), surplus(merged.public(), own.public()+"\n"+saved.public()))
}

// shownByMerge is shown for what is withheld in an author's own text, which is merged into the saved one.
func shownByMerge(own, saved, merged divided) bool {
	hiddenBefore, hiddenAfter := own.hidden(), merged.hidden()
	if hiddenBefore == "" || hiddenAfter == hiddenBefore {
		return false
	}
	publicBefore, publicAfter := saved.public(), merged.public()
	if publicAfter == publicBefore {
		return false
	}
	lost, gained := surplus(hiddenBefore, hiddenAfter), surplus(publicAfter, publicBefore)
	return hasSameLine(lost, gained) || hasEndOfPair(lost, gained) || hasSamePair(lostPairs(lost, hiddenAfter), gained)
}

func hasSameLine(lost, gained map[string]bool) bool {
	for line := range lost {
		if gained[line] && lettersOf(line) != "" {
			return true
		}
	}
	return false
}

// hasEndOfPair reports whether a line is the last words of one like "name: value". One letter is chance.
func hasEndOfPair(lost, gained map[string]bool) bool {
	const most = 200 // words of a line
	for line := range lost {
		_, rest, isLeft := strings.Cut(line, ":")
		for words := 0; isLeft && words < most; words++ {
			if rest = strings.TrimSpace(rest); gained[rest] && len(lettersOf(rest)) > 1 {
				return true
			}
			_, rest, isLeft = strings.Cut(rest, " ")
		}
	}
	return false
}

// pair is the letters and digits before and behind a line's first colon.
type pair struct{ name, value string }

func pairOf(line string) pair {
	colon := strings.IndexAny(line, ":：")
	if colon < 0 {
		return pair{}
	}
	return pair{lettersOf(line[:colon]), lettersOf(line[colon:])}
}

// lostPairs returns those whose name is not withheld any more. So it leaves out a property with another value.
func lostPairs(lost map[string]bool, stillHidden string) (all []pair) {
	const most = 200 // each is a search of the text; hasSameLine has compared all lines
	isKept := map[string]bool{"": true}
	for line := range strings.FieldsFuncSeq(stillHidden, isBreak) {
		isKept[pairOf(line).name] = true
	}
	for line := range lost {
		if p := pairOf(line); !isKept[p.name] && len(all) < most {
			all = append(all, p)
		}
	}
	return all
}

var likeFence = regexp.MustCompile("--|``|~~~")

// hasSamePair finds a name with its value among other words or marks, the value behind another name, or the name
// with any value beside a fence.
func hasSamePair(lost []pair, gained map[string]bool) bool {
	var letters, names strings.Builder
	hasFence, isValue := false, map[string]bool{}
	for line := range gained {
		letters.WriteString(lettersOf(line) + "\n")
		names.WriteString(pairOf(line).name + "\n")
		if colon := strings.LastIndex(line, ":"); colon >= 0 {
			isValue[lettersOf(line[colon:])] = true
		}
		hasFence = hasFence || likeFence.MatchString(line)
	}
	return slices.ContainsFunc(lost, func(p pair) bool {
		return p.value != "" && (isValue[p.value] || strings.Contains(letters.String(), p.name+p.value)) ||
			hasFence && strings.Contains(names.String(), p.name+"\n")
	})
}

// surplus returns the lines that a has more often than b.
func surplus(a, b string) map[string]bool {
	counts, more := map[string]int{}, map[string]bool{}
	for line := range strings.FieldsFuncSeq(b, isBreak) {
		counts[content(line)]++
	}
	for line := range strings.FieldsFuncSeq(a, isBreak) {
		line = content(line)
		if counts[line]--; counts[line] < 0 {
			more[line] = true
		}
	}
	return more
}

// content returns a line without its indentation and the marks of a quote, in which a view may stand.
func content(line string) string { return strings.TrimSpace(strings.TrimLeft(line, "> \t")) }

func isBreak(r rune) bool { return r == '\n' || r == '\r' }

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

func lettersOf(text string) string {
	return strings.Map(func(r rune) rune {
		if isLetterOrDigit(r) {
			return r
		}
		return -1
	}, text)
}
