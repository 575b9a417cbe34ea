package collision

import (
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
)

const marks = "(?:[*_]{1,3}|~~|==|`)"

var (
	onlyMarks  = regexp.MustCompile("^" + marks + "$")
	outerMarks = regexp.MustCompile("^" + marks + "|" + marks + "$")
	// linePrefix matches the marks of quotes, items, tasks and headings.
	linePrefix = regexp.MustCompile(`^[ \t>]*(?:(?:[-*+]|\d+[.)]) +(?:\[[ xX]\] +)?)?(?:#{1,6} +)?`)
	fence      = regexp.MustCompile("(?m)^[ \\t>]*(?:```|~~~)")
)

// splitPairs finds words that one has given or taken a format, such as bold, while the other has split their line.
// A pair of marks ends with its block, so they would show as text.
func splitPairs(e Edit) []edit.Replacement {
	mine := e.Change.Parts()
	if len(mine) < 2 && !slices.ContainsFunc(mine, breaksLine) {
		return nil
	}
	theirs := moved(e.theirs(), e.Change)
	return append(pairsAround(e.After, mine, theirs), pairsAround(e.After, theirs, mine)...)
}

func breaksLine(p edit.Part) bool { return strings.Contains(p.Text, "\n") }

// pairsAround looks for two parts of formatting that have a line break of splitting between them.
func pairsAround(text string, formatting, splitting []edit.Part) (all []edit.Replacement) {
	if len(formatting)+len(splitting) > most {
		return nil
	}
	for i := 0; i+1 < len(formatting); i++ {
		open, closing := formatting[i], formatting[i+1]
		between := slices.DeleteFunc(slices.Clone(splitting), func(p edit.Part) bool {
			return p.At < end(open) || end(p) > closing.At
		})
		if !slices.ContainsFunc(between, breaksLine) || !changesMarks(open) || !changesMarks(closing) {
			continue
		}
		found := removeInnerMarks(text, between)
		if found == nil && open.Text != "" && open.Text == closing.Text {
			found = pairEachLine(text, open, closing, between)
		}
		if len(found) > 0 {
			all = append(all, found...)
			i++
		}
	}
	return all
}

// changesMarks reports whether a part adds marks, or deletes as little as marks are.
func changesMarks(p edit.Part) bool {
	const longest = 3
	return p.From == p.To && onlyMarks.MatchString(p.Text) || p.Text == "" && p.To-p.From <= longest
}

// pairEachLine gives each line between two new marks a pair of its own.
func pairEachLine(text string, open, closing edit.Part, splits []edit.Part) (all []edit.Replacement) {
	mark, breaks := open.Text, 0
	for _, p := range splits {
		breaks += strings.Count(p.Text, "\n")
	}
	whole, _ := edit.Slice(text, open.At, end(closing)) // empty after an error
	inner, opens := strings.CutPrefix(whole, mark)
	inner, closes := strings.CutSuffix(inner, mark)
	if !opens || !closes || strings.Count(inner, "\n") != breaks || strings.Contains(inner, mark+"\n") {
		return nil
	}
	if isLiteral(text, open.At) {
		return nil
	}
	at := end(open)
	for i, line := range strings.Split(inner, "\n") {
		isFirst, isLast, prefix := i == 0, i == breaks, ""
		if !isFirst {
			prefix = linePrefix.FindString(line)
		}
		words := strings.TrimRight(line[len(prefix):], " \t\\")
		from := at + edit.Length(prefix)
		at += edit.Length(line) + 1
		switch {
		case words == "" && isFirst:
			all = append(all, deletion(open.At, mark))
		case words == "" && isLast:
			all = append(all, deletion(closing.At, mark))
		case words != "":
			if !isFirst {
				all = append(all, insertion(from, mark))
			}
			if !isLast {
				all = append(all, insertion(from+edit.Length(words), mark))
			}
		}
	}
	return all
}

// isLiteral reports whether a place is in the properties, or in a block of code.
func isLiteral(text string, at int) bool {
	above, _ := edit.Slice(text, 0, at) // empty after an error
	return len(above) < len(frontmatter.Find(text).Text) || len(fence.FindAllStringIndex(above, -1))%2 == 1
}

// removeInnerMarks removes the marks by which a split has closed and opened a pair that has ended before.
func removeInnerMarks(text string, splits []edit.Part) (all []edit.Replacement) {
	for _, p := range splits {
		for _, at := range outerMarks.FindAllStringIndex(p.Text, -1) {
			all = append(all, deletion(p.At+edit.Length(p.Text[:at[0]]), p.Text[at[0]:at[1]]))
		}
	}
	if len(all) != 2 || all[0].Words != all[1].Words {
		return nil
	}
	above, _ := edit.Slice(text, 0, all[0].From) // empty after an error
	isOpen := strings.Count(above[strings.LastIndex(above, "\n")+1:], all[0].Words)%2 == 1
	if isOpen || !all[0].Stands(text) || !all[1].Stands(text) {
		return nil
	}
	return all
}
