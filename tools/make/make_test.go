// Package make_test checks what the Makefile and its scripts do when a step fails.
package make_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func run(t *testing.T, input, program string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Stdin = "../..", strings.NewReader(input)
	cmd.Env = append(os.Environ(), "MAKEFLAGS=", "TIMES="+filepath.Join(t.TempDir(), "times"))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// make 3.81 always passes only -c to the shell.
func TestAFailureInAPipeOrALoopFailsTheTargetWithoutShellFlags(t *testing.T) {
	t.Parallel()
	for recipe, fails := range map[string]bool{"true | cat": false, "false | cat": true, "for step in false true; do $$step; done": true} {
		if out, err := run(t, "probe:\n\t"+recipe+"\n", "make", "-f", "Makefile", "-f", "-", ".SHELLFLAGS=-c", "probe"); (err != nil) != fails {
			t.Errorf("%s: %v\n%s", recipe, err, out)
		}
	}
}

func TestAFailedStepEndsWithItsTestsAndTheCommandsThatRepeatThem(t *testing.T) {
	t.Parallel()
	const output = "--- FAIL: TestOne (1s)\n    --- FAIL: TestOne/case (1s)\n        one_test.go:7: too late\nFAIL\nFAIL\tnoteworks.dev/services/note/server\t2s\nok  \tother\t1s\n"
	out, err := run(t, output, "tools/timed", "sh", "-c", "cat; exit 3", "test-go")
	_, summary, _ := strings.Cut(out, "FAILED")
	if err == nil || !strings.Contains(summary, "one_test.go:7: too late") || !strings.HasSuffix(summary, `make test-go PKG=./services/note/server GOTEST='-run "TestOne"'`+"\n") {
		t.Errorf("%v\n%s", err, out)
	}
}
