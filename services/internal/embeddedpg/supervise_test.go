package embeddedpg_test

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/internal/testing/servicetest"
)

// signalServer sends a signal to the server's main process, as another program would.
func signalServer(t *testing.T, s *embeddedpg.Server, sig syscall.Signal) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(s.DataDir(), "cluster", "postmaster.pid"))
	if err != nil {
		t.Fatal(err)
	}
	first, _, _ := strings.Cut(string(text), "\n")
	pid, err := strconv.Atoi(first)
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(pid, sig); err != nil {
		t.Fatal(err)
	}
}

func TestAServerThatEndsIsStartedAgain(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	mustExec(t, connect(t, s.AdminURL()), "create table kept as select 1 as n") // this connection stays open
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- s.KeepRunning(ctx) }()

	for _, sig := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
		before := s.Done()
		signalServer(t, s, sig)
		servicetest.Eventually(t, "another server has the data after the signal "+sig.String(), func() bool {
			if s.Done() == before {
				return false
			}
			conn, err := pgx.Connect(ctx, s.AdminURL())
			if err != nil {
				return false
			}
			defer conn.Close(ctx)
			return count(t, conn, "select count(*) from kept") == 1
		})
	}

	cancel()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

func TestAServerThatDoesNotStartAgainGivesTheReason(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	if err := os.Remove(filepath.Join(s.DataDir(), "cluster", "global", "pg_control")); err != nil {
		t.Fatal(err)
	}
	signalServer(t, s, syscall.SIGKILL)
	if err := s.KeepRunning(t.Context()); err == nil || !strings.Contains(err.Error(), "pg_control") {
		t.Errorf("the reason is %v", err)
	}
}

func TestAServerWhoseSocketIsDeletedIsStartedAgain(t *testing.T) {
	t.Parallel()
	s := start(t, dataDir(t))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- s.KeepRunning(ctx) }()
	folder, err := os.ReadFile(filepath.Join(s.DataDir(), "socket"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(strings.TrimSpace(string(folder))); err != nil {
		t.Fatal(err)
	}

	servicetest.Eventually(t, "the server takes connections again", func() bool {
		conn, err := pgx.Connect(ctx, s.AdminURL())
		return err == nil && conn.Close(ctx) == nil
	})
	cancel()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
