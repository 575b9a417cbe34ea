package change

import (
	"fmt"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"noteworks.dev/services/api/edit"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/note/internal/note"
)

// MaxEventBody is the size of the longest body in an event, in bytes, and of its longest list of
// edits. An event without them says so, and clients load the note.
const MaxEventBody = 64 << 10

// roleMessage says which role a person has now. Without a person, it is about everyone in the audience.
func roleMessage(a *note.Access, who note.PersonID, role note.Role) proto.Message {
	if role == note.RoleNone {
		return &notev1.NoteUnshared{NoteId: string(a.ID), Version: a.Version, ActorId: string(a.Viewer), PersonId: string(who)}
	}
	return &notev1.NoteShared{
		NoteId: string(a.ID), Version: a.Version, ActorId: string(a.Viewer), PersonId: string(who), Role: role.String(), Title: a.Title, Entry: entryOf(a),
	}
}

func created(a *note.Access) *notev1.NoteCreated {
	m := &notev1.NoteCreated{
		NoteId: string(a.ID), Version: a.Version, ActorId: string(a.Viewer), Title: a.Title, Tags: a.Tags,
		UpdatedAt: timestamppb.New(a.UpdatedAt), ParentId: string(a.Parent),
	}
	if m.BodyOmitted = len(a.Body) > MaxEventBody; m.BodyOmitted {
		m.Excerpt = note.Excerpt(a.Body)
	} else {
		m.Body = a.Body
	}
	return m
}

func changed(a *note.Access, c Changed) (*notev1.NoteChanged, error) {
	m := &notev1.NoteChanged{
		NoteId: string(a.ID), Version: a.Version, ActorId: string(a.Viewer), Title: c.Title, UpdatedAt: timestamppb.New(a.UpdatedAt),
	}
	if c.Body != nil {
		if m.BodyOmitted = c.Typed || len(*c.Body) > MaxEventBody; m.BodyOmitted {
			m.Excerpt = note.Excerpt(*c.Body)
		} else {
			m.Body = c.Body
		}
	}
	if c.Tags != nil {
		m.Tags = &notev1.Tags{Values: *c.Tags}
	}
	var err error
	m.Edits, err = editsForEvent(c.Edits)
	return m, err
}

// editsForEvent returns nil if the edits are too large.
func editsForEvent(edits []edit.Edit) ([]*notev1.TextEdit, error) {
	size := 0
	all := make([]*notev1.TextEdit, len(edits))
	for i, e := range edits {
		if size += e.Change.Size(); size > MaxEventBody {
			return nil, nil
		}
		change, err := structpb.NewList(e.Change.Values())
		if err != nil {
			return nil, fmt.Errorf("edit %s: %w", e.Key, err)
		}
		all[i] = &notev1.TextEdit{
			Key: e.Key, ActorId: e.ActorID, Change: change, Assistant: e.Assistant, BaseChecksum: e.BaseChecksum,
		}
	}
	return all, nil
}

func entryOf(a *note.Access) *notev1.Entry {
	return &notev1.Entry{
		Title: a.Title, Excerpt: note.Excerpt(a.Body), Tags: a.Tags, OwnerId: string(a.Owner), OwnerName: a.OwnerName,
		CreatedAt: timestamppb.New(a.CreatedAt), UpdatedAt: timestamppb.New(a.UpdatedAt),
		UpdatedBy: string(a.UpdatedBy), UpdatedByName: a.UpdatedByName, CreatedBy: string(a.CreatedBy), CreatedByName: a.CreatedByName,
	}
}
