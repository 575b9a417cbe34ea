package mcp

import (
	"testing"

	"noteworks.dev/test/growth"
)

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){
		"headings": func(text string) { headings(text) },
	})
}
