package merge_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/test/testenv"
)

func TestAResultThatFailsTheCheckLeavesTheSavedTextAndIsOneConflict(t *testing.T) {
	t.Parallel()
	const town, end = "Go to the old town today.", "\n\nStay here.\n\nCall {Ann→Ben}."
	for _, c := range []example{
		{
			"a word would be lost",
			"Buy apples. Sell the ripe pears now.", "Buy apples. Sell the ripe figs now.",
			"Buy apples: Sell the ripe pears now.", "Buy apples{. Sell the ripe figs→: Sell the ripe pears} now.",
		},
		{
			"a deleted sentence would come back",
			"We hire Tom. We fire Max. We move in May.", "We hire Tom. We move in May.",
			"**We hire Tom. We fire Max. We move in May.**",
			"{We hire Tom. We move in May.→**We hire Tom. We fire Max. We move in May.**}",
		},
		{
			"a new sentence would be doubled",
			"Morning.\n\nEvening.", "Morning. " + town + "\n\nEvening.",
			"Morning.\n\nEvening. " + town,
			"Morning.{ " + town + "→}\n\nEvening.{→ " + town + "}",
		},
		{
			"a clause would be doubled",
			"It costs 500 EUR, and the final report is due in March.\n\nBob writes.",
			"It costs 600 EUR, and the final report is due in March.\n\nBob writes.",
			"It costs 500 EUR.\n\nBob writes. The final report is due in March.",
			"It costs {600 EUR, and the final report is due in March→500 EUR}.\n\n" +
				"Bob writes.{→ The final report is due in March.}",
		},
		{
			"a saved paragraph would be under another heading",
			"# Todo\n\nRent a van.\n\nPay.", "# Todo\n\nRent a van.\n\nTake the train.\n\nPay.",
			"# Todo\n\n## Cancelled\n\nRent a van.\n\nPay.",
			"# Todo\n\n{→Take the train.\n\n## Cancelled\n\n}Rent a van.\n\n{Take the train.\n\n→}Pay.",
		},
	} {
		const call = "\n\nStay here.\n\nCall "
		r := mustMerge(c.base+call+"Ann.", c.late+call+"Ben.", c.saved+call+"Ann.")
		if got := shown(t, r); got != c.want+end {
			t.Errorf("%s: got %q", c.name, got)
		}
		for i, part := range r.Conflicts {
			if part.First != 0 || part.Next != (i+1)%len(r.Conflicts) {
				t.Errorf("%s: %+v are not parts of one conflict", c.name, r.Conflicts)
			}
		}
	}
}

func TestTheSuggestionOfAFailedMergeKeepsTheSavedChangesThatHadNoPartInIt(t *testing.T) {
	t.Parallel()
	const town = "Go to the old town today."
	r := mustMerge("Morning.\n\nEvening.\n\nPay 100.", "Morning.\n\nEvening. "+town+"\n\nPay 100.",
		"Morning. "+town+"\n\nEvening.\n\nPay 120.")
	if got := accepted(t, r); got != "Morning.\n\nEvening. "+town+"\n\nPay 120." {
		t.Errorf("accepting gives %q", got)
	}
}

func TestTheSuggestionOfAFailedMergeKeepsTheSavedLinesBesideTheFault(t *testing.T) {
	t.Parallel()
	const call = "\n- Call the bank about the new loan"
	r := mustMerge("- Rent 500\n- Food 200", "- Rent 500"+call+"\n- Food 200", "- Rent 600\n- Food 250"+call)
	if got := accepted(t, r); got != "- Rent 600"+call+"\n- Food 250" {
		t.Errorf("accepting gives %q", got)
	}
}

func TestTheSuggestionOfAFailedMergeKeepsTheSavedSentencesBesideTheFault(t *testing.T) {
	t.Parallel()
	const call, todo, done = " Call the bank today.", "Order chairs.", "\n\nPaid the rent."
	r := mustMerge(todo+call+done+"\n\nWe have ten. The room is big.",
		todo+done+"\n\nWe have ten. The room is cold."+call,
		todo+done+call+"\n\nWe have nine. The room is big.")
	got := accepted(t, r)
	if !strings.Contains(got, "We have nine. The room is cold.") || strings.Count(got, call) != 1 {
		t.Errorf("accepting gives %q", got)
	}
}

func TestAJoinAgainstAChangeOfItsSecondHalfLeavesOneVersionAndSuggestsTheOther(t *testing.T) {
	t.Parallel()
	const apart, joined = "We hire Tom. We fire Max. Bye.", "We hire Tom and we fire Max. Bye."
	for _, c := range [][3]string{
		{apart, joined, "We hire Tom. Bye."},
		{apart, joined, "We hire Tom. We fire Joe. Bye."},
		{"- milk\n- eggs\n- bread", "- milk and eggs\n- bread", "- milk\n- bread"},
	} {
		for _, sides := range [][2]string{{c[1], c[2]}, {c[2], c[1]}} {
			if r := mustMerge(c[0], sides[0], sides[1]); r.Text != sides[1] || accepted(t, r) != sides[0] {
				t.Errorf("%q into %q gives %q", sides[0], sides[1], shown(t, r))
			}
		}
	}
}

func TestAFailedMergeSuggestsEveryNewWord(t *testing.T) {
	t.Parallel()
	const quote, item, rest = "> Quote one.\n", "- Item two.\n", "Text three.\n  - Sub four."
	r := mustMerge(quote+item+rest, quote+item+"> My new words.\n"+rest, item+quote+rest)
	if got := accepted(t, r); !strings.Contains(got, "My new words.") {
		t.Errorf("accepting gives %q", got)
	}
}

func TestTheSameShortTextInTwoPlacesIsNotDoubled(t *testing.T) {
	t.Parallel()
	const head = "| Task | State |\n| - | - |\n"
	requireMerges(t, []example{
		{
			"in two rows",
			head + "| Logo | open |\n| Site | open |", head + "| Logo | done |\n| Site | open |",
			head + "| Logo | open |\n| Site | done |", head + "| Logo | done |\n| Site | done |",
		},
		{
			"below two headings",
			"# Ann\n\n# Ben", "# Ann\n\n- No blockers\n\n# Ben", "# Ann\n\n# Ben\n\n- No blockers",
			"# Ann\n\n- No blockers\n\n# Ben\n\n- No blockers",
		},
	})
}

func TestADeletionThatDoesNotMergeIsAConflict(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{{
		"the other side has made the paragraph bold",
		"We hire Tom. We fire Max. We move in May.", "**We hire Tom. We fire Max. We move in May.**",
		"We hire Tom. We move in May.",
		"{**We hire Tom. We fire Max. We move in May.**→We hire Tom. We move in May.}",
	}})
}

func TestAResultAsAConflictHasWhatWasMergedAndWhatWasSuggested(t *testing.T) {
	t.Parallel()
	r := mustMerge("Pay 100.\n\nCall Ann.", "Pay 150.\n\nCall Ben.", "Pay 120.\n\nCall Ann.").AsConflict()
	if got := shown(t, r); got != "Pay {120→150}.\n\nCall {Ann→Ben}." {
		t.Errorf("got %q", got)
	}
}

func TestASectionThatBecomesOneConflictIsNotDoubled(t *testing.T) {
	t.Parallel()
	const section = "\n\nStay here.\n\nPay now."
	lateText := "Stay here.\n\nPay now the budget for May."
	got := mustMerge("# Budget for May"+section, lateText, "# Budget for June"+section)
	if got.Text != "# Budget for June"+section || accepted(t, got) != lateText {
		t.Errorf("got %q", shown(t, got))
	}
}

func TestAChangeOfABlockThatLeavesACollapsedSectionIsNotDoubled(t *testing.T) {
	t.Parallel()
	got := mustMerge("## A\n```\nb c d e", "```\nb c d e\n```\nA", "## A x.\n\nNew text\n```\nb c d e f")
	if n := strings.Count(got.Text, "f"); n != 1 {
		t.Errorf("the saved word is %d times in %q", n, got.Text)
	}
}

func TestJoinsInNestedQuotesCostAsMuchAsInOne(t *testing.T) { //nolint:paralleltest // it counts allocations
	cost := func(depth int) float64 {
		var baseText, savedText, lateText string
		for i := range depth {
			quote := strings.Repeat(">", i)
			end := "\n" + quote + "\n"
			baseText += quote + "Buy apples." + end + quote + "Sell the ripe pears now." + end
			savedText += quote + "Buy apples." + end + quote + "Sell the ripe figs now." + end
			lateText += quote + "Buy apples: Sell the ripe pears now." + end
		}
		return testing.AllocsPerRun(1, func() { mustMerge(baseText, lateText, savedText) })
	}
	if shallow, deep := cost(5), cost(10); deep > 8*shallow {
		t.Errorf("10 levels take %.0f allocations, and 5 levels %.0f", deep, shallow)
	}
}

// shuffledWords returns a note of all kinds of blocks, whose words are unique. Its late version has moved some, and
// its saved version has replaced some.
func shuffledWords(seed uint64) (baseText, lateText, savedText string) {
	random := rand.New(rand.NewPCG(seed, 1))
	shapes := []string{
		"%s.", "# %s", "## %s", "- %s", "- [ ] %s", "1. x\n   - %s", "> %s.", "```\n%s\n```", "Go on. So %s.",
		"| a | b |\n| - | - |\n| x | %s |",
	}
	layout, old := "---\n# %s\nkey: %s\n---", make([][]string, 4+random.IntN(6))
	for range old[2:] {
		layout += "\n\n" + shapes[random.IntN(len(shapes))]
	}
	for i := range old {
		for j := range 1 + random.IntN(8) {
			old[i] = append(old[i], fmt.Sprintf("w%dw%dw", i, j))
		}
	}
	ours, theirs := slices.Clone(old), slices.Clone(old)
	for i := range 1 + random.IntN(4) {
		from, to := random.IntN(len(old)), random.IntN(len(old))
		rest := random.IntN(len(ours[from]) + 1)
		moved := ours[from][rest:]
		ours[from] = slices.Concat(ours[from][:rest], strings.Fields(strings.Repeat("late ", random.IntN(2))))
		ours[to] = slices.Concat(ours[to], moved)
		theirs[to] = slices.Concat([]string{fmt.Sprint("saved", i)}, old[to][1:])
	}
	text := func(units [][]string) string {
		var all []any
		for _, words := range units {
			all = append(all, strings.Join(words, " "))
		}
		return fmt.Sprintf(layout, all...)
	}
	return text(old), text(ours), text(theirs)
}

func TestNoWordThatBothSidesHaveKeptLeavesTheNoteAlsoAfterAccepting(t *testing.T) {
	t.Parallel()
	word := regexp.MustCompile(`w\dw\dw`)
	for seed := range testenv.Size[uint64](t, 500, 5000) {
		baseText, lateText, savedText := shuffledWords(seed)
		if seed%2 == 1 { // the saved side has moved them
			lateText, savedText = savedText, lateText
		}
		r := mustMerge(baseText, lateText, savedText)
		all := accepted(t, r)
		for _, kept := range word.FindAllString(savedText, -1) {
			if strings.Contains(lateText, kept) && (!strings.Contains(r.Text, kept) || !strings.Contains(all, kept)) {
				t.Fatalf("seed %d: %s is lost in %q, from the late text %q", seed, kept, shown(t, r), lateText)
			}
		}
	}
}
