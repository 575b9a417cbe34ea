package merge

import (
	"iter"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

// none is the index of a line that has no counterpart.
const none = -1

// side is one of the two changed texts, with the line of the base that each of its lines comes from.
type side struct {
	lines []string
	// to has the line that each line of the base has become, and from is the reverse.
	to, from []int
	// moved is true for the lines of the base that have left their order.
	moved []bool
	// merged replaces moved lines by what both sides have made of them.
	merged map[int][]piece
}

// align pairs the lines that have words: first equal ones, then similar ones, and last those in the same place.
func align(base, lines []string) *side {
	s := &side{
		lines: lines, to: slices.Repeat([]int{none}, len(base)), from: slices.Repeat([]int{none}, len(lines)),
		moved: make([]bool, len(base)), merged: map[int][]piece{},
	}
	old, fresh := unpaired(base, s.to, 0, len(base)), unpaired(lines, s.from, 0, len(lines))
	for _, m := range edit.Matches(pick(base, old), pick(lines, fresh)) {
		s.pair(old[m.Before], fresh[m.After])
	}
	s.pairSimilar(base)
	for _, g := range slices.Collect(s.gaps()) {
		old, fresh := unpaired(base, s.to, g.from, g.to), unpaired(lines, s.from, g.newFrom, g.newTo)
		for i := 0; i < len(old) && len(old) == len(fresh); i++ {
			s.pair(old[i], fresh[i])
		}
	}
	return s
}

func (s *side) pair(old, fresh int) { s.to[old], s.from[fresh] = fresh, old }

// stays reports whether a line of the base is still in its place, perhaps edited.
func (s *side) stays(line int) bool { return s.to[line] != none && !s.moved[line] }

// unpaired returns the lines in a range that have words and no counterpart.
func unpaired(lines []string, counterpart []int, from, to int) (all []int) {
	for i := from; i < to; i++ {
		if counterpart[i] == none && hasWords(lines[i]) {
			all = append(all, i)
		}
	}
	return all
}

func pick(lines []string, indexes []int) []string {
	all := make([]string, len(indexes))
	for i, at := range indexes {
		all[i] = lines[at]
	}
	return all
}

// gap is a range of the base and what it has become.
type gap struct{ from, to, newFrom, newTo int }

// gaps returns the range before each line that stays, and the one at the end. They may be empty.
func (s *side) gaps() iter.Seq[gap] {
	return func(yield func(gap) bool) {
		var g gap
		for i := range s.to {
			if !s.stays(i) {
				continue
			}
			if g.to, g.newTo = i, s.to[i]; !yield(g) {
				return
			}
			g.from, g.newFrom = i+1, s.to[i]+1
		}
		g.to, g.newTo = len(s.to), len(s.lines)
		yield(g)
	}
}

// These are the shares of words that an edited line keeps at least, in its place and if it is moved.
const keptInPlace, keptWhenMoved = 0.5, 0.6

// pairSimilar pairs lines that have most of their words in common. It finds them by the words that only one line
// has on each side, so its time is linear.
func (s *side) pairSimilar(base []string) {
	old, fresh := indexOf(base, unpaired(base, s.to, 0, len(base))), indexOf(s.lines, unpaired(s.lines, s.from, 0, len(s.lines)))
	for _, g := range slices.Collect(s.gaps()) {
		for _, i := range unpaired(base, s.to, g.from, g.to) {
			j := old.counterpart(i, fresh)
			if j == none || fresh.counterpart(j, old) != i {
				continue
			}
			kept := similarity(old.words[i], fresh.words[j])
			if inPlace := g.newFrom <= j && j < g.newTo; inPlace && kept >= keptInPlace {
				s.pair(i, j)
				g.newFrom = j + 1
			} else if !inPlace && kept >= keptWhenMoved {
				s.pair(i, j)
				s.moved[i] = true
			}
		}
	}
}

// index has the words of some lines.
type index struct {
	lines []string
	words map[int][]string
	// only has the line with a word or a whole text, or none if there are several.
	only map[string]int
}

func indexOf(lines []string, some []int) index {
	x := index{lines: lines, words: map[int][]string{}, only: map[string]int{}}
	for _, i := range some {
		x.words[i] = slices.DeleteFunc(split(lines[i]), func(token string) bool { return !isWord(token) })
		for _, key := range append(slices.Clip(x.words[i]), lines[i]) {
			if other, seen := x.only[key]; seen && other != i {
				x.only[key] = none
			} else {
				x.only[key] = i
			}
		}
	}
	return x
}

// counterpart returns the other line that is equal to a line, or has most of its rare words. It returns none if
// they are spread over several lines, as after dividing or joining paragraphs.
func (x index) counterpart(line int, other index) int {
	find := func(key string) int {
		if at, found := other.only[key]; found && x.only[key] == line {
			return at
		}
		return none
	}
	if equal := find(x.lines[line]); equal != none {
		return equal
	}
	votes, best := map[int]int{}, none
	for _, word := range x.words[line] {
		if at := find(word); at != none {
			if votes[at]++; votes[at] > votes[best] {
				best = at
			}
		}
	}
	for at, n := range votes {
		if at != best && n > 1 {
			return none
		}
	}
	return best
}

// similarity returns the share of the longer line's words that both have.
func similarity(a, b []string) float64 {
	left, common := map[string]int{}, 0
	for _, word := range a {
		left[word]++
	}
	for _, word := range b {
		if left[word] > 0 {
			left[word]--
			common++
		}
	}
	return float64(common) / float64(max(len(a), len(b), 1))
}

// followMoves takes each change to a line that the other side has moved, and makes it at the line's new place.
// If both have moved a line, the saved place counts.
func followMoves(base []string, late, saved *side) {
	for i, line := range base {
		mover, other := saved, late
		switch {
		case !saved.moved[i] && !late.moved[i]:
			continue
		case !saved.moved[i]:
			mover, other = late, saved
		}
		if other.to[i] == none {
			if mover.lines[mover.to[i]] == line && other.deletes(i) {
				mover.lines[mover.to[i]] = ""
			}
			continue
		}
		texts := map[*side]string{mover: mover.lines[mover.to[i]], other: other.take(base, i, mover)}
		mover.merged[mover.to[i]] = pieces([]string{line}, linesOf(texts[late]), linesOf(texts[saved]))
	}
}

// deletes reports whether nothing has taken the place of a line of the base that has no counterpart. It looks
// only at the nearest lines.
func (s *side) deletes(line int) bool {
	const nearest = 100
	after := 0
	for i := line - 1; i >= 0 && after == 0; i-- {
		if s.stays(i) {
			after = s.to[i] + 1
		} else if line-i > nearest {
			return false
		}
	}
	for j := after; j < len(s.lines) && (s.from[j] == none || s.moved[s.from[j]]); j++ {
		if j-after > nearest || s.from[j] == none && hasWords(s.lines[j]) {
			return false
		}
	}
	return true
}

// take returns what a side has made of a line that mover has moved, and undoes that. New lines after it belong
// to it if they are indented, or if the next line has moved along.
func (s *side) take(base []string, line int, mover *side) string {
	at := s.to[line]
	text := s.lines[at]
	if s.moved[line] {
		s.lines[at] = ""
		return text
	}
	s.lines[at] = base[line]
	end := at + 1
	for end < len(s.lines) && s.from[end] == none && !isBlank(s.lines[end]) {
		end++
	}
	nextStays := line+1 < len(s.to) && s.to[line+1] == end
	nextMoves := nextStays && mover.to[line+1] == mover.to[line]+1
	areNew := nextStays || line+1 == len(base) || isBlank(base[line+1])
	if end == at+1 || !areNew || !nextMoves && !strings.ContainsAny(s.lines[at+1][:1], " \t") {
		return text
	}
	text += strings.Join(s.lines[at+1:end], "")
	clear(s.lines[at+1 : end])
	return text
}
