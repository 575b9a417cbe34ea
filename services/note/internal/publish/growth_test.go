package publish

import (
	"testing"

	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"views": func(text string) { withoutSettings(text) },
	})
}
