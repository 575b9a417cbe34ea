package task

import (
	"testing"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"index": func(text string) {
			found := markdown.Tasks(text)
			detailsChecksum(found)
			rowsOf(found)
		},
	})
}
