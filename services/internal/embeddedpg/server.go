// Package embeddedpg runs a private PostgreSQL server: the programs that tools/postgres/fetch
// provides, one data directory, a Unix socket that only this account can reach, and a random
// superuser password stored with the data.
//
// It promises:
//   - The server ends with the process that started it, also if that process is killed.
//   - One process at a time uses a data directory. A second one gets an error immediately.
//   - Committed data survives any restart.
//   - A copy of a data directory starts, also with other owners and modes, and leaves its original alone.
//   - Data of an earlier major version is upgraded, and its files are kept for two weeks.
//
// PostgreSQL refuses to run as root. For root, it runs under another account. The data stays in its
// directory, also below a private one.
//
// Imports pgx, x/sys, disk and the standard library. Knows nothing of the services or their tables.
package embeddedpg

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"syscall"
	"time"
)

// startTimeout limits one start, including crash recovery.
const startTimeout = 60 * time.Second

// Config configures a server.
type Config struct {
	// DataDir contains the cluster, its password, log and lock. It is created if missing, and
	// may be a symbolic link.
	DataDir string
	// BinDir is a folder with PostgreSQL's bin, lib and share. If empty, the server searches for
	// .tools/postgres from the working directory upwards.
	BinDir string
	// Account is the system user that runs the server when this process is root; empty means
	// nobody. Otherwise it is ignored.
	Account string
	// Log receives notable events; nil discards them. The server's own log is a file in DataDir.
	Log *slog.Logger
	// Settings override the server's settings (names as in postgresql.conf), for example with those
	// of ForTests.
	Settings map[string]string
}

// Server is a PostgreSQL server. It is stopped between Kill or Stop and Restart.
type Server struct {
	settings map[string]string
	log      *slog.Logger
	bin      binaries
	given    string // Config.BinDir
	home     home
	socket   string // directory of the Unix socket
	password string

	mu     sync.Mutex
	proc   *process
	last   int // the id of the last process, which may have ended
	closed bool
}

// Start returns when the server answers. The first start of a data directory initialises it. If
// another process uses the directory, Start returns ErrInUse immediately. ctx limits only the
// start; end the server with Stop.
func Start(ctx context.Context, cfg Config) (*Server, error) {
	log := cfg.Log
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	acc, err := accountFor(os.Geteuid(), cfg.Account)
	if err != nil {
		return nil, err
	}
	bin, err := prepareBinaries(cfg.BinDir, acc)
	if err != nil {
		return nil, err
	}
	h, err := openHome(cfg.DataDir, acc)
	if err != nil {
		return nil, err
	}
	s := &Server{settings: cfg.Settings, log: log, bin: bin, given: cfg.BinDir, home: h}
	if err := s.open(ctx); err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// open runs once for each Server; boot also runs for each Restart.
func (s *Server) open(ctx context.Context) error {
	if err := s.home.endOrphan(ctx, s.socket, s.log); err != nil {
		return err
	}
	if err := s.home.repair(); err != nil {
		return err
	}
	if err := s.moveOn(ctx); err != nil {
		return fmt.Errorf("the data in %s: %w", s.home.dir, err)
	}
	var err error
	if s.password, err = s.home.initialise(ctx, s.bin); err != nil {
		return fmt.Errorf("initialise PostgreSQL in %s: %w", s.home.dir, err)
	}
	if s.socket, err = s.home.makeSocketDir(); err != nil {
		return err
	}
	return s.boot(ctx)
}

// boot starts the process, and waits until it answers.
func (s *Server) boot(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	proc, err := s.spawn()
	if err != nil {
		return err
	}
	if err := s.awaitReady(ctx, proc); err != nil {
		s.kill(proc)
		return fmt.Errorf("PostgreSQL in %s did not start: %w%s", s.home.dir, err, s.home.logTail(proc.logStart))
	}
	s.proc = proc
	return nil
}

func (s *Server) spawn() (*process, error) {
	logFile, start, err := s.home.openLog()
	if err != nil {
		return nil, err
	}
	defer func() { _ = logFile.Close() }() // the child has its own descriptor
	major, err := s.bin.major()
	if err != nil {
		return nil, err
	}
	args := append([]string{"-D", s.home.forProgram(s.home.cluster())}, arguments(major, s.socket, s.settings)...)
	proc, err := startProcess(s.bin.postgres(), args, s.home, logFile)
	if err != nil {
		return nil, fmt.Errorf("start PostgreSQL: %w", err)
	}
	proc.logStart = start
	s.last = proc.cmd.Process.Pid
	return proc, nil
}

// awaitReady tries to connect until it succeeds, because PostgreSQL does not report when it is
// ready.
func (s *Server) awaitReady(ctx context.Context, proc *process) error {
	tick := time.NewTicker(15 * time.Millisecond)
	defer tick.Stop()
	for {
		err := ping(ctx, s.AdminURL())
		if err == nil {
			return nil
		}
		select {
		case <-proc.done:
			return fmt.Errorf("the process ended: %w", proc.exit)
		case <-ctx.Done():
			return fmt.Errorf("%w (last error: %w)", context.Cause(ctx), err)
		case <-tick.C:
		}
	}
}

// Stop shuts the server down: it closes connections, rolls back transactions and writes all data.
// If ctx ends first, it kills the server, which loses no committed data either. Concurrent and
// repeated calls are allowed.
func (s *Server) Stop(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil
	}
	err := s.shutdown(ctx)
	return errors.Join(err, s.close())
}

func (s *Server) shutdown(ctx context.Context) error {
	if s.proc == nil {
		return nil
	}
	defer func() { s.proc = nil }()
	s.proc.signal(syscall.SIGINT) // PostgreSQL's "fast shutdown"
	select {
	case <-s.proc.done:
		return nil
	case <-ctx.Done():
		s.kill(s.proc)
		return fmt.Errorf("PostgreSQL did not stop in time and was killed: %w", context.Cause(ctx))
	}
}

// close deletes the socket directory and releases the data directory's lock.
func (s *Server) close() error {
	s.closed = true
	s.home.recordedSegment(s.last).remove()
	var err error
	if s.socket != "" {
		err = os.RemoveAll(s.socket)
	}
	return errors.Join(err, s.home.unlock())
}

// Kill ends the server like a crash (SIGKILL). This process keeps the data directory until Stop.
// Restart starts the server again at the same URL.
func (s *Server) Kill() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.proc == nil {
		return
	}
	s.kill(s.proc)
	s.proc = nil
}

// kill also kills the server's children: one that hangs does not notice that its parent is gone.
func (s *Server) kill(proc *process) {
	proc.signal(syscall.SIGSTOP) // so that it starts no more
	all := serverProcesses(s.home.cluster(), proc.cmd.Process.Pid)
	proc.signal(syscall.SIGKILL)
	signalAll(all, syscall.SIGKILL)
	<-proc.done
}

// Restart starts a killed server again at the same URL. It first stops one that still runs.
func (s *Server) Restart(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return errors.New("cannot restart a PostgreSQL server after Stop")
	}
	if err := s.shutdown(ctx); err != nil {
		return err
	}
	left := s.home.recordedSegment(s.last) // endOrphan deletes the record
	if err := s.home.endOrphan(ctx, s.socket, s.log); err != nil {
		return err
	}
	left.remove()
	if !s.hasSocket() {
		if err := s.home.remakeSocketDir(s.socket); err != nil {
			return fmt.Errorf("directory for PostgreSQL's socket: %w", err)
		}
	}
	return s.boot(ctx)
}

// Freeze pauses the server's processes (SIGSTOP), like a machine that hangs: connections stay open,
// and nothing answers. Thaw continues them. For tests.
func (s *Server) Freeze() {
	for before, now := -1, 0; before < now; { // the server may start one more before it stops
		before, now = now, s.signalProcesses(syscall.SIGSTOP)
	}
}

// Thaw ends a Freeze.
func (s *Server) Thaw() { s.signalProcesses(syscall.SIGCONT) }

// signalProcesses returns the number of the server's processes.
func (s *Server) signalProcesses(sig syscall.Signal) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.proc == nil {
		return 0
	}
	all := serverProcesses(s.home.cluster(), s.proc.cmd.Process.Pid)
	signalAll(all, sig)
	return len(all)
}

// Done returns a channel that closes when the current server process ends. It is nil while none
// runs.
func (s *Server) Done() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.proc == nil {
		return nil
	}
	return s.proc.done
}

// DataDir returns the real path of the data: Config.DataDir, or the target of its link.
func (s *Server) DataDir() string { return s.home.dir }

// SocketDir returns the directory of the Unix socket.
func (s *Server) SocketDir() string { return s.socket }

// LogFile returns the path of the server's log.
func (s *Server) LogFile() string { return s.home.logFile() }

// makeSocketDir creates a private directory for the server's socket, and records its path so that
// the next start can delete it after a kill.
func (h home) makeSocketDir() (string, error) {
	dir, err := os.MkdirTemp(socketParent, socketPrefix)
	if err != nil {
		return "", fmt.Errorf("directory for PostgreSQL's socket: %w", err)
	}
	err = errors.Join(os.WriteFile(h.socketFile(), []byte(dir+"\n"), 0o600), h.account.own(dir))
	if err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	return dir, nil
}

// remakeSocketDir replaces the directory, which may have been deleted, or made by another account since.
func (h home) remakeSocketDir(dir string) error {
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	return h.account.own(dir)
}

const (
	// Not os.TempDir: a Unix socket's path is limited to 107 bytes (103 on macOS), and TMPDIR is
	// long on some systems.
	socketParent = "/tmp"
	socketPrefix = "noteworks-pg-"
	logTailBytes = 4 << 10
	// logLimit is the size from which a start renames the log. One old log is kept.
	logLimit = 16 << 20
)

func (h home) logFile() string { return filepath.Join(h.dir, "postgres.log") }

// openLog opens the log for appending, and returns its current size.
func (h home) openLog() (*os.File, int64, error) {
	if info, err := os.Stat(h.logFile()); err == nil && info.Size() > logLimit {
		if err := os.Rename(h.logFile(), h.logFile()+".1"); err != nil {
			return nil, 0, fmt.Errorf("rename PostgreSQL's log: %w", err)
		}
	}
	f, err := os.OpenFile(h.logFile(), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, 0, fmt.Errorf("PostgreSQL's log: %w", err)
	}
	info, err := f.Stat()
	if err != nil {
		return nil, 0, errors.Join(err, f.Close())
	}
	return f, info.Size(), nil
}

// logTail returns the log since offset for an error message. A long one loses its beginning. It
// omits the refusals of connections during the start, which would bury the reason.
func (h home) logTail(offset int64) string {
	f, err := os.Open(h.logFile())
	if err != nil {
		return ""
	}
	defer func() { _ = f.Close() }()
	const most = 1 << 20
	if info, err := f.Stat(); err == nil {
		offset = max(offset, info.Size()-most)
	}
	text, err := io.ReadAll(io.NewSectionReader(f, offset, most))
	text = regexp.MustCompile(`.*FATAL: +the database system is .*\n`).ReplaceAll(text, nil)
	if err != nil || len(text) == 0 {
		return ""
	}
	text = text[max(0, len(text)-logTailBytes):]
	return "\nits log (" + h.logFile() + ") ends:\n" + string(text)
}
