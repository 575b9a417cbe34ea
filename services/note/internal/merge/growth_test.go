package merge

import (
	"testing"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"Merge": func(text string) {
			// At a share of the length, a word would cut another piece in each size, and only one might conflict.
			const margin = 600
			end := utf8.RuneCountInString(text)
			_, _ = Merge(b.Context(), text, withWordAt(text, margin)+" late", withWordAt(text, end-margin))
		},
		"Between": func(text string) { Between(text, "x "+withWordInMiddle(text)+" y") },
		"edits":   func(text string) { edit.Between(text, "x "+withWordInMiddle(text)+" y") },
		"suggestions": func(text string) {
			r := edit.Replacement{Passage: edit.Passage{From: edit.Length(text), To: edit.Length(text)}, Text: "x"}
			seen, _ := ContextOf(text, r.Passage)
			seen.Locate("moved\n"+text, r)
		},
	})
}

func withWordInMiddle(text string) string { return withWordAt(text, utf8.RuneCountInString(text)/2) }

func withWordAt(text string, at int) string {
	runes := []rune(text)
	return string(runes[:at]) + " new " + string(runes[at:])
}
