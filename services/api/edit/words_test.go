package edit_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
)

func TestTwoChangesInALineKeepTheWordsBetweenThem(t *testing.T) {
	t.Parallel()
	c := edit.BetweenWords("We 🚀 launch on Monday at nine.", "They 🚀 launch on Monday at ten.")
	for _, p := range c.Parts() {
		if p.From < 25 && p.To > 2 {
			t.Errorf("it replaces %+v", p)
		}
	}
	random, pieces := rand.New(rand.NewPCG(1, 2)), []string{"a", "be", " ", "\n", "🚀", "🚁", "ü", "."}
	text := func() string {
		var b strings.Builder
		for range random.IntN(30) {
			b.WriteString(pieces[random.IntN(len(pieces))])
		}
		return b.String()
	}
	for range 2_000 {
		before, after := text(), text()
		if got, err := edit.BetweenWords(before, after).Apply(before); err != nil || got != after {
			t.Fatalf("%q became %q, not %q: %v", before, got, after, err)
		}
	}
}
