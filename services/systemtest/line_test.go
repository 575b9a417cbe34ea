package systemtest

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"
)

// line is a live socket with access to the bytes on the wire, for frames that no library sends.
type line struct {
	conn net.Conn
	in   *bufio.Reader
	read strings.Builder // the received texts
}

// dial opens the live socket of a host at the stack's port. It closes when the test ends, or after
// timeout.
func (a *attacked) dial(host string) (*line, error) {
	l := a.at(host, handshake())
	conn, err := (&net.Dialer{}).DialContext(a.t.Context(), "tcp", strings.Replace(l.host, host, "127.0.0.1", 1))
	if err != nil {
		return nil, err
	}
	a.t.Cleanup(func() { _ = conn.Close() })
	if err := conn.SetDeadline(time.Now().Add(timeout)); err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(a.t.Context(), l.method, "http://"+l.host+l.path, nil)
	if err != nil {
		return nil, err
	}
	req.Header = l.header
	if err := req.Write(conn); err != nil {
		return nil, err
	}
	in := bufio.NewReader(conn)
	resp, err := http.ReadResponse(in, req)
	if err != nil {
		return nil, err
	}
	_ = resp.Body.Close() // the body is empty and separate from the frames
	if resp.StatusCode != http.StatusSwitchingProtocols {
		return nil, fmt.Errorf("the handshake is answered %s", resp.Status)
	}
	return &line{conn: conn, in: in}, nil
}

func (l *line) write(frames string) error {
	_, err := io.WriteString(l.conn, frames)
	return err
}

// The opcodes of RFC 6455.
const (
	opContinuation, opText, opBinary = 0, 1, 2
	opClose, opPing, opPong          = 8, 9, 10
)

func text(message string) string { return fragment(true, opText, message) }

func binaryFrame(message string) string { return fragment(true, opBinary, message) }

// fragment returns a client frame, with a mask that changes nothing.
func fragment(final bool, opcode byte, payload string) string {
	const masked, two, eight = 0x80, 126, 127
	head := []byte{opcode}
	if final {
		head[0] |= 0x80
	}
	switch n := len(payload); {
	case n < two:
		head = append(head, masked|byte(n))
	case n < 1<<16:
		head = binary.BigEndian.AppendUint16(append(head, masked|two), uint16(n)) //nolint:gosec // checked above
	default:
		head = binary.BigEndian.AppendUint64(append(head, masked|eight), uint64(n)) //nolint:gosec // a length
	}
	return string(head) + "\x00\x00\x00\x00" + payload
}

// next returns the server's next frame, and records texts.
func (l *line) next() (opcode byte, payload []byte, err error) {
	var head [2]byte
	if _, err := io.ReadFull(l.in, head[:]); err != nil {
		return 0, nil, err
	}
	size := uint64(head[1])
	switch size {
	case 126:
		var n uint16
		err = binary.Read(l.in, binary.BigEndian, &n)
		size = uint64(n)
	case 127:
		err = binary.Read(l.in, binary.BigEndian, &size)
	}
	if err != nil || size > 4<<20 {
		return 0, nil, fmt.Errorf("a frame of %d bytes: %w", size, err)
	}
	payload = make([]byte, size)
	if _, err := io.ReadFull(l.in, payload); err != nil {
		return 0, nil, err
	}
	if opcode = head[0] & 0x0f; opcode == opText {
		l.read.Write(payload)
		l.read.WriteByte('\n')
	}
	return opcode, payload, nil
}

// waitFor reads until a text contains word.
func (l *line) waitFor(word string) error {
	for {
		opcode, payload, err := l.next()
		switch {
		case err != nil:
			return fmt.Errorf("wait for %s after %s: %w", word, l.read.String(), err)
		case opcode == opClose:
			return fmt.Errorf("closed by %q after %s", payload, l.read.String())
		case opcode == opText && strings.Contains(string(payload), word):
			return nil
		}
	}
}

// ending reads until the close frame. It returns its status and reason, and the code of the error
// frame before it.
func (l *line) ending() (status int, reason, code string, err error) {
	for {
		opcode, payload, err := l.next()
		if err != nil {
			return 0, "", "", err
		}
		switch opcode {
		case opText:
			var f struct{ Type, Code string }
			if err := json.Unmarshal(payload, &f); err != nil {
				return 0, "", "", fmt.Errorf("a frame that is no JSON: %q", payload)
			}
			code = f.Code
		case opClose:
			if len(payload) < 2 {
				return 0, "", "", errors.New("a close frame without a status")
			}
			return int(binary.BigEndian.Uint16(payload)), string(payload[2:]), code, nil
		}
	}
}

// requireEnd opens a socket, sends frames, and requires that it ends with one of the codes, as
// documented in docs/reference/errors.md.
func (a *attacked) requireEnd(what, host, frames string, codes ...string) {
	a.t.Helper()
	const tries = 5
	end, err := a.sendUntilEnd(host, frames)
	for try := 1; try < tries && end.isBusy(); try++ {
		end, err = a.sendUntilEnd(host, frames)
	}
	switch {
	case err != nil:
		a.t.Errorf("%s: no good end: %v, after %s", what, err, end.read)
	case end.reason != end.code || !slices.Contains(codes, end.code):
		a.t.Errorf("%s: ended with %q and closed with %q, not with %v", what, end.code, end.reason, codes)
	case !strings.Contains(page(a.t, "reference/errors.md"), fmt.Sprintf("\n| %d | `%s` |", end.status, end.code)):
		a.t.Errorf("%s: docs/reference/errors.md does not know that %s closes with %d", what, end.code, end.status)
	case leaks.MatchString(end.read):
		a.t.Errorf("%s: tells of its insides by %q: %s", what, leaks.FindString(end.read), end.read)
	}
}

// lineEnd is how a socket was closed, and all that it had received.
type lineEnd struct {
	status             int
	reason, code, read string
}

// isBusy reports whether the sign-in was not checked in time, so that the frames after it were never read.
func (e lineEnd) isBusy() bool {
	return e.code == "unavailable" && !strings.Contains(e.read, `"ready"`)
}

func (a *attacked) sendUntilEnd(host, frames string) (end lineEnd, err error) {
	l, err := a.dial(host)
	if err != nil {
		return end, err
	}
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		_ = l.write(frames) // the server does not read a long one to its end
	}()
	end.status, end.reason, end.code, err = l.ending()
	_ = l.conn.Close()
	<-sent
	end.read = l.read.String()
	return end, err
}
