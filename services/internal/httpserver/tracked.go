package httpserver

import (
	"bufio"
	"errors"
	"io"
	"net"
	"net/http"
)

// tracked is a ResponseWriter that records the response's status and size. It supports the optional
// interfaces of the wrapped writer, or reports that they are not supported.
type tracked struct {
	http.ResponseWriter
	started bool
	status  int
	bytes   int64
}

// track wraps w, or returns it if it is already tracked.
func track(w http.ResponseWriter) *tracked {
	if t, ok := w.(*tracked); ok {
		return t
	}
	return &tracked{ResponseWriter: w, status: http.StatusOK}
}

func (t *tracked) WriteHeader(status int) {
	if t.status == http.StatusSwitchingProtocols {
		return // the connection is hijacked
	}
	if !t.started && status >= http.StatusOK {
		t.started, t.status = true, status
	}
	t.ResponseWriter.WriteHeader(status)
}

func (t *tracked) Write(b []byte) (int, error) {
	t.started = true
	n, err := t.ResponseWriter.Write(b)
	t.bytes += int64(n)
	return n, err
}

// ReadFrom uses the wrapped writer's own way of copying, if it has one.
func (t *tracked) ReadFrom(src io.Reader) (int64, error) {
	t.started = true
	n, err := io.Copy(t.ResponseWriter, src)
	t.bytes += n
	return n, err
}

func (t *tracked) Flush() { _ = t.FlushError() } // http.Flusher has no error

// FlushError implements the interface of http.ResponseController.
func (t *tracked) FlushError() error {
	err := http.NewResponseController(t.ResponseWriter).Flush()
	t.started = t.started || !errors.Is(err, http.ErrNotSupported)
	return err
}

func (t *tracked) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, rw, err := http.NewResponseController(t.ResponseWriter).Hijack()
	if err == nil && !t.started {
		t.started, t.status = true, http.StatusSwitchingProtocols
	}
	return conn, rw, err
}

// Unwrap implements the interface of http.ResponseController.
func (t *tracked) Unwrap() http.ResponseWriter { return t.ResponseWriter }

// Written tells problem.Write that the response has already started.
func (t *tracked) Written() bool { return t.started }
