package merge

import (
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"Merge": func(text string) {
			_, _ = Merge(b.Context(), text, withWordAt(text, 0.1)+" late", withWordAt(text, 0.7))
		},
		"Between": func(text string) { Between(text, "x "+withWordAt(text, 0.5)+" y") },
		"edits":   func(text string) { edit.Between(text, "x "+withWordAt(text, 0.5)+" y") },
		"suggestions": func(text string) {
			r := edit.Replacement{Passage: edit.Passage{From: edit.Length(text), To: edit.Length(text)}, Text: "x"}
			seen, _ := ContextOf(text, r.Passage)
			seen.Locate("moved\n"+text, r)
		},
	})
}

func withWordAt(text string, share float64) string {
	runes := []rune(text)
	at := int(float64(len(runes)) * share)
	return string(runes[:at]) + " new " + string(runes[at:])
}
