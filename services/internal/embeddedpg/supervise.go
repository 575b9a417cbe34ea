package embeddedpg

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// KeepRunning starts the server again whenever it ends. It returns nil when ctx ends, and the reason
// when the server does not start again. Call Stop only after it has returned.
func (s *Server) KeepRunning(ctx context.Context) error {
	for s.awaitEnd(ctx) {
		s.log.WarnContext(ctx, "PostgreSQL has ended; starting it again", "log", s.LogFile())
		err := s.Restart(ctx)
		if err != nil && ctx.Err() == nil {
			return fmt.Errorf("the database has ended: %w", err)
		}
	}
	return nil
}

// awaitEnd returns true when the server has ended, is shutting down or has lost its socket, and false
// when ctx ends. After SIGTERM, PostgreSQL refuses new connections, and waits without a limit for
// the open ones.
func (s *Server) awaitEnd(ctx context.Context) bool {
	done := s.Done()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for done != nil && !s.home.isStopping() && s.hasSocket() {
		select {
		case <-ctx.Done():
			return false
		case <-done:
			return ctx.Err() == nil
		case <-tick.C:
		}
	}
	return ctx.Err() == nil
}

// hasSocket is false after somebody has cleared the folder for temporary files.
func (s *Server) hasSocket() bool { return len(socketsIn(s.socket)) > 0 }

func socketsIn(dir string) []string {
	sockets, _ := filepath.Glob(filepath.Join(dir, ".s.PGSQL.*[0-9]")) // the pattern is valid
	return sockets
}

// isStopping reads the server's state from the last line of its lock file.
func (h home) isStopping() bool {
	text, err := os.ReadFile(filepath.Join(h.cluster(), "postmaster.pid"))
	return err == nil && strings.HasSuffix(strings.TrimSpace(string(text)), "\nstopping")
}
