package testenv

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Each PostgreSQL server takes a segment of shared memory, of which macOS has 32. These limits hold for all test
// processes of a checkout together.
const (
	// maxProcesses have a server that their tests share.
	maxProcesses = 16
	// maxTests have servers of their own.
	maxTests = 8
)

// envHasRoom tells a process that a test has started that its parent has a place.
const envHasRoom = "NOTEWORKS_TEST_HAS_ROOM"

//nolint:gochecknoglobals // locks belong to the process
var (
	// placed has the names of the tests that have a place.
	placed sync.Map
	// process keeps its place until it ends.
	process struct {
		once  sync.Once
		place *os.File
	}
)

// AwaitRoomForProcess waits until this process may use PostgreSQL. Few more than the processors may: each
// connection is a process of its own, and hundreds of them leave the services no time within their timeouts.
func AwaitRoomForProcess(t testing.TB) {
	t.Helper()
	process.once.Do(func() {
		if os.Getenv(envHasRoom) != "" {
			return
		}
		process.place = awaitPlace(t, "process", min(runtime.NumCPU()+1, maxProcesses), 20*time.Minute)
		if err := os.Setenv(envHasRoom, "1"); err != nil { //nolint:usetesting // it outlasts the test
			t.Fatal(err)
		}
	})
}

// AwaitRoomForServers waits until t and its subtests may start servers of their own.
func AwaitRoomForServers(t testing.TB) {
	t.Helper()
	AwaitRoomForProcess(t)
	if _, isShared := t.(*owner); isShared {
		return
	}
	for name := t.Name(); name != "." && name != "/"; name = path.Dir(name) {
		if _, has := placed.Load(name); has {
			return
		}
	}
	place := awaitPlace(t, "place", maxTests, 5*time.Minute)
	placed.Store(t.Name(), true)
	t.Cleanup(func() {
		placed.Delete(t.Name())
		_ = place.Close() // opened for reading only
	})
}

// awaitPlace locks one of so many files. After patience it returns nil, which ends a deadlock: all places may belong
// to tests whose subtests cannot begin, or to runs that never end.
func awaitPlace(t testing.TB, kind string, places int, patience time.Duration) *os.File {
	t.Helper()
	folder := filepath.Join(Repository(t), ".tools")
	if err := os.MkdirAll(folder, 0o750); err != nil {
		t.Fatal(err)
	}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for began := time.Now(); time.Since(began) < patience; <-tick.C {
		for place := range places {
			if file := tryLock(t, filepath.Join(folder, fmt.Sprintf("%s-%d.lock", kind, place))); file != nil {
				return file
			}
		}
	}
	return nil
}

func tryLock(t testing.TB, name string) *os.File {
	t.Helper()
	file, err := os.OpenFile(name, os.O_CREATE|os.O_RDONLY, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	if syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) != nil {
		_ = file.Close() // opened for reading only
		return nil
	}
	return file
}
