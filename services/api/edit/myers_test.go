package edit_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"noteworks.dev/services/api/edit"
)

func TestLongListsOfRepeatedLinesMatchAroundAFewChanges(t *testing.T) {
	t.Parallel()
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 1))
		line := func() string { return string(rune('a' + random.IntN(3))) }
		before := make([]string, 2000)
		for i := range before {
			before[i] = line()
		}
		after, deleted := slices.Clone(before), random.IntN(16)
		for range deleted {
			at := random.IntN(len(after))
			after = slices.Delete(after, at, at+1)
		}
		for range random.IntN(16) {
			after = slices.Insert(after, random.IntN(len(after)+1), line())
		}
		matches, last := edit.Matches(before, after), edit.Match{Before: -1, After: -1}
		if len(matches) < len(before)-deleted {
			t.Fatalf("seed %d: %d lines match, of %d", seed, len(matches), len(before)-deleted)
		}
		for _, at := range matches {
			if before[at.Before] != after[at.After] || at.Before <= last.Before || at.After <= last.After {
				t.Fatalf("seed %d: %v is no match after %v", seed, at, last)
			}
			last = at
		}
	}
}
