package command

import (
	"fmt"
	"io"
	"os"
	"time"

	"golang.org/x/term"
)

// Progress shows on a terminal how far a command is. Elsewhere it writes nothing.
type Progress struct {
	to    io.Writer // nil: no terminal
	bytes map[string]int64
	shown time.Time
}

// ProgressOn returns a progress that writes to w.
func ProgressOn(w io.Writer) *Progress {
	p := &Progress{bytes: map[string]int64{}}
	if file, is := w.(*os.File); is && term.IsTerminal(int(file.Fd())) {
		p.to = w
	}
	return p
}

// Of returns a writer that counts what is done.
func (p *Progress) Of(done string) Counter { return Counter{p, done} }

// Counter counts the bytes of one kind of work.
type Counter struct {
	*Progress
	done string
}

// Write implements io.Writer.
func (c Counter) Write(data []byte) (int, error) {
	c.Add(int64(len(data)))
	return len(data), nil
}

// Add counts bytes.
func (c Counter) Add(bytes int64) {
	const megabyte = 1e6
	c.bytes[c.done] += bytes
	c.show("%.0f MB %s", float64(c.bytes[c.done])/megabyte, c.done)
}

// Share shows which part, from 0 to 1, is done.
func (p *Progress) Share(done string, part float64) {
	const percent = 100
	p.show("%.0f %% %s", part*percent, done)
}

func (p *Progress) show(format string, a ...any) {
	const interval = 200 * time.Millisecond
	if p.to == nil || time.Since(p.shown) < interval {
		return
	}
	p.shown = time.Now()
	_, _ = fmt.Fprintf(p.to, "\r"+format+"\x1b[K\r", a...) // the next line replaces it
}
