package event

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/telemetry"
)

// Event is one fact about one aggregate of one workspace.
type Event struct {
	// ID is a UUIDv7. Consumers record it, so that an event takes effect once.
	ID string
	// Type is the full name of the protobuf message in Data: "note.v1.NoteShared".
	Type        string
	WorkspaceID string
	// Source is the service that publishes the event. The outbox sets it, and the Time.
	Source string
	Time   time.Time
	// Key is the aggregate's id. Events with the same key keep their order, because they share a
	// lane.
	Key string
	// Audience names the people and groups who may see the event in a browser. It is sent beside the
	// data and never reaches a browser.
	Audience []string
	// Data is the message as protobuf JSON, with camelCase names and without empty fields.
	Data json.RawMessage
	// TraceParent and TraceState are the W3C trace context: in the outbox that of the transaction,
	// on the wire that of the publish span.
	TraceParent, TraceState string
	// Lane and Position are the event's place in its outbox, and Cursor is the position of the
	// whole outbox after it: see ParseCursor. All three are empty until the relay publishes the
	// event.
	Lane     int
	Position int64
	Cursor   string
	// Overtaken means that the relay was catching up, after NATS was away for example: later events
	// were already committed, and one of them may have taken the note from the audience. The last
	// event of the backlog is not overtaken.
	Overtaken bool
}

// ErrMalformed marks every error about an event that no retry can fix.
var ErrMalformed = errors.New("malformed event")

// New returns an event with msg about the aggregate key. The workspace id must be a UUID in
// canonical form, because it becomes a token of a NATS subject; audience is a list of words without commas.
func New(workspaceID, key string, msg proto.Message, audience ...string) (Event, error) {
	if err := checkWorkspace(workspaceID); err != nil {
		return Event{}, err
	}
	if key == "" {
		return Event{}, fmt.Errorf("%w: no key", ErrMalformed)
	}
	for _, person := range audience {
		if person == "" || strings.ContainsAny(person, ",\r\n") {
			return Event{}, fmt.Errorf("%w: audience %q is not a person's id", ErrMalformed, person)
		}
	}
	data, err := protojson.Marshal(msg)
	if err != nil {
		return Event{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	id, err := uuid.NewV7()
	if err != nil {
		return Event{}, fmt.Errorf("event id: %w", err)
	}
	return Event{
		ID:          id.String(),
		Type:        string(msg.ProtoReflect().Descriptor().FullName()),
		WorkspaceID: workspaceID,
		Key:         key,
		Audience:    audience,
		Data:        data,
	}, nil
}

// Subject is the NATS subject of the event: the workspace, then the type. It contains no aggregate
// id, because JetStream uses memory for each distinct subject.
func (e Event) Subject() string {
	return "ws." + e.WorkspaceID + "." + e.Type
}

// SubjectsOf returns a filter for the events of one type in all workspaces.
func SubjectsOf(msg proto.Message) string {
	return "ws.*." + string(msg.ProtoReflect().Descriptor().FullName())
}

// Recorded reports whether spans that continue the event's trace may be recorded. Without a trace, and for a
// routine one, it returns true.
func (e Event) Recorded() bool {
	return e.TraceParent == "" || e.TraceState == telemetry.RoutineState || e.Sampled()
}

// Sampled reads W3C's sampled flag, the lowest bit of the last digit.
func (e Event) Sampled() bool {
	return e.TraceParent != "" && !strings.ContainsRune("02468ace", rune(e.TraceParent[len(e.TraceParent)-1]))
}

// Decode reads the event's data as an M. It ignores fields that this version of M does not have.
// For an event of another type it returns ErrMalformed.
func Decode[M proto.Message](e Event) (M, error) {
	var typed M
	msg, ok := typed.ProtoReflect().New().Interface().(M)
	if !ok {
		return typed, fmt.Errorf("%w: cannot create %T", ErrMalformed, typed)
	}
	if name := string(msg.ProtoReflect().Descriptor().FullName()); e.Type != name {
		return typed, fmt.Errorf("%w: event is a %s, not a %s", ErrMalformed, e.Type, name)
	}
	if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(e.Data, msg); err != nil {
		return typed, fmt.Errorf("%w: data of %s: %w", ErrMalformed, e.Type, err)
	}
	return msg, nil
}

func checkWorkspace(id string) error {
	if !canonicalUUID(id) {
		return fmt.Errorf("%w: workspace %q is not a UUID in its canonical spelling", ErrMalformed, id)
	}
	return nil
}

// canonicalUUID also keeps wildcards and dots out of subjects.
func canonicalUUID(id string) bool {
	return len(id) == 36 && uuid.Validate(id) == nil && strings.ToLower(id) == id
}
