package merge_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/merge/mergetest"
	"noteworks.dev/test/testenv"
)

// shown returns the text with each conflict as {saved→late}.
func shown(t testing.TB, r merge.Result) string {
	t.Helper()
	text := r.Text
	for _, c := range slices.Backward(r.Conflicts) {
		if !(edit.Passage{From: c.From, To: c.To, Words: c.Saved}).Stands(r.Text) {
			t.Fatalf("%q does not have %+v", r.Text, c)
		}
		var err error
		if text, err = edit.Replace(edit.Length(text), c.From, c.To, "{"+c.Saved+"→"+c.Late+"}").Apply(text); err != nil {
			t.Fatal(err)
		}
	}
	return text
}

func TestALateChangeIsMergedByWholeWords(t *testing.T) {
	t.Parallel()
	const rent, hedge, roof = "Rent is 900", "\n\nThe hedge is cut in May", "\n\nThe roof is new"
	for _, c := range []struct{ name, base, saved, late, want string }{
		{"the same figure", "Price: 100 EUR", "Price: 120 EUR", "Price: 150 EUR", "Price: {120→150} EUR"},
		{"the same word", "on Monday", "on Friday", "on Tuesday", "on {Friday→Tuesday}"},
		{"a figure that grew", "Price: 100 EUR", "Price: 1000 EUR", "Price: 120 EUR", "Price: {1000→120} EUR"},
		{"a figure that grew at its start", "100", "2100", "120", "{2100→120}"},
		{"a figure with separators", "1,200.50 €", "1,300.50 €", "1,200.75 €", "{1,300.50→1,200.75} €"},
		{"a figure with spaces", "1 200 000 €", "2 200 000 €", "1 200 500 €", "{2 200 000→1 200 500} €"},
		{"a sign", "at 5 °C", "at -5 °C", "at 7 °C", "at {-5→7} °C"},
		{"a date", "on 2026-05-01", "on 2026-06-01", "on 2026-05-31", "on {2026-06-01→2026-05-31}"},
		{"an address", "[a](/x/one/two)", "[a](/x/1/two)", "[b](/x/one/2)", "[b]({/x/1/two→/x/one/2})"},
		{"a bare address", "see https://a.org/x/y", "see https://b.org/x/y", "see https://a.org/x/z", "see {https://b.org/x/y→https://a.org/x/z}"},
		{"a combining mark", "cafe", "cafe\u0301", "shop", "{cafe\u0301→shop}"},
		{"line breaks of Windows", "one\r\ntwo", "one\r\n2", "1\ntwo", "1\n2"},
		{"a script without spaces", "我们周一发布", "他们周一发布", "我们周五发布", "他们周五发布"},
		{"neighbouring words", "the quick fox", "the slow fox", "the quick dog", "the slow dog"},
		{"the rest is applied", "a 1 b 2 c", "a 3 b 2 c", "a 4 b 5 c", "a {3→4} b 5 c"},
		{"the rest of a phrase is applied", "pay 100 EUR", "pay 120 EUR", "pay 150 USD", "pay {120→150} USD"},
		{"the same tick", "- [ ] milk\n- [ ] tea", "- [x] milk\n- [ ] tea", "- [x] milk\n- [x] tea", "- [x] milk\n- [x] tea"},
		{"the same correction", "thw cat sat", "the cat sat", "the big cat lay", "the big cat lay"},
		{"the same new line", "a\nb 1", "a\nnew\nb 1", "a\nnew\nb 2", "a\nnew\nb 2"},
		{"new lines at one place", "a", "a\nsaved", "a\nlate", "a\nsaved\nlate"},
		{"new words at one place", "two", "two saved", "two late", "two saved late"},
		{"an empty note", "", "Hello", "World", "Hello\nWorld"},
		{"an empty cell", "| a |  |", "| a | 120 |", "| a | 150 |", "| a | {120→150} |"},
		{"cells keep their columns", "| 1 | 2 | 3 |", "| 2 | 3 | 4 |", "| 1 | 9 | 3 |", "| 2 | {3→9} | 4 |"},
		{"deletions that overlap", "a b c d", "a d", "a b", "a "},
		{"the late side moves", rent + hedge + roof, "Rent is 950" + hedge + roof, hedge[2:] + roof + "\n\n" + rent, hedge[2:] + roof + "\n\nRent is 950"},
		{"the saved side moves", rent + hedge + roof, hedge[2:] + roof + "\n\n" + rent, "Rent is 950" + hedge + roof, hedge[2:] + roof + "\n\nRent is 950"},
		{"a conflict in a moved line", rent + hedge + roof, "Rent is 950" + hedge + roof, hedge[2:] + roof + "\n\nRent is 990", hedge[2:] + roof + "\n\nRent is {950→990}"},
		{"sorted lines", "- c 1\n- b 2\n- a 3", "- c 7\n- b 8\n- a 9", "- a 3\n- b 2\n- c 1", "- a 9\n- b 8\n- c 7"},
		{"both move a line", "a\nb\nc\nd\ne", "b\nc\na\nd\ne", "b\nc\nd\ne\na", "b\nc\na\nd\ne"},
		{"a moved line is deleted", "a\nb\nc", "b\nc", "b\nc\na", "b\nc"},
		{"a moved item gets a child", "- a\n- b\n- c", "- b\n- c\n- a", "- a\n  - child\n- b\n- c", "- b\n- c\n- a\n  - child"},
		{"a divided paragraph", "One two three. Four five six.", "One two three.\n\nFour five six.", "One 2 three. Four 5 six.", "One 2 three.\n\nFour 5 six."},
		{"an insertion in a replaced sentence", "We ship on Monday", "Delivery is off", "We ship early on Monday", "{Delivery is off→We ship early on Monday}"},
		{"an insertion after a replaced sentence", "We ship on Monday", "Delivery is off", "We ship on Monday early", "{Delivery is off→We ship on Monday early}"},
		{"an insertion after a replaced word", "We ship on Monday", "We ship on Friday", "We ship on Monday early", "We ship on Friday early"},
		{"a tick on a deleted task", "- [ ] milk\n- [ ] black tea", "- [ ] green tea", "- [x] milk\n- [ ] black tea", "{→- [x] milk\n}- [ ] green tea"},
		{"a change in a deleted section", "a\n\nb 1\n\nc\n\nd", "d", "a\n\nb 2\n\nc\n\nd", "{→b 2\n\n}d"},
		{"a deleted last line has changed", "a\nb 1", "a\nb 2", "a", "a{\nb 2→}"},
		{"a changed last line is deleted", "a\nb 1", "a", "a\nb 2", "a{→\nb 2}"},
	} {
		if got := shown(t, merge.Merge(c.base, c.late, c.saved)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestNoWordIsInventedOrLostAndUnrelatedChangesNeverConflict(t *testing.T) {
	t.Parallel()
	for seed := range testenv.Size[uint64](t, 200, 1000) {
		c := mergetest.New(seed, 12)
		r := merge.Merge(c.Base, c.Late, c.Saved)
		var suggested []string
		for _, one := range r.Conflicts {
			suggested = append(suggested, one.Late)
		}
		if err := c.Check(r.Text, suggested); err != nil {
			t.Fatalf("seed %d: %v\nmerged:\n%s", seed, err, shown(t, r))
		}
	}
}

func FuzzAResultFitsItsConflictsAndItsChange(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 2))
	text := func() (text string) {
		for range random.IntN(12) {
			text += []string{"a", "b", "1", " ", " ", "\n", "\n", "|", "[ ]", "🚀", "."}[random.IntN(11)]
		}
		return text
	}
	for range 300 {
		base := text()
		f.Add(base+text(), text()+base, text()+base+text())
	}
	f.Fuzz(func(t *testing.T, base, late, saved string) {
		base, late, saved = strings.ToValidUTF8(base, ""), strings.ToValidUTF8(late, ""), strings.ToValidUTF8(saved, "")
		r := merge.Merge(base, late, saved)
		shown(t, r)
		if got, err := merge.Between(saved, r.Text).Apply(saved); err != nil || edit.PlainBreaks(got) != r.Text {
			t.Errorf("the change from %q to %q makes %q, %v", saved, r.Text, got, err)
		}
	})
}

func TestMemoryGrowsWithTheSizeOfTheNote(t *testing.T) { //nolint:paralleltest // it counts the allocations of the process
	allocations := func(blocks int) float64 {
		c := mergetest.New(1, blocks)
		return testing.AllocsPerRun(1, func() { merge.Merge(c.Base, c.Late, c.Saved) }) / float64(len(c.Base))
	}
	if small, large := allocations(400), allocations(8_000); large > 1.5*small {
		t.Errorf("%.2f allocations for each byte of a small note, and %.2f of a large one", small, large)
	}
}

func BenchmarkMerge(b *testing.B) {
	for _, blocks := range []int{100, 1000, 8_000} {
		c := mergetest.New(1, blocks)
		for name, texts := range map[string][]string{
			"lines":    {c.Base, c.Late, c.Saved},
			"one line": {strings.ReplaceAll(c.Base, "\n", " "), strings.ReplaceAll(c.Late, "\n", " "), strings.ReplaceAll(c.Saved, "\n", " ")},
		} {
			b.Run(fmt.Sprint(name, "/", len(c.Base)>>10, "kB"), func(b *testing.B) {
				b.SetBytes(int64(len(c.Base)))
				b.ReportAllocs()
				for b.Loop() {
					merge.Merge(texts[0], texts[1], texts[2])
				}
			})
		}
	}
}
