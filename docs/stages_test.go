package docs

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

func TestEachStageOfMakeCheckIsAJobOnGitHub(t *testing.T) {
	t.Parallel()
	stages := regexp.MustCompile(`(?m)^STAGES := (.+)`).FindStringSubmatch(page(t, "../Makefile"))[1]
	want := "stage: [" + strings.ReplaceAll(stages, " ", ", ") + ", e2e-short]"
	if !strings.Contains(page(t, "../.github/workflows/ci.yml"), want) {
		t.Errorf("the workflow lacks %q", want)
	}
}

func TestStagesGoOnAfterAFailureAndEndWithTheCommandsToRepeat(t *testing.T) {
	t.Parallel()
	stages := exec.CommandContext(t.Context(), "../tools/stages", "false one", "true", `false TWO="a b"`)
	stages.Env = append(os.Environ(), "MAKE=env", "REPORTS="+t.TempDir())
	output, err := stages.Output()
	const want = "2 of 3 stages failed. To repeat:\n    make false one\n    make false TWO=\"a b\"\n"
	if err == nil || !strings.HasSuffix(string(output), want) {
		t.Errorf("it ended with %v:\n%s", err, output)
	}
}
