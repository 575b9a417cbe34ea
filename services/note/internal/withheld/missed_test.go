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

// typeAfter saves pieces one by one at a place of base, for an author who has not seen the missed edit. It returns
// the text with those that the check lets pass, and whether all have.
func typeAfter(t *testing.T, base string, missed edit.Edit, at int, pieces ...string) (text string, passes bool) {
	t.Helper()
	text, err := missed.Change.Apply(base)
	if err != nil {
		t.Fatal(err)
	}
	saved, unseen := []edit.Edit{missed}, missed.Change
	for i, piece := range pieces {
		own := edit.Replace(unseen.Len(), at, at, piece)
		change, ownErr := own.Map(unseen, false)
		next, unseenErr := unseen.Map(own, true)
		after, err := change.Apply(text)
		if err := errors.Join(ownErr, unseenErr, err); err != nil {
			t.Fatal(err)
		}
		spans, refusal := withheld.CheckTyped(text, change, after, false)
		concurrent := withheld.Concurrent{Missed: saved, Change: change, Before: text, After: after}
		concurrent.Earlier = strings.Join(pieces[:i], "")
		if refusal != nil || concurrent.MayHaveStrayed() {
			return text, false
		}
		saved = append(saved, edit.Edit{Change: change, Withheld: spans})
		text, unseen, at = after, next, at+len(piece)
	}
	return text, true
}

func TestNoMissedEditMakesPublicWhatWasWithheldForItsAuthor(t *testing.T) {
	t.Parallel()
	const block = "---\na: 1\n---\n"
	// The author types what stands between the bars.
	for _, shape := range []string{
		"|---\nPay: Z\n---\n|Text", "---\n|Pay: Z\n|\nText", "---\n|Pay: Z\n|---\nText", "---\nPay|: Z|\n---\n",
		"---\nHi\n\n|Pay: Z\n|---\nText", "--|-\nPay: Z\n|\nText", "-|--\nPay: Z\n|\nText", "\n\n|---\nPay: Z\n---\n|",
		"---\nHi\n\nText\n|Pay: Z\n---\n|", "---\nPay: |Z|\n---\nText", "----\nPay: 5\n|Z\n|\nText",
		block + "|---\nPay: Z\n---\n|Text", block + "---\n|Pay: Z\n|---\nText", block + "|Pay: Z\n|---\nText",
		block + "\n|---\nPay: Z\n|\nText", "---\nHi\n---\n|---\nPay: Z\n---\n|Text",
		"Hi\n|```base\nlimit: Z\n```\n|Text", "Hi\n```|base\nlimit: Z|\n```\nText", "Hi\n|```base\nZ\n```\n|",
		"Hi\n```base\n|limit: Z\n|```\nText", "Hi\n```base\nlimit: |Z|\n```\n", "> ```base\n> a: |Z|\n> ```\n",
		"```\na\n```\nHi\n|```base\nlimit: Z\n```\n|", "- Hi\n\n|    ```base\n    limit: Z\n    ```\n|",
		"```bas|e\nlimit: Z|\n```\n", "```base\n|limit: Z\n|```\nB\n```base\n```\n", block + "|Pay: Z\n---\n|Text",
		"Hi\n``|`base\nlimit: Z|\n",
	} {
		around := strings.Split(shape, "|")
		base, at := around[0]+around[2], len(around[0])
		if isPublic(strings.Join(around, "")) {
			t.Fatalf("%q is not withheld for its author", shape)
		}
		paces := [][]string{{around[1]}}
		if upTo, _, _ := strings.Cut(around[1], secret); !isPublic(around[0] + upTo + secret + around[2]) {
			paces = append(paces, strings.Split(around[1], ""))
		}
		for other := range editsOf(base) {
			for _, missed := range ways(t, base, other) {
				for _, pieces := range paces {
					if text, _ := typeAfter(t, base, missed, at, pieces...); isPublic(text) {
						t.Errorf("%q in %d pieces becomes %q", shape, len(pieces), text)
					}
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
			for _, typed := range []string{"a", ":", "\n", "Ben: yes", "Todo:\n- ", "base: x", "e\n"} {
				deletion := ways(t, base, edit.Replace(len(base), at, at+1, ""))[0]
				if text, passes := typeAfter(t, base, deletion, at, typed); !passes {
					t.Errorf("%q is refused", text)
				}
			}
		}
	}
}
