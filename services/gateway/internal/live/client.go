package live

import (
	"sync/atomic"
	"time"
)

// clockSkew is the largest accepted difference between clocks, plus the longest duration of a
// transaction. An event that is older than a client's initial load by more than this was part of
// it. The value is generous: if it were too small, clients would miss events; if it is too large,
// they only get some twice.
const clockSkew = 11 * time.Minute

// Identity is the verified content of a socket's token.
type Identity struct {
	Person, Workspace, Session string
	// Scope is that of an API token; empty for a person's session.
	Scope string
	// Guest means that the person is not one of everybody.
	Guest bool
	// Expires is when the token expires.
	Expires time.Time
}

// Client is one socket from the hub's point of view: a bounded queue and, after Join, a person. Its
// methods are safe for concurrent use.
type Client struct {
	queue queue
	ended func()

	confirms      atomic.Bool
	confirmations confirmations

	// Protected by the hub's lock.
	who    Identity
	joined bool
	member *member
	// brief means that the client asked to hear less often of what concerns others only, and of all
	// cursors in one frame.
	brief bool
	// seen is the position up to which the client has received everything. It is set only while the
	// hub holds.
	seen Cursor
	// at is the last cursor sent to the client while the hub was not holding.
	at Cursor
	// readySent means that the client has received ready. waitingSince is since when the client has
	// waited for ready because the hub holds.
	readySent    bool
	waitingSince time.Time
	since        string
	// ahead is the client's cursor if it is ahead of this process, which is possible while a
	// refilled stream is read again. early is since when.
	ahead Cursor
	early time.Time
	// note is the note that the client has open, or "".
	note string
	// loaded is when the client loaded all data through the API. It is zero if the client continues
	// from a cursor.
	loaded time.Time
}

// wants reports whether the client has not received e yet.
func (c *Client) wants(e *entry) bool {
	return e.position > c.ahead[e.stream][e.lane] && !e.occurred.Before(c.loaded.Add(-clockSkew))
}

// Take appends up to maxBytes of frames to into, and at least one if there is any. Write them in
// that order. If it returns no frames, the queue is idle, and the next frame calls wake again. done
// means that nothing may follow, and the socket must be closed.
func (c *Client) Take(into []*Frame, maxBytes int) (taken []*Frame, done bool) {
	return c.queue.take(into, maxBytes)
}

// Send queues wire, a complete frame that is not an event, such as a pong. It returns false if the
// client does not read.
func (c *Client) Send(wire []byte) bool { return c.queue.push(&Frame{wire: wire}) }

// End discards queued frames and sends an error frame with code as the last one. It reports whether
// this call ended the client: only the first one does.
func (c *Client) End(code string) bool { return c.finish(code, errorFrame(code)) }

// Close discards queued frames without an error frame, for a client that should reconnect or has
// disconnected. It reports whether this call ended the client.
func (c *Client) Close(code string) bool { return c.finish(code, nil) }

func (c *Client) finish(code string, last *Frame) bool {
	first := c.queue.finish(code, last)
	if first {
		c.ended()
	}
	return first
}

// Ended returns the code that the client was ended with, or "".
func (c *Client) Ended() string { return c.queue.ended() }
