package make_test

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

func TestTheFirstCommandOfTheREADMEEndsAtTheDemo(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it builds the program and the web app")
	testenv.Make(t, "ready")
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	up := exec.Command("sh", "-c", regexp.MustCompile(`(?m)^    make .*`).FindString(string(readme)))
	up.Dir, up.SysProcAttr = "../..", &syscall.SysProcAttr{Setpgid: true}
	up.Env = append(os.Environ(), "MAKEFLAGS=", "PORT=0", "DATA="+filepath.Join(openDir(t), "data"))
	out, err := up.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	up.Stderr = up.Stdout
	if err := up.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	defer func() {
		_ = syscall.Kill(-up.Process.Pid, syscall.SIGINT) // as Ctrl-C does; it may have ended
		for lines.Scan() {                                // until all of it has stopped
		}
		_ = up.Wait() // make reports the interruption
	}()

	var said string
	for !strings.Contains(said, "Ctrl-C") && lines.Scan() {
		said += lines.Text() + "\n"
	}
	signIn := regexp.MustCompile(`(?s)URL +(\S+).*sample account is (\S+), with the password (\S+)`)
	found := signIn.FindStringSubmatch(said)
	if found == nil {
		t.Fatalf("it does not say how to sign in:\n%s", said)
	}
	sample := client.New(found[1], http.DefaultTransport)
	if err := sample.Login(t.Context(), found[2], found[3]); err != nil {
		t.Fatal(err)
	}
	if notes, err := sample.List(t.Context(), "parent=none"); err != nil || len(notes) < 2 {
		t.Errorf("the sample account sees %v: %v", notes, err)
	}
}

// openDir returns a folder that PostgreSQL can reach also as nobody, which it becomes for root.
func openDir(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for _, one := range []string{filepath.Dir(dir), dir} {
		if err := os.Chmod(one, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
