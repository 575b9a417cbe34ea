package merge_test

import (
	"cmp"
	"context"
	"errors"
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

// accepted returns the text after all suggestions are accepted, one by one.
func accepted(t testing.TB, r merge.Result) string {
	t.Helper()
	text := r.Text
	for _, c := range slices.Backward(r.Conflicts) {
		var err error
		if text, err = edit.Replace(edit.Length(text), c.From, c.To, c.Late).Apply(text); err != nil {
			t.Fatal(err)
		}
	}
	return text
}

func TestAVeryLongSentenceIsComparedByWords(t *testing.T) {
	t.Parallel()
	long := fmt.Sprint(rand.Perm(3000), " ")
	got := shown(t, mustMerge("one two "+long+"end", "5 6 "+long+"stop", "1 2 "+long+"end"))
	if got != "{1 2→5 6} "+long+"stop" {
		t.Errorf("got %q", strings.ReplaceAll(got, long, "… "))
	}
}

func TestALargeConflictIsDividedIntoPossibleSuggestions(t *testing.T) {
	t.Parallel()
	late := "# A\n\n# B" + strings.Repeat("\n\nA new paragraph.", 2000)
	r := mustMerge("# A\n\n# B", late, "# A")
	tooLong := slices.ContainsFunc(r.Conflicts, func(c merge.Conflict) bool { return len(c.Late) > 10_000 })
	if r.Text != "# A" || tooLong || accepted(t, r) != late {
		t.Errorf("%d conflicts in %.50q; too long: %t", len(r.Conflicts), r.Text, tooLong)
	}
}

func TestNoSentenceIsInventedOrLostAndUnrelatedChangesNeverConflict(t *testing.T) {
	t.Parallel()
	for seed := range testenv.Size[uint64](t, 200, 1000) {
		c := mergetest.New(seed, 9)
		r := mustMerge(c.Base, c.Late, c.Saved)
		var suggested []string
		for _, one := range r.Conflicts {
			suggested = append(suggested, one.Late)
		}
		if err := errors.Join(c.CheckSentences(r.Text, accepted(t, r)), c.Check(r.Text, suggested)); err != nil {
			t.Fatalf("seed %d: %v\nmerged:\n%s", seed, err, shown(t, r))
		}
	}
}

func FuzzAResultFitsItsConflictsAndItsChange(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 2))
	parts := []string{
		"a", "B", "1", " ", " ", "\n", "\n\n", "|", "[ ]", "🚀", ". ", "\n- ", "\n  - ", "\n1. ", "\n# ",
		"\n```", "\n|a|b|\n|-|-|\n", "\n|b|\n|-|\n", "[^1]", "\n[^1]: ", "\n---", "\n## ", "\n> ",
	}
	text := func() (text string) {
		for range random.IntN(12) {
			text += parts[random.IntN(len(parts))]
		}
		return text
	}
	for range 300 {
		base := text()
		f.Add(base+text(), text()+base, text()+base+text())
	}
	f.Fuzz(func(t *testing.T, base, late, saved string) {
		base, late, saved = strings.ToValidUTF8(base, ""), strings.ToValidUTF8(late, ""), strings.ToValidUTF8(saved, "")
		r := mustMerge(base, late, saved)
		shown(t, r)
		if got, err := merge.Between(saved, r.Text).Apply(saved); err != nil || edit.PlainBreaks(got) != r.Text {
			t.Errorf("the change from %q to %q makes %q, %v", saved, r.Text, got, err)
		}
	})
}

func TestMemoryGrowsWithTheSizeOfTheNote(t *testing.T) { //nolint:paralleltest // it counts the allocations of the process
	allocations := func(blocks int) float64 {
		c := mergetest.New(1, blocks)
		return testing.AllocsPerRun(1, func() { mustMerge(c.Base, c.Late, c.Saved) }) / float64(len(c.Base))
	}
	if small, large := allocations(200), allocations(4_000); large > 1.5*small {
		t.Errorf("%.2f allocations for each byte of a small note, and %.2f of a large one", small, large)
	}
}

func mustMerge(base, late, saved string) merge.Result {
	r, err := merge.Merge(context.Background(), base, late, saved)
	if err != nil {
		panic(err)
	}
	return r
}

func TestAMergeStopsWhenItsCallerHasGone(t *testing.T) { //nolint:paralleltest // it counts allocations
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c := mergetest.New(1, 200)
	var err error
	allocations := testing.AllocsPerRun(1, func() { _, err = merge.Merge(ctx, c.Base, c.Late, c.Saved) })
	if !errors.Is(err, context.Canceled) || allocations > 100 {
		t.Errorf("%v after %.0f allocations", err, allocations)
	}
}

func TestVeryManyLinesOrSentencesAreMergedOneByOne(t *testing.T) {
	t.Parallel()
	for _, shape := range []string{"- %v\n", "Try %v! "} {
		with := func(changed map[int]any) string {
			var text strings.Builder
			for i := range 51_000 {
				fmt.Fprintf(&text, shape, cmp.Or[any](changed[i], i))
			}
			return text.String()
		}
		r := mustMerge(with(nil), with(map[int]any{1: "late", 7: "red"}), with(map[int]any{4: "saved", 7: "blue"}))
		if r.Text != with(map[int]any{1: "late", 4: "saved", 7: "blue"}) {
			t.Errorf("the text begins %.80q", r.Text)
		}
		if len(r.Conflicts) != 1 || r.Conflicts[0].Saved != "blue" || r.Conflicts[0].Late != "red" {
			t.Errorf("conflicts: %.200v", fmt.Sprint(r.Conflicts))
		}
	}
}

func TestALongConflictSuggestsOnlyThePartsThatDiffer(t *testing.T) {
	t.Parallel()
	middle := strings.Repeat("/a", 20_000) + "/"
	if r := mustMerge("x"+middle+"x", "y"+middle+"x", "x"+middle+"z"); len(r.Conflicts) != 2 {
		t.Errorf("%d conflicts, want one for each end", len(r.Conflicts))
	}
}

func BenchmarkMerge(b *testing.B) {
	for _, blocks := range []int{100, 1000, 4_000} {
		c := mergetest.New(1, blocks)
		for name, texts := range map[string][]string{
			"lines":    {c.Base, c.Late, c.Saved},
			"one line": {strings.ReplaceAll(c.Base, "\n", " "), strings.ReplaceAll(c.Late, "\n", " "), strings.ReplaceAll(c.Saved, "\n", " ")},
		} {
			b.Run(fmt.Sprint(name, "/", len(c.Base)>>10, "kB"), func(b *testing.B) {
				b.SetBytes(int64(len(c.Base)))
				b.ReportAllocs()
				for b.Loop() {
					mustMerge(texts[0], texts[1], texts[2])
				}
			})
		}
	}
}
