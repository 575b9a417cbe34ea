package typing

import (
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/withheld"
	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"keystroke": func(text string) {
			note.Excerpt(text)
			file.NewIn(text, text)
			mention.Candidates(text)
		},
		"keystroke in properties": func(text string) {
			before, after := "---\na: 1\n---\n"+text, "---\na: 21\n---\n"+text
			_, _ = withheld.CheckTyped(before, edit.Replace(edit.Length(before), 7, 7, "2"), after, false)
		},
	})
}
