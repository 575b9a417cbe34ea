package server

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestTheManualSaysWhichSettingsTheSingleProgramTakes(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../../docs/reference/settings.md")
	if err != nil {
		t.Fatal(err)
	}
	const given = "from the process"
	process := func(string) (string, bool) { return given, true }
	services := environments(addresses{}, "", func(_, _, _ string) string { return "" }, &secrets{}, "", door{}, nil)
	// GOGC and GOMEMLIMIT do not match: Go's runtime reads them.
	setting := regexp.MustCompile("`([A-Z]+_[A-Z_*]+)`")
	heading, checked := "", 0
	for line := range strings.Lines(string(manual)) {
		if title, is := strings.CutPrefix(line, "## "); is {
			heading = strings.TrimSpace(title)
		}
		cells := strings.Split(line, " | ")
		if len(cells) != 4 {
			continue
		}
		for _, name := range setting.FindAllStringSubmatch(cells[0], -1) {
			for _, of := range services {
				if heading != "All services" && !strings.Contains(heading, of.service) {
					continue
				}
				checked++
				value, _ := environment(of.settings, process)(name[1])
				if takes := value == given; takes != (cells[2] == "yes") {
					t.Errorf("%s of %s: the manual says %q, but taken from the environment is %t", name[1], of.service, cells[2], takes)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d settings were checked: has the form of the tables changed?", checked)
	}
}
