//go:build e2e

package e2e

import (
	"cmp"
	"os"
	"testing"

	"noteworks.dev/test/documents"
)

// The watch of all tests fails this one if a pod restarts. FILES names a folder with other PDFs.
func TestPDFsAreIndexedWithinTheMemoryOfThePod(t *testing.T) {
	s := sharedStack(t)
	folder := cmp.Or(os.Getenv("FILES"), "../../services/noteworks/demo/files")
	states, err := documents.Index(t.Context(), s.person(t, "Ann"), folder)
	must(t, err)
	if t.Log(states); states["searchable"] < documents.Count || states["too-large"] != 1 {
		t.Error("some were not read")
	}
}
