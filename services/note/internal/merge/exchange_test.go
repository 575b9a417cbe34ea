package merge_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/test/testenv"
)

// movesIn returns each move as the index of its conflict, its words, and its destination.
func movesIn(r merge.Result) string {
	var all []string
	for i, c := range r.Conflicts {
		for _, m := range c.Moves {
			all = append(all, fmt.Sprint(i, m.Words, m.To))
		}
	}
	return strings.Join(all, ", ")
}

func TestAConflictNamesTheOneThatPutsBackWhatItRemoves(t *testing.T) {
	t.Parallel()
	const rota, both = "Mon: Ann, Priya\nTue: Ben", "Ask Priya.\n\n"
	const theirs, ours = rota + ", Eva", "Mon: Ann\nTue: Ben, Priya"
	const old, joined, figs = "Sell ripe pears now.", "Buy apples: Sell ripe pears now.", "Sell ripe figs now."
	for _, c := range []example{
		{"a late move", rota, theirs, ours, "0 [Priya] 1"},
		{"of a word that is elsewhere, too", both + rota, both + theirs, both + ours, "0 [Priya] 1"},
		{"a saved move", rota, ours, theirs, "1 [Priya] 0"},
		{
			"a swap",
			"Mon: Ann 1\nTue: Ben 2", "Mon: Ann 3\nTue: Ben 4", "Mon: Ben 1\nTue: Ann 2", "0 [Ann] 1, 1 [Ben] 0",
		},
		{
			"words that nothing can put back",
			"Buy apples hunter2.\n\nStay.\n\n" + old, "Stay.\n\n" + joined, "Buy apples hunter2.\n\nStay.\n\n" + figs,
			"0 [Buy apples] -1",
		},
		{"new values that are the same by chance", "A: 1\nB: 2", "A: 3\nB: 4", "A: 4\nB: 3", ""},
		{
			"a short word that is the same by chance",
			"A: meet in Rome\nB: eat at home\nC: in", "A: meet in Oslo\nB: eat at work\nC: in",
			"A: meet near Bern today\nB: eat in town alone\nC: in", "",
		},
		{"the number of an item", "1. tea\n2. jam", "1. tea\n2. figs jam", "1. rye\n2. tea", ""},
	} {
		if r := mustMerge(c.base, c.late, c.saved); movesIn(r) != c.want {
			t.Errorf("%s: %q has the moves %q, want %q", c.name, shown(t, r), movesIn(r), c.want)
		}
	}
}

// acceptedWithItsMoves returns the text after one conflict and its destinations are accepted, and the words that
// they move to nowhere.
func acceptedWithItsMoves(t *testing.T, r merge.Result, conflict int) (text string, removed []string) {
	t.Helper()
	chosen := []int{conflict}
	for next := 0; next < len(chosen); next++ {
		for _, m := range r.Conflicts[chosen[next]].Moves {
			if m.To == merge.Nowhere {
				removed = append(removed, m.Words...)
			} else if !slices.Contains(chosen, m.To) {
				chosen = append(chosen, m.To)
			}
		}
	}
	slices.Sort(chosen)
	part := merge.Result{Text: r.Text}
	for _, i := range chosen {
		part.Conflicts = append(part.Conflicts, r.Conflicts[i])
	}
	return accepted(t, part), removed
}

func TestAcceptingRemovesNoWordThatBothSidesHaveKeptWithoutNamingIt(t *testing.T) {
	t.Parallel()
	word := regexp.MustCompile(`w\dw\dw`)
	for seed := range testenv.Size[uint64](t, 300, 3000) {
		baseText, lateText, savedText := shuffledWords(seed)
		if seed%2 == 0 {
			lateText, savedText = savedText, lateText
		}
		r := mustMerge(baseText, lateText, savedText)
		for i := range r.Conflicts {
			text, named := acceptedWithItsMoves(t, r, i)
			for _, w := range word.FindAllString(savedText, -1) {
				if strings.Contains(lateText, w) && !strings.Contains(text, w) && !slices.Contains(named, w) {
					t.Fatalf("seed %d: conflict %d of %q removes %s", seed, i, shown(t, r), w)
				}
			}
		}
	}
}

func TestAResultAsAConflictHasWhatWasMergedAndWhatWasSuggested(t *testing.T) {
	t.Parallel()
	r := mustMerge("Pay 100. Call Ann.", "Pay 150. Call Ben.", "Pay 120. Call Ann.").AsConflict()
	if got := shown(t, r); got != "Pay {120. Call Ann→150. Call Ben}." {
		t.Errorf("got %q", got)
	}
}
