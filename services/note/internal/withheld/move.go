package withheld

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// shown reports whether a withheld line has moved into the public text, whole or in pieces. It needs no positions,
// because an edit may delete text and insert it elsewhere. A value in a new sentence is its author's own writing.
func shown(before, after divided) bool { return shownByMerge(before, before, after) }

// shownByMerge is shown for what is withheld in an author's own text, which is merged into the saved one.
func shownByMerge(own, saved, merged divided) bool {
	hiddenBefore, hiddenAfter := own.hidden(), merged.hidden()
	if hiddenBefore == "" || hiddenAfter == hiddenBefore {
		return false
	}
	lost, gained := surplus(hiddenBefore, hiddenAfter), surplus(merged.public(), saved.public())
	seen := surplus(own.public(), "")
	maps.DeleteFunc(gained, func(line string, _ bool) bool { return seen[line] && lettersOf(line) != "" })
	if len(lost) == 0 || len(gained) == 0 {
		return false
	}
	if hasSameLine(lost, gained) {
		return true
	}
	const most = 200 // each is a search of the text; hasSameLine has compared all lines
	sample := slices.Sorted(maps.Keys(lost))[:min(len(lost), most)]
	replaced := surplus(saved.public(), merged.public())
	return slices.ContainsFunc(sample, newMove(gained, replaced, hiddenAfter).shows)
}

func hasSameLine(lost, gained map[string]bool) bool {
	for line := range lost {
		if gained[line] && lettersOf(line) != "" {
			return true
		}
	}
	return false
}

// move has the lines that an edit adds to the public text, and what stays withheld, in forms that can be searched.
type move struct {
	// replaced are the public lines that the edit changes or deletes.
	gained, replaced map[string]bool
	// text has the gained lines. letters and names have theirs between line breaks.
	text, letters, names string
	// values has the letters of each gained line, and those behind its last colon. beginnings has its first words'.
	values, beginnings    map[string]bool
	hasFence, hasDivider  bool
	keptNames, keptValues map[string]bool
}

var (
	likeFence = regexp.MustCompile("(?m)^[^|\n]*--|``|~~~")
	divider   = regexp.MustCompile(`(?m)^--+$`)
)

func newMove(gained, replaced map[string]bool, stillHidden string) move {
	m := move{
		gained: gained, replaced: replaced, values: map[string]bool{}, beginnings: map[string]bool{},
		keptNames: map[string]bool{}, keptValues: map[string]bool{},
	}
	var text, letters, names strings.Builder
	for line := range gained {
		name, _ := pairOf(line)
		text.WriteString(line + "\n")
		letters.WriteString("\n" + lettersOf(line))
		names.WriteString(name + "\n")
		m.values[lettersOf(line)] = true
		m.values[lettersOf(line[strings.LastIndex(line, ":")+1:])] = true
		m.addBeginnings(line)
	}
	m.text, m.letters, m.names = text.String(), letters.String(), names.String()
	m.hasFence, m.hasDivider = likeFence.MatchString(m.text), divider.MatchString(m.text)
	for line := range surplus(stillHidden, "") {
		name, value := pairOf(line)
		m.keptNames[name] = true
		for _, item := range itemsOf(value) {
			m.keptValues[item] = true
		}
	}
	return m
}

// shows reports whether the public text has gained a lost line, its end, its name or its value.
func (m move) shows(lost string) bool {
	name, value := pairOf(lost)
	hasValue, isGone := lettersOf(value) != "", name != "" && !m.keptNames[name]
	switch {
	case hasValue && strings.ContainsAny(lost, " :：") && m.hasWords(lost), m.hasEndOf(lost):
		return true
	case isGone && hasValue && strings.Contains(m.letters, lettersOf(lost)):
		return true
	case isGone && m.hasFence && strings.Contains(m.names, name+"\n"):
		return true
	}
	isReplaced := name != "" && !isGone && !isList(value)
	return slices.ContainsFunc(itemsOf(value), func(item string) bool {
		isCutOff := m.hasDivider && len(item) > 1 && m.beginsWith(item)
		return !m.keptValues[item] && (isCutOff || !isReplaced && m.values[item])
	})
}

// hasEndOf reports whether a gained line is the end of a lost one. A short end is chance, unless it begins a word.
func (m move) hasEndOf(lost string) bool {
	const most = 1000 // bytes of a line
	count := 0
	for head := lost; head != "" && len(lost)-len(head) < most; {
		last, size := utf8.DecodeLastRuneInString(head)
		head = head[:len(head)-size]
		if isLetterOrDigit(last) {
			count++
		}
		if (count > chanceEnding || count > 1 && strings.HasSuffix(head, " ")) && m.gained[lost[len(head):]] {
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

func isList(value string) bool { return strings.HasPrefix(strings.TrimLeft(value, ":： "), "[") }

// itemsOf returns the letters and digits of a value, or of each item of a list in brackets.
func itemsOf(value string) (items []string) {
	const most = 20 // each may be a search of the text
	parts := []string{value}
	if isList(value) {
		parts = strings.SplitN(value, ",", most)
	}
	for _, part := range parts {
		if item := lettersOf(part); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// hasWords reports whether the gained text has a part at a place at which no new word goes on.
func (m move) hasWords(part string) bool {
	return slices.ContainsFunc(strings.Split(m.text, part)[1:], m.endsWord)
}

// chanceBeginning is how many bytes of a value may begin another word by chance, as "Ann" begins "Annual".
const chanceBeginning = 16

func (m move) addBeginnings(line string) {
	letters := ""
	for at, r := range line {
		if !isLetterOrDigit(r) {
			continue
		}
		if letters += lettersOf(string(r)); len(letters) > chanceBeginning {
			return
		}
		if m.endsWord(line[at+utf8.RuneLen(r):]) {
			m.beginnings[letters] = true
		}
	}
}

// beginsWith reports whether the first words of a gained line have these letters.
func (m move) beginsWith(letters string) bool {
	return m.beginnings[letters] || len(letters) > chanceBeginning && strings.Contains(m.letters, "\n"+letters)
}

// endsWord reports whether a word ends before this rest of a text. It also does if it is joined to an earlier line.
func (m move) endsWord(rest string) bool {
	next, _ := utf8.DecodeRuneInString(rest)
	line, _, _ := strings.Cut(rest, "\n")
	return !isLetterOrDigit(next) || m.replaced[line]
}
