package embeddedpg

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// orphanTimeout is how long a server has to end after its parent died.
const orphanTimeout = 10 * time.Second

// endOrphan ends an earlier server on this cluster whose parent was killed, and deletes its lock
// and socket files. The caller holds the lock, so no process owns such a server. keep is a socket
// directory to keep.
func (h home) endOrphan(ctx context.Context, keep string, log *slog.Logger) error {
	if err := h.endProcesses(ctx, h.recordedProcess(), log); err != nil {
		return err
	}
	// PostgreSQL would refuse to start if another program now has the process id in this file.
	if err := os.Remove(filepath.Join(h.cluster(), "postmaster.pid")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("delete the lock file of a dead PostgreSQL: %w", err)
	}
	if left := h.recordedSocket(); left != "" && left != keep && !isListening(ctx, left) {
		_ = os.RemoveAll(left) // in a copy, it may belong to another account
	}
	return nil
}

// isListening reports whether a server uses a socket directory. A copy of a data directory names that of its original.
func isListening(ctx context.Context, socketDir string) bool {
	for _, socket := range socketsIn(socketDir) {
		if conn, err := new(net.Dialer).DialContext(ctx, "unix", socket); err == nil {
			_ = conn.Close() // nothing was sent
			return true
		}
	}
	return false
}

func (h home) endProcesses(ctx context.Context, recorded int, log *slog.Logger) error {
	ctx, cancel := context.WithTimeout(ctx, orphanTimeout)
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	sig := syscall.SIGQUIT
	for {
		pids := serverProcesses(h.cluster(), recorded)
		if len(pids) == 0 {
			return nil
		}
		if sig == syscall.SIGQUIT {
			log.WarnContext(ctx, "a PostgreSQL from an earlier run is still running; stopping it", "processes", pids)
			signalAll(pids, sig)
			sig = 0 // signal once, then only check
		}
		select {
		case <-ctx.Done():
			signalAll(pids, syscall.SIGKILL)
			return fmt.Errorf("a PostgreSQL from an earlier run does not end (processes %v): %w", pids, context.Cause(ctx))
		case <-tick.C:
		}
	}
}

func signalAll(pids []int, sig syscall.Signal) {
	for _, pid := range pids {
		_ = syscall.Kill(pid, sig) // it may have ended already
	}
}

// recordedProcess returns the process id in the first line of PostgreSQL's lock file, or 0.
func (h home) recordedProcess() int {
	text, err := os.ReadFile(filepath.Join(h.cluster(), "postmaster.pid"))
	if err != nil {
		return 0
	}
	first, _, _ := strings.Cut(string(text), "\n")
	pid, err := strconv.Atoi(strings.TrimSpace(first))
	if err != nil {
		return 0
	}
	return pid
}

// recordedSocket returns the socket directory of the last server, if this package created it.
func (h home) recordedSocket() string {
	text, err := os.ReadFile(h.socketFile())
	if err != nil {
		return ""
	}
	dir := filepath.Clean(strings.TrimSpace(string(text)))
	if filepath.Dir(dir) != socketParent || !strings.HasPrefix(filepath.Base(dir), socketPrefix) {
		return ""
	}
	return dir
}
