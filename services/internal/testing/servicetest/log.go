package servicetest

import (
	"bytes"
	"strings"
	"sync"
	"testing"
)

// Log is a log that supports concurrent reads and writes.
type Log struct {
	mu   sync.Mutex
	text bytes.Buffer
}

// Write implements io.Writer.
func (l *Log) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// Line returns the first line that contains part, or "".
func (l *Log) Line(part string) string {
	for line := range strings.Lines(l.String()) {
		if strings.Contains(line, part) {
			return line
		}
	}
	return ""
}

// Await waits for a line that contains part.
func (l *Log) Await(t testing.TB, part string) {
	t.Helper()
	Eventually(t, "the log to say "+part, func() bool { return l.Line(part) != "" })
}

// ShowWarningsOnFailure shows the warnings and errors that are logged from now on, if t fails.
func (l *Log) ShowWarningsOnFailure(t testing.TB) {
	before := len(l.String())
	t.Cleanup(func() {
		if !t.Failed() {
			return
		}
		for line := range strings.Lines(l.String()[before:]) {
			if strings.Contains(line, `"level":"WARN"`) || strings.Contains(line, `"level":"ERROR"`) {
				t.Log(line)
			}
		}
	})
}

// RequireNoErrors fails the test for each error in the log.
func (l *Log) RequireNoErrors(t testing.TB) {
	t.Helper()
	for line := range strings.Lines(l.String()) {
		if strings.Contains(line, `"level":"ERROR"`) {
			t.Errorf("an unexpected line in the log: %s", line)
		}
	}
}
