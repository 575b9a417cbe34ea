package version

import (
	"os/exec"
	"path/filepath"
	"testing"

	"noteworks.dev/test/testenv"
)

// The image builder also contains the name of the variable. The linker does not report a wrong
// name.
func TestTheLinkerSetsTheVersionOfARelease(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it builds a program")
	program := filepath.Join(t.TempDir(), "tell")
	build := exec.CommandContext(t.Context(), "go", "build", "-ldflags", "-X noteworks.dev/services/internal/version.released=1.2.3", "-o", program, "./testdata/tell")
	if said, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	said, err := exec.CommandContext(t.Context(), program).Output()
	if err != nil || string(said) != "1.2.3" {
		t.Errorf("told %q, error %v", said, err)
	}
}
