package thread

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
)

func TestAnAnchorFollowsItsWords(t *testing.T) {
	t.Parallel()
	var cases []struct {
		Name, Before, After string // with the words in « and »
		Changes             []edit.Change
	}
	data, err := os.ReadFile("testdata/follow.json")
	if err == nil {
		err = json.Unmarshal(data, &cases)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		before, rest, _ := strings.Cut(c.Before, "«")
		quote, after, _ := strings.Cut(rest, "»")
		text, a := before+quote+after, Anchor{}
		a.place(edit.Length(before), quote)
		for _, change := range c.Changes {
			a.follow(change, quote)
			if text, err = change.Apply(text); err != nil {
				t.Fatal(err)
			}
		}
		if !a.Gone {
			text, _ = edit.Replace(edit.Length(text), a.From, a.To, "«"+a.Words+"»").Apply(text)
		}
		if text != c.After {
			t.Errorf("%s: got %q, want %q", c.Name, text, c.After)
		}
	}
}

func TestAnAnchorStaysInItsParagraphWhenASavedTextHasOtherParagraphsAroundIt(t *testing.T) {
	t.Parallel()
	const paragraphs, commented, words = 5, 2, "Item 2"
	textWith := func(others int) (text string) {
		for i := range paragraphs {
			if i == commented || others&(1<<i) != 0 {
				text += fmt.Sprintf("\n\nItem %d was agreed.", i)
			}
		}
		return "Minutes" + text
	}
	for had := range 1 << paragraphs {
		for has := range 1 << paragraphs {
			before, after, a := textWith(had), textWith(has), Anchor{}
			a.place(strings.Index(before, words), words)
			a.follow(edit.Between(before, after), words)
			if got := after[a.From:a.To]; got != words {
				t.Fatalf("from %q to %q, it moves to %q", before, after, got)
			}
		}
	}
}
