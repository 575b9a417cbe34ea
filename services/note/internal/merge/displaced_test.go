package merge_test

import "testing"

func TestAcceptingPutsBackWhatTheSavedSideHasMovedIntoAConflict(t *testing.T) {
	t.Parallel()
	const pears, figs = "Sell the ripe pears now.", "Sell the ripe figs now."
	const conflict = "{Buy apples: Sell the ripe pears→Sell the ripe figs} now."
	requireMerges(t, []example{
		{
			"a joined sentence",
			"Buy apples. " + pears, "Buy apples: " + pears, "Buy apples. " + figs,
			"Buy apples{: Sell the ripe pears→. Sell the ripe figs} now.",
		},
		{
			"from a paragraph with other changes, which stay",
			"Call today. Buy apples. Go home.\n\n" + pears, "Call later. Go home.\n\nBuy apples: " + pears,
			"Call today. Buy apples. Go home.\n\n" + figs, "Call later.{→ Buy apples.} Go home.\n\n" + conflict,
		},
		{
			"into a deleted section",
			"Go. Pay now.\n\n## Title\n\nOld.", "Go.\n\n## Title\n\nOld.\n\n> Pay now, or else.",
			"Go. Pay now.", "Go.{\n\n## Title\n\n> Pay now, or else→ Pay now}.",
		},
		{
			"a row",
			"|a|\n|-|\n|tea|\n\n# T\n\n|b|\n|-|\n|jam|", "|a|\n|-|\n\n# T\n\n|b|\n|-|\n|jam|\n|tea|",
			"|a|\n|-|\n|tea|", "|a|\n|-|{\n\n# T→}\n\n|b|\n|-|\n|tea|",
		},
		{
			"below a heading that is made a paragraph",
			"Pay now.\n\n## Title", "## Title\n\nPay now.", "Pay now.\n\nTitle",
			"{## Title\n\nPay now.→Pay now.\n\nTitle}",
		},
		{
			"below a new heading",
			"Pay now.\n\n> Sell ripe pears.", "> Sell ripe pears, pay now.", "# New\n\nPay now.",
			"{> Sell ripe pears, pay now.\n\n→}# New{→\n\nPay now.}",
		},
		{
			"from a ticked task",
			"- [ ] Call Ann and buy apples\n\n" + pears, "- [x] Call Ann\n\nBuy apples: " + pears,
			"- [ ] Call Ann and buy apples\n\n" + figs, "- [x] Call Ann{→ and buy apples}\n\n" + conflict,
		},
	})
}

func TestAcceptingBringsBackNothingElseThatTheSavedSideHasRemoved(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ base, saved string }{
		"a word of the sentence":          {"Buy apples hunter2.\n\n", ""},
		"its heading":                     {"# Key hunter2\n\nBuy apples.\n\n# Next\n\n", "# Next\n\n"},
		"its parent item":                 {"- Key hunter2\n  - Buy apples\n\n", ""},
		"its introduction":                {"Key hunter2:\n- Buy apples\n\n", ""},
		"a sentence of words that remain": {"Buy Ann.\n\nAnn is here.\n\n", "Ann is here.\n\n"},
		"Japanese words":                  {"あいことば, buy apples.\n\n", ""},
		"an order that it has changed":    {"Ann pays Bob, buy apples.\n\n", "Bob pays Ann.\n\n"},
		"a sign":                          {"Pay -100, buy apples.\n\n", "Pay 100.\n\n"},
		"a value that it has replaced":    {"- Do: buy apples\n\n", "- Do: nothing\n\n"},
	} {
		const old, theirs, ours = "Sell ripe pears now.", "Buy apples: Sell ripe pears now.", "Sell ripe figs now."
		r := mustMerge(c.base+"Stay.\n\n"+old, c.base+"Stay.\n\n"+ours, c.saved+"Stay.\n\n"+theirs)
		if got := accepted(t, r); got != c.saved+"Stay.\n\n"+ours {
			t.Errorf("%s: %q", name, shown(t, r))
		}
	}
}
