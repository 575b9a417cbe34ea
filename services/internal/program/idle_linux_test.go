package program

import (
	"testing"

	"golang.org/x/sys/unix"
)

func TestWhatRunsWhenIdleLeavesOneProcessorFree(t *testing.T) {
	t.Parallel()
	set := func(cpus ...int) (s unix.CPUSet) {
		for _, cpu := range cpus {
			s.Set(cpu)
		}
		return s
	}
	for all, want := range map[unix.CPUSet]unix.CPUSet{set(0, 1): set(0), set(2, 70, 71): set(2, 70), set(3): set(3)} {
		if got := withoutLast(all); got != want {
			t.Errorf("of %b it may use %b, want %b", all, got, want)
		}
	}
}
