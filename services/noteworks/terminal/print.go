package terminal

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"unicode"

	"golang.org/x/term"
)

// tell writes a line to standard error. There is no other place to report that this failed.
func (s *session) tell(format string, a ...any) { _, _ = fmt.Fprintf(s.Err, format+"\n", a...) }

// result prints a value as JSON, or else a text.
func (s *session) result(value any, text string) error {
	if s.format == "json" {
		e := json.NewEncoder(s.Out)
		e.SetIndent("", "  ")
		e.SetEscapeHTML(false)
		return e.Encode(value)
	}
	_, err := fmt.Fprint(s.Out, text)
	return err
}

// printable replaces control characters, with which somebody's note could command the terminal.
func printable(line string) string { return withoutControls(line, "") }

func withoutControls(text, except string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !strings.ContainsRune(except, r) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// terminalOf returns the descriptor of a stream that is a terminal.
func terminalOf(stream any) (fd int, is bool) {
	f, isFile := stream.(*os.File)
	if !isFile {
		return 0, false
	}
	fd = int(f.Fd()) //nolint:gosec // descriptors are small
	return fd, term.IsTerminal(fd)
}
