// Package extract reads the text of PDF, Word, Excel, PowerPoint, OpenDocument and text files.
//
// The files come from anybody, so a child process parses each one: this program, started under another name. It gets
// the file by a pipe and no environment, and the kernel limits its memory and processor time. PDFium runs in it as
// WebAssembly, without a file system. The child writes a line of JSON once it is ready, and then one for each part.
// What goes wrong before the first line is not the file's fault.
package extract

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
)

const (
	// MaxSize is the size of the largest file that is read.
	MaxSize = 64 << 20
	// Memory is what a child may use. Compiling PDFium needs most of it.
	Memory = 448 << 20
	// A file yields up to maxText bytes, and a small one up to maxGrowth times its size: its text takes room that no
	// limit of the workspace counts.
	maxText, maxGrowth = 4 << 20, 50
	// maxPart is the size at which a long text or sheet goes on in another part.
	maxPart = 16 << 10
	// maxParts limits the rows that a file with many small pages or sheets causes.
	maxParts = 5_000
)

// Part is a piece of a file's text.
type Part struct {
	// Page is that of a PDF or the slide, from 1. It is 0 in other files.
	Page  int    `json:",omitempty"`
	Sheet string `json:",omitempty"`
	Text  string `json:",omitempty"`
}

// Words returns all by which the part is found.
func (p Part) Words() string { return p.Sheet + "\n" + p.Text }

// Outcome says how much of a file's text was read. The values are stored, and are part of the API.
type Outcome string

// The outcomes.
const (
	Whole       Outcome = "searchable"
	Partial     Outcome = "partial" // it exceeds a limit, or breaks off
	NoText      Outcome = "no-text" // as in a scan
	TooLarge    Outcome = "too-large"
	Unreadable  Outcome = "unreadable" // it is damaged or encrypted
	Unsupported Outcome = "unsupported"
)

// Types returns the patterns, as SQL's "like" takes them, of the media types that may have text.
func Types() []string { return []string{pdfType, zipType, "text/%"} }

// Reads reports whether a file of this media type may have text.
func Reads(mediaType string) bool {
	return mediaType == pdfType || mediaType == zipType || strings.HasPrefix(mediaType, "text/")
}

const pdfType, zipType = "application/pdf", "application/zip"

// File is what is read.
type File struct {
	Type    string
	Size    int64
	Content io.Reader
}

// order is the argument of a child.
type order struct {
	Type  string
	Size  int64
	Cache string
}

// Text returns the text of a file. An error means that the file was not judged, and that it is worth trying again.
// cache is a folder in which the compiled PDFium is kept; without one, each PDF takes several seconds longer.
func Text(ctx context.Context, f File, cache string) ([]Part, Outcome, error) {
	if f.Size > MaxSize {
		return nil, TooLarge, nil
	}
	program, err := os.Executable()
	if err != nil {
		return nil, "", err
	}
	limited, kill := context.WithCancel(ctx)
	defer kill()
	argument, _ := json.Marshal(order{f.Type, f.Size, cache})        // it has only texts and a number
	child := exec.CommandContext(limited, program, string(argument)) //nolint:gosec // it is this program
	child.Args[0], child.Env, child.Dir = childName, []string{}, "/"
	child.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C must not look like a bad file
	source := &watched{Reader: f.Content}
	var said lastWords
	child.Stdin, child.Stderr = source, &said
	out, err := child.StdoutPipe()
	if err == nil {
		err = child.Start()
	}
	if err != nil {
		return nil, "", fmt.Errorf("start the process that reads files: %w", err)
	}
	parts, isReady, isCut := receive(out, min(maxText, maxPart+maxGrowth*int(f.Size)))
	if isCut {
		kill()
	}
	ended := child.Wait()
	switch {
	case ctx.Err() != nil || source.err != nil:
		return nil, "", errors.Join(ctx.Err(), source.err)
	case !isReady || wasStopped(child.ProcessState):
		return nil, "", fmt.Errorf("the process that reads files ended: %w: %s", ended, said)
	}
	return parts, outcomeOf(len(parts) > 0, isCut, child.ProcessState.ExitCode()), nil
}

func outcomeOf(hasText, isCut bool, status int) Outcome {
	switch {
	case hasText && (isCut || status != 0):
		return Partial
	case hasText:
		return Whole
	case status == 0:
		return NoText
	case status == exitUnsupported:
		return Unsupported
	}
	return Unreadable
}

// wasStopped reports whether somebody asked a process to end, as systemd does with all those of a service.
func wasStopped(p *os.ProcessState) bool {
	status, _ := p.Sys().(syscall.WaitStatus)
	asking := []syscall.Signal{syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP}
	return status.Signaled() && slices.Contains(asking, status.Signal())
}

// receive reads a child's output, up to so many bytes of text.
func receive(from io.Reader, room int) (parts []Part, isReady, isCut bool) {
	const maxLine = 8 * maxPart // JSON has up to six bytes for one
	lines := bufio.NewScanner(from)
	lines.Buffer(nil, maxLine)
	isReady = lines.Scan()
	for lines.Scan() {
		var p Part
		err := json.Unmarshal(lines.Bytes(), &p)
		if room -= len(p.Text) + len(p.Sheet); err != nil || room < 0 || len(parts) == maxParts {
			return parts, isReady, true
		}
		parts = append(parts, p)
	}
	return parts, isReady, lines.Err() != nil
}

// watched remembers that a file could not be read. To the child, it would look damaged.
type watched struct {
	io.Reader
	err error
}

func (w *watched) Read(p []byte) (int, error) {
	n, err := w.Reader.Read(p)
	if !errors.Is(err, io.EOF) {
		w.err = err
	}
	return n, err
}

// lastWords is the beginning of what a child says about its failure.
type lastWords []byte

func (w *lastWords) Write(p []byte) (int, error) {
	const most = 300
	*w = append(*w, p[:min(len(p), most-len(*w))]...)
	return len(p), nil
}

func (w lastWords) String() string { return string(bytes.TrimSpace(w)) }
