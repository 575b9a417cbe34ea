package extract

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	encodings "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const (
	childName = "noteworks-extract"
	// maxSeconds counts the processor's time, so a busy machine makes no file unreadable.
	maxSeconds = 90
	niceness   = 5

	exitFailed, exitUnsupported = 1, 3 // Go's runtime has 2
)

var errUnsupported = errors.New("no known kind of document")

// Every program that can start a child can thus be one, tests too.
func init() { //nolint:gochecknoinits // see above
	if len(os.Args) != 2 || os.Args[0] != childName {
		return
	}
	err := runChild(os.Args[1], os.Stdin, os.Stdout)
	if err == nil {
		os.Exit(0)
	}
	fmt.Fprintln(os.Stderr, err)
	if errors.Is(err, errUnsupported) {
		os.Exit(exitUnsupported)
	}
	os.Exit(exitFailed)
}

func runChild(argument string, in io.Reader, out io.Writer) error {
	var o order
	if err := errors.Join(json.Unmarshal([]byte(argument), &o), limitSelf()); err != nil {
		return err
	}
	read := readPlain
	switch o.Type {
	case zipType:
		read = readOffice
	case pdfType:
		library, err := startPDFium(o.Cache)
		if err != nil {
			return err
		}
		read = library.read
	}
	content := make([]byte, o.Size)
	if _, err := io.ReadFull(in, content); err != nil {
		return err
	}
	w := &writer{to: json.NewEncoder(out)}
	w.send(Part{})
	defer w.begin(Part{})
	return read(content, w)
}

func limitSelf() error {
	const ownCode = 32 << 20
	runtime.GOMAXPROCS(1)
	debug.SetMemoryLimit(Memory / 2)
	_ = syscall.Setpriority(syscall.PRIO_PGRP, 0, niceness) // it fails if the service is even nicer
	limit := func(resource int, to uint64) error {
		return syscall.Setrlimit(resource, &syscall.Rlimit{Cur: to, Max: to})
	}
	err := errors.Join(limit(syscall.RLIMIT_CPU, maxSeconds), limit(syscall.RLIMIT_CORE, 0))
	if limitsMemory {
		err = errors.Join(err, limit(syscall.RLIMIT_DATA, Memory-ownCode))
	}
	return err
}

// writer sends a text in parts.
type writer struct {
	to    *json.Encoder
	place Part
	text  []byte
}

// begin ends the part, and starts one at a page or sheet.
func (w *writer) begin(place Part) {
	w.flush(len(w.text))
	w.place = place
}

func (w *writer) write(text string) {
	for _, r := range text {
		w.writeRune(r)
	}
}

func (w *writer) writeRune(r rune) {
	if unicode.IsControl(r) && r != '\n' {
		r = ' '
	}
	w.text = utf8.AppendRune(w.text, r)
	if len(w.text) >= maxPart {
		w.flush(lastBreak(string(w.text)))
	}
}

// lastBreak returns where a long text is best divided: after a line, or else after a word.
func lastBreak(text string) int {
	for _, separator := range []string{"\n", " "} {
		if at := strings.LastIndex(text, separator); at > len(text)/2 {
			return at + 1
		}
	}
	return len(text)
}

func (w *writer) flush(length int) {
	if w.place.Text = strings.TrimSpace(string(w.text[:length])); w.place.Text != "" {
		w.send(w.place)
	}
	w.text = append(w.text[:0], w.text[length:]...)
}

func (w *writer) send(p Part) { _ = w.to.Encode(p) } // a closed pipe ends the process

// readPlain reads UTF-8, or UTF-16 after its mark. A byte that is no part of UTF-8 is one of Windows-1252.
func readPlain(content []byte, w *writer) error {
	content, _, err := transform.Bytes(encodings.BOMOverride(transform.Nop), content)
	for len(content) > 0 {
		r, size := utf8.DecodeRune(content)
		if r == utf8.RuneError && size == 1 {
			r = charmap.Windows1252.DecodeByte(content[0])
		}
		w.writeRune(r)
		content = content[size:]
	}
	return err
}
