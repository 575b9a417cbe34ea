package socket

import (
	"bufio"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/gobwas/ws"

	"noteworks.dev/services/gateway/internal/live"
)

var errUnfinished = errors.New("unfinished message over the limit")

// wire is the connection of a WebSocket. It limits fragmented messages, and closes the connection
// so that the client can still read the last frame. At most one goroutine reads and one writes at a
// time.
type wire struct {
	net.Conn
	head  []byte        // bytes already read: with the handshake, or by wait
	first [1]byte       // buffer for the first byte of a message
	in    *bufio.Reader // source of messages, or nil while the socket waits

	mu         sync.Mutex
	unfinished int       // bytes since the end of the last message
	since      time.Time // arrival of the first of those bytes
	now        func() time.Time
}

// Read counts the bytes towards the current message.
func (w *wire) Read(b []byte) (int, error) {
	n, err := w.read(b)
	if n == 0 {
		return n, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.unfinished == 0 {
		w.since = w.now()
	}
	if w.unfinished += n; w.unfinished > maxUnfinished {
		return 0, errUnfinished
	}
	return n, err
}

func (w *wire) read(b []byte) (int, error) {
	if len(w.head) == 0 {
		return w.Conn.Read(b)
	}
	n := copy(b, w.head)
	w.head = w.head[n:]
	return n, nil
}

// finished records the end of a message, or of a control frame of that size, which may stand
// between the fragments of a message. Bytes that were read after the end of a message belong to the
// next one. Only the reader calls it.
func (w *wire) finished(control int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if control == 0 {
		w.unfinished, w.since = w.in.Buffered(), w.now()
		return
	}
	w.unfinished = max(0, w.unfinished-control)
}

// stuck reports whether the current message has taken too long.
func (w *wire) stuck(now time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.unfinished > 0 && now.Sub(w.since) > messageWithin
}

// writeBatch writes frames to client in one system call, within writeWithin.
func (w *wire) writeBatch(client *live.Client, frames []*live.Frame) error {
	if err := w.Conn.SetWriteDeadline(time.Now().Add(writeWithin)); err != nil {
		return err
	}
	if client.Ended() != "" { // the deadline above may have replaced that of hurry
		w.hurry()
	}
	buffers := make(net.Buffers, len(frames))
	for i, f := range frames {
		buffers[i] = f.Wire()
	}
	_, err := buffers.WriteTo(w.Conn)
	return err
}

// hurry shortens the deadline of a running write to lastWords.
func (w *wire) hurry() {
	_ = w.Conn.SetWriteDeadline(time.Now().Add(lastWords)) // fails only on a closed connection
}

// bye writes the close frame, if any, and closes only our sending side. A full close with unread
// input would reset the connection, and the client would not see the reason. Reading ends with the
// client's close, or after lastWords.
func (w *wire) bye(last []byte) {
	w.hurry()
	if len(last) > 0 {
		_, _ = w.Conn.Write(last) // a disconnected client needs none
	}
	half, ok := w.Conn.(interface{ CloseWrite() error })
	if !ok {
		w.kill()
		return
	}
	_ = half.CloseWrite()                                 // its error does not matter
	_ = w.Conn.SetReadDeadline(time.Now().Add(lastWords)) // fails only on a closed connection
}

// end closes the connection after reading the remaining input.
func (w *wire) end() {
	var scrap [512]byte
	for range maxUnfinished * 8 {
		if _, err := w.Conn.Read(scrap[:]); err != nil {
			break
		}
	}
	_ = w.Conn.Close() // its error does not matter
}

// kill closes the connection immediately. Running reads and writes fail.
func (w *wire) kill() { _ = w.Conn.Close() } // its error does not matter

// closeCode returns the WebSocket status for the code that a client was ended with.
func closeCode(code string) ws.StatusCode {
	switch code {
	case live.CodeRestart:
		return 1012
	case live.CodeFrameTooLarge:
		return 1009
	case live.CodeBinaryFrame:
		return 1003
	case live.CodeMalformedFrame:
		return 1007
	case live.CodeUnavailable, live.CodeTooSlow, live.CodeWorkspaceSuspended, live.CodeWorkspaceMoving:
		return 1013
	}
	return 1008
}

func closeFrame(code string) []byte {
	return ws.MustCompileFrame(ws.NewCloseFrame(ws.NewCloseFrameBody(closeCode(code), code)))
}
