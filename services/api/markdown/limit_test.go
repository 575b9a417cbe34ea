package markdown

import (
	"strings"
	"testing"
)

func TestReferencesStandForALimitedAmountOfText(t *testing.T) {
	t.Parallel()
	references := strings.Repeat("\n[a]", 1000)
	if n := len(Links("[a]: https://example.org/an/ordinary/address" + references)); n != 1000 {
		t.Errorf("%d references to an ordinary address are links", n)
	}
	if n := len(Links("[a]: /" + strings.Repeat("b", 30_000) + references)); n == 0 || n > 10 {
		t.Errorf("%d references to a long address are links", n)
	}
}
