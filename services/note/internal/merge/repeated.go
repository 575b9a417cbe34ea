package merge

import (
	"slices"

	"noteworks.dev/services/api/edit"
)

// matchesInPlace is edit.Matches, with a choice among repeated items that does not depend on the other changes. They
// keep their places if they can, as the free slots of a list do, and the last ones count as deleted. Otherwise the
// sides could mean different items by the same change.
func matchesInPlace(old, fresh []string) []edit.Match {
	all := edit.Matches(old, fresh)
	latest := latestPlaces(all, old, fresh)
	var from edit.Match
	for i, m := range all {
		item := old[m.Before]
		// An earlier match may have taken its place. latest has left it another one.
		m.Before = indexFrom(old, max(m.Before, from.Before), item)
		m.After = indexFrom(fresh, max(m.After, from.After), item)
		skipped := []int{m.Before - from.Before, m.After - from.After}
		for _, n := range []int{slices.Min(skipped), slices.Max(skipped)} { // as if the skipped items were replaced
			at := edit.Match{Before: from.Before + n, After: from.After + n}
			leavesRoom := at.Before <= latest[i].Before && at.After <= latest[i].After
			if leavesRoom && old[at.Before] == item && fresh[at.After] == item {
				m = at
				break
			}
		}
		for m.Before-from.Before > m.After-from.After && old[m.Before-1] == item { // a deletion comes last
			m.Before--
		}
		all[i], from = m, edit.Match{Before: m.Before + 1, After: m.After + 1}
	}
	return all
}

// latestPlaces returns where each match can be at most, so that the later ones still have a place.
func latestPlaces(all []edit.Match, old, fresh []string) []edit.Match {
	latest, at := make([]edit.Match, len(all)), edit.Match{Before: len(old), After: len(fresh)}
	for i, m := range slices.Backward(all) {
		item := old[m.Before]
		at = edit.Match{Before: lastIndex(old[:at.Before], item), After: lastIndex(fresh[:at.After], item)}
		latest[i] = at
	}
	return latest
}

func indexFrom(all []string, from int, item string) int { return from + slices.Index(all[from:], item) }

func lastIndex(all []string, item string) int {
	at := len(all) - 1
	for at >= 0 && all[at] != item {
		at--
	}
	return at
}
