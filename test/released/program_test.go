package released

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/caarlos0/env/v11"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	operator "noteworks.dev/operator/server"
	gateway "noteworks.dev/services/gateway/server"
	note "noteworks.dev/services/note/server"
	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
	"noteworks.dev/services/telemetry"
	user "noteworks.dev/services/user/server"
)

// lines of a released file.
func lines(t *testing.T, path string) []string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	all := strings.Split(strings.TrimSpace(string(text)), "\n")
	if len(all) < 2 {
		t.Fatalf("%s is empty", path)
	}
	return all
}

// settings are those of all programs: "user HTTP_ADDR", with "required" behind those that have to be given.
func settings(t *testing.T) []string {
	t.Helper()
	var all []string
	for program, config := range map[string]any{
		"gateway": &gateway.Config{}, "note": &note.Config{}, "operator": &operator.Config{}, "user": &user.Config{},
	} {
		fields, err := env.GetFieldParams(config)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range fields {
			line := program + " " + f.Key
			if f.Required {
				line += " required"
			}
			all = append(all, line)
		}
	}
	// The operator leaves these to package telemetry.
	tel, err := telemetry.New(t.Context(), "operator", func(name string) (string, bool) {
		all = append(all, "operator "+name)
		return "", false
	}, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	if err := tel.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func TestReleasedSettingsAreStillReadAndNoOthersAreRequired(t *testing.T) {
	t.Parallel()
	release := latest(t)
	then, now := lines(t, filepath.Join(release, "settings.txt")), settings(t)
	for _, line := range then {
		name := strings.TrimSuffix(line, " required")
		if !slices.Contains(now, name) && !slices.Contains(now, name+" required") {
			t.Errorf("%s is gone", name)
		}
	}
	for _, line := range now {
		if strings.HasSuffix(line, " required") && !slices.Contains(then, line) {
			t.Errorf("%s: a deployment of the release does not set it", line)
		}
	}
}

var variableInHelp = regexp.MustCompile(`\bNOTEWORKS_[A-Z_]+`)

// flags are the commands of all programs, and the flags and variables of noteworks: "user migrate",
// "dlq ls", "dlq ls --limit", "--url", "NOTEWORKS_URL".
func flags(t *testing.T) []string {
	t.Helper()
	var all []string
	var add func(c *cobra.Command)
	add = func(c *cobra.Command) {
		name := strings.TrimPrefix(strings.TrimPrefix(c.CommandPath(), "noteworks "), "serve") // it is the default
		if name != "" && c.HasParent() {
			all = append(all, name)
		}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			for _, spelling := range slices.Compact([]string{f.Name, cmp.Or(f.Shorthand, f.Name)}) {
				all = append(all, strings.TrimSpace(name+" --"+spelling))
			}
			all = append(all, variableInHelp.FindAllString(f.Usage, -1)...)
		})
		for _, below := range c.Commands() {
			add(below)
		}
	}
	add(root.New(terminal.Env{}))
	for _, c := range user.Program().Commands {
		all = append(all, "user "+c.Name)
	}
	for _, c := range note.Program().Commands {
		all = append(all, "note "+c.Name)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func TestReleasedCommandsAndFlagsAreStillThere(t *testing.T) {
	t.Parallel()
	release := latest(t)
	now := flags(t)
	for _, line := range lines(t, filepath.Join(release, "flags.txt")) {
		if !slices.Contains(now, line) {
			t.Errorf("%s is gone", line)
		}
		if command, flag, isFlag := strings.Cut(line, "--"); isFlag {
			requireBothDashes(t, strings.Fields(command), flag)
		}
	}
}

// requireBothDashes requires that a command takes a flag with one dash and with two. The value 0 fits
// every type of flag.
func requireBothDashes(t *testing.T, command []string, flag string) {
	t.Helper()
	for _, dashes := range []string{"-", "--"} {
		var said bytes.Buffer
		if status := root.Run(t.Context(), slices.Concat(command, []string{dashes + flag + "=0", dashes + "help"}), terminal.Env{Out: &said, Err: &said}); status != 0 {
			t.Errorf("%s %s%s: %s", command, dashes, flag, &said)
		}
	}
}
