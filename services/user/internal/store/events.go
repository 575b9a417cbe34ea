package store

import (
	"fmt"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// appendEvents appends the messages as events of the workspace. Their key is the workspace, not the
// person. There are few of them, and so no event about a person precedes the workspace's creation
// or follows its deletion.
func (s *Store) appendEvents(tx *gorm.DB, in tenant.ID, messages ...proto.Message) error {
	if len(messages) == 0 {
		return nil
	}
	events := make([]event.Event, 0, len(messages))
	for _, m := range messages {
		e, err := event.New(string(in), string(in), m)
		if err != nil {
			return fmt.Errorf("event %s: %w", m.ProtoReflect().Descriptor().FullName(), err)
		}
		events = append(events, e)
	}
	return s.outbox.Append(tx, events...)
}

// forget appends the workspace's last event, and deletes the earlier ones.
func (s *Store) forget(tx *gorm.DB, id tenant.ID) error {
	last, err := event.New(string(id), string(id), &workspacev1.WorkspaceDeleted{WorkspaceId: string(id)})
	if err != nil {
		return fmt.Errorf("last event of workspace %s: %w", id, err)
	}
	return s.outbox.Forget(tx, last)
}

func appliedMessage(a workspace.Applied) proto.Message {
	return &workspacev1.WorkspaceApplied{
		WorkspaceId: string(a.ID), Slug: string(a.Slug), Title: a.Title, Version: a.Version, Host: a.Host, Policy: workspace.PolicyMessage(a.Policy),
	}
}
