package servicetest

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"noteworks.dev/services/internal/freeport"
)

// maxDepth limits the search for the repository's folder, in bytes of "../../..".
const maxDepth = 30

// StartTool runs a server that `make tools` fetches, such as nginx, until the end of the test or a call of
// stop. It returns when the server listens on the port of 127.0.0.1.
func StartTool(t testing.TB, name string, port int, args ...string) (stop func()) {
	t.Helper()
	cmd := exec.Command("sh", append([]string{"-c", `"$@" & cat >/dev/null; kill $!; wait`, "sh", tool(name)}, args...)...) //nolint:noctx // it ends with its input, also when this process is killed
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
	Eventually(t, name+", which make tools fetches, to listen", func() bool {
		conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", fmt.Sprintf("127.0.0.1:%d", port))
		return err == nil && conn.Close() == nil
	})
	return stop
}

func tool(name string) string {
	for dir := "."; ; dir = filepath.Join("..", dir) {
		path, err := filepath.Abs(filepath.Join(dir, ".tools", name, name))
		if err != nil {
			return name
		}
		if _, err := os.Stat(path); err == nil || len(dir) > maxDepth {
			return path
		}
	}
}

// FreePort returns a port of 127.0.0.1 that nobody uses at the moment.
func FreePort(t testing.TB) int {
	t.Helper()
	port, err := freeport.Find()
	if err != nil {
		t.Fatal(err)
	}
	return port
}
