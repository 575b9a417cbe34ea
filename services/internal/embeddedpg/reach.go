package embeddedpg

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// On Linux, a program can name a directory by an open descriptor, and then needs no access to the directories above
// it. The first of a command's ExtraFiles has the number 3.
const descriptors, inherited = "/proc/self/fd", descriptors + "/3"

// openIfUnreachable returns nil if the account can reach dir by its path, and otherwise the open directory.
func (a account) openIfUnreachable(dir string) (*os.File, error) {
	ok, err := a.reaches(dir)
	if err != nil || ok {
		return nil, err
	}
	if _, err := os.Stat(descriptors); err != nil {
		return nil, fmt.Errorf("PostgreSQL refuses to run as root, and its account cannot reach %s: "+
			"start Noteworks as another user, or choose a data folder that is not below a private one", dir)
	}
	return os.Open(dir)
}

// forProgram returns the name by which a command that prepare has seen finds a path in the data directory.
func (h home) forProgram(path string) string {
	if h.handle == nil {
		return path
	}
	return inherited + strings.TrimPrefix(path, h.handle.Name())
}

// prepare makes a command run as the account, with access to the data directory.
func (h home) prepare(cmd *exec.Cmd) {
	cmd.Dir = h.dir
	cmd.Env = environment()
	cmd.SysProcAttr = processAttributes(h.account)
	if h.handle != nil {
		cmd.Dir, cmd.ExtraFiles = "/", []*os.File{h.handle}
	}
}
