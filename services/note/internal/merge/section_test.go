package merge_test

import "testing"

func TestTheSuggestedDeletionOfAHeadingSparesWhatTheLateSideHasKept(t *testing.T) {
	t.Parallel()
	const note = "## Title\n\nPay now."
	requireMerges(t, []example{
		{"as a quote", note, "## Title\n\n> Pay now.", "Pay now.", "{## Title\n\n→}> Pay now."},
		{"as code", note, "## Title\n\n```\nPay now.\n```", "Pay now.", "{## Title\n\n→}```\nPay now.\n```"},
		{
			"in a list that runs on from the one above",
			"- roof\n\n## No\n\n- pool\n- spa", "- roof\n\n## No\n\n- pool\n- spa\n- rent", "- roof\n\n- pool\n- spa",
			"- roof{\n\n## No→}\n\n- pool\n- spa\n- rent",
		},
		{
			"as the only item of such a list",
			"- roof\n\n## No\n\n- pool", "- roof\n\n## No\n\n- pool\n- rent", "- roof\n\n- pool",
			"- roof{\n\n## No→}\n\n- pool\n- rent",
		},
		{
			"without taking in what is new behind it",
			"Ann.\n\n# No\n\nBob.", "Ann.\n\n# No\n\nBob.\n\nDi.", "Ann.\n\nBob.\n\nEve.",
			"Ann.\n\nBob.\n\nEve.{\n\n# No\n\nDi.→}",
		},
		{
			"or before it",
			"Ann.\n\n# No\n\nBob.", "Ann.\n\n# No\n\nBob.\n\nDi.", "Ann.\n\nEve.\n\nBob.",
			"Ann.\n\nEve.{\n\n# No→}\n\nBob.\n\nDi.",
		},
		{"with more behind it", note, note + "\n\nOr later.", "Pay now.", "{## Title\n\n→}Pay now.\n\nOr later."},
	})
}

func TestAHeadingKeepsItsSectionIfMostOfItsWordsGoToAnother(t *testing.T) {
	t.Parallel()
	const old, divided = "# Budget and plan for next year\n\n", "# Budget\n\n"
	const team, joined = "\n\n# Team\n\nAnn leads.", "\n\n# Team and plan for next year\n\nAnn leads."
	requireMerges(t, []example{
		{
			"a paragraph",
			old + "Go." + team, old + "Go.\n\nPay." + team,
			divided + "Go." + joined, divided + "Go.\n\nPay." + joined,
		},
		{
			"a list",
			old + "- go" + team, divided + "- go" + joined,
			old + "- go\n- pay" + team, divided + "- go\n- pay" + joined,
		},
	})
}
