package embeddedpg_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/sys/unix"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/internal/testing/servicetest"
)

// envChild makes the test binary start a server on the named directory, write a row and hang.
const envChild = "EMBEDDEDPG_TEST_CHILD"

func TestMain(m *testing.M) {
	if dir := os.Getenv(envChild); dir != "" {
		child(dir)
	}
	os.Exit(m.Run())
}

func child(dir string) {
	s, err := embeddedpg.Start(context.Background(), embeddedpg.Config{DataDir: dir})
	if err != nil {
		fmt.Println("error", err)
		os.Exit(1)
	}
	conn, err := pgx.Connect(context.Background(), s.AdminURL())
	if err == nil {
		_, err = conn.Exec(context.Background(), "create table kept as select 7 as n")
	}
	fmt.Println("up", err, s.DataDir(), s.SocketDir())
	select {}
}

func TestServerEndsWithItsKilledParentAndItsDataIsThere(t *testing.T) {
	t.Parallel()
	dir := dataDir(t)
	real, socket := killParent(t, dir)

	s := start(t, dir) // ends the remaining processes or waits for them

	if n := count(t, connect(t, s.AdminURL()), "select n from kept"); n != 7 {
		t.Errorf("read %d, want what was committed before the kill", n)
	}
	if s.DataDir() != real {
		t.Errorf("the data moved from %s to %s", real, s.DataDir())
	}
	if _, err := os.Stat(socket); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the killed server's socket directory %s is left behind (%v)", socket, err)
	}
}

func TestAForeignProcessWithTheOldIDIsNoObstacle(t *testing.T) {
	t.Parallel()
	dir := dataDir(t)
	first := start(t, dir)
	pidFile := filepath.Join(first.DataDir(), "cluster", "postmaster.pid")
	lines, err := os.ReadFile(pidFile)
	if err != nil {
		t.Fatal(err)
	}
	if err := first.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(lines), "\n")
	stale := strconv.Itoa(os.Getpid()) + "\n" + rest // a running process that is not PostgreSQL
	if err := os.WriteFile(pidFile, []byte(stale), 0o600); err != nil {
		t.Fatal(err)
	}
	start(t, dir)
}

// killParent runs a program with its own server, kills the program, and returns the paths of its
// data and socket.
func killParent(t *testing.T, dir string) (real, socket string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), envChild+"="+dir)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	said := make(chan string, 1)
	go func() {
		line, _ := bufio.NewReader(out).ReadString('\n')
		said <- line
	}()
	var line string
	select {
	case line = <-said:
	case <-time.After(time.Minute):
	}
	if err := cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = cmd.Wait() // it was killed
	if _, err := fmt.Sscanf(line, "up <nil> %s %s\n", &real, &socket); err != nil {
		t.Fatalf("the child said %q: %v", line, err)
	}
	return real, socket
}

func TestAServerEndsByItselfWhenItsParentIsKilled(t *testing.T) {
	t.Parallel()
	real, socket := killParent(t, dataDir(t))
	t.Cleanup(func() { _ = os.RemoveAll(socket) })
	servicetest.Eventually(t, "the end of the server", func() bool {
		_, err := os.Stat(filepath.Join(real, "cluster", "postmaster.pid"))
		return errors.Is(err, os.ErrNotExist)
	})
}

// segmentOf returns the id of the server's shared memory, and a function that says whether it still exists.
func segmentOf(t *testing.T, s *embeddedpg.Server) (int, func() bool) {
	t.Helper()
	lock, err := os.ReadFile(filepath.Join(s.DataDir(), "cluster", "postmaster.pid"))
	if err != nil {
		t.Fatal(err)
	}
	id, _ := strconv.Atoi(strings.Fields(strings.Split(string(lock), "\n")[6])[1])
	exists := func() bool {
		_, err := unix.SysvShmCtl(id, unix.IPC_STAT, &unix.SysvShmDesc{})
		return err == nil
	}
	if !exists() {
		t.Fatal("the segment is not found")
	}
	return id, exists
}

func TestAKilledServerLeavesNoSharedMemory(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	_, exists := segmentOf(t, s)
	s.Kill()
	if err := s.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	servicetest.Eventually(t, "the end of the segment", func() bool { return !exists() })
}

func TestARestartThatFailsLeavesNoSharedMemory(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	_, exists := segmentOf(t, s)
	s.Kill()
	if err := os.Remove(filepath.Join(s.DataDir(), "cluster", "global", "pg_control")); err != nil {
		t.Fatal(err)
	}
	if err := s.Restart(t.Context()); err == nil {
		t.Fatal("the server started without its control file")
	}
	if exists() {
		t.Error("the segment is left")
	}
}

func TestSharedMemoryThatIsInUseStillKeepsASecondServerAway(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	id, _ := segmentOf(t, s)
	memory, err := unix.SysvShmAttach(id, 0, unix.SHM_RDONLY) // like a child that outlives the server
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = unix.SysvShmDetach(memory)
		_, _ = unix.SysvShmCtl(id, unix.IPC_RMID, nil)
	})
	s.Kill()
	if err := s.Restart(t.Context()); err == nil || !strings.Contains(err.Error(), "still in use") {
		t.Errorf("the restart ended with %v", err)
	}
}
