package collision

import (
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

const marks = "(?:[*_]{1,3}|~~|==|`)"

var (
	onlyMarks  = regexp.MustCompile("^" + marks + "$")
	outerMarks = regexp.MustCompile("^" + marks + "|" + marks + "$")
	// linePrefix matches the marks of quotes, items and tasks.
	linePrefix = regexp.MustCompile(`^[ \t>]*(?:(?:[-*+]|\d+[.)]) +(?:\[[ xX]\] +)?)?`)
)

// splitPairs finds words that one has given or taken a format, such as bold, while the other has split their line.
// A pair of marks ends with its block, so they would show as text.
func splitPairs(e Edit) []edit.Replacement {
	mine := e.Change.Parts()
	if len(mine) < 2 && !slices.ContainsFunc(mine, breaksLine) {
		return nil
	}
	theirs := e.theirs()
	for i, p := range theirs {
		theirs[i].At = e.Change.MapPos(p.At, 1)
	}
	return append(pairsAround(e.After, mine, theirs), pairsAround(e.After, theirs, mine)...)
}

func breaksLine(p edit.Part) bool { return strings.Contains(p.Text, "\n") }

// pairsAround looks for two parts of formatting that have a line break of splitting between them.
func pairsAround(text string, formatting, splitting []edit.Part) (all []edit.Replacement) {
	const most = 200 // parts; more is no gesture, and would take long
	if len(formatting) > most || len(splitting) > most {
		return nil
	}
	for i := 0; i+1 < len(formatting); i++ {
		open, closing := formatting[i], formatting[i+1]
		between := slices.DeleteFunc(slices.Clone(splitting), func(p edit.Part) bool {
			return p.At < end(open) || end(p) > closing.At
		})
		var found []edit.Replacement
		switch {
		case !slices.ContainsFunc(between, breaksLine):
		case addsMarks(open) && addsMarks(closing) && open.Text == closing.Text:
			found = pairEachLine(text, open, closing, between)
		case open.Text+closing.Text == "" && open.To-open.From == closing.To-closing.From:
			found = removeInnerMarks(text, open, between)
		}
		if len(found) > 0 {
			all = append(all, found...)
			i++
		}
	}
	return all
}

func addsMarks(p edit.Part) bool { return p.From == p.To && onlyMarks.MatchString(p.Text) }

// pairEachLine gives each line between two new marks a pair of its own.
func pairEachLine(text string, open, closing edit.Part, splits []edit.Part) (all []edit.Replacement) {
	mark, breaks := open.Text, 0
	for _, p := range splits {
		breaks += strings.Count(p.Text, "\n")
	}
	whole, _ := edit.Slice(text, open.At, end(closing)) // empty after an error
	inner, opens := strings.CutPrefix(whole, mark)
	inner, closes := strings.CutSuffix(inner, mark)
	if !opens || !closes || strings.Count(inner, "\n") != breaks {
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

// removeInnerMarks removes the marks by which a split has closed and opened a pair whose own marks are gone.
func removeInnerMarks(text string, open edit.Part, splits []edit.Part) (all []edit.Replacement) {
	for _, p := range splits {
		for _, at := range outerMarks.FindAllStringIndex(p.Text, -1) {
			all = append(all, deletion(p.At+edit.Length(p.Text[:at[0]]), p.Text[at[0]:at[1]]))
		}
	}
	if len(all) != 2 || all[0].Words != all[1].Words || len(all[0].Words) != open.To-open.From {
		return nil
	}
	above, _ := edit.Slice(text, 0, all[0].From) // empty after an error
	isOpen := strings.Count(above[strings.LastIndex(above, "\n")+1:], all[0].Words)%2 == 1
	if isOpen || !all[0].Stands(text) || !all[1].Stands(text) {
		return nil
	}
	return all
}
