package plugin

import (
	"strconv"
	"testing"
)

// BenchmarkWaits is a part of `make bench-waits`: the commands that need no pod, with 1 and with 500 workspaces.
func BenchmarkWaits(b *testing.B) {
	w := startWorld(b)
	w.stack("prod")
	created := 0
	for _, fleet := range []int{1, 500} {
		for ; created < fleet; created++ {
			w.workspace("team"+strconv.Itoa(created), "Ready", spec{})
		}
		for name, line := range map[string]string{
			"status": "status", "status of one": "status team0", "open": "open team0", "report": "report",
		} {
			b.Run(strconv.Itoa(fleet)+"/"+name, func(b *testing.B) {
				for b.Loop() {
					w.expect(line, 0)
				}
			})
		}
	}
}
