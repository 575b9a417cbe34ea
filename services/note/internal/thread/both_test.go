package thread

import (
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
)

func TestBothSentencesAreKeptWholeAndOnlyInProse(t *testing.T) {
	t.Parallel()
	// The conflict is {saved/late}.
	for given, want := range map[string]string{
		"Hello 😀. We pay {120/150} euros. Bye.": "Hello 😀. We pay 120 euros. We pay 150 euros. Bye.",
		"We pay\n{120/150}\neuros.":             "We pay\n120\neuros. We pay\n150\neuros.",
		"It is **very {good/bad}.**":            "It is **very good.** It is **very bad.**",
		"場所は{大阪/京都}です。":                         "場所は大阪です。場所は京都です。",
		"Price {120/150}\n\nBye":                "Price 120\n\nPrice 150\n\nBye",
		"Ann: {yes/no}\nBen: no":                "Ann: yes\nAnn: no\nBen: no",
		"- {milk/tea}\n- eggs":                  "- milk\n- tea\n- eggs",
		"- [ ] Buy {milk/tea}.":                 "- [ ] Buy milk.\n- [ ] Buy tea.",
		"- {milk/tea}\n  - cold":                "- tea\n- milk\n  - cold",
		"- milk{/\n- tea}\n- eggs":              "",
		"Hello.{/\n\nMore}\n\nBye.":             "",
		"| a |\n|:-:|\n| {1/2} |":               "",
		"> We pay {120/150} euros.":             "> We pay 120 euros. We pay 150 euros.",
		"We ship today. {/It rains. }We rest.":  "",
		"We ship today. {It rains. /}We rest.":  "",
		"# Price {120/150}":                     "",
		"Price {120/150}\n===":                  "",
		"a | b\n- | -\n{1/2} | 3":               "",
		"```\nx = {1/2}\n```":                   "",
		"> ```\n> x = {1/2}\n> ```":             "",
		"---\nStatus: {Open/Done}\n---\nText":   "",
		"[a]: https://{b/c}.example":            "",
		"One {a.\n\nTwo b/c}.":                  "",
		"One {a/b\n\n# Title}":                  "",
	} {
		before, rest, _ := strings.Cut(given, "{")
		words, rest, _ := strings.Cut(rest, "/")
		late, after, _ := strings.Cut(rest, "}")
		text, from, got := before+words+after, edit.Length(before), ""
		to := from + edit.Length(words)
		if r, ok := keepingBoth(text, from, to, lateSentences(text, from, to, late)); ok {
			got, _ = edit.Replacing(edit.Length(text), r).Apply(text)
		}
		if got != want {
			t.Errorf("%q gives %q, want %q", given, got, want)
		}
	}
}
