package outbox

import (
	"fmt"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
)

// Recent returns the events of these types that the outbox still has for the transaction's workspace. They include
// all that a consumer has yet to receive. Only ID, Type and Data are set.
func Recent(tx *gorm.DB, types ...proto.Message) ([]event.Event, error) {
	var names []string
	for _, msg := range types {
		names = append(names, string(proto.MessageName(msg)))
	}
	const asRelay = "select set_config('noteworks.relay', ?, true)" // nobody else may read the table
	if err := tx.Exec(asRelay, "on").Error; err != nil {
		return nil, fmt.Errorf("open the outbox: %w", err)
	}
	var rows []struct{ ID, Type, Data string }
	err := tx.Raw(`select event_id as id, type, data from outbox
where own(workspace_id) and type in ? order by occurred_at, event_id`, names).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the outbox: %w", err)
	}
	var events []event.Event
	for _, r := range rows {
		events = append(events, event.Event{ID: r.ID, Type: r.Type, Data: []byte(r.Data)})
	}
	return events, tx.Exec(asRelay, "").Error
}
