package listen

import (
	"context"

	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/webhook"
)

// noteEvent is an event in which somebody did something to a note.
type noteEvent interface {
	GetNoteId() string
	GetActorId() string
}

// dispatcher returns a function that completes a webhook's event from the published one, and passes it on to webhooks at the
// end of the transaction.
func dispatcher(hooks webhook.Webhooks) func(context.Context, inbox.Tx, noteEvent, webhook.Event) {
	return func(ctx context.Context, tx inbox.Tx, e noteEvent, h webhook.Event) {
		h.ID, h.At, h.Span = tx.Event.ID, tx.Event.Time, trace.SpanContextFromContext(ctx)
		h.Note, h.Actor = note.ID(e.GetNoteId()), note.PersonID(e.GetActorId())
		inbox.Gather(tx, h, func(tx inbox.Tx, all []webhook.Event) error { return hooks.Add(tx.DB, all) })
	}
}
