//go:build !linux || portable

// With the tag portable, Linux runs this code, too, so that it can be tested there.

package embeddedpg

import (
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
)

// processAttributes sets no parent-death signal, because this system has none.
func processAttributes(acc account) *syscall.SysProcAttr { return baseAttributes(acc) }

// endWithParent starts a shell that ends the server when its input closes, which it does when this process ends
// in any way. After release, it leaves the server's id alone.
func (p *process) endWithParent() (release func(), err error) {
	const script = `read -r released || kill -QUIT "$1"`
	server := strconv.Itoa(p.cmd.Process.Pid)
	watcher := exec.Command("/bin/sh", "-c", script, "sh", server) //nolint:noctx // it outlives every context
	watcher.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input, err := watcher.StdinPipe()
	if err == nil {
		err = watcher.Start()
	}
	return func() {
		_, _ = fmt.Fprintln(input) // it may have been killed
		_ = watcher.Wait()
	}, err
}

// serverProcesses returns the process in the lock file and its children, if it is a server on this cluster.
func serverProcesses(cluster string, recorded int) []int {
	if recorded <= 0 {
		return nil
	}
	out, _ := exec.Command("ps", "-A", "-ww", "-o", "pid=,ppid=,command=").Output() //nolint:noctx // it ends at once
	var pids []int
	isServer := false
	for line := range strings.Lines(string(out)) {
		var pid, parent int
		if _, err := fmt.Sscan(line, &pid, &parent); err != nil || pid != recorded && parent != recorded {
			continue
		}
		isServer = isServer || pid == recorded && strings.Contains(line, cluster)
		pids = append(pids, pid)
	}
	if !isServer {
		return nil
	}
	return pids
}
