package frontmatter

import (
	"testing"

	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"properties": func(text string) {
			Find(text).Properties()
			AsProse(text)
			_, _ = Set(text, "key", Text("x"))
		},
		"Withhold": func(text string) { Withhold(text) },
	})
}
