package servicetest

import (
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"testing"

	"noteworks.dev/test/port"
	"noteworks.dev/test/testenv"
)

// StartTool runs a server that `make tools` fetches, such as nginx, until the end of the test or a call of
// stop. It returns when the server listens on the port of 127.0.0.1. It makes t a long test.
func StartTool(t testing.TB, name string, port int, args ...string) (stop func()) {
	t.Helper()
	program := testenv.Make(t, filepath.Join(".tools", name, name))
	const script = `"$@" & cat >/dev/null; kill $!; wait` // ends with its input, also when this process is killed
	args = append([]string{"-c", script, "sh", program}, args...)
	cmd := exec.Command("sh", args...) //nolint:noctx // see script
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	alive, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	stop = func() {
		_ = alive.Close() // fails only if it has ended already
		_ = cmd.Wait()
	}
	t.Cleanup(stop)
	Eventually(t, name+" to listen", func() bool {
		conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", fmt.Sprintf("127.0.0.1:%d", port))
		return err == nil && conn.Close() == nil
	})
	return stop
}

// ReservePort returns a port of 127.0.0.1 that nothing else gets, also while its server is down.
func ReservePort(t testing.TB) int {
	t.Helper()
	reserved, err := port.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	return reserved
}
