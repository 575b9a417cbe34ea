package edit

import "slices"

// maxEdits limits the search of commonAfterFewEdits, whose time is proportional to it and to the length of the lists.
const maxEdits = 32

// snake is a run of equal lines. One line is deleted or inserted between it and the previous one.
type snake struct {
	from, to Match
	previous *snake
}

// commonAfterFewEdits returns the longest common subsequence by Myers' algorithm, or nothing if more than maxEdits
// lines are deleted or inserted.
func commonAfterFewEdits(before, after []string) []Match {
	follow := func(previous *snake, from Match) *snake {
		to := from
		for to.Before < len(before) && to.After < len(after) && before[to.Before] == after[to.After] {
			to = to.next()
		}
		return &snake{from, to, previous}
	}
	furthest := []*snake{follow(nil, Match{})} // by the number of insertions
	for range maxEdits + 1 {
		for _, s := range furthest {
			if s.to.Before >= len(before) && s.to.After >= len(after) { // a path can go on beyond an end
				return s.matches()
			}
		}
		next := make([]*snake, len(furthest)+1)
		for i := range next {
			if i == len(furthest) || i > 0 && furthest[i-1].to.Before > furthest[i].to.Before {
				next[i] = follow(furthest[i-1], Match{furthest[i-1].to.Before, furthest[i-1].to.After + 1})
			} else {
				next[i] = follow(furthest[i], Match{furthest[i].to.Before + 1, furthest[i].to.After})
			}
		}
		furthest = next
	}
	return nil
}

// matches returns those of s and of all snakes before it.
func (s *snake) matches() (all []Match) {
	for ; s != nil; s = s.previous {
		for n := s.to.Before - s.from.Before - 1; n >= 0; n-- {
			all = append(all, Match{s.from.Before + n, s.from.After + n})
		}
	}
	slices.Reverse(all)
	return all
}
