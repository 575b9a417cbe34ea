// Package local runs the stack on this machine: as the one program that `make up` runs, or as
// separate processes. Commands that measure or break the stack use it.
package local

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Program is a built all-in-one program.
type Program struct {
	path string
	dir  string
	env  []string
}

// Command returns one of the program's commands, such as backup.
func (p Program) Command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, p.path, args...)
	cmd.Dir = p.dir
	return cmd
}

// Build compiles services/noteworks into dir. It works in any directory of the module.
func Build(ctx context.Context, dir string) (Program, error) {
	p := Program{path: filepath.Join(dir, "noteworks")}
	out, err := exec.CommandContext(ctx, "go", "build", "-o", p.path, "noteworks.dev/services/noteworks").CombinedOutput()
	if err != nil {
		return Program{}, fmt.Errorf("build noteworks: %w\n%s", err, out)
	}
	return p, nil
}

// At returns a program that is already built.
func At(path string) Program { return Program{path: path} }

// With returns the program with additional environment variables, each as NAME=value.
func (p Program) With(env ...string) Program {
	p.env = slices.Concat(p.env, env)
	return p
}

// In returns the program with a working directory. A relative path of the program starts there.
func (p Program) In(dir string) Program {
	p.dir = dir
	return p
}

// Stack is a running all-in-one program.
type Stack struct {
	URL, Email, Password string

	cmd    *exec.Cmd
	exited chan struct{}
	err    error
}

var field = regexp.MustCompile(`^\s+(URL|E-mail|Password)\s+(\S+)`)

// Start runs the program with the data directory and waits until it has printed its URL and the
// owner's password, which stays empty if it was changed. The rest of its output goes to log.
func (p Program) Start(ctx context.Context, data string, log io.Writer, args ...string) (*Stack, error) {
	s := &Stack{exited: make(chan struct{})}
	last := &tail{to: log}
	log = last
	s.cmd = exec.Command(p.path, append([]string{"--data", data, "--port", "0"}, args...)...)
	s.cmd.Dir, s.cmd.Env = p.dir, append(os.Environ(), p.env...)
	s.cmd.Stderr = log
	stdout, err := s.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := s.cmd.Start(); err != nil {
		return nil, err
	}
	ready := make(chan struct{})
	go s.follow(stdout, log, ready)
	select {
	case <-ready:
		return s, nil
	case <-s.exited:
		return nil, fmt.Errorf("noteworks ended before it was ready: %w\n%s", s.err, last)
	case <-ctx.Done():
		s.Kill()
		return nil, fmt.Errorf("noteworks is not ready: %w", ctx.Err())
	}
}

func (s *Stack) follow(stdout io.Reader, log io.Writer, ready chan<- struct{}) {
	lines := bufio.NewScanner(stdout)
	fields := map[string]*string{"URL": &s.URL, "E-mail": &s.Email, "Password": &s.Password}
	for lines.Scan() {
		_, _ = fmt.Fprintln(log, lines.Text())
		if m := field.FindStringSubmatch(lines.Text()); m != nil && fields[m[1]] != nil {
			*fields[m[1]] = m[2]
		}
		if lines.Text() == "" && s.URL != "" && fields != nil { // the end of the first workspace
			fields = nil
			close(ready)
		}
	}
	s.err = s.cmd.Wait()
	close(s.exited)
}

// tail forwards all output and keeps the end of it.
type tail struct {
	to io.Writer

	mu  sync.Mutex
	end []byte
}

func (t *tail) Write(p []byte) (int, error) {
	const most = 4 << 10
	t.mu.Lock()
	defer t.mu.Unlock()
	t.end = append(t.end, p...)
	t.end = t.end[max(0, len(t.end)-most):]
	return t.to.Write(p)
}

func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return string(t.end)
}

// PID returns the process id. The private PostgreSQL is a child process.
func (s *Stack) PID() int { return s.cmd.Process.Pid }

// Kill kills the process, like a power failure, and waits until it has ended.
func (s *Stack) Kill() {
	_ = s.cmd.Process.Kill()
	<-s.exited
}

// Stop interrupts the program like Ctrl-C and returns how long it took to stop. It returns an error
// if the program failed or took longer than 10 s.
func (s *Stack) Stop() (time.Duration, error) {
	began := time.Now()
	_ = s.cmd.Process.Signal(os.Interrupt)
	select {
	case <-s.exited:
		return time.Since(began), s.err
	case <-time.After(10 * time.Second):
		_ = s.cmd.Process.Signal(syscall.SIGQUIT)
		<-s.exited
		return time.Since(began), fmt.Errorf("noteworks did not stop within 10 s")
	}
}

// Usage is the usage of the process, without the private PostgreSQL.
type Usage struct {
	CPU      time.Duration
	Resident int64 // bytes
}

// Usage reads the usage from /proc; zero on systems without it.
func (s *Stack) Usage() Usage {
	dir := filepath.Join("/proc", strconv.Itoa(s.cmd.Process.Pid))
	stat, err := os.ReadFile(filepath.Join(dir, "stat"))
	if err != nil {
		return Usage{}
	}
	// proc(5): fields 14 and 15 are user and system time in units of 1/100 s; 24 is the resident
	// set in pages.
	_, rest, _ := strings.Cut(string(stat), ") ")
	f := strings.Fields(rest)
	at := func(n int) int64 { v, _ := strconv.ParseInt(f[n-3], 10, 64); return v }
	return Usage{
		CPU:      time.Duration(at(14)+at(15)) * 10 * time.Millisecond,
		Resident: at(24) * int64(os.Getpagesize()),
	}
}
