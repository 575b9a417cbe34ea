package edit

import (
	"sort"
	"strings"
)

const (
	// maxLines is the number of lines up to which Between looks for equal ones, to limit memory. A
	// text of 1 MB usually has about 20,000 lines.
	maxLines = 50_000
	// maxDepth is how often Between looks for more equal lines between equal lines. It limits the
	// time for texts that are made to be slow.
	maxDepth = 8
	// maxCells limits the table of commonLines, whose time is proportional. It is enough for 500
	// lines on each side.
	maxCells = 1 << 18
)

// compare adds the difference between two texts, line by line.
func (d *difference) compare(before, after string) {
	if strings.Count(before, "\n")+strings.Count(after, "\n") > maxLines {
		d.replace(before, after)
		return
	}
	had, has := strings.SplitAfter(before, "\n"), strings.SplitAfter(after, "\n")
	d.compareLines(had, has, Matches(terminated(had), terminated(has)))
}

func (d *difference) compareLines(before, after []string, matches []Match) {
	var from Match
	for _, at := range matches {
		d.replaceLines(before[from.Before:at.Before], after[from.After:at.After])
		d.replace(before[at.Before], after[at.After]) // at most their line breaks differ
		from = at.next()
	}
	d.replaceLines(before[from.Before:], after[from.After:])
}

// terminated gives the last line a line break, so that it matches itself when text is added below it.
func terminated(lines []string) []string {
	last := len(lines) - 1
	if lines[last] == "" {
		return lines
	}
	return append(lines[:last:last], lines[last]+"\n")
}

// replaceLines replaces lines one by one if their number stays the same: most of them then have
// only been edited.
func (d *difference) replaceLines(before, after []string) {
	if len(before) != len(after) {
		d.replace(strings.Join(before, ""), strings.Join(after, ""))
		return
	}
	for i := range before {
		d.replace(before[i], after[i])
	}
}

// Match is the index of an equal item before and after.
type Match struct{ Before, After int }

// Matches returns the items that two lists of lines or words have in common, in order. Like Between, it
// finds fewer than it could in very long lists with many equal items and many changes.
func Matches(before, after []string) []Match {
	return appendMatches(nil, before, after, Match{}, maxDepth)
}

// appendMatches adds those of parts of the lists, which begin at start.
func appendMatches(all []Match, before, after []string, start Match, depth int) []Match {
	add := func(at Match) { all = append(all, Match{start.Before + at.Before, start.After + at.After}) }
	var from Match
	for ; from.Before < min(len(before), len(after)) && before[from.Before] == after[from.After]; from = from.next() {
		add(from)
	}
	end := Match{len(before), len(after)}
	for min(end.Before, end.After) > from.Before && before[end.Before-1] == after[end.After-1] {
		end = Match{end.Before - 1, end.After - 1}
	}
	var equal []Match
	if depth > 0 && min(end.Before, end.After) > from.Before {
		equal = equalLines(before[from.Before:end.Before], after[from.After:end.After])
	}
	between := func(to Match) {
		all = appendMatches(all, before[from.Before:to.Before], after[from.After:to.After], Match{start.Before + from.Before, start.After + from.After}, depth-1)
	}
	head := from.Before
	for _, at := range equal {
		at = Match{head + at.Before, head + at.After}
		between(at)
		add(at)
		from = at.next()
	}
	if len(equal) > 0 {
		between(end)
	}
	for ; end.Before < len(before); end = end.next() {
		add(end)
	}
	return all
}

func (m Match) next() Match { return Match{m.Before + 1, m.After + 1} }

// equalLines returns equal lines in an order that is the same before and after. Lines that occur
// once on each side show best which parts belong together, so the others count only without them.
func equalLines(before, after []string) []Match {
	if unique := inOrder(uniqueLines(before, after)); len(unique) > 0 {
		return unique
	}
	return commonLines(before, after)
}

// uniqueLines returns the lines that occur once before and once after, ordered by the index after.
// An empty line says nothing, and could displace the paragraph beside it.
func uniqueLines(before, after []string) []Match {
	inBefore, inAfter := places(before), places(after)
	var unique []Match
	for i, line := range after {
		if at, ok := inBefore[line]; ok && at != repeated && inAfter[line] != repeated && line != "\n" {
			unique = append(unique, Match{Before: at, After: i})
		}
	}
	return unique
}

// repeated is the place of a line that occurs more than once.
const repeated = -1

// places returns the index of each line, or repeated.
func places(lines []string) map[string]int {
	at := make(map[string]int, len(lines))
	for i, line := range lines {
		if _, again := at[line]; again {
			i = repeated
		}
		at[line] = i
	}
	return at
}

// inOrder returns the longest selection of pairs in which the index before ascends, too.
func inOrder(pairs []Match) []Match {
	// best[n] ends the selection of n+1 pairs that has the lowest last index so far. previous leads
	// from each pair to the one before it in its selection.
	var best []int
	previous := make([]int, len(pairs))
	for i, p := range pairs {
		n := sort.Search(len(best), func(n int) bool { return pairs[best[n]].Before > p.Before })
		if n > 0 {
			previous[i] = best[n-1]
		}
		if n == len(best) {
			best = append(best, i)
		} else {
			best[n] = i
		}
	}
	selected := make([]Match, len(best))
	for n := len(best) - 1; n >= 0; n-- {
		selected[n] = pairs[best[n]]
		if n > 0 {
			best[n-1] = previous[best[n]]
		}
	}
	return selected
}

// commonLines returns the longest common subsequence, or nothing if the lists are long and differ much.
func commonLines(before, after []string) []Match {
	width := len(after) + 1
	if len(before)*width > maxCells {
		return commonAfterFewEdits(before, after)
	}
	// longest[i*width+j] is the length of the subsequence for before[i:] and after[j:].
	longest := make([]int32, (len(before)+1)*width)
	for i := len(before) - 1; i >= 0; i-- {
		for j := len(after) - 1; j >= 0; j-- {
			at := i*width + j
			if before[i] == after[j] {
				longest[at] = longest[at+width+1] + 1
			} else {
				longest[at] = max(longest[at+width], longest[at+1])
			}
		}
	}
	var common []Match
	for i, j := 0, 0; i < len(before) && j < len(after); {
		switch at := i*width + j; {
		case before[i] == after[j]:
			common = append(common, Match{Before: i, After: j})
			i++
			j++
		case longest[at+width] >= longest[at+1]:
			i++
		default:
			j++
		}
	}
	return common
}
