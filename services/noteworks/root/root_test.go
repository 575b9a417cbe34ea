package root_test

import (
	"strings"
	"testing"

	noteworks "noteworks.dev"
	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
)

func run(t *testing.T, line string) (status int, out, complaint string) {
	t.Helper()
	var stdout, stderr strings.Builder
	status = root.Run(t.Context(), strings.Fields(line), terminal.Env{Out: &stdout, Err: &stderr, Getenv: func(string) string { return "" }})
	return status, stdout.String(), stderr.String()
}

func TestTheHelpSortsTheCommandsByWhoNeedsThem(t *testing.T) {
	t.Parallel()
	_, help, _ := run(t, "--help")
	rest := help
	for _, next := range []string{"If you write notes", "  import ", "  login ", "If you run Noteworks", "  backup ", "  serve ", "If you are on call", "  dlq "} {
		var found bool
		if _, rest, found = strings.Cut(rest, next); !found {
			t.Fatalf("%q is not in its place:\n%s", next, help)
		}
	}
}

func TestEachSpellingOfVersionPrintsIt(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"--version", "-version", "-v"} {
		if status, out, _ := run(t, line); status != 0 || !strings.HasPrefix(out, "noteworks "+noteworks.Version()+" ") {
			t.Errorf("%s: status %d, printed %q", line, status, out)
		}
	}
}

func TestAMistakeGetsOneLineThatNamesTheHelp(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--colour":                      "--colour. See noteworks serve --help",
		"-port 70000":                   "--port 70000",
		"serve -title -port -port=-1":   "--port -1",
		"start":                         `unknown command "start"`,
		"bakup":                         "backup",
		"backup a.zip -keep x":          "See noteworks backup --help",
		"cat":                           "See noteworks cat --help",
		"import a.md -url x --o=json":   `--url "x"`,
		"dlq ls -limit 0 -data nowhere": "--limit 0",
	} {
		status, out, complaint := run(t, line)
		if status != 2 || out != "" || !strings.Contains(complaint, want) || strings.Count(complaint, "\n") != 1 {
			t.Errorf("%s: status %d, printed %q and %q; want %q", line, status, out, complaint, want)
		}
	}
}
