package embeddedpg

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// process is one run of the server process.
type process struct {
	cmd      *exec.Cmd
	logStart int64 // offset of its first line in the log

	done chan struct{} // closed when the process has ended
	exit error         // its exit error, valid after done
}

// startProcess starts the server so that it ends with this process.
func startProcess(path string, args []string, h home, log *os.File) (*process, error) {
	cmd := exec.Command(path, args...) //nolint:noctx // our own binary; it ends by Stop, not with the start's context
	h.prepare(cmd)
	if h.handle == nil {
		cmd.Dir = h.cluster() // serverProcesses finds it even before it changes to there itself
	}
	cmd.Stdout, cmd.Stderr = log, log
	p := &process{cmd: cmd, done: make(chan struct{})}
	started := make(chan error, 1)
	go p.run(started)
	if err := <-started; err != nil {
		return nil, err
	}
	return p, nil
}

// run keeps its thread while the child lives: Linux sends the parent-death signal when the *thread*
// that forked ends, and Go ends idle threads.
func (p *process) run(started chan<- error) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := p.cmd.Start(); err != nil {
		started <- err
		return
	}
	release, err := p.endWithParent()
	if err != nil {
		p.signal(syscall.SIGQUIT)
		started <- errors.Join(err, p.cmd.Wait())
		return
	}
	started <- nil
	p.exit = p.cmd.Wait()
	release()
	close(p.done)
}

// signal ignores errors: the process may have ended already.
func (p *process) signal(sig syscall.Signal) {
	_ = p.cmd.Process.Signal(sig)
}

// environment is the server's whole environment. It contains nothing of this process's.
func environment() []string { return []string{"TZ=UTC", "LC_ALL=C"} }

// baseAttributes give the child its account and its own process group. So Ctrl-C in the terminal
// does not reach it, and this process controls the order of stopping.
func baseAttributes(acc account) *syscall.SysProcAttr {
	attr := &syscall.SysProcAttr{Setpgid: true}
	if acc.switched {
		attr.Credential = &syscall.Credential{Uid: acc.uid, Gid: acc.gid}
	}
	return attr
}
