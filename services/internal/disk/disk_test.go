package disk_test

import (
	"errors"
	"io/fs"
	"math"
	"os"
	"testing"

	"noteworks.dev/services/internal/disk"
)

func TestAReserveHoldsOnlyOnItsOwnDisk(t *testing.T) {
	t.Parallel()
	all := &disk.Reserve{Dir: t.TempDir(), Bytes: func() int64 { return math.MaxInt64 }}
	if all.Allows(1) || all.AllowsIn(t.TempDir(), 1) {
		t.Error("a write may use the reserve")
	}
	if !all.AllowsIn("/dev", 1) {
		t.Error("a write to another disk is refused")
	}
}

func TestATemporaryFileLeavesNothingToCleanUp(t *testing.T) {
	t.Parallel()
	f, err := disk.TempFile()
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteString("text"); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(f.Name()); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the file has a name: %v", err)
	}
}
