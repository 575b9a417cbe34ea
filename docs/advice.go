// Package docs gives programs the parts of the manual that they print. Imports the standard library.
package docs

import (
	_ "embed" // the manual
	"regexp"
	"strings"
)

//go:embed reference/conditions.md
var conditions string

// Advice returns what a reason of a NoteWorkspace's condition means and what to do, as plain text;
// "" for an unknown reason.
func Advice(reason string) string {
	_, table, _ := strings.Cut(conditions, "\n## Reasons\n")
	for line := range strings.Lines(table) {
		if cells := strings.Split(line, "|"); len(cells) > 3 && strings.Contains(cells[1], "`"+reason+"`") {
			text := regexp.MustCompile(`\[(.*?)\]\(.*?\)`).ReplaceAllString(cells[len(cells)-2], "$1")
			return strings.TrimSpace(strings.ReplaceAll(text, "`", ""))
		}
	}
	return ""
}
