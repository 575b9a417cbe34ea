package merge_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"noteworks.dev/test/testenv"
)

func TestALineWithALabelIsAUnitOfItsOwn(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{"each fills in a line", "Ann:\nBen:", "Ann:\nBen: no", "Ann: yes\nBen:", "Ann: yes\nBen: no"},
		{
			"spaces and several sentences",
			"Ann: \nBen: \nCem: ", "Ann: \nBen: I cannot come. Sorry.\nCem: Maybe. Ask me.",
			"Ann: I can. Gladly.\nBen: \nCem: ",
			"Ann: I can. Gladly.\nBen: I cannot come. Sorry.\nCem: Maybe. Ask me.",
		},
		{"bold labels", "**A:**\n**B b**: 1", "**A:**\n**B b**: 2", "**A:** x\n**B b**: 1", "**A:** x\n**B b**: 2"},
		{"Chinese labels", "张三：\n李四：", "张三：\n李四：不", "张三：好\n李四：", "张三：好\n李四：不"},
		{"in an item", "- Ann:\n  Ben:", "- Ann:\n  Ben: no", "- Ann: yes\n  Ben:", "- Ann: yes\n  Ben: no"},
		{"in a quote", "> Ann:\n> Ben:", "> Ann:\n> Ben: no", "> Ann: yes\n> Ben:", "> Ann: yes\n> Ben: no"},
		{
			"repeated labels",
			"Q: Who\nA:\nQ: When\nA:", "Q: Who\nA:\nQ: When\nA: May", "Q: Who\nA: Ann\nQ: When\nA:",
			"Q: Who\nA: Ann\nQ: When\nA: May",
		},
		{
			"the same line",
			"Ann:\nBen:\nCem:", "Ann:\nBen: no\nCem: ok", "Ann: hi\nBen: yes\nCem:",
			"Ann: hi\nBen: {no→yes}\nCem: ok",
		},
		{"a changed label", "Ann: 1\nBen: 2", "Ann: 1\nCem: 2", "Ann: 3\nBen: 2", "Ann: {1\nCem→3\nBen}: 2"},
		{
			"a wrapped sentence",
			"We pay\nthis: 5", "We pay\nthis: 9", "We get\nthis: 5",
			"We {pay\nthis: 9→get\nthis: 5}",
		},
		{"an agenda", "09:00 Go", "09:00 Go\n10:00 Talk", "09:00 Go\n11:00 Tea", "09:00 Go\n10:00 Talk\n11:00 Tea"},
		{"a wrapped time", "Meet at\n10:30", "Meet at\n10:45", "End at\n10:30", "{Meet at\n10:45→End at\n10:30}"},
		{"a time", "We meet\nAt 10:30", "We meet\nAt 10:45", "We end\nAt 10:30", "We {meet\nAt 10:45→end\nAt 10:30}"},
	})
}

func TestTheBoxDateAndAssigneesOfATaskMergeWithEachOther(t *testing.T) {
	t.Parallel()
	const id = "](/people/00000000-0000-4000-8000-00000000000"
	expand := strings.NewReplacer(
		"@Ann", "[@Ann"+id+"1)", "@Ben", "[@Ben"+id+"2)", "@Cem", "[@Cem"+id+"3)",
		"Mon", "📅 2031-01-13", "Tue", "📅 2031-01-14",
	).Replace
	examples := []example{
		{"a date and a tick", "- [ ] Pay Mon", "- [ ] Pay Tue", "- [x] Pay Mon", "- [x] Pay Tue"},
		{"a tick and a first date", "- [ ] Pay", "- [x] Pay", "- [ ] Pay Mon", "- [x] Pay Mon"},
		{"a tick and no date", "- [ ] Pay Mon", "- [x] Pay Mon", "- [ ] Pay", "- [x] Pay"},
		{"a date among the words", "- [ ] By Mon pay", "- [x] By Mon pay", "- [ ] By Tue pay", "- [x] By Tue pay"},
		{"a date and an assignee", "- [ ] Pay Mon", "- [ ] Pay Tue", "- [ ] Pay @Ann Mon", "- [ ] Pay @Ann Tue"},
		{"an assignee at the end", "- [ ] Pay Mon", "- [ ] Pay Tue", "- [ ] Pay Mon @Ann", "- [ ] Pay Tue @Ann"},
		{"an assignee in front", "- [ ] Pay Mon", "- [ ] Pay Tue", "- [ ] @Ann Pay Mon", "- [ ] @Ann Pay Tue"},
		{"two new assignees", "- [ ] Pay", "- [ ] Pay @Ben", "- [ ] Pay @Ann", "- [ ] Pay @Ben @Ann"},
		{"another assignee", "- [ ] Pay @Ann", "- [x] Pay @Ann", "- [ ] Pay @Ben", "- [x] Pay @Ben"},
		{
			"swapped assignees",
			"- [ ] Pay @Ann\n- [ ] Call @Ben", "- [x] Pay @Ann\n- [ ] Call @Ben", "- [ ] Pay @Ben\n- [ ] Call @Ann",
			"- [x] Pay @Ben\n- [ ] Call @Ann",
		},
		{
			"a date that goes to another task",
			"- [ ] Pay Mon\n- [ ] Call", "- [x] Pay Mon\n- [ ] Call", "- [ ] Pay\n- [ ] Call Mon",
			"- [x] Pay\n- [ ] Call Mon",
		},
		{
			"a new task with the same words",
			"- [ ] Sign @Ann", "- [ ] Sign @Ben\n- [ ] Sign @Ann Mon", "- [x] Sign @Ann",
			"- [ ] Sign @Ben\n- [x] Sign @Ann Mon",
		},
		{
			"a new task with the former words of another",
			"- [ ] Sign it @Ann", "- [ ] Sign it today @Ann\n- [ ] Sign it @Ben", "- [x] Sign it @Ann",
			"- {[ ] Sign it today→[x] Sign it} @Ann\n- [ ] Sign it @Ben",
		},
		{
			"reworded tasks that swap their people and dates",
			"- [ ] Pay rent @Ann Mon\n- [ ] Call @Ben Tue", "- [ ] Pay rent now @Ben Tue\n- [ ] Call soon @Ann Mon",
			"- [ ] Call @Ben Tue", "- [ ] {Pay rent now @Ben Tue\n- [ ] Call soon @Ann Mon→Call @Ben Tue}",
		},
		{
			"a new task that begins like a deleted one",
			"- [ ] Pay\n- [ ] Go", "- [ ] Go\n- [ ] Pay rise: ask for one", "- [x] Pay\n- [ ] Go",
			"{→- [x] Pay\n}- [ ] Go\n- [ ] Pay rise: ask for one",
		},
		{"two dates", "- [ ] Pay", "- [ ] Pay Mon", "- [x] Pay Tue", "- [x] Pay 📅 {2031-01-13→2031-01-14}"},
		{
			"a tick on changed words",
			"- [ ] Pay. We go.", "- [ ] Pay. We stay.", "- [x] Pay. We go.",
			"- {[ ] Pay. We stay→[x] Pay. We go}.",
		},
		{
			"words below a tick",
			"- [ ] Pay. We go.", "- [x] Pay. We go.", "- [ ] Pay. We stay.",
			"- {[x] Pay. We go→[ ] Pay. We stay}.",
		},
		{"a date on changed words", "- [ ] Pay", "- [ ] Call", "- [ ] Pay Mon", "- [ ] {Call→Pay Mon}"},
		{
			"different sentences",
			"- [ ] Pay. We go.", "- [ ] Pay. We stay.", "- [ ] Pay now. We go.",
			"- [ ] Pay now. We stay.",
		},
	}
	for i, c := range examples {
		examples[i] = example{c.name, expand(c.base), expand(c.saved), expand(c.late), expand(c.want)}
	}
	requireMerges(t, examples)

	for _, texts := range [][3]string{
		{"- [ ] Pay @Ann", "- [ ] Pay @Ben", "- [ ] Pay @Cem"},
		{"- [ ] Pay @Ann now", "- [x] Pay @Ann now", "- [ ] Pay @Ben now"},
	} {
		r := mustMerge(expand(texts[0]), expand(texts[1]), expand(texts[2]))
		if r.Text != expand(texts[2]) || accepted(t, r) != expand(texts[1]) {
			t.Errorf("%q is no conflict: %s", texts, shown(t, r))
		}
	}
}

func TestAnyMixOfATasksPartsHasAResultThatFitsItsConflicts(t *testing.T) {
	t.Parallel()
	parts := []string{
		" Pay", " We go.", " ", "\n", "\n  ", "\nBen:", "📅", " 📅 2031-01-13", "📅2031-01-14", " [due:: 2031-01-15]", "`",
		" [@Ann](/people/00000000-0000-4000-8000-000000000001)", "[@Ben](/people/00000000-0000-4000-8000-000000000002)",
	}
	random := rand.New(rand.NewPCG(1, 2))
	text := func() (text string) {
		for range random.IntN(3) {
			text += parts[random.IntN(len(parts))]
		}
		return text
	}
	for range testenv.Size(t, 500, 20_000) {
		words := text()
		task := func() string { return []string{"- [ ] ", "- [x] "}[random.IntN(2)] + text() + words + text() }
		shown(t, mustMerge(task(), task(), task()))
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
