package embeddedpg

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// segment is the id of a server's System V shared memory. A server that crashes or is killed leaves it behind
// until its next start, and macOS has just 32.
type segment int

const (
	noSegment     segment = -1
	detachTimeout         = 5 * time.Second
)

// recordedSegment returns the segment in the lock file, if that file is still the given process's.
func (h home) recordedSegment(server int) segment {
	const segmentLine = 6
	text, _ := os.ReadFile(filepath.Join(h.cluster(), "postmaster.pid")) // a server that has stopped leaves none
	lines := strings.Split(string(text), "\n")
	if len(lines) <= segmentLine || lines[0] != strconv.Itoa(server) {
		return noSegment
	}
	var key, id int
	if _, err := fmt.Sscan(lines[segmentLine], &key, &id); err != nil {
		return noSegment
	}
	return segment(id)
}

// remove frees the segment once the server's children have ended. It leaves one that stays in use, because
// PostgreSQL then refuses to start a second server on the same data.
func (s segment) remove() {
	if s == noSegment {
		return
	}
	tick := time.NewTicker(20 * time.Millisecond) // nothing reports that a process has detached
	defer tick.Stop()
	for end := time.Now().Add(detachTimeout); time.Now().Before(end); <-tick.C {
		var state unix.SysvShmDesc
		if _, err := unix.SysvShmCtl(int(s), unix.IPC_STAT, &state); err != nil {
			return // somebody has removed it
		}
		if state.Nattch == 0 {
			_, _ = unix.SysvShmCtl(int(s), unix.IPC_RMID, nil) // the next start frees it otherwise
			return
		}
	}
}
