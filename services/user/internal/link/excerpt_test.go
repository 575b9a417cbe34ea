package link

import (
	"strings"
	"testing"
)

func TestFirstWordsArePlainText(t *testing.T) {
	t.Parallel()
	for body, want := range map[string]string{
		"":                                      "",
		"# Plan\n\nWe **start** *on* `Monday`.": "Plan We start on Monday.",
		"- [ ] Salad\n- [x] Plates\n1. Bread":   "Salad Plates Bread",
		"> See [the map](https://x.example/a) ": "See the map",
		"![The tent](https://x.example/a.png)":  "The tent",
		"| Who | What |\n| --- | --- |\n\n---":  "Who What",
		"2 * 3 - 1 = 5":                         "2 * 3 - 1 = 5",
		strings.Repeat("é", 300):                strings.Repeat("é", 200) + "…",
	} {
		if got := firstWords(body); got != want {
			t.Errorf("%.40q begins with %q, want %q", body, got, want)
		}
	}
}
