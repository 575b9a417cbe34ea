package edit_test

import (
	"encoding/json"
	"os"
	"testing"

	"noteworks.dev/services/api/edit"
)

// The web app's tests read the same file.
func TestAPassageFollowsEditsAndNeverJumps(t *testing.T) {
	t.Parallel()
	var cases []struct {
		Name, Text, Stands string
		From, To           int
		Changes            [][3]json.RawMessage
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	file, err := os.ReadFile("testdata/passages.json")
	must(err)
	must(json.Unmarshal(file, &cases))
	for _, c := range cases {
		text, p := c.Text, edit.Passage{From: c.From, To: c.To, Words: c.Text[c.From:c.To]}
		for _, raw := range c.Changes {
			var (
				from, to int
				insert   string
			)
			for i, into := range []any{&from, &to, &insert} {
				must(json.Unmarshal(raw[i], into))
			}
			change := edit.Replace(edit.Length(text), from, to, insert)
			text, err = change.Apply(text)
			must(err)
			p = p.Follow(change)
		}
		got := ""
		if p.Stands(text) {
			got, err = edit.Replacing(edit.Length(text), edit.Replacement{Passage: p, Text: "[" + p.Words + "]"}).Apply(text)
			must(err)
		}
		if got != c.Stands {
			t.Errorf("%s: got %q, want %q", c.Name, got, c.Stands)
		}
	}
}

func TestAppendedTextBeginsAParagraphOrContinuesAList(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"", "New", "New"}, {"Old", "New", "Old\n\nNew"}, {"Old\r\n", "New", "Old\r\n\nNew"}, {"Old", "\n\nNew", "Old\n\nNew"},
		{"- one", "- two", "- one\n- two"}, {"| a |\n", "| b |", "| a |\n| b |"}, {"- one", "Done", "- one\n\nDone"},
	} {
		if got, err := edit.Appending(c[0], c[1]).Apply(c[0]); err != nil || got != c[2] {
			t.Errorf("%q and %q make %q, %v", c[0], c[1], got, err)
		}
	}
}
