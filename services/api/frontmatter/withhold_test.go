package frontmatter_test

import (
	"strings"
	"testing"

	"noteworks.dev/services/api/frontmatter"
)

func TestWhatMayBeMeantAsFrontMatterIsWithheld(t *testing.T) {
	t.Parallel()
	const block = "---\na: 1\n---\n"
	for _, front := range []string{
		block, "\ufeff" + block, "\n \n" + block, " " + block, "-" + block, "---\n---\n" + block,
		block + block, block + "\n" + block + "\ufeff" + block,
		"---\r\na: 1\r\nProse\r\n---\r\n",
		"---\n\nProse\n  a:\n---\n",
		"---\nsalary:5000\n---\n",
		"---\n給与：5000\n---\n",
		"---\na: |\n  ---\nProse\n---\n",
		"---\n- a: 1\n---\n", "---\n{\"a\":1}\n---\n", "---\n**Pay:** 1\n---\n",
		block[1:], block + "b: 2\n---\n", "---\n\nPay: 1\n",
		"---\na: 1\n", "---\n# why\na: 1\n\n\nb: 2\n--\n", "---\na: 1\n...\n",
		"\n---\n" + strings.Repeat("a: 1\n", frontmatter.MaxSize) + "---\n",
	} {
		const rest = "\nText\n\nNote: public"
		if got, end := frontmatter.Withhold(front + rest); got != rest || end != len(front) {
			t.Errorf("of %.50q, %.50q is left, behind %d", front, got, end)
		}
	}
}

func TestProseIsNotWithheld(t *testing.T) {
	t.Parallel()
	const block, prose = "---\na: 1\n---\n", "---\nAt 10:30, see\nhttps://example.org\n---\n"
	for _, text := range []string{
		"", "---", prose, prose + "Note: a\n---\n", "Text\n" + block, "***\na: 1\n---\n", "Note: a\n\n---\n",
		"---\nText\n\nNote: a",
	} {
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
