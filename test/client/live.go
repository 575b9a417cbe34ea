package client

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"
)

// Frame is a message on the live socket.
type Frame struct {
	Type   string          `json:"type"`
	Event  string          `json:"event"`
	ID     string          `json:"id"`
	Cursor string          `json:"cursor"`
	Code   string          `json:"code"`
	Data   json.RawMessage `json:"data"`
}

// Fact contains the fields that all events about notes have.
type Fact struct {
	NoteID   string `json:"noteId"`
	Version  int    `json:"version"`
	ActorID  string `json:"actorId"`
	PersonID string `json:"personId"`
	Body     string `json:"body"`
	Title    string `json:"title"`
	Role     string `json:"role"`
}

// Fact decodes the data of an event frame.
func (f Frame) Fact() (Fact, error) {
	var fact Fact
	if err := json.Unmarshal(f.Data, &fact); err != nil {
		return Fact{}, fmt.Errorf("data of %s: %w", f.Event, err)
	}
	return fact, nil
}

// Live is an open live socket after the server's ready frame. As a browser does, it reads all the time, and so
// answers the server's pings.
type Live struct {
	conn *websocket.Conn
	// arrived signals a change of frames or err.
	arrived chan struct{}
	mu      sync.Mutex
	frames  []Frame
	err     error
	// Ready is the cursor in the ready frame.
	Ready string
}

// Refused is the error when the server rejects the authentication.
type Refused struct{ Code string }

func (r *Refused) Error() string { return "the server answered " + r.Code }

// Watch opens the live socket and authenticates. It returns after the ready frame. since is the
// last cursor received, or empty.
func (c *Client) Watch(ctx context.Context, since string) (*Live, error) {
	auth := map[string]any{}
	if since != "" {
		auth["since"] = since
	}
	return c.watch(ctx, auth)
}

// WatchAsPage is Watch as the web app does it: it hears less often of what concerns others only.
func (c *Client) WatchAsPage(ctx context.Context) (*Live, error) {
	return c.watch(ctx, map[string]any{"brief": true})
}

// WatchWithoutReading opens a socket that reads nothing after the ready frame. It can only be closed.
func (c *Client) WatchWithoutReading(ctx context.Context) (*Live, error) {
	return c.open(ctx, map[string]any{})
}

func (c *Client) watch(ctx context.Context, auth map[string]any) (*Live, error) {
	l, err := c.open(ctx, auth)
	if err == nil {
		go l.read(context.WithoutCancel(ctx))
	}
	return l, err
}

// open completes the auth frame, sends it, and reads the ready frame.
func (c *Client) open(ctx context.Context, auth map[string]any) (*Live, error) {
	at, err := url.Parse(c.base)
	if err != nil {
		return nil, err
	}
	conn, _, err := websocket.Dial(ctx, "ws"+strings.TrimPrefix(c.base, "http")+"/api/v1/live", &websocket.DialOptions{
		HTTPClient: &http.Client{Transport: c.http.Transport},
		HTTPHeader: http.Header{"Origin": {at.Scheme + "://" + at.Host}},
	})
	if err != nil {
		return nil, fmt.Errorf("open the live socket: %w", err)
	}
	conn.SetReadLimit(4 << 20)
	auth["type"], auth["token"] = "auth", c.Token()
	if err := wsjson.Write(ctx, conn, auth); err != nil {
		_ = conn.CloseNow()
		return nil, fmt.Errorf("authenticate on the live socket: %w", err)
	}
	var f Frame
	err = wsjson.Read(ctx, conn, &f)
	if err == nil && f.Type != "ready" {
		err = &Refused{Code: f.Code}
	}
	if err != nil {
		_ = conn.CloseNow()
		return nil, fmt.Errorf("wait for ready on the live socket: %w", err)
	}
	return &Live{conn: conn, arrived: make(chan struct{}, 1), Ready: f.Cursor}, nil
}

// View says that the person has the note open, so that all its events come at once.
func (l *Live) View(ctx context.Context, note string) error {
	return wsjson.Write(ctx, l.conn, map[string]string{"type": "viewing", "note": note})
}

// ReportFault reports a fault of a page, such as an uncaught-error.
func (l *Live) ReportFault(ctx context.Context, kind string) error {
	return wsjson.Write(ctx, l.conn, map[string]any{"type": "fault", "fault": map[string]string{"kind": kind}})
}

// read queues the frames until the socket ends.
func (l *Live) read(ctx context.Context) {
	for ended := false; !ended; {
		var f Frame
		err := wsjson.Read(ctx, l.conn, &f)
		ended = err != nil
		l.mu.Lock()
		if l.err = err; !ended {
			l.frames = append(l.frames, f)
		}
		l.mu.Unlock()
		select {
		case l.arrived <- struct{}{}:
		default:
		}
	}
}

// Next waits for the next frame. If ctx ends first, it closes the socket.
func (l *Live) Next(ctx context.Context) (Frame, error) {
	for ctx.Err() == nil {
		if f, found, err := l.take(); found || err != nil {
			return f, err
		}
		select {
		case <-l.arrived:
		case <-ctx.Done():
		}
	}
	l.Close()
	return Frame{}, ctx.Err()
}

func (l *Live) take() (f Frame, found bool, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.frames) == 0 {
		return f, false, l.err
	}
	f, l.frames = l.frames[0], l.frames[1:]
	return f, true, nil
}

// Close closes the socket at once.
func (l *Live) Close() { _ = l.conn.CloseNow() }
