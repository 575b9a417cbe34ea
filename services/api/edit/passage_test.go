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
