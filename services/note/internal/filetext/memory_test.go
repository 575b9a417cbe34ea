package filetext_test

import (
	"math"
	"testing"

	"noteworks.dev/services/note/internal/filetext"
)

func TestAChildStartsOnlyIfItFitsBesideTheService(t *testing.T) {
	t.Parallel()
	const mib = 1 << 20
	for _, c := range []struct {
		container, own int64
		fits           bool
	}{
		{0, math.MaxInt64, true},
		{704 * mib, 230 * mib, true},  // the chart's default
		{256 * mib, 230 * mib, false}, // an earlier one
		{704 * mib, 633 * mib, false},
		{512 * mib, math.MaxInt64, false},
		{1024 * mib, math.MaxInt64, true},
	} {
		if err := filetext.CheckMemory(c.container, c.own); (err == nil) != c.fits {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
