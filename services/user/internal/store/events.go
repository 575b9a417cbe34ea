package store

import (
	"fmt"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/user/internal/tenant"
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
