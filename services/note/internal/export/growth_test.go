package export

import (
	"testing"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"front matter": func(text string) { withFrontMatter(&note.Access{}, 0, nil, text) },
	})
}
