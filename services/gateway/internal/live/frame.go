package live

import (
	"encoding/binary"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"math"
	"strings"

	"noteworks.dev/services/internal/errs"
)

// Frame is a message for browsers. It is encoded once and shared by all its sockets: an unmasked
// text message of RFC 6455. A Frame never changes.
type Frame struct {
	wire []byte
	note string // the note with this content, if any

	quiet bool
	news  bool
}

// Wire returns the encoded frame. Do not change it.
func (f *Frame) Wire() []byte { return f.wire }

// Text returns the message without the header.
func (f *Frame) Text() []byte {
	switch f.wire[1] {
	case two:
		return f.wire[4:]
	case eight:
		return f.wire[longest:]
	}
	return f.wire[2:]
}

// News reports whether the frame is an event, a resync or an error, which nobody should wait for.
func (f *Frame) News() bool { return f.news }

// Quiet reports whether the frame is a ping, a pong or a cursor, and so announces no change.
func (f *Frame) Quiet() bool { return f.quiet || f.wire[0]&0x08 != 0 }

// Reasons for ending a client. All except CodeRestart are codes of error frames.
const (
	CodeSessionEnded    = "session-ended"
	CodeTokenExpired    = "token-expired"
	CodeUnauthenticated = "unauthenticated"
	CodeWrongWorkspace  = "wrong-workspace"
	CodeOtherPerson     = "other-person"
	CodeMalformedFrame  = "malformed-frame"
	CodeBinaryFrame     = "binary-frame"
	CodeFrameTooLarge   = "frame-too-large"
	CodeTooManyFrames   = "too-many-frames"
	CodeTooSlow         = "too-slow"
	CodeUnavailable     = "unavailable"
	CodeRestart         = "restart"
	// CodeWorkspaceSuspended does not revoke the session: it can connect again when the workspace
	// is resumed.
	CodeWorkspaceSuspended = "workspace-suspended"
	// CodeWorkspaceMoving means that the next connection leads to another stack, which does not know the cursor.
	CodeWorkspaceMoving = "workspace-moving"
	// CodeTokensForbidden ends the sockets of API tokens.
	CodeTokensForbidden = "api-tokens-forbidden"
	// CodeScope ends an API token's socket that sent what its scope does not allow.
	CodeScope = "insufficient-scope"
)

// Left ends a client that has closed the socket itself. No frame is sent.
const Left = "left"

// MaxClientFrame is the maximum size of a client's frame in bytes: a token and the JSON around it.
const MaxClientFrame = 4 << 10

// ClientFrame is a frame from a client. Types other than those below are ignored, so that newer
// clients work with older servers.
type ClientFrame struct {
	Type  string `json:"type"`
	Token string `json:"token"`
	Since string `json:"since"`
	Brief bool   `json:"brief"`
	Note  string `json:"note"`
	Selection
	// Confirms means that the client answers confirm frames.
	Confirms bool   `json:"confirms"`
	ID       string `json:"id"`
	Fault    Fault  `json:"fault"`
}

// The types of client frames.
const (
	// TypeAuth signs in with Token and, after a reconnect, Since. With Brief, the client hears less
	// often of what concerns others only.
	TypeAuth = "auth"
	// TypeViewing sets Note as the open note; "" means none.
	TypeViewing = "viewing"
	// TypeSelection sets the person's Selection in Note, which must be open.
	TypeSelection = "selection"
)

// ParseClientFrame parses a client's frame. It rejects anything but a JSON object with a type, and
// duplicate keys.
func ParseClientFrame(b []byte) (ClientFrame, error) {
	var head struct {
		Type string `json:"type"`
	}
	if len(b) > MaxClientFrame {
		return ClientFrame{}, errs.Invalid(CodeFrameTooLarge, "A frame has at most %d bytes.", MaxClientFrame)
	}
	if err := json.Unmarshal(b, &head); err != nil || head.Type == "" {
		return ClientFrame{}, errs.Invalid(CodeMalformedFrame, "A frame is a JSON object with a type.").WithCause(err)
	}
	switch head.Type {
	case TypeAuth:
		return parseAuth(b)
	case TypeViewing:
		return parseViewing(b)
	case TypeSelection:
		return parseSelection(b)
	case TypeApplied, TypeFault:
		id, fault := parseReport(b)
		return ClientFrame{Type: head.Type, ID: id, Fault: fault}, nil
	}
	return ClientFrame{Type: head.Type}, nil
}

func parseAuth(b []byte) (ClientFrame, error) {
	var f struct {
		Token    string `json:"token"`
		Since    string `json:"since"`
		Brief    bool   `json:"brief"`
		Confirms bool   `json:"confirms"`
	}
	if err := json.Unmarshal(b, &f); err != nil {
		return ClientFrame{}, errs.Invalid(CodeMalformedFrame, "An auth frame has a token and may have since, both texts, and brief, true or false.").WithCause(err)
	}
	return ClientFrame{Type: TypeAuth, Token: f.Token, Since: f.Since, Brief: f.Brief, Confirms: f.Confirms}, nil
}

// ParsePoll parses the body of a poll: since, brief, note and fault, as in the frames that have them.
func ParsePoll(b []byte) (ClientFrame, error) {
	if len(b) > MaxClientFrame {
		return ClientFrame{}, errs.Invalid(CodeFrameTooLarge, "A poll has at most %d bytes.", MaxClientFrame)
	}
	f, err := parseAuth(b)
	if err != nil {
		return f, err
	}
	open, err := parseViewing(b)
	f.Note = open.Note
	_, f.Fault = parseReport(b)
	return f, err
}

func parseViewing(b []byte) (ClientFrame, error) {
	var f struct {
		Note string `json:"note"`
	}
	if err := json.Unmarshal(b, &f); err != nil || f.Note != "" && !isID(f.Note) {
		return ClientFrame{}, errs.Invalid(CodeMalformedFrame, "A viewing frame may name a note, by its id.").WithCause(err)
	}
	return ClientFrame{Type: TypeViewing, Note: f.Note}, nil
}

func parseSelection(b []byte) (ClientFrame, error) {
	var f struct {
		Note    string `json:"note"`
		Anchor  int32  `json:"anchor"`
		Head    int32  `json:"head"`
		Version int32  `json:"version"`
	}
	if err := json.Unmarshal(b, &f); err != nil || !isID(f.Note) || f.Anchor < 0 || f.Head < 0 || f.Version < 1 {
		return ClientFrame{}, errs.Invalid(CodeMalformedFrame, "A selection frame has a note's id, and anchor, head and version as whole numbers.").WithCause(err)
	}
	return ClientFrame{Type: TypeSelection, Note: f.Note, Selection: Selection{Anchor: f.Anchor, Head: f.Head, Version: f.Version}}, nil
}

// isID reports whether s is a UUID in canonical form. Other forms would name the same note in the
// note service, but another one here.
func isID(s string) bool {
	const length = 36
	for i, c := range []byte(s) {
		switch i {
		case 8, 13, 18, 23:
			if c != '-' {
				return false
			}
		default:
			if !strings.ContainsRune("0123456789abcdef", rune(c)) {
				return false
			}
		}
	}
	return len(s) == length
}

func readyFrame(at Cursor) *Frame {
	return newFrame("", []byte(`{"type":"ready","cursor":"`+at.String()+`"}`))
}

// cursorFrame updates the cursor of a client that receives no events, so that it can continue from
// there after a reconnect.
func cursorFrame(at Cursor) *Frame {
	f := newFrame("", []byte(`{"type":"cursor","cursor":"`+at.String()+`"}`))
	f.quiet = true
	return f
}

// resyncFrame asks a client to load all data again: soon, or at a time of its choice, because many
// others may have been asked, too.
func resyncFrame(soon bool) *Frame {
	text := `{"type":"resync"}`
	if soon {
		text = `{"type":"resync","soon":true}`
	}
	return asNews(newFrame("", []byte(text)))
}

func asNews(f *Frame) *Frame {
	f.news = true
	return f
}

// presenceFrame lists the people who have note open. It belongs to the note: a person who loses the
// note no longer receives it.
func presenceFrame(note string, people []string) *Frame {
	names, _ := json.Marshal(people) // texts
	return newFrame(note, []byte(`{"type":"presence","note":`), quoted(note), []byte(`,"people":`), names, []byte{'}'})
}

func errorFrame(code string) *Frame {
	return asNews(newFrame("", []byte(`{"type":"error","code":`), quoted(code), []byte{'}'}))
}

func eventFrame(e *Event, note string, at Cursor) *Frame {
	if e.Withdrawn.any() {
		note = "" // the frame announces the loss of the note and contains nothing of it, so it is never withdrawn
	}
	return asNews(newFrame(note,
		[]byte(`{"type":"event","event":`), quoted(e.Type), []byte(`,"id":`), quoted(e.ID), []byte(`,"cursor":"`+at.String()+`","data":`), e.Data, []byte{'}'}))
}

// quoted returns s as a JSON string; encoding cannot fail.
func quoted(s string) []byte {
	b, _ := jsontext.AppendQuote(nil, s) // invalid UTF-8 is replaced
	return b
}

// The second byte of a frame is its length, or says how many bytes of length follow. The longest header
// has ten bytes.
const two, eight, longest = 126, 127, 10

// newFrame joins the parts and adds the header of a final, unmasked text message.
func newFrame(note string, parts ...[]byte) *Frame {
	const finalText = 0x81
	n := 0
	for _, part := range parts {
		n += len(part)
	}
	wire := append(make([]byte, 0, longest+n), finalText)
	switch {
	case n < two:
		wire = append(wire, byte(n))
	case n <= math.MaxUint16:
		wire = binary.BigEndian.AppendUint16(append(wire, two), uint16(n)) //nolint:gosec // checked above
	default:
		wire = binary.BigEndian.AppendUint64(append(wire, eight), uint64(n)) //nolint:gosec // a length
	}
	for _, part := range parts {
		wire = append(wire, part...)
	}
	return &Frame{wire: wire, note: note}
}
