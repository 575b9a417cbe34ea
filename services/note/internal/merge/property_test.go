package merge_test

import (
	"fmt"
	"testing"

	"noteworks.dev/services/note/internal/merge"
)

func TestEachKeyOfTheFrontMatterIsAUnit(t *testing.T) {
	t.Parallel()
	block := func(lines string) string { return "---\n" + lines + "\n---\n" }
	for name, c := range map[string]struct{ base, late, saved, want, conflicts string }{
		"different keys": {
			block("a: 1\nb: 2"), block("a: 3\nb: 2"), block("a: 1\nb: 4"), block("a: 3\nb: 4"), "",
		},
		"the same key": {
			block("s: Todo"), block("s: Doing"), block("s: Done"), block("s: Done"), "Done>Doing ",
		},
		"two sentences of one value": {
			block("s: One. Two."), block("s: Eins. Two."), block("s: One. Zwei."), block("s: One. Zwei."),
			"One. Zwei>Eins. Two ",
		},
		"both add the first property": {
			"Text", block("a: 1") + "Text", block("b: 2") + "Text", block("b: 2\na: 1") + "Text", "",
		},
		"both add the same key": {
			block("a: 1"), block("s: Doing\na: 1"), block("a: 1\ns: Done"), block("a: 1\ns: Done"), "Done>Doing ",
		},
		"a property and the first words": {
			"Text", block("a: 1") + "Text", "New\n\nText", block("a: 1") + "New\n\nText", "",
		},
		"comments stay": {
			block("# why\na: 1"), block("# why\na: 2"), block("# because\na: 1\n# end"),
			block("# because\na: 2\n# end"), "",
		},
		"each removes one of two": {
			block("a: 1\nb: 2") + "Text", block("b: 2") + "Text", block("a: 1") + "Text", "Text", "",
		},
		"a change of a removed block": {
			block("a: 1") + "Text", block("a: 2") + "Text", "Text", "Text", ">" + block("a: 2") + " ",
		},
	} {
		got, err := merge.Merge(t.Context(), c.base, c.late, c.saved)
		conflicts := ""
		for _, one := range got.Conflicts {
			conflicts += fmt.Sprintf("%s>%s ", one.Saved, one.Late)
		}
		if err != nil || got.Text != c.want || conflicts != c.conflicts {
			t.Errorf("%s: %q with the conflicts %q, %v", name, got.Text, conflicts, err)
		}
	}
}
