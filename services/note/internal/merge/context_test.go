package merge_test

import (
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/merge"
)

func TestWordsThatWereAloneOnTheirLineAreNotFoundInsideAnother(t *testing.T) {
	t.Parallel()
	const before = "900\n\nThe hedge is cut.\n\nThe roof is new."
	words := edit.Passage{To: 3, Words: "900"}
	seen, _ := merge.ContextOf(before, words)
	for after, want := range map[string]bool{
		"The hedge is cut.\n\nThe roof is new.\n\n900":    true,
		"950\n\nThe hedge is cut.\n\nThe roof costs 900.": false,
	} {
		r := edit.Replacement{Passage: words.Follow(merge.Between(before, after)), Text: "800"}
		if _, applies := seen.Locate(after, r); applies != want {
			t.Errorf("in %q, the replacement applies: %t", after, applies)
		}
	}
}
