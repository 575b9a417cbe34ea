package merge_test

import (
	"strings"
	"testing"
)

type example struct{ name, base, saved, late, want string }

func requireMerges(t *testing.T, examples []example) {
	t.Helper()
	for _, c := range examples {
		if got := shown(t, mustMerge(c.base, c.late, c.saved)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestASentenceThatBothHaveChangedIsOneConflict(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{"the same figure", "Price: 100 EUR", "Price: 120 EUR", "Price: 150 EUR", "Price: {120→150} EUR"},
		{"a figure that grew", "Price: 100 EUR", "Price: 1000 EUR", "Price: 120 EUR", "Price: {1000→120} EUR"},
		{"a figure with separators", "1,200.50 €", "1,300.50 €", "1,200.75 €", "{1,300.50→1,200.75} €"},
		{"a figure with spaces", "1 200 000 €", "2 200 000 €", "1 200 500 €", "{2 200 000→1 200 500} €"},
		{"a sign", "at 5 °C", "at -5 °C", "at 7 °C", "at {-5→7} °C"},
		{"a date", "on 2026-05-01", "on 2026-06-01", "on 2026-05-31", "on {2026-06-01→2026-05-31}"},
		{"an address", "[a](/x/one/two)", "[a](/x/1/two)", "[a](/x/one/2)", "[a]({/x/1/two→/x/one/2})"},
		{"a combining mark", "cafe", "cafe\u0301", "shop", "{cafe\u0301→shop}"},
		{"a negation", "It is approved.", "It is rejected.", "It is not approved.", "It is {rejected→not approved}."},
		{"the longer wording", "It is open.", "It is approved.", "It is not approved.", "It is {→not }approved."},
		{"the shorter wording", "Pay 10", "Pay 20 million", "Pay 20", "Pay 20{ million→}"},
		{"a dose", "Take 500 mg", "Take 750 mg", "Take 0.5 g", "Take {750 mg→0.5 g}"},
		{"a period", "2 days", "14 days", "2 weeks", "{14 days→2 weeks}"},
		{"a day and a month", "15 January", "15 February", "30 January", "{15 February→30 January}"},
		{"two insertions", "We do it", "We do not it", "We do never it", "We do {not→never} it"},
		{"a tick on a replaced task", "- [ ] milk", "- [ ] bread", "- [x] milk", "- {[ ] bread→[x] milk}"},
		{"a Chinese figure", "三百五十", "四百五十", "三百八十", "{四百五→三百八}十"},
		{"a Chinese name", "東京", "北京", "東北", "{北京→東北}"},
		{"Chinese insertions", "共个", "共三十个", "共五个", "共{三十→五}个"},
		{
			"a line break",
			"Take 5\nDrops daily", "Take 9\nDrops daily", "Take 5\nSpoons daily",
			"Take {9\nDrops→5\nSpoons} daily",
		},
		{"an ordinal", "am 15. Januar", "am 30. Januar", "am 15. Februar", "am {30. Januar→15. Februar}"},
		{
			"an ordinal after a line break",
			"bis\n15. Mai", "ab\n15. Mai", "bis\n15. Juni",
			"{ab\n15. Mai→bis\n15. Juni}",
		},
		{"a title", "Ask Dr. Smith", "Pay Dr. Smith", "Ask Dr. Jones", "{Pay Dr. Smith→Ask Dr. Jones}"},
		{"an abbreviation", "9 inkl. Porto", "7 inkl. Porto", "9 inkl. Zoll", "{7 inkl. Porto→9 inkl. Zoll}"},
		{
			"additions that would run together",
			"It works.", "It works. Not", "It works. Ready",
			"It works. {Not→Ready}",
		},
		{
			"a heading",
			"# Rules apply. Ask us", "# Laws apply. Ask us", "# Rules apply. Ask me",
			"# {Laws apply. Ask us→Rules apply. Ask me}",
		},
		{"a line of code", "```\nf(1, 2)\n```", "```\nf(3, 2)\n```", "```\nf(1, 4)\n```", "```\nf({3, 2→1, 4})\n```"},
		{
			"a cell",
			"a | b\n-|-\n| x |  |", "a | b\n-|-\n| x | 120 |", "a | b\n-|-\n| x y | 150 |",
			"a | b\n-|-\n| x y | {120→150} |",
		},
		{
			"a tick on a deleted task",
			"- [ ] milk\n- [ ] black tea", "- [ ] green tea", "- [x] milk\n- [ ] black tea",
			"{→- [x] milk\n}- [ ] green tea",
		},
		{"a change among deleted paragraphs", "a\n\nb 1\n\nc\n\nd", "d", "a\n\nb 2\n\nc\n\nd", "{→b 2\n\n}d"},
		{"a deleted paragraph has changed", "a\n\nb 1", "a\n\nb 2", "a", "a{\n\nb 2→}"},
	})
}

func TestChangesOfDifferentSentencesMerge(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"in one paragraph",
			"It costs 100 EUR. We pay late.", "It costs 120 EUR. We pay late.", "It costs 150 EUR. We pay now.",
			"It costs {120→150} EUR. We pay now.",
		},
		{
			"after a figure",
			"Rent is 900. We pay.", "Rent is 950. We pay.", "Rent is 900. We owe.",
			"Rent is 950. We owe.",
		},
		{"after a footnote", "One cat.[^a] Two.", "One dog.[^a] Two.", "One cat.[^a] Six.", "One dog.[^a] Six."},
		{"in Chinese", "周一发布。价格三百。", "周五发布。价格三百。", "周一发布。价格四百。", "周五发布。价格四百。"},
		{
			"in a quote",
			"> - a\n>\n> b", "> - a\n> - c\n>\n> b", "> - a\n> - d\n>\n> e",
			"> - a\n> - c\n> - d\n>\n> e",
		},
		{"line breaks of Windows", "one\r\n\r\ntwo", "one\r\n\r\n2", "1\n\ntwo", "1\n\n2"},
		{
			"the same tick",
			"- [ ] milk\n- [ ] tea", "- [x] milk\n- [ ] tea", "- [x] milk\n- [x] tea",
			"- [x] milk\n- [x] tea",
		},
		{"the same new item", "- a\n- b 1", "- a\n- new\n- b 1", "- a\n- new\n- b 2", "- a\n- new\n- b 2"},
		{
			"new sentences at one place",
			"We met.", "We met. Ben left.", "We met. Ann came.",
			"We met. Ben left. Ann came.",
		},
		{"new paragraphs at one place", "a", "a\n\nsaved", "a\n\nlate", "a\n\nsaved\n\nlate"},
		{
			"new functions at one place",
			"```\nx\n```", "```\nx\nf {\n}\n```", "```\nx\ng {\n}\n```",
			"```\nx\nf {\n}\ng {\n}\n```",
		},
		{"an empty note", "", "Hello", "World", "Hello\n\nWorld"},
		{"a new marker", "buy milk", "- buy milk", "buy oat milk", "- buy oat milk"},
		{
			"the late side moves",
			"Rent 900\n\nb\n\nc", "Rent 950\n\nb\n\nc", "b\n\nc\n\nRent 900",
			"b\n\nc\n\nRent 950",
		},
		{
			"the saved side moves",
			"Rent 900\n\nb\n\nc", "b\n\nc\n\nRent 900", "Rent 950\n\nb\n\nc",
			"b\n\nc\n\nRent 950",
		},
		{
			"a conflict in a moved paragraph",
			"Rent is 900\n\nb\n\nc", "Rent is 950\n\nb\n\nc", "b\n\nc\n\nRent is 990",
			"b\n\nc\n\nRent is {950→990}",
		},
		{"sorted items", "- c 1\n- b 2\n- a 3", "- c 7\n- b 8\n- a 9", "- a 3\n- b 2\n- c 1", "- a 9\n- b 8\n- c 7"},
		{"both move an item", "- a\n- b\n- c\n- d", "- b\n- c\n- a\n- d", "- b\n- c\n- d\n- a", "- b\n- c\n- a\n- d"},
		{"a moved item is deleted", "- a\n- b\n- c", "- b\n- c", "- b\n- c\n- a", "- b\n- c"},
		{
			"a divided paragraph",
			"One two three. Four five six.", "One two three.\n\nFour five six.", "One 2 three. Four 5 six.",
			"One 2 three.\n\nFour 5 six.",
		},
		{
			"a deletion in a divided paragraph",
			"One cat. Two dogs. Six hens.", "One cat.\n\nTwo dogs. Six hens.", "Two dogs. Six hens.",
			"Two dogs. Six hens.",
		},
		{
			"joined paragraphs",
			"One two three.\n\nFour five six.", "One 2 three.\n\nFour 5 six.", "One two three. Four five six.",
			"One 2 three. Four 5 six.",
		},
	})
}

func TestAUnitFollowsItsHeadingOrItemOrIsSuggested(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"the saved side moves a section",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire",
			"## Forbidden\n\n- fire\n\n## Allowed\n\n- dogs",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire\n- smoking",
			"## Forbidden\n\n- fire\n- smoking\n\n## Allowed\n\n- dogs",
		},
		{
			"the late side moves a section",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire\n- smoking",
			"## Forbidden\n\n- fire\n\n## Allowed\n\n- dogs",
			"## Forbidden\n\n- fire\n- smoking\n\n## Allowed\n\n- dogs",
		},
		{
			"the saved side deletes a section",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire",
			"## Allowed\n\n- dogs",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire\n- smoking",
			"## Allowed\n\n- dogs{→\n\n## Forbidden\n\n- smoking}",
		},
		{
			"the late side deletes a section",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire",
			"## Allowed\n\n- dogs\n\n## Forbidden\n\n- fire\n- smoking",
			"## Allowed\n\n- dogs",
			"## Allowed\n\n- dogs{\n\n## Forbidden\n\n- smoking→}",
		},
		{
			"another section in its place",
			"## Forbidden\n\n- fire", "## Allowed\n\n- dogs", "## Forbidden\n\n- fire\n- smoking",
			"## Allowed\n\n- dogs{→\n\n## Forbidden\n\n- smoking}",
		},
		{
			"its neighbour moves away",
			"# A\n\n# B\n\n- x", "# A\n\n- x\n\n# B", "# A\n\n# B\n\n- x\n- y",
			"# A\n\n- x\n\n# B\n\n- y",
		},
		{"a renamed heading", "# A\n- x", "# B\n- x", "# A\n- x\n- y", "# B\n- x\n- y"},
		{"a new section at the same place", "# A\n\nx", "# A\n\nx\n\n# B", "# A\n\nx\n\ny", "# A\n\nx\n\ny\n\n# B"},
		{"a new title above", "a\n\n- b", "# T\n\na\n\n- b", "a\n\nx\n\n- b\n- c", "# T\n\na\n\nx\n\n- b\n- c"},
		{
			"repeated subheadings",
			"# A\n## To do\n# B\n## To do", "# B\n## To do\n# A\n## To do", "# A\n## To do\n# B\n## To do\nx",
			"# B\n## To do\nx\n\n# A\n## To do",
		},
		{
			"a list and its introduction are deleted",
			"Yes:\n- a\n\nNo:\n- b", "Yes:\n- a", "Yes:\n- a\n\nNo:\n- b\n- c",
			"Yes:\n- a{→\n\nNo:\n- c}",
		},
		{"a moved item", "- a\n- b\n- c", "- b\n- c\n- a", "- a\n  - child\n- b\n- c", "- b\n- c\n- a\n  - child"},
		{"a deleted item", "- a\n- b", "- a", "- a\n- b\n  - child", "- a{→\n- b\n  - child}"},
		{
			"an indented item",
			"- a\n- b\n\nx", "- a\n  - b\n\nx", "- a\n- b\n  - child\n\ny",
			"- a\n  - b{→\n  - child}\n\ny",
		},
	})
}

func TestValuesStayInTheirColumns(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{"a replaced row", "a|b\n-|-\nx|", "a|b\n-|-\ny|", "a|b\n-|-\nx|9", "a|b\n-|-\n{y|→x|9}"},
		{
			"a new row and a deleted column",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |\n| Milk | 30 | 2 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |{→\n| Milk | 2 | Count: 30 |}",
		},
		{
			"a new row without that value",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |\n| Milk | | 2 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |\n| Milk | 2 |",
		},
		{
			"a change in a deleted column",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 6 | 3 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |{→ Count: 6 |}",
		},
		{
			"a change in a replaced column",
			"|a|b|\n|-|-|\n|x|1|", "|a|c|\n|-|-|\n|x|hall|", "|a|b|\n|-|-|\n|x|2|",
			"|a|c|\n|-|-|\n|x|hall|{→ b: 2 |}",
		},
		{
			"the same without outer pipes",
			"a|b\n-|-\nx|1", "a|c\n-|-\nx|hall", "a|b\n-|-\nx|2", "a|c\n-|-\nx|hall{→| b: 2 |}",
		},
		{
			"a new row and a new column",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |",
			"| Item | Price |\n| --- | --- |\n| Tea | 3 |\n| Milk | 2 |",
			"| Item | Count | Price |\n| --- | --- | --- |\n| Tea | 5 | 3 |\n| Milk |  | 2 |",
		},
		{
			"a late deletion of a changed column",
			"|a|b|\n|-|-|\n|1|2|", "|a|b|\n|-|-|\n|1|3|", "|a|\n|-|\n|1|",
			"|a|{b|\n|-|-|\n|1|3→\n|-|\n|1}|",
		},
		{
			"accepting it undoes nothing in the other columns",
			"|a|b|c|\n|-|-|-|\n|x|1|2|", "|a|b|c|\n|-|-|-|\n|x|3|4|\n|y|5|6|", "|a|c|\n|-|-|\n|x|2|",
			"|a|{b|c|\n|-|-|-|\n|x|3|4|\n|y|5→c|\n|-|-|\n|x|4|\n|y}|6|",
		},
		{
			"two new columns",
			"|a|\n|-|\n|1|", "|a|b|\n|-|-|\n|1|2|", "|a|c|\n|-|-|\n|1|3|",
			"|a|b|c|\n|-|-|-|\n|1|2|3|",
		},
		{
			"swapped columns",
			"|a|b|\n|-|-|\n|1|2|", "|b|a|\n|-|-|\n|2|1|", "|a|b|\n|-|-|\n|1|2|\n|3|4|",
			"|b|a|\n|-|-|\n|2|1|\n|4|3|",
		},
		{
			"a renamed column",
			"|a|b|\n|-|-|\n|1|2|", "|a|c|\n|-|-|\n|1|2|", "|a|b|\n|-|-|\n|1|2|\n|3|4|",
			"|a|c|\n|-|-|\n|1|2|\n|3|4|",
		},
		{
			"other padding",
			"|a|b|\n|-|-|\n|1|2|", "|a|b|\n|-|-|\n| 1 | 2 |", "|a|b|\n|-|-|\n|1|3|",
			"|a|b|\n|-|-|\n| 1 |3|",
		},
		{
			"both widen a column",
			"|a|b|\n|-|-|\n|1|2|", "|a|b|\n|--|-|\n|10|2|", "|a|b|\n|---|-|\n|1|2|\n|300|4|",
			"|a|b|\n|--|-|\n|10|2|\n|300|4|",
		},
	})
}

func TestNumbersAndLabelsKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"two new steps",
			"1. wash\n2. dry\n3. fold", "1. sort\n2. wash\n3. dry\n4. fold", "1. wash\n2. dry\n3. iron\n4. fold",
			"1. sort\n2. wash\n3. dry\n4. iron\n5. fold",
		},
		{"a list that late has left alone", "x\n\n1. a", "x\n\n1. a\n7. b", "y\n\n1. a", "y\n\n1. a\n7. b"},
		{"another first number", "1. a", "5. a", "1. a\n2. b", "5. a\n6. b"},
		{"two new last steps", "1. a", "1. a\n2. b", "1. a\n2. c", "1. a\n2. b\n3. c"},
		{"equal numbers", "1. a\n1. b", "1. a\n1. b\n1. c", "1. a\n1. b\n1. d", "1. a\n1. b\n1. c\n1. d"},
		{"a longer number", "8. a", "8. a\n9. b", "8. a\n9. c\n   - d", "8. a\n9. b\n10. c\n    - d"},
		{
			"two new footnotes",
			"a\n\nb", "a[^1]\n\nb\n\n[^1]: Ben", "a\n\nb[^1] `[^1]`\n\n[^1]: Ann",
			"a[^1]\n\nb[^2] `[^1]`\n\n[^1]: Ben\n\n[^2]: Ann",
		},
		{
			"two new links",
			"a\n\nb", "[a][x]\n\nb\n\n[x]: /ben", "a\n\nb [X]\n\n[x]: /ann",
			"[a][x]\n\nb [X][x1]\n\n[x]: /ben\n\n[x1]: /ann",
		},
		{
			"renumbered footnotes",
			"a[^1]\n\nb\n\n[^1]: old", "n[^1] a[^2]\n\nb\n\n[^1]: new\n[^2]: old", "a[^1]\n\nb[^1]\n\n[^1]: old",
			"n[^1] a[^2]\n\nb[^2]\n\n[^1]: new\n[^2]: old",
		},
		{
			"a deleted footnote is used again",
			"a[^1]\n\nb\n\n[^1]: x", "a\n\nb", "a[^1]\n\nb[^1]\n\n[^1]: x",
			"a\n\nb[^1]\n\n[^1]: x",
		},
	})
}

func TestANewWordLikeAnAbbreviationDoesNotDoubleTheNextSentence(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"the next one goes on",
			"Bring some ripe pears. Come early.", "Bring some ripe pears. Come early. ok",
			"Bring some ripe pears etc. Come early.", "Bring some ripe pears etc. Come early. ok",
		},
		{
			"the saved side removes the doubt",
			"It is on 12 June. Ben cooks.", "It is on 12 June at noon. Ben cooks.", "It is on 19 June. Ben cooks.",
			"It is on {12 June at noon→19 June}. Ben cooks.",
		},
		{
			"a title that also begins a sentence",
			"Dr. Lee came. Pay 100 to Prof. Dr. Kim.", "Dr. Lee came. Pay 900 to Prof. Dr. Kim.",
			"Dr. Lee came. Pay 100 to Prof. Dr. Wu.", "Dr. Lee came. Pay {900 to Prof. Dr. Kim→100 to Prof. Dr. Wu}.",
		},
		{
			"the next one is changed",
			"Bring some ripe pears. Come early.", "Bring some ripe pears. Come at noon.",
			"Bring some ripe pears etc. Come early.", "Bring some ripe pears etc. Come at noon.",
		},
	})
}

func TestADoubtfulFullStopEndsASentenceInAllTextsOrInNone(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"a new title",
			"Smith has approved it.", "Mrs. Smith has approved it.", "Smith has rejected it.",
			"{Mrs. Smith has approved→Smith has rejected} it.",
		},
		{
			"the late side deletes the first sentence",
			"We meet in June. Tom cooks rice.", "We meet in June. Ben cooks rice.", "Tom cooks rice.",
			"Ben cooks rice.",
		},
		{
			"before a title",
			"Fly to Bonn. Prof. Meyer signs it. Stay here.", "Fly to Bonn. Stay here.",
			"Fly to Rome. Prof. Meyer signs it. Stay here.", "Fly to Rome. Stay here.",
		},
		{
			"the saved side deletes it",
			"The PIN is 471. Park in lot C.", "Park in lot C.", "The PIN is 471. Park in lot B.", "Park in lot B.",
		},
	})
}

func TestAFullStopFarFromTheNextLetterStillEndsItsSentence(t *testing.T) {
	t.Parallel()
	gap := strings.Repeat(" ", 100)
	requireMerges(t, []example{
		{
			"spaces",
			"Buy apples." + gap + "Sell pears.", "Buy plums." + gap + "Sell pears.",
			"Buy apples." + gap + "Sell figs.", "Buy plums." + gap + "Sell figs.",
		},
		{
			"unless it ends an abbreviation",
			"See Dr." + gap + "Who here.", "See Dr." + gap + "Who there.",
			"Call Dr." + gap + "Who here.", "{See Dr." + gap + "Who there→Call Dr." + gap + "Who here}.",
		},
		{
			"a wide stop",
			"三百．" + gap + "東京．", "四百．" + gap + "東京．",
			"三百．" + gap + "北京．", "四百．" + gap + "北京．",
		},
	})
}

func TestTwoTextsInPlaceOfAPlaceholderAreNotSpliced(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"sentences",
			"To come.", "Ann opened. The budget passed.", "Ben spoke of sales. They rose.",
			"{Ann opened→Ben spoke of sales. They rose}. The budget passed.",
		},
		{
			"blocks stay behind the saved ones",
			"To come.", "Ann said:\n\n> We stay.", "Ben said:\n\n> We sell.",
			"{Ann→Ben} said:\n\n> We stay.\n\n> We sell.",
		},
		{
			"a changed value is no placeholder",
			"It is fine. It is fine.", "It is fine. It is slow.", "It is fine. It is full. Buy one.",
			"It is fine. It is {slow→full}. Buy one.",
		},
	})
}

func TestALongTextInPlaceOfAPlaceholderTakesOneSuggestion(t *testing.T) {
	t.Parallel()
	rest := strings.Repeat(" Then sales rose again.", 2000)
	r := mustMerge("To come.", "Ben spoke."+rest, "Ann opened.")
	if len(r.Conflicts) != 1 || !strings.HasSuffix(r.Text, rest) {
		t.Errorf("%d conflicts in a text of %d bytes", len(r.Conflicts), len(r.Text))
	}
}
