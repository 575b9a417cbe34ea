//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// running is the response after a successful start.
const running = "running"

// runner runs one program at a time.
type runner struct {
	program string // path in the image; newer versions get the same name
	socket  string
	out     io.Writer
	grace   time.Duration
}

// arrival is a newer program in memory, and the channel for the result of its start.
type arrival struct {
	file   *os.File
	answer chan<- error
}

// process is a started program. exited is closed when it has ended.
type process struct {
	cmd    *exec.Cmd
	exited chan struct{}
}

// run returns when the program ends, with its exit code. It terminates the program when ctx ends.
func (r *runner) run(ctx context.Context) (int, error) {
	listener, err := net.Listen("unix", r.socket)
	if err != nil {
		return 1, err
	}
	defer func() { _ = listener.Close() }()
	arrivals := make(chan arrival)
	go r.receive(ctx, listener, arrivals)

	current, err := os.Open(r.program)
	if err != nil {
		return 1, err
	}
	defer func() { _ = current.Close() }() // opened for reading only
	p, err := r.start(current)
	if err != nil {
		return 1, err
	}
	for {
		select {
		case <-p.exited:
			return code(p.cmd), nil
		case <-ctx.Done():
			_ = p.cmd.Process.Signal(syscall.SIGTERM) // fails only if it has ended
			<-p.exited
			return code(p.cmd), nil
		case next := <-arrivals:
			r.end(p)
			began := time.Now()
			unused := next.file
			if p, err = r.start(next.file); err == nil {
				unused, current = current, next.file
				_, _ = fmt.Fprintf(r.out, "live: the newer %s was started in %v\n", r.program, time.Since(began).Round(time.Millisecond))
			}
			_ = unused.Close() // an open program counts against the pod's memory
			next.answer <- err
			if err != nil {
				if p, err = r.start(current); err != nil {
					return 1, err
				}
			}
		}
	}
}

func (r *runner) start(program *os.File) (*process, error) {
	cmd := exec.Command(fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), program.Fd())) //nolint:noctx,gosec // end stops it; the path is our own
	cmd.Args = []string{r.program}
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &process{cmd: cmd, exited: make(chan struct{})}
	go func() {
		_ = cmd.Wait() // ProcessState contains the result
		close(p.exited)
	}()
	return p, nil
}

// end terminates a program, and kills it after r.grace.
func (r *runner) end(p *process) {
	_ = p.cmd.Process.Signal(syscall.SIGTERM) // fails only if it has ended
	timer := time.NewTimer(r.grace)
	defer timer.Stop()
	select {
	case <-p.exited:
	case <-timer.C:
		_ = p.cmd.Process.Kill()
		<-p.exited
	}
}

// receive accepts programs one after the other.
func (r *runner) receive(ctx context.Context, listener net.Listener, arrivals chan<- arrival) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		err = r.take(ctx, conn, arrivals)
		said := running
		if err != nil {
			said = err.Error()
		}
		_, _ = io.WriteString(conn, said) // fails only if the sender has disconnected
		_ = conn.Close()
	}
}

func (r *runner) take(ctx context.Context, conn net.Conn, arrivals chan<- arrival) error {
	fd, err := unix.MemfdCreate("program", unix.MFD_CLOEXEC)
	if err != nil {
		return err
	}
	file := os.NewFile(uintptr(fd), r.program) // run closes it when another program has replaced it
	n, err := io.Copy(file, conn)
	if err == nil && n == 0 {
		err = errors.New("an empty file")
	}
	if err != nil {
		return errors.Join(err, file.Close())
	}
	answer := make(chan error, 1)
	select {
	case arrivals <- arrival{file, answer}:
	case <-ctx.Done():
		return errors.Join(ctx.Err(), file.Close())
	}
	return <-answer
}

// code returns the exit code of a process; 1 if a signal ended it.
func code(cmd *exec.Cmd) int {
	if c := cmd.ProcessState.ExitCode(); c >= 0 {
		return c
	}
	return 1
}
