package merge_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/test/testenv"
)

// movesIn returns each move as the index of its conflict, its words, and the index of its other half.
func movesIn(r merge.Result) string {
	var all []string
	for i, c := range r.Conflicts {
		for _, m := range c.Moves {
			move := fmt.Sprint(i, " ", m.Quote)
			if m.IsHalf {
				move += fmt.Sprint(" with ", m.To)
			}
			all = append(all, move)
		}
	}
	return strings.Join(all, ", ")
}

func TestAConflictNamesTheMovedWordsThatItRemovesAndItsOtherHalf(t *testing.T) {
	t.Parallel()
	const rota, both = "Mon: Ann, Priya\nTue: Ben", "Ask Priya.\n\n"
	const theirs, ours = rota + ", Eva", "Mon: Ann\nTue: Ben, Priya"
	const old, key = "Stay.\n\nWe can all sell some ripe pears now.", "Buy the [apples](/n/1) today hunter2.\n\n"
	for _, c := range []example{
		{"a late move", rota, theirs, ours, "0 Priya with 1"},
		{"of a word that is elsewhere, too", both + rota, both + theirs, both + ours, "0 Priya with 1"},
		{"a saved move", rota, ours, theirs, "1 Priya with 0"},
		{
			"between two conflicts",
			both + "Mon: Ann, Priya 9\nTue: Ben 9", both + "Mon: Ann, Priya 10 in the kitchen\nTue: Ben 11",
			both + "Mon: Ann 9\nTue: Ben, Priya 9 outside", "0 Priya",
		},
		{"a swap", "Mon: Ann 1\nTue: Ben 2", "Mon: Ann 3\nTue: Ben 4", "Mon: Ben 1\nTue: Ann 2", "0 Ann, 1 Ben"},
		{
			"words that nothing can put back",
			key + old, "Stay.\n\nBuy the [apples](/n/1) today: We can all sell some ripe pears now.",
			key + "Stay.\n\nWe can all sell some ripe figs now.", "0 Buy the apples today",
		},
		{"new values that are the same by chance", "A: 1\nB: 2", "A: 3\nB: 4", "A: 4\nB: 3", ""},
		{
			"values that other lines have, too",
			"A: open\nB: late\nC: open", "A: open now\nB: done\nC: open", "A: late\nB: open\nC: open", "",
		},
		{
			"a slight word that the note would lose",
			"Ann books a room.\n\nIt is 50.", "Ann books a hall.\n\nIt is 80.",
			"Ann books two rooms.\n\nIt is 50 a day.", "0 a",
		},
		{
			"a slight word that is elsewhere, too",
			"Pay in cash.\n\nLog in now.\n\nIt is 50.", "Pay in cash.\n\nLog in today.\n\nIt is 80.",
			"Pay in cash.\n\nLog now.\n\nIt is 50 in all.", "",
		},
		{"a shifted schedule", "A: 09:00\nB: 10:00", "A: 10:00\nB: 11:00", "A: 09:30\nB: 10:00", "0 10:00"},
		{"a status", "A: open\nB: paid", "A: paid\nB: void", "A: late\nB: paid", "0 paid"},
		{"a name of one character", "A: 王\nB: 林", "A: 林\nB: 李", "A: 張\nB: 林", "0 林"},
		{
			"from a task that is ticked meanwhile",
			"- [ ] Buy milk, bread\n- [ ] Buy nails", "- [x] Buy milk, bread\n- [ ] Buy nails, glue",
			"- [ ] Buy milk\n- [ ] Buy nails, bread", "0 bread",
		},
		{
			"a whole item",
			"- Go\n- Priya\n\nTue: Ben", "- Go\n- Priya\n\nTue: Ben, Eva", "- Go\n\nTue: Ben, Priya", "0 Priya with 1",
		},
		{
			"an address in place of a value",
			"We ask tbd today.\n\nB is al@x.org now.", "We ask al@x.org today.\n\nB is Tom now.",
			"We ask nobody today.\n\nB is al@x.org now.", "0 al@x.org",
		},
		{"the number of an item", "1. tea\n2. jam", "1. tea\n2. figs jam", "1. rye\n2. tea", ""},
	} {
		if r := mustMerge(c.base, c.late, c.saved); movesIn(r) != c.want {
			t.Errorf("%s: %q has the moves %q, want %q", c.name, shown(t, r), movesIn(r), c.want)
		}
	}
}

func TestTheMovesOfAcceptedConflictsNoticeIfANameThatBothSidesHaveKeptIsLost(t *testing.T) {
	t.Parallel()
	word := regexp.MustCompile(`W\dw\dw`)
	asNames := regexp.MustCompile(`\bw`)
	for seed := range testenv.Size[uint64](t, 500, 5000) {
		baseText, lateText, savedText := shuffledWords(seed)
		for _, text := range []*string{&baseText, &lateText, &savedText} {
			*text = asNames.ReplaceAllString(*text, "W")
		}
		if seed%2 == 0 {
			lateText, savedText = savedText, lateText
		}
		r := mustMerge(baseText, lateText, savedText)
		chosen, random := merge.Result{Text: r.Text}, rand.New(rand.NewPCG(seed, 2))
		var kept []merge.Kept
		for _, c := range r.Conflicts {
			if random.IntN(3) == 0 {
				continue
			}
			chosen.Conflicts = append(chosen.Conflicts, c)
			for _, m := range c.Moves {
				kept = append(kept, m.Kept)
			}
		}
		text := accepted(t, chosen)
		isLost := func(w string) bool { return strings.Contains(lateText, w) && !strings.Contains(text, w) }
		loses := slices.ContainsFunc(word.FindAllString(savedText, -1), isLost)
		anywhere := func(int) string { return text }
		if loses && len(merge.LostBetween(r.Text, text, kept, anywhere)) == 0 {
			t.Fatalf("seed %d: %q loses a word of %q in silence", seed, shown(t, chosen), lateText)
		}
	}
}

func TestAMoveIsInThePartOfALongConflictThatHasItsWords(t *testing.T) {
	t.Parallel()
	const rota = "Mon: Ann, Priya\n\nTue: Ben"
	moved := "Mon: Ann\n\nTue: Ben, " + strings.Repeat("Eva ", 3000) + "Priya"
	changed := strings.Replace(rota, "Ben", "Zoe", 1)
	if got := movesIn(mustMerge(rota, changed, moved)); got != "2 Priya with 0" {
		t.Errorf("a saved move is %q", got)
	}
	if got := movesIn(mustMerge(rota, moved, changed)); got != "0 Priya with 2" {
		t.Errorf("a late move is %q", got)
	}
}

func TestAResultAsAConflictHasWhatWasMergedAndWhatWasSuggested(t *testing.T) {
	t.Parallel()
	r := mustMerge("Pay 100.\n\nCall Ann.", "Pay 150.\n\nCall Ben.", "Pay 120.\n\nCall Ann.").AsConflict()
	if got := shown(t, r); got != "Pay {120→150}.\n\nCall {Ann→Ben}." {
		t.Fatalf("got %q", got)
	}
	if r.Conflicts[0].Next != 1 || r.Conflicts[1].Next != 0 {
		t.Errorf("%+v are not parts of one conflict", r.Conflicts)
	}
}
