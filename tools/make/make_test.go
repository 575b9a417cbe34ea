// Package make_test checks the Makefile and its scripts.
package make_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func run(t *testing.T, reports, input, program string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Stdin = "../..", strings.NewReader(input)
	cmd.Env = append(os.Environ(), "MAKEFLAGS=", "REPORTS="+reports)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// make 3.81 always passes only -c to the shell.
func TestAFailureInAPipeOrALoopFailsTheTargetWithoutShellFlags(t *testing.T) {
	t.Parallel()
	for recipe, fails := range map[string]bool{"true | cat": false, "false | cat": true, "for step in false true; do $$step; done": true} {
		out, err := run(t, "", "probe:\n\t"+recipe+"\n", "make", "-f", "Makefile", "-f", "-", ".SHELLFLAGS=-c", "probe")
		if (err != nil) != fails {
			t.Errorf("%s: %v\n%s", recipe, err, out)
		}
	}
}

func TestStagesGoOnAfterAFailureAndEndWithTheCommandsToRepeat(t *testing.T) {
	t.Parallel()
	reports := t.TempDir()
	out, err := run(t, reports, "", "env", "MAKE=env", "tools/stages", "false one", "true", `false TWO="a b"`)
	const want = "2 of 3 stages failed. To repeat:\n    make false one\n    make false TWO=\"a b\"\n"
	if err == nil || !strings.HasSuffix(out, want) {
		t.Errorf("%v\n%s", err, out)
	}
	out, err = run(t, reports, "", "node", "tools/report.mjs", "times")
	if err != nil || !strings.Contains(out, "make false one (failed)") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestEachStageOfMakeCheckIsAJobOnGitHub(t *testing.T) {
	t.Parallel()
	stages, err := run(t, "", "probe:\n\t@echo $(STAGES)\n", "make", "--silent", "-f", "Makefile", "-f", "-", "probe")
	if err != nil {
		t.Fatalf("%v\n%s", err, stages)
	}
	want := "stage: [" + strings.Join(strings.Fields(stages), ", ") + ", e2e-short]"
	workflow, err := os.ReadFile("../../.github/workflows/ci.yml")
	if err != nil || !strings.Contains(string(workflow), want) {
		t.Errorf("the workflow lacks %q: %v", want, err)
	}
}

// shortRun is what `go test -short -json` reports for a short test, one with a small form, and a long subtest.
const shortRun = `{"Action":"pass","Package":"a","Test":"TestShort"}
{"Action":"attr","Package":"a","Test":"TestShort","Key":"tier","Value":"timed"}
{"Action":"attr","Package":"a","Test":"TestSampled","Key":"tier","Value":"large"}
{"Action":"pass","Package":"a","Test":"TestSampled"}
{"Action":"attr","Package":"b","Test":"TestForms/bucket","Key":"tier","Value":"long"}
{"Action":"skip","Package":"b","Test":"TestForms/bucket"}
{"Action":"pass","Package":"b","Test":"TestForms"}
{"Action":"skip","Package":"without-tests"}
`

func report(t *testing.T, short, command string) (string, error) {
	t.Helper()
	reports := t.TempDir()
	write(t, filepath.Join(reports, "short.json"), short)
	write(t, filepath.Join(reports, "long.json"), "")
	write(t, filepath.Join(reports, "race.json"), "")
	write(t, filepath.Join(reports, "web.json"), `{"numPassedTests":5,"testResults":[]}`)
	return run(t, reports, "", "node", strings.Fields("tools/report.mjs "+command)...)
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestALaterRunHasEveryTestThatTheShortOneSkippedOrSampled(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"tests long":     "^(TestForms)$\n",
		"packages long":  "b\n",
		"tests large":    "^(TestSampled)$\n",
		"packages large": "a\n",
		"count":          "8 passed, 0 failed, 1 skipped\n",
	} {
		if out, err := report(t, shortRun, command); err != nil || out != want {
			t.Errorf("%s: %q, %v; want %q", command, out, err, want)
		}
	}
}

func TestAFailedRunEndsWithTheReasonAndTheCommandForThatTest(t *testing.T) {
	t.Parallel()
	const test = `"Package":"noteworks.dev/a","Test":"TestForms/in_a_(bucket)"`
	failed := `{"Action":"output",` + test + `,"Output":"    a_test.go:7: no metric in\n"}` + "\n" +
		strings.Repeat(`{"Action":"output",`+test+`,"Output":"        go_goroutines 12\n"}`+"\n", 150) +
		`{"Action":"fail",` + test + `}
{"Action":"fail","Package":"noteworks.dev/a","Test":"TestForms"}
{"Action":"fail","Package":"noteworks.dev/a"}
{"Action":"build-output","ImportPath":"b.test","Output":"b/b.go:3:1: undefined: x\n"}
{"Action":"fail","Package":"noteworks.dev/b","FailedBuild":"b.test"}
`
	const want = `FAILED TestForms/in_a_(bucket)
    a_test.go:7: no metric in
  make test-go PKG=./a GOTEST='-short -run TestForms/in_a_.bucket.'
FAILED ./b
    b/b.go:3:1: undefined: x
  make test-go PKG=./b GOTEST='-short '
5 passed, 2 failed, 0 skipped
`
	if out, _ := report(t, failed, "count"); out != want {
		t.Error(out)
	}
}

func TestAFailedStoryIsNamedWithItsLineAndItsCommand(t *testing.T) {
	t.Parallel()
	reports := t.TempDir()
	write(t, filepath.Join(reports, "stories.json"), `{"testResults":[{"name":"web/e2e/day.test.ts","status":"failed",
		"assertionResults":[{"title":"a day","status":"failed",
		"failureMessages":["Error: too late\n at world.ts:1\n at web/e2e/day.test.ts:7:3"]}]}]}`)
	const want = "FAILED a day\n    Error: too late\n    at web/e2e/day.test.ts:7:3\n  make test-e2e STORIES=day\n"
	if out, err := run(t, reports, "", "node", "tools/report.mjs", "stories"); err != nil || out != want {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestASkippedTestThatIsNotLongFailsTheRun(t *testing.T) {
	t.Parallel()
	out, err := report(t, shortRun+`{"Action":"skip","Package":"a","Test":"TestLazy"}`+"\n", "count")
	if err == nil || !strings.Contains(out, "TestLazy") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestOnlyNewAndChangedLinesHaveALimitOfColumns(t *testing.T) {
	t.Parallel()
	script, err := filepath.Abs("../lint/columns.mjs")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	inDir := func(command string) (string, error) {
		return run(t, "", "", "sh", "-c", `cd "$0" && `+command, dir, script)
	}
	old := strings.Repeat("x", 130) + "\n"
	write(t, filepath.Join(dir, "old.go"), old)
	if out, err := inDir("git init -q && git add . && git write-tree >.git/base"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	write(t, filepath.Join(dir, "old.go"), "\t"+old+strings.Repeat("é", 120)+"\n\t"+strings.Repeat("y", 117)+"\n")
	write(t, filepath.Join(dir, "new.vue"), old)
	write(t, filepath.Join(dir, "new.md"), old)

	out, err := inDir(`node "$1" "$(cat .git/base)"`)
	const want = "old.go:3: 121 columns, and the limit is 120\nnew.vue:1: 130 columns, and the limit is 120\n"
	if err == nil || out != want {
		t.Errorf("%v\n%s", err, out)
	}
}
