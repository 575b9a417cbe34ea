package frontmatter_test

import (
	"encoding/json"
	"errors"
	"os"
	"strings"
	"testing"

	"noteworks.dev/services/api/frontmatter"
)

// readShapes returns beginnings of texts. They are also the cases of the web app.
func readShapes(t *testing.T) (all struct{ Withheld, Prose []string }) {
	t.Helper()
	data, err := os.ReadFile("testdata/withheld.json")
	if err := errors.Join(err, json.Unmarshal(data, &all)); err != nil {
		t.Fatal(err)
	}
	return all
}

func TestWhatMayBeMeantAsFrontMatterIsWithheld(t *testing.T) {
	t.Parallel()
	large := "\n---\n" + strings.Repeat("a: 1\n", frontmatter.MaxSize) + "---\n"
	for _, front := range append(readShapes(t).Withheld, large) {
		const rest = "\nText\n\nNote: public"
		if got, end := frontmatter.Withhold(front + rest); got != rest || end != len(front) {
			t.Errorf("of %.50q, %.50q is left, behind %d", front, got, end)
		}
	}
}

func TestProseIsNotWithheld(t *testing.T) {
	t.Parallel()
	const block, prose = "---\na: 1\n---\n", "---\nAt 10:30, see\nhttps://example.org\n---\n"
	for _, text := range readShapes(t).Prose {
		for _, front := range []string{"", block} {
			if got, _ := frontmatter.Withhold(front + text); got != text {
				t.Errorf("of %q, %q is left", front+text, got)
			}
		}
	}
	for _, end := range []string{"----", "..."} {
		if got, _ := frontmatter.Withhold("---\na: 1\n" + end + "\nText"); got != "Text" {
			t.Errorf("behind %s, %q is left", end, got)
		}
	}
	if got, _ := frontmatter.Withhold(prose + block + "Text"); got != prose+"Text" {
		t.Errorf("of prose before a block, %q is left", got)
	}
}
