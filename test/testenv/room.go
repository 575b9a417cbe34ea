package testenv

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"
)

const (
	// places is the number of tests that have PostgreSQL servers of their own at the same time, in all test
	// processes. Each server takes a segment of shared memory, of which macOS has 32.
	places = 8
	// patience ends a deadlock, in which all places belong to tests whose subtests cannot begin.
	patience = 5 * time.Minute
)

// placed has the names of the tests that have a place.
var placed sync.Map //nolint:gochecknoglobals // locks belong to the process

// AwaitRoomForServers waits until t and its subtests may start servers of their own.
func AwaitRoomForServers(t testing.TB) {
	t.Helper()
	if _, isShared := t.(*owner); isShared {
		return
	}
	for name := t.Name(); name != "." && name != "/"; name = path.Dir(name) {
		if _, has := placed.Load(name); has {
			return
		}
	}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for began := time.Now(); !takePlace(t) && time.Since(began) < patience; {
		<-tick.C
	}
}

func takePlace(t testing.TB) bool {
	t.Helper()
	for place := range places {
		name := filepath.Join(Repository(t), ".tools", fmt.Sprintf("place-%d.lock", place))
		file, err := os.OpenFile(name, os.O_CREATE|os.O_RDONLY, 0o644)
		if err != nil {
			t.Fatal(err)
		}
		if syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) != nil {
			_ = file.Close() // opened for reading only
			continue
		}
		placed.Store(t.Name(), true)
		t.Cleanup(func() {
			placed.Delete(t.Name())
			_ = file.Close()
		})
		return true
	}
	return false
}
