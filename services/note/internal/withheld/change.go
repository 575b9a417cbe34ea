package withheld

import (
	"strings"
	"unicode"
	"unicode/utf16"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// Check returns the places of a text at which an edit changes what is withheld. Without mayShow, it returns
// ErrWouldShow if withheld text becomes public. The change may be the result of comparing two texts.
func Check(before string, c edit.Change, after string, mayShow bool) ([]edit.Span, error) {
	return check(before, c, after, mayShow, func(d difference) bool {
		// A comparison of words would keep any word that the texts share.
		return uncovers(edit.Between(before, after), withoutEndings(d.before.letters()), d.after.letters())
	})
}

// CheckTyped is Check for a typed change. Its positions are exact, so it may not show even one withheld letter.
func CheckTyped(before string, c edit.Change, after string, mayShow bool) ([]edit.Span, error) {
	return check(before, c, after, mayShow, func(d difference) bool {
		return uncovers(c, d.before.letters(), d.after.letters())
	})
}

func check(before string, c edit.Change, after string, mayShow bool, keeps func(difference) bool) ([]edit.Span, error) {
	d := compare(before, c, after)
	if !mayShow && (len(d.changed) > 0 && (keeps(d) || shown(d.before, d.after)) || d.repeatsProperties(c)) {
		return nil, ErrWouldShow
	}
	return d.places(c.Parts()), nil
}

// difference has the texts before and after an edit. changed are the parts before it that are not there after it.
type difference struct {
	before, after divided
	changed       map[markdown.Range]bool
}

// compare may leave out the parts if none has changed.
func compare(before string, c edit.Change, after string) difference {
	d := difference{before: divided{text: before}, after: divided{text: after}}
	isKey := !strings.Contains(c.Inserted(), "\n")
	if c.Empty() || isKey && markdown.MayHaveView(before) && isInProse(before, after) { // most keys need no parser
		return d
	}
	if d.before = divide(before); len(d.before.parts) == 0 {
		return d
	}
	d.after, d.changed = divide(after), map[markdown.Range]bool{}
	lost := map[string]int{}
	for _, r := range d.before.parts {
		lost[before[r.From:r.To]]++
	}
	for _, r := range d.after.parts {
		lost[after[r.From:r.To]]--
	}
	for _, r := range d.before.parts {
		if lost[before[r.From:r.To]] > 0 { // of equal parts, it may be any
			d.changed[r] = true
		}
	}
	return d
}

// repeatsProperties reports whether the public text gains a fence, and a property of the first withheld section.
func (d difference) repeatsProperties(c edit.Change) bool {
	if len(d.before.parts) == 0 || d.before.parts[0].From > 0 || !strings.Contains(c.Inserted(), "--") {
		return false
	}
	gained := surplus(d.after.public(), d.before.public())
	var hasFence, hasProperty bool
	for line := range surplus(d.before.text[:d.before.parts[0].To], "") {
		name, _ := pairOf(line)
		hasFence = hasFence || gained[line] && divider.MatchString(line)
		hasProperty = hasProperty || gained[line] && name != ""
	}
	return hasFence && hasProperty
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

// letters tells for each unit of the text whether it is of a withheld letter or digit.
func (d divided) letters() []bool {
	text, parts := d.text, d.parts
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

// chanceEnding is how many last letters two words may share by chance.
const chanceEnding = 3

// withoutEndings unmarks those letters of each word, but never its first.
func withoutEndings(units []bool) []bool {
	fromEnd := 0
	for at := len(units) - 1; at > 0; at-- {
		if fromEnd++; !units[at] {
			fromEnd = 0
		} else if fromEnd <= chanceEnding && units[at-1] {
			units[at] = false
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
