package event

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
)

// Header names. CloudEvents' NATS binding names attributes ce-<name>; our own are nw-<name>.
const (
	headerID          = "ce-id"
	headerType        = "ce-type"
	headerSource      = "ce-source"
	headerTime        = "ce-time"
	headerSubject     = "ce-subject"
	headerSpec        = "ce-specversion"
	headerTraceParent = "traceparent"
	headerTraceState  = "tracestate"
	headerAudience    = "nw-audience"
	headerLane        = "nw-lane"
	headerPosition    = "nw-pos"
	headerCursor      = "nw-cursor"
	headerOvertaken   = "nw-overtaken"
)

func messageOf(e Event) *nats.Msg {
	return &nats.Msg{Subject: e.Subject(), Header: headersOf(e), Data: e.Data}
}

// headersOf returns e's attributes as headers. Keys are written and read as they are, not in MIME's
// canonical form. With the three headers of a Chain or a batch there are at most 14, or 15 with a trace state: with
// more, as while catching up, Go's map grows a second time for every reader of the message.
func headersOf(e Event) nats.Header {
	values := make([]string, 0, 13) // one allocation for all values
	h := make(nats.Header, 14)
	put := func(name, value string) {
		values = append(values, value)
		h[name] = values[len(values)-1 : len(values) : len(values)]
	}
	put(headerID, e.ID)
	put(headerType, e.Type)
	put(headerSource, e.Source)
	put(headerTime, e.Time.UTC().Format(time.RFC3339Nano))
	put(headerSubject, e.Key)
	put(headerSpec, "1.0")
	put(headerLane, strconv.Itoa(e.Lane))
	put(headerPosition, strconv.FormatInt(e.Position, 10))
	put(headerCursor, e.Cursor)
	if len(e.Audience) > 0 {
		put(headerAudience, strings.Join(e.Audience, ","))
	}
	if e.TraceParent != "" {
		put(headerTraceParent, e.TraceParent)
	}
	if e.TraceState != "" {
		put(headerTraceState, e.TraceState)
	}
	if e.Overtaken {
		put(headerOvertaken, "true")
	}
	return h
}

// parse reads an event from a message. With an error, which is ErrMalformed, it also returns the
// parts that it could read.
func parse(subject string, h nats.Header, data []byte) (Event, error) {
	e := Event{
		ID:          h.Get(headerID),
		Type:        h.Get(headerType),
		Source:      h.Get(headerSource),
		Key:         h.Get(headerSubject),
		Data:        data,
		TraceParent: h.Get(headerTraceParent),
		TraceState:  h.Get(headerTraceState),
		Cursor:      h.Get(headerCursor),
		Overtaken:   h.Get(headerOvertaken) != "",
	}
	if audience := h.Get(headerAudience); audience != "" {
		e.Audience = strings.Split(audience, ",")
	}
	var err error
	if e.WorkspaceID, err = workspaceOf(subject); err != nil {
		return e, err
	}
	if e.ID == "" || e.Type == "" {
		return e, fmt.Errorf("%w: without %s or %s", ErrMalformed, headerID, headerType)
	}
	if !canonicalUUID(e.ID) {
		return e, fmt.Errorf("%w: %s %q is not a UUID", ErrMalformed, headerID, e.ID)
	}
	if want := e.Subject(); want != subject {
		return e, fmt.Errorf("%w: a %s on subject %s", ErrMalformed, e.Type, subject)
	}
	if e.Time, err = time.Parse(time.RFC3339Nano, h.Get(headerTime)); err != nil {
		return e, fmt.Errorf("%w: %s: %w", ErrMalformed, headerTime, err)
	}
	return e, e.parsePlace(h)
}

func (e *Event) parsePlace(h nats.Header) error {
	var err error
	if e.Lane, err = strconv.Atoi(h.Get(headerLane)); err != nil || e.Lane < 0 || e.Lane >= Lanes {
		return fmt.Errorf("%w: %s %q", ErrMalformed, headerLane, h.Get(headerLane))
	}
	if e.Position, err = strconv.ParseInt(h.Get(headerPosition), 10, 64); err != nil {
		return fmt.Errorf("%w: %s %q", ErrMalformed, headerPosition, h.Get(headerPosition))
	}
	_, err = ParseCursor(e.Cursor)
	return err
}

func workspaceOf(subject string) (string, error) {
	rest, ok := strings.CutPrefix(subject, "ws.")
	workspace, _, more := strings.Cut(rest, ".")
	if !ok || !more {
		return "", fmt.Errorf("%w: subject %s", ErrMalformed, subject)
	}
	return workspace, checkWorkspace(workspace)
}

// Size estimates the bytes that the event takes in a stream.
func (e Event) Size() uint64 {
	const subjectAndHeaders = 800
	size := subjectAndHeaders + uint64(len(e.Data))
	for _, principal := range e.Audience {
		size += uint64(len(principal))
	}
	return size
}
