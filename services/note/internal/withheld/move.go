package withheld

import (
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// move is what has left the withheld part of a text, and what has appeared in the public one. It has no positions,
// because an edit may delete text and insert it elsewhere.
type move struct {
	lost, gained map[string]bool // lines
	// hasFence tells that a gained line may have begun or ended a withheld part.
	hasFence bool
	// stillHidden tells for each name that is still withheld whether it has a value.
	stillHidden map[string]bool
}

var likeFence = regexp.MustCompile("--|``|~~~")

// shown reports whether a withheld line or value has moved into the public text.
func shown(before, after divided) bool { return shownByMerge(before, before, after) }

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
	m := move{
		lost:        surplus(lines(hiddenBefore), lines(hiddenAfter)),
		gained:      surplus(lines(publicAfter), lines(publicBefore)),
		stillHidden: map[string]bool{},
	}
	m.hasFence = slices.ContainsFunc(slices.Collect(maps.Keys(m.gained)), likeFence.MatchString)
	for line := range lines(hiddenAfter) {
		name, value := pairOf(line)
		m.stillHidden[name] = m.stillHidden[name] || lettersOf(value) != ""
	}
	return hasSameLine(m.lost, m.gained) || m.hasEndOfPair() || m.hasName() ||
		m.hasValue(surplus(words(publicAfter), words(publicBefore)))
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
func (m move) hasEndOfPair() bool {
	const most = 200 // words of a line
	for line := range m.lost {
		_, rest, isLeft := strings.Cut(line, ":")
		for count := 0; isLeft && count < most; count++ {
			if rest = strings.TrimSpace(rest); m.gained[rest] && len(lettersOf(rest)) > 1 {
				return true
			}
			_, rest, isLeft = strings.Cut(rest, " ")
		}
	}
	return false
}

// hasName reports whether a name has moved together with a fence, whatever its value has become.
func (m move) hasName() bool {
	if !m.hasFence {
		return false
	}
	const most = 200 // each is a search of the text; the other rules read all lines
	var gained strings.Builder
	for line := range m.gained {
		name, _ := pairOf(line)
		gained.WriteString(name + "\n")
	}
	searched := 0
	for line := range m.lost {
		name, _ := pairOf(line)
		if _, isKept := m.stillHidden[name]; name == "" || isKept {
			continue
		}
		if searched++; searched <= most && strings.Contains(gained.String(), name+"\n") {
			return true
		}
	}
	return false
}

// hasValue reports whether the gained lines have all words of a value or an item, in any order, and one of them is new.
// It leaves out a property that has only got another value: the text may then mention the old one.
func (m move) hasValue(isNew map[string]bool) bool {
	isGained := map[string]bool{}
	for line := range m.gained {
		for word := range words(line) {
			isGained[word] = true
		}
	}
	for line := range m.lost {
		name, value := pairOf(line)
		if name != "" && m.stillHidden[name] && !m.hasFence {
			continue
		}
		hasAll, hasNew := true, false
		for word := range words(value) {
			hasAll = hasAll && isGained[word]
			hasNew = hasNew || isNew[word]
		}
		if hasAll && hasNew {
			return true
		}
	}
	return false
}

// pairOf returns the letters and digits before a line's first colon, and the rest. A line without one is a value.
func pairOf(line string) (name, value string) {
	colon := max(0, strings.IndexAny(line, ":："))
	return lettersOf(line[:colon]), line[colon:]
}

// surplus returns what a has more often than b.
func surplus(a, b iter.Seq[string]) map[string]bool {
	counts, more := map[string]int{}, map[string]bool{}
	for each := range b {
		counts[each]++
	}
	for each := range a {
		if counts[each]--; counts[each] < 0 {
			more[each] = true
		}
	}
	return more
}
