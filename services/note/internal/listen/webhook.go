package listen

import (
	"context"

	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/webhook"
)

// deed is an event in which somebody did something to a note.
type deed interface {
	GetNoteId() string
	GetActorId() string
}

// teller returns a function that completes a happening from its event, and passes it on to webhooks at the
// end of the transaction.
func teller(hooks webhook.Webhooks) func(context.Context, inbox.Tx, deed, webhook.Happening) {
	return func(ctx context.Context, tx inbox.Tx, e deed, h webhook.Happening) {
		h.ID, h.At, h.Span = tx.Event.ID, tx.Event.Time, trace.SpanContextFromContext(ctx)
		h.Note, h.Actor = note.ID(e.GetNoteId()), note.PersonID(e.GetActorId())
		inbox.Gather(tx, h, func(tx inbox.Tx, all []webhook.Happening) error { return hooks.Add(tx.DB, all) })
	}
}
