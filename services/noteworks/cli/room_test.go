package cli

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
)

func TestANightlyArchiveLeavesHalfOfTheRoom(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ own, replaced, free, largest int64 }{
		"the first":                      {0, 0, 100, 50},
		"beside other workspaces":        {40, 0, 60, 10},
		"in place of an old one":         {48, 16, 52, 18},
		"while others fill the disk":     {30, 30, 10, 5},
		"when they have half of it left": {50, 0, 50, 0},
	} {
		r := &room{to: io.Discard, own: c.own, replaced: c.replaced, free: c.free}
		if _, err := r.Write(make([]byte, c.largest)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := r.Write([]byte{0}); !errors.Is(err, errNoRoom) {
			t.Errorf("%s: one more byte gives %v", name, err)
		}
	}
}

func TestTheNightlyArchivesOfAllWorkspacesShareTheirHalf(t *testing.T) {
	t.Parallel()
	store := t.TempDir()
	for name, size := range map[string]int{
		"a/acme/1-nightly.zip": 1, "b/beta/.2-nightly.zip.part-12345": 10, "a/acme/3.zip": 100,
	} {
		file := filepath.Join(store, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, make([]byte, size), 0o600))
		if err != nil {
			t.Fatal(err)
		}
	}
	if got := nightlyBytes(store); got != 11 {
		t.Errorf("they have %d bytes", got)
	}
}
