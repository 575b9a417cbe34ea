package sites

import (
	"slices"
	"testing"
)

func TestWithoutRoomTheOldestTransferOfTheLargestWorkspaceIsAborted(t *testing.T) {
	t.Parallel()
	all := newTransfers(10)
	var aborted []string
	begin := func(name string, bytes int) func() {
		abort := func() { aborted = append(aborted, name) }
		return all.begin(&transfer{workspace: name[:1], bytes: bytes, abort: abort})
	}
	ends := []func(){begin("a1", 2), begin("b1", 3), begin("b2", 3)}
	begin("b3", 2)()
	ends = append(ends, begin("a2", 4), begin("b4", 1))

	if !slices.Equal(aborted, []string{"b1"}) {
		t.Errorf("aborted: %v", aborted)
	}
	for _, end := range ends {
		end()
	}
	if all.total != 0 || len(all.bytes) != 0 {
		t.Errorf("%d bytes are left: %v", all.total, all.bytes)
	}
}
