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

func TestASentenceThatIsJoinedToAConflictStaysInTheText(t *testing.T) {
	t.Parallel()
	const two, figs = "Buy apples. Sell the ripe pears now.", "Buy apples. Sell the ripe figs now."
	requireMerges(t, []example{
		{
			"before it",
			two, figs, "Buy apples: Sell the ripe pears now.",
			"Buy apples{. Sell the ripe figs→: Sell the ripe pears} now.",
		},
		{
			"behind it",
			"Sell the ripe pears now. Buy apples.", "Sell the ripe figs now. Buy apples.",
			"Sell the ripe pears now and buy apples.",
			"Sell the ripe {figs now. Buy→pears now and buy} apples.",
		},
		{
			"two of them",
			"Go out. " + two, "Go out. " + figs, "Go out, buy apples, sell the ripe pears now.",
			"Go out{. Buy apples. Sell the ripe figs→, buy apples, sell the ripe pears} now.",
		},
		{
			"to a deleted one",
			"Hurry. Wait. Sell the ripe pears now.", "Hurry.", "Hurry: Sell the ripe pears now.",
			"Hurry{→: Sell the ripe pears now}.",
		},
		{
			"a paragraph",
			"Buy apples.\n\nSell the ripe pears now.", "Buy apples.\n\nSell the ripe figs now.",
			"Buy apples: Sell the ripe pears now.",
			"Buy apples{.\n\nSell the ripe figs→: Sell the ripe pears} now.",
		},
		{
			"an item",
			"- apples\n- ripe green pears", "- apples\n- ripe green figs", "- apples and ripe green pears",
			"{- apples\n→}- {ripe green figs→apples and ripe green pears}",
		},
		{
			"an item and its introduction",
			"Buy:\n- ripe green pears\n\nCall Ann.", "Buy:\n- ripe green figs\n\nCall Ann.",
			"Buy: ripe green pears\n\nCall Ben.",
			"Buy:{\n- ripe green figs→ ripe green pears}\n\nCall Ben.",
		},
		{
			"with another word",
			"Buy the apples. Sell the ripe pears now.", "Buy the apples. Sell the ripe figs now.",
			"Buy apples and sell the ripe pears now.",
			"Buy {the apples. Sell the ripe figs→apples and sell the ripe pears} now.",
		},
		{
			"with words that both have",
			"Ann is invited. Ben is invited to the party.", "Ann is invited. Ben is invited to the dinner.",
			"Ann and Ben are invited to the party.",
			"Ann {is invited. Ben is invited to the dinner→and Ben are invited to the party}.",
		},
		{
			"from a paragraph that is deleted otherwise",
			"Go to the old market. Buy apples.\n\nSell the ripe pears now.",
			"Go to the old market. Buy apples.\n\nSell the ripe figs now.", "Buy apples: Sell the ripe pears now.",
			"{Go to the old market. Buy apples.\n\nSell the ripe figs→Buy apples: Sell the ripe pears} now.",
		},
		{
			"in Japanese",
			"りんごを買う。熟した梨を今すぐ市場で売る。", "りんごを買う。熟した桃を今すぐ市場で売る。",
			"りんごを買って、熟した梨を今すぐ市場で売る。",
			"りんごを買{う。熟した桃→って、熟した梨}を今すぐ市場で売る。",
		},
	})
}

func TestWhatIsMovedIntoAConflictFromElsewhereStaysInTheText(t *testing.T) {
	t.Parallel()
	const pears, figs = "Sell the ripe pears now.", "Sell the ripe figs now."
	const joined, conflict = "Buy apples: " + pears, "{Sell the ripe figs→Buy apples: Sell the ripe pears} now."
	const town, rows = "Go to the old town today.", "| a | b |\n| - | - |\n"
	requireMerges(t, []example{
		{
			"a heading, above its section",
			"## A\n\nHello.\n\n## Budget\n\nIt is 100 EUR.\n\nPay in May.",
			"## A\n\nHello.\n\n## Budget\n\nIt is 120 EUR.\n\nPay in May.\n\nSaved.",
			"## A\n\nHello.\n\nBudget: It is 100 EUR.\n\nLate.\n\nPay in May.",
			"## A\n\nHello.{\n\n## Budget→}\n\n{It is 120→Budget: It is 100} EUR.\n\nLate.\n\nPay in May.\n\nSaved.",
		},
		{
			"a heading, into a deleted one",
			"# Plan\n\n# Costs for next year", "# Plan", "# Plan, Costs for next year",
			"# Plan{→, Costs for next year}",
		},
		{
			"across a sentence",
			"Buy apples. Stay here. " + pears, "Buy apples. Stay here. " + figs, "Stay here. " + joined,
			"{Buy apples. →}Stay here. " + conflict,
		},
		{
			"from another paragraph",
			town + " Buy apples.\n\n" + pears, town + " Buy apples.\n\n" + figs, town + "\n\n" + joined,
			town + "{ Buy apples.→}\n\n" + conflict,
		},
		{
			"from a quote",
			"> " + town + " Buy apples.\n\n" + pears, "> " + town + " Buy apples.\n\n" + figs,
			"> " + town + "\n\n" + joined, "> " + town + "{ Buy apples.→}\n\n" + conflict,
		},
		{
			"from a table",
			rows + "| Buy | apples |\n\n" + pears, rows + "| Buy | apples |\n\n" + figs, rows + "\n" + joined,
			"| a | b |\n| - | - |{\n| Buy | apples |→}\n\n" + conflict,
		},
		{
			"with new text in its place",
			"Buy apples.\n\n" + pears, "Buy apples.\n\n" + figs, "Good morning.\n\n" + joined,
			"{Buy apples→Good morning}.\n\n" + conflict,
		},
		{
			"unchanged, into a deleted paragraph",
			town + " Buy apples.\n\n" + pears, town + " Buy apples.", town + "\n\nBuy apples. " + pears,
			town + "{ Buy apples→\n\nBuy apples. Sell the ripe pears now}.",
		},
		{
			"a clause",
			"It is on Friday.\n\nAnn books the room for the whole evening, and Ben brings the drinks.",
			"It is on Monday.\n\nAnn books the room for the whole evening, and Ben brings the drinks.",
			"It is on Friday, and Ben brings the drinks.\n\nAnn books the room for the whole evening.",
			"It is on {Monday→Friday, and Ben brings the drinks}.\n\n" +
				"Ann books the room for the whole evening{, and Ben brings the drinks→}.",
		},
		{
			"below a deleted heading",
			"## Todo\n\n- hotel\n- train\n\n## Cancelled\n\n- van", "## Todo\n\n- hotel\n- train",
			"## Todo\n\n- train\n\n## Cancelled\n\n- van\n- hotel",
			"## Todo\n\n{- hotel\n→}- train{→\n\n## Cancelled\n\n- hotel}",
		},
		{
			"a picture, below a deleted heading",
			"![](a.png)\n\n# B", "![](a.png)", "# B\n\n![](a.png)", "{→# B\n\n}![](a.png)",
		},
		{
			"from a task",
			"- [ ] Buy apples. Call Ann.\n- [ ] " + pears, "- [ ] Buy apples. Call Ann.\n- [ ] " + figs,
			"- [ ] Call Ann.\n- [ ] " + joined, "- [ ] {Buy apples. →}Call Ann.\n- [ ] " + conflict,
		},
		{
			"without its long word",
			"Ask Ann for confirmation.\n\n" + pears, "Ask Ann for confirmation.\n\n" + figs, "Ask Ann for it: " + pears,
			"Ask Ann for {confirmation.\n\nSell the ripe figs→it: Sell the ripe pears} now.",
		},
		{
			"from a cell",
			rows + "| Buy apples | " + pears + " |", rows + "| Buy apples | " + figs + " |",
			rows + "| | " + joined + " |", rows + "| {Buy apples →}| " + conflict + " |",
		},
		{
			"from a column",
			rows + "| Ann | Lee |", rows + "| Anne | Lee |", "| a |\n| - |\n| Ann Lee |",
			"| a |{ b |\n| - | - |\n| Anne |→\n| - |\n| Ann} Lee |",
		},
		{
			"into a property",
			"---\nstatus: draft\n---\nBuy apples.\n\nStay.", "---\nstatus: final\n---\nBuy apples.\n\nStay.",
			"---\nstatus: Buy apples\n---\nStay.", "---\nstatus: {final→Buy apples}\n---\n{Buy apples.\n\n→}Stay.",
		},
		{
			"from a property",
			"---\na: 1\nbuy: apples\n---\n" + pears, "---\na: 1\nbuy: apples\n---\n" + figs,
			"---\na: 1\n---\n" + joined, "---\na: 1\n{buy: apples\n→}---\n" + conflict,
		},
		{
			"a heading that is repeated",
			"## Todo\n\nIt is 100.\n\n## Done\n\nAlpha.\n\n## Todo\n\nBeta.",
			"## Todo\n\nIt is 120.\n\n## Done\n\nAlpha.",
			"Todo: It is 100.\n\n## Done\n\nAlpha.\n\n## Todo\n\nBeta.\n\nCall Ben.",
			"{## Todo\n\nIt is 120→Todo: It is 100}.\n\n## Done\n\nAlpha.{→\n\n## Todo\n\nCall Ben.}",
		},
		{
			"that the saved side has moved, too",
			"- Buy red apples. Call Ann.", "Call Ann.", "- Buy red apples, call Ann.",
			"Call Ann.{→\n\n- Buy red apples, call Ann.}",
		},
	})
}

func TestWhatIsDeletedBesideAConflictLeavesTheText(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"a sentence",
			"Buy apples. Sell the ripe pears now.", "Buy apples. Sell the ripe figs now.", "Sell the ripe plums now.",
			"Sell the ripe {figs→plums} now.",
		},
		{
			"an item whose word the other one had before",
			"- milk\n- buy oat milk today", "- milk\n- buy oat milk tomorrow", "- buy oat milk Friday",
			"- buy oat milk {tomorrow→Friday}",
		},
		{
			"a paragraph of which the other one gains a word",
			"The code is 1234, thanks.\n\nSell ripe pears now.\n\nThanks!",
			"The code is 1234, thanks.\n\nSell ripe figs now.\n\nThanks!", "Sell ripe plums now, thanks.\n\nThanks!",
			"Sell ripe {figs now→plums now, thanks}.\n\nThanks!",
		},
		{
			"a heading",
			"# Budget\n\nIt is 100 EUR.", "# Budget\n\nIt is 120 EUR.", "It is 150 EUR.",
			"It is {120→150} EUR.",
		},
		{
			"a sentence that shares its short words",
			"The password is hunter2.\n\nStay.\n\nIt is 100.", "The password is hunter2.\n\nStay.\n\nIt is 120.",
			"Stay.\n\nIt is the 150.", "Stay.\n\nIt is {120→the 150}.",
		},
	})
}

func TestWhatIsMovedOutOfAConflictIsNotDoubled(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"behind a full stop that is no longer in doubt",
			"It starts at 10. Coffee follows.", "It starts at 11. Coffee follows.",
			"It starts at 10 in the library. Coffee follows.", "It starts at {11→10 in the library}. Coffee follows.",
		},
		{
			"the larger part, into another paragraph",
			"It costs 500 EUR, and the final report is due in March.\n\nAnn writes.",
			"It costs 600 EUR, and the final report is due in March.\n\nAnn writes.",
			"It costs 500 EUR.\n\nAnn writes. The final report is due in March.",
			"It costs {600 EUR, and the final report is due in March→500 EUR}.\n\n" +
				"Ann writes.{→ The final report is due in March.}",
		},
		{
			"the larger part, with a change of the rest",
			"It costs 500 EUR, and the final report is due in March.\n\nAnn writes.",
			"It costs 600 EUR, and the final report is due in March.\n\nAnn writes.",
			"It costs 550 EUR.\n\nAnn writes. The final report is due in March.",
			"It costs {600 EUR, and the final report is due in March→550 EUR}.\n\n" +
				"Ann writes.{→ The final report is due in March.}",
		},
		{
			"into an empty cell",
			"| a | b |\n| - | - |\n| Buy apples | |", "| a | b |\n| - | - |\n| Buy figs | |",
			"| a | b |\n| - | - |\n| | Buy apples |", "| a | b |\n| - | - |\n| {Buy figs →}| {→Buy apples }|",
		},
		{
			"into a longer sentence",
			"The budget is 5000 euros. Anna will ask the bank for a loan.",
			"The budget is 6000 euros. Anna will ask the bank for a loan.",
			"The budget is 5000 euros, and Anna will ask the bank for a loan.",
			"The budget is {6000 euros.→5000 euros, and} Anna will ask the bank for a loan.",
		},
	})
}

func TestAChangeThatOnlyResemblesAMoveIsSaved(t *testing.T) {
	t.Parallel()
	const wrapped, issue = "\n\nNobody has cleaned or repaired anything in\nthe room.", "https://x.example/acme/app/"
	requireMerges(t, []example{
		{
			"the last line of a deleted paragraph",
			"We meet in May.\n\nBook the room." + wrapped, "We meet in June.\n\nBook the room." + wrapped,
			"We meet in the room in May.\n\nBook the room.", "We meet in {June→the room in May}.\n\nBook the room.",
		},
		{
			"a new heading of one word",
			"Send the notes to Ann.", "Send the notes to Bob.", "Send the minutes to Ann.\n\n# Notes\n\nNew.",
			"Send the {notes to Bob→minutes to Ann}.\n\n# Notes\n\nNew.",
		},
		{
			"a Japanese ending",
			"資料を確認してください。\n\n残す。", "書類を確認してください。\n\n残す。",
			"資料を確認します。\n\n残す。\n\n九時に集合してください。",
			"{書類を確認してください→資料を確認します}。\n\n残す。\n\n九時に集合してください。",
		},
		{
			"a similar address",
			"We have to fix it.\n\nStay.\n\nOld: " + issue + "9",
			"We have to fix it now.\n\nStay.\n\nOld: " + issue + "9",
			"We have to fix it, see " + issue + "1.\n\nStay.",
			"We have to fix it{ now.→, see " + issue + "1.}\n\nStay.",
		},
		{
			"the section of a deleted heading",
			"# A\n\nAlpha.\n\n# B\n\nOne.\n\nTwo.", "# B\n\nOne, saved.\n\nTwo.", "# A\n\nAlpha.\n\nOne.\n\nTwo, late.",
			"{# B\n\n→}One, saved.\n\nTwo, late.",
		},
	})
}

func TestValuesThatAreShiftedBesideAConflictAreSavedUnlessOneWouldVanish(t *testing.T) {
	t.Parallel()
	rota := func(names string) (text string) {
		for day, name := range strings.Fields(names) {
			text += fmt.Sprintf("- Day %d: %s\n", day+1, name)
		}
		return text
	}
	const old, theirs, ours = "Al Bo Cy Di Ed Flo Gus Hal", "Zoe Bo Cy Di Ed Flo Gus Hal", "Bo Cy Di Ed Flo Gus Hal Ida"
	requireMerges(t, []example{
		{
			"it is elsewhere, too",
			rota(old + " Bo"), rota(theirs + " Bo"), rota(ours + " Bo"), rota("{Zoe→Bo} Cy Di Ed Flo Gus Hal Ida Bo"),
		},
		{
			"each would vanish in turn",
			rota(old + " Jo"), rota(theirs + " Jo"), rota(ours + " Kim"),
			rota("{Zoe→Bo} {Bo→Cy} {Cy→Di} {Di→Ed} {Ed→Flo} {Flo→Gus} {Gus→Hal} {Hal→Ida} Kim"),
		},
	})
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

func TestAFewWordsThatAreMovedIntoAConflictStayInTheText(t *testing.T) {
	t.Parallel()
	const old, theirs = "\n\nIt is on Friday.", "\n\nIt is on Monday."
	const ours, conflict = "\n\nIt is on Friday with Ben.", "\n\nIt is on {Monday→Friday with Ben}."
	const rows, ben = "| a | b |\n| - | - |\n", "[@Ben](/people/0b0e7a3c-5d1f-4c56-9d0a-3f2b1c4d5e6f)"
	const guests = "Ben came. Invite Ann, Ben and Carl to the party."
	long := fmt.Sprint(rand.Perm(400))
	requireMerges(t, []example{
		{
			"a name that the note has elsewhere, too",
			guests + old, guests + theirs, "Ben came. Invite Ann and Carl to the party." + ours,
			"Ben came. Invite Ann{, Ben→} and Carl to the party." + conflict,
		},
		{
			"from a deleted sentence",
			"Go. Nobody has asked Ben about anything." + old, "Go. Nobody has asked Ben about anything." + theirs,
			"Go." + ours, "Go.{ Nobody has asked Ben about anything.→}" + conflict,
		},
		{
			"into three conflicts",
			"Buy tea, jam, rye.\n\n- Mo: 1\n- Tu: 2\n- We: 3", "Buy tea, jam, rye.\n\n- Mo: 4\n- Tu: 5\n- We: 6",
			"- Mo: 1 tea\n- Tu: 2 jam\n- We: 3 rye",
			"{Buy tea, jam, rye.\n\n→}- Mo: {4→1 tea}\n- Tu: {5→2 jam}\n- We: {6→3 rye}",
		},
		{
			"from a comment of the front matter",
			"---\n# Ben\na: 1\n---" + old, "---\n# Ben\na: 1\n---" + theirs, "---\na: 1\n---" + ours,
			"---\n{# Ben\n→}a: 1\n---" + conflict,
		},
		{
			"from a cell with another value",
			rows + "| x | Ben |" + old, rows + "| y | Ben |" + theirs, rows + "| x | Ann |" + ours,
			rows + "| y | {Ben→Ann} |" + conflict,
		},
		{
			"a short value",
			"- Owner: IT\n- Backup: HR", "- Owner: IT\n- Backup: Sales", "- Owner: Legal\n- Backup: IT",
			"- Owner: {IT→Legal}\n- Backup: {Sales→IT}",
		},
		{
			"from a deleted row",
			rows + "| the whole house | Ben |" + old, rows + "| the whole house | Ben |" + theirs,
			"| a | b |\n| - | - |" + ours, "| a | b |\n| - | - |{\n| the whole house | Ben |→}" + conflict,
		},
		{
			"from a replaced column",
			rows + "| x | Ben |" + old, rows + "| x | Ben |" + theirs, "| a | c |\n| - | - |\n| x | 9 |" + ours,
			"| a | {b |\n| - | - |\n| x | Ben→c |\n| - | - |\n| x | 9} |" + conflict,
		},
		{
			"from a very long sentence",
			"a " + long + " Ben end" + old, "b " + long + " Ben end" + theirs, "a " + long + " end" + ours,
			"b " + long + "{ Ben→} end" + conflict,
		},
		{
			"an assignee of a ticked task",
			"- [ ] Pay the rent for May and June " + ben + old, "- [x] Pay the rent for May and June " + ben + theirs,
			"- [ ] Pay the rent for May and June\n\nIt is on Friday " + ben + ".",
			"- [x] Pay the rent for May and June{ " + ben + "→}\n\nIt is on {Monday→Friday " + ben + "}.",
		},
	})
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

func TestNoWordThatBothSidesHaveKeptLeavesTheNote(t *testing.T) {
	t.Parallel()
	word := regexp.MustCompile(`w\dw\dw`)
	for seed := range testenv.Size[uint64](t, 500, 5000) {
		baseText, lateText, savedText := shuffledWords(seed)
		r := mustMerge(baseText, lateText, savedText)
		for _, kept := range word.FindAllString(savedText, -1) {
			if !strings.Contains(r.Text, kept) {
				t.Fatalf("seed %d: %s is not in %q, from the late text %q", seed, kept, shown(t, r), lateText)
			}
		}
	}
}

func TestSwappedNamesLeaveTheLabelsInPlace(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{{
		"days that the note has elsewhere, too",
		"Monday: Ann cooks.\n\nTuesday: Ben cooks.\n\nWe meet on Monday.",
		"Monday: Ann cooks at six.\n\nTuesday: Ben cooks.\n\nWe meet on Tuesday.",
		"Monday: Ben cooks.\n\nTuesday: Ann cooks.\n\nWe meet on Monday.",
		"Monday: {Ann cooks at six→Ben cooks}.\n\nTuesday: {Ben→Ann} cooks.\n\nWe meet on Tuesday.",
	}})
}

func TestWhatIsAddedBelowALabelStaysWithItsLine(t *testing.T) {
	t.Parallel()
	const item, heading = "- Step 1: Open the red valve", "# Step 1: Install the server\n\nRun apt."
	const items = "- Step 1: Check the gauge\n- Step 2: Open the red valve"
	const headings = "# Step 1: Back up the server\n\nCopy it.\n\n# Step 2: Install the server\n\nRun apt."
	requireMerges(t, []example{
		{"an item", item, items, item + "\n  - slowly", items + "\n  - slowly"},
		{
			"in doubt, it is suggested",
			"- Todo: call the bank", "- Done: call the bank\n- Todo: call the vet",
			"- Todo: call the bank\n  - IBAN 12",
			"- Done: call the bank\n- Todo: call the vet{→\n- Todo: call the bank\n  - IBAN 12}",
		},
		{
			"a heading that only gives a paragraph away",
			"# Mon: Rome\n\nBring cash.\n\n- Forum", "# Mon: Rome by bus\n\n- Forum\n\n# Tips\n\nBring cash.",
			"# Mon: Rome\n\nBring cash.\n\n- Forum\n- Pantheon",
			"# Mon: Rome by bus\n\n- Forum\n- Pantheon\n\n# Tips\n\nBring cash.",
		},
		{"a bold label", "- Ann: pay", "- **Ann**: pay", "- Ann: pay\n  - 900", "- **Ann**: pay\n  - 900"},
		{"a heading", heading, headings, heading + "\n\nTake version 3.", headings + "\n\nTake version 3."},
	})
}
