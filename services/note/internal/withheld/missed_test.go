package withheld_test

import (
	"errors"
	"iter"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/withheld"
)

const secret = "Z"

func isPublic(text string) bool {
	public, _ := frontmatter.Withhold(text)
	return strings.Contains(markdown.ReplaceViews(public, func(string) string { return "" }), secret)
}

// editsOf returns each deletion of a text, alone and with some insertions in its place.
func editsOf(text string) iter.Seq[edit.Change] {
	return func(yield func(edit.Change) bool) {
		for from := range len(text) + 1 {
			for to := from; to <= len(text); to++ {
				for _, insert := range []string{"", "w", "\n", "\nw\n", "\n---\n", "\n```\n"} {
					if !yield(edit.Replace(len(text), from, to, insert)) {
						return
					}
				}
			}
		}
	}
}

// ways save a change as typing does, or as a whole new text. They return it as it is stored.
func ways(t *testing.T, base string, c edit.Change) []edit.Edit {
	t.Helper()
	text, err := c.Apply(base)
	typed, typedErr := withheld.CheckTyped(base, c, text, true)
	between := edit.Between(base, text)
	whole, wholeErr := withheld.Check(base, between, text, true)
	if err := errors.Join(err, typedErr, wholeErr); err != nil {
		t.Fatal(err)
	}
	return []edit.Edit{{Change: c, Withheld: typed}, {Change: between, Withheld: whole}}
}

// mergeAfter returns the text after both changes of base, and whether the check lets the second one pass.
func mergeAfter(t *testing.T, base string, first edit.Edit, second edit.Change) (text string, passes bool) {
	t.Helper()
	before, applyErr := first.Change.Apply(base)
	change, mapErr := second.Map(first.Change, false)
	after, err := change.Apply(before)
	if err := errors.Join(applyErr, mapErr, err); err != nil {
		t.Fatal(err)
	}
	_, refusal := withheld.CheckTyped(before, change, after, false)
	concurrent := withheld.Concurrent{Missed: []edit.Edit{first}, Change: change, Before: before, After: after}
	return after, refusal == nil && !concurrent.MayHaveStrayed()
}

func TestNoMissedEditMakesPublicWhatWasWithheldForItsAuthor(t *testing.T) {
	t.Parallel()
	const block = "---\na: 1\n---\n"
	// The author types what stands between the bars.
	for _, shape := range []string{
		"|---\nPay: Z\n---\n|Text", "---\n|Pay: Z\n|\nText", "---\n|Pay: Z\n|---\nText", "---\nHi\n\n|Pay: Z\n|---\nText",
		"---\nPay|: Z|\n---\n", "--|-\nPay: Z\n|\nText", "-|--\nPay: Z\n|\nText", "\n\n|---\nPay: Z\n---\n|",
		"---\nHi\n\nText\n|Pay: Z\n---\n|", "---\nPay: |Z|\n---\nText", "----\nPay: 5\n|Z\n|\nText",
		block + "|---\nPay: Z\n---\n|Text", block + "---\n|Pay: Z\n|---\nText", block + "|Pay: Z\n|---\nText",
		block + "|Pay: Z\n---\n|Text", block + "\n|---\nPay: Z\n|\nText", "---\nHi\n---\n|---\nPay: Z\n---\n|Text",
		"Hi\n|```base\nlimit: Z\n```\n|Text", "Hi\n```|base\nlimit: Z|\n```\nText", "Hi\n```base\n|limit: Z\n|```\nText",
		"Hi\n```base\nlimit: |Z|\n```\n", "```\na\n```\nHi\n|```base\nlimit: Z\n```\n|", "> ```base\n> a: |Z|\n> ```\n",
		"- Hi\n\n|    ```base\n    limit: Z\n    ```\n|", "```bas|e\nlimit: Z|\n```\n",
	} {
		pieces := strings.Split(shape, "|")
		base, at := pieces[0]+pieces[2], len(pieces[0])
		if isPublic(strings.Join(pieces, "")) {
			t.Fatalf("%q is not withheld for its author", shape)
		}
		for other := range editsOf(base) {
			for _, missed := range ways(t, base, other) {
				text, passes := mergeAfter(t, base, missed, edit.Replace(len(base), at, at, pieces[1]))
				if passes && isPublic(text) {
					t.Errorf("%q becomes %q", shape, text)
				}
			}
		}
	}
}

func TestTypingInTheProsePassesWhateverIsTypedThere(t *testing.T) {
	t.Parallel()
	const prose = "One two\nThree"
	for _, above := range []string{"Title\n", "---\na: 1\n---\nTitle\n", "---\nHi\n---\nTitle\n"} {
		base := above + prose
		for at := len(above); at < len(base); at++ {
			for _, typed := range []string{"a", ":", "\n", "Ben: yes"} {
				deletion := ways(t, base, edit.Replace(len(base), at, at+1, ""))[0]
				if text, passes := mergeAfter(t, base, deletion, edit.Replace(len(base), at, at, typed)); !passes {
					t.Errorf("%q is refused", text)
				}
			}
		}
	}
}
