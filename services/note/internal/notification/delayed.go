package notification

import (
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/cause"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/telemetry"
)

// Delayed has the events that tell a person of changes minutes later.
type Delayed struct {
	Person       note.PersonID
	Traceparents []string // of the changes
	Events       []event.Event
}

// PublishDelayed appends the events in one new trace, in which each person's span links to the changes. A trace for
// each person would let a large group push out all others.
func (s Notifications) PublishDelayed(tx *gorm.DB, in note.WorkspaceID, spanName string, all []Delayed) error {
	if len(all) == 0 {
		return nil
	}
	ctx, root := s.Tracer.Start(tx.Statement.Context, spanName)
	defer root.End()
	telemetry.Tag(ctx, telemetry.WorkspaceTag, in)
	var events []event.Event
	for _, d := range all {
		person := trace.WithAttributes(telemetry.PersonTag.String(string(d.Person)))
		linked, span := s.Tracer.Start(ctx, "notify person", person, cause.Links(d.Traceparents))
		for _, e := range d.Events {
			events = append(events, s.DB.Outbox.Traced(linked, e))
		}
		span.End()
	}
	return s.DB.Outbox.Append(tx.WithContext(ctx), events...)
}
