package local

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"time"
)

// stopTimeout is how long a process may take to stop.
const stopTimeout = 20 * time.Second

// Process is a program that can be killed and started again with the same settings and ports. It
// ends with this process.
type Process struct {
	Name string

	path string
	args []string
	env  func() []string
	log  io.Writer
	live string // URL that returns 200 when the process is up; if empty, Start does not wait

	mu     sync.Mutex
	cmd    *exec.Cmd
	exited chan struct{}
	err    error // valid after exited is closed
}

// Start starts the process and waits until it is up.
func (p *Process) Start(ctx context.Context) error {
	if err := p.Launch(); err != nil {
		return err
	}
	return p.Await(ctx)
}

// Launch starts the process without waiting.
func (p *Process) Launch() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cmd = exec.Command(p.path, p.args...) // Kill or Stop ends it
	p.cmd.Env = p.env()
	p.cmd.Stdout, p.cmd.Stderr = p.log, p.log
	p.cmd.SysProcAttr = endsWithUs()
	p.exited = make(chan struct{})
	started := make(chan error, 1)
	go p.run(p.cmd, p.exited, started)
	if err := <-started; err != nil {
		return fmt.Errorf("start %s: %w", p.Name, err)
	}
	return nil
}

// run keeps its thread as long as the child lives, because Linux signals the parent's end when the
// thread that started the child ends.
func (p *Process) run(cmd *exec.Cmd, exited chan struct{}, started chan<- error) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	err := cmd.Start()
	started <- err
	if err != nil {
		return
	}
	err = cmd.Wait()
	p.mu.Lock()
	p.err = err
	p.mu.Unlock()
	close(exited)
}

// Await waits until the process is up. It returns an error if the process ends first.
func (p *Process) Await(ctx context.Context) error {
	if p.live == "" {
		return nil
	}
	exited := p.done()
	for tick := time.NewTicker(20 * time.Millisecond); ; {
		if answers(ctx, p.live) {
			return nil
		}
		select {
		case <-exited:
			return fmt.Errorf("%s ended before it was up: %w", p.Name, p.failure())
		case <-ctx.Done():
			return fmt.Errorf("%s is not up: %w", p.Name, ctx.Err())
		case <-tick.C:
		}
	}
}

func (p *Process) done() chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.exited
}

func (p *Process) failure() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.err == nil {
		return errors.New("exit code 0")
	}
	return p.err
}

// answers reports whether a GET of url returns 200 within a second.
func answers(ctx context.Context, url string) bool {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return false
	}
	_ = resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}

// Running reports whether the process has been started and has not ended.
func (p *Process) Running() bool {
	exited := p.done()
	if exited == nil {
		return false
	}
	select {
	case <-exited:
		return false
	default:
		return true
	}
}

// PID returns the process id; 0 if it was never started.
func (p *Process) PID() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cmd == nil || p.cmd.Process == nil {
		return 0
	}
	return p.cmd.Process.Pid
}

// Signal sends a signal, unless the process has ended.
func (p *Process) Signal(sig os.Signal) {
	if !p.Running() {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	_ = p.cmd.Process.Signal(sig) // it may have ended in between
}

// Kill kills the process, like a power failure, and waits until it has ended.
func (p *Process) Kill() {
	if !p.Running() {
		return
	}
	p.Signal(os.Kill)
	<-p.done()
}

// Stop terminates the process as Kubernetes does and returns its error. After 20 s the process is
// killed.
func (p *Process) Stop() error {
	if !p.Running() {
		return nil
	}
	p.Signal(syscall.SIGTERM)
	return p.Ended(stopTimeout)
}

// Ended waits for the end of the process and returns its error. After the timeout the process is
// killed.
func (p *Process) Ended(timeout time.Duration) error {
	select {
	case <-p.done():
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.err
	case <-time.After(timeout):
		p.Kill()
		return fmt.Errorf("%s did not end within %v", p.Name, timeout)
	}
}

// Healthy reports whether the process is up.
func (p *Process) Healthy(ctx context.Context) bool { return p.live == "" || answers(ctx, p.live) }
