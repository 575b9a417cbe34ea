package terminal_test

import (
	"strings"
	"testing"

	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/services/noteworks/terminal"
)

func TestTheHelpHasEveryCommandSortedByWhoNeedsIt(t *testing.T) {
	t.Parallel()
	help := terminal.Help()
	for _, c := range cli.Describe() {
		if !strings.Contains(help, "\n  "+c.Name+" ") || terminal.IsCommand(strings.Fields(c.Name)) {
			t.Errorf("%s is missing, or both packages run it", c.Name)
		}
	}
	rest := help
	for _, next := range []string{"If you write notes", "  login ", "  pull ", "  import ", "If you run Noteworks", "  backup ", "If you are on call", "  dlq ls"} {
		var found bool
		if _, rest, found = strings.Cut(rest, next); !found {
			t.Fatalf("%q is not in its place:\n%s", next, help)
		}
	}
}
