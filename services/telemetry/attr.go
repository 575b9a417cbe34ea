package telemetry

import "log/slog"

// Attributes of log lines. Each has one spelling, so that a search finds all lines about an object.
// There must never be one for a note's text or an e-mail address.

// NoteID is "note_id".
func NoteID[T ~string](id T) slog.Attr { return slog.String("note_id", string(id)) }

// PersonID is "person_id".
func PersonID[T ~string](id T) slog.Attr { return slog.String("person_id", string(id)) }

// GroupID is "group_id".
func GroupID[T ~string](id T) slog.Attr { return slog.String("group_id", string(id)) }

// WorkspaceID is "workspace_id".
func WorkspaceID[T ~string](id T) slog.Attr { return slog.String("workspace_id", string(id)) }

// SessionID is "session_id".
func SessionID[T ~string](id T) slog.Attr { return slog.String("session_id", string(id)) }

// EventID is "event_id".
func EventID(id string) slog.Attr { return slog.String("event_id", id) }

// EventType is "event_type", a protobuf message's full name.
func EventType(name string) slog.Attr { return slog.String("event_type", name) }

// Role is "role".
func Role[T ~string](r T) slog.Attr { return slog.String("role", string(r)) }

// Component is "component", the part of a service that writes the line.
func Component(name string) slog.Attr { return slog.String("component", name) }

// Err is "error". A nil error becomes an empty text.
func Err(err error) slog.Attr {
	if err == nil {
		return slog.String("error", "")
	}
	return slog.String("error", err.Error())
}
