//go:build !race

// The race detector makes a merge many times slower.

package merge_test

import (
	"strings"
	"testing"
	"time"

	"noteworks.dev/test/testenv"
)

func TestNoRepeatedMarkMakesAMergeTakeLongerThanARequestMay(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "the texts are large")
	marks := []string{"- a\n", "a\n\n", "Go! ", ">", "|a|\n|-|\n", "[a]: b\n", "[(*a ", "5! .", ") ", "_`~"}
	for _, mark := range marks {
		half := strings.Repeat(mark, 50_000/len(mark))
		began := time.Now()
		got := mustMerge(half+half, "x "+half+half+"y", half+"z"+half)
		if took := time.Since(began); took > testenv.TimeLimit(t, 10*time.Second) {
			t.Errorf("%q took %v", mark, took)
		}
		late := ""
		for _, conflict := range got.Conflicts {
			late += conflict.Late
		}
		for letter, in := range map[string]string{"x": got.Text + late, "y": got.Text + late, "z": got.Text} {
			if n := strings.Count(in, letter); n != 1 {
				t.Errorf("%q: %s is %d times in the result", mark, letter, n)
			}
		}
	}
}
