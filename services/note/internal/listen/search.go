package listen

import (
	"context"
	"strings"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/note/internal/cause"
	"noteworks.dev/services/note/internal/follow"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/webhook"
)

// indexEvery is how often a note is indexed while people write in it.
const indexEvery = 3 * time.Second

// RegisterSearch marks notes for the indexer from the note service's own events, and passes these on to
// webhooks and followers. A consumer of their own would read every key press once more.
func RegisterSearch(in *inbox.Inbox, indexer *index.Indexer, hooks webhook.Webhooks) {
	dispatch := dispatcher(hooks)
	mark := func(ctx context.Context, tx inbox.Tx, e noteChange, version int32) error {
		m := index.NewMark(ctx, note.ID(e.GetNoteId()), note.PersonID(e.GetActorId()), version)
		inbox.Gather(tx, m, func(tx inbox.Tx, all []index.Mark) error { return indexer.Enqueue(tx.DB, all) })
		return nil
	}
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteCreated) error {
		dispatch(ctx, tx, e, webhook.Event{Type: webhook.Created, Version: e.GetVersion()})
		// An imported note has an earlier time than its event.
		recordChange(ctx, tx, e, follow.Change{Version: e.GetVersion(), At: tx.Event.Time})
		return mark(ctx, tx, e, e.GetVersion())
	})
	inbox.OnLatest(in, indexEvery, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteChanged) error {
		dispatch(ctx, tx, e, webhook.Event{Type: webhook.Changed, Version: e.GetVersion()})
		recordVersion(ctx, tx, e)
		return mark(ctx, tx, e, e.GetVersion())
	})
	inbox.OnReplaced(in, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteChanged) error {
		recordVersion(ctx, tx, e)
		return nil
	})
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.ThreadChanged) error {
		if e.GetNewCommentId() != "" {
			dispatch(ctx, tx, e, webhook.Event{Type: webhook.Commented, Thread: e.GetThreadId(), Comment: e.GetNewCommentId()})
		}
		return mark(ctx, tx, e, 0)
	})
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.ThreadDeleted) error {
		return mark(ctx, tx, e, 0)
	})
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteDeleted) error {
		return mark(ctx, tx, e, 0)
	})
	// Removes entries that were added while the workspace was being deleted.
	inbox.On(in, func(_ context.Context, tx inbox.Tx, _ *notev1.WorkspaceCleared) error {
		return indexer.Clear(tx.DB)
	})
	// These events do not change the index: it contains no permissions, places, marks or trash.
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteTrashed) error {
		dispatch(ctx, tx, e, webhook.Event{Type: webhook.Trashed, Version: e.GetVersion()})
		return nil
	})
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteMoved) error {
		dispatch(ctx, tx, e, webhook.Event{Type: webhook.Moved})
		return nil
	})
	inbox.Ignore[*notev1.NoteRestored](in)
	inbox.Ignore[*notev1.NoteRestricted](in)
	inbox.Ignore[*notev1.NoteStatusChanged](in)
	inbox.Ignore[*notev1.NoteShared](in)
	inbox.Ignore[*notev1.NoteUnshared](in)
	inbox.Ignore[*notev1.NoteGroupsChanged](in)
	inbox.Ignore[*notev1.NoteOwnerChanged](in)
	inbox.Ignore[*notev1.NotePinned](in)
	inbox.Ignore[*notev1.NoteArchived](in)
	inbox.Ignore[*notev1.AccessChanged](in)
	inbox.Ignore[*notev1.MembersChanged](in)
	inbox.Ignore[*notev1.AccessRequested](in)
	inbox.Ignore[*notev1.NoteAudited](in)
	inbox.Ignore[*notev1.NotificationsChanged](in)
	inbox.Ignore[*notev1.NotificationsAdded](in)
	inbox.Ignore[*notev1.NotificationsMissed](in)
	inbox.Ignore[*notev1.TasksChanged](in)
	inbox.Ignore[*notev1.PropertiesChanged](in)
}

// recordVersion is recordChange for a version that several people may have typed.
func recordVersion(ctx context.Context, tx inbox.Tx, e *notev1.NoteChanged) {
	c := follow.Change{Version: e.GetVersion(), At: e.GetUpdatedAt().AsTime()}
	c.MoreAuthors = len(e.GetEdits()) == 0
	for _, typed := range e.GetEdits() {
		c.Authors = append(c.Authors, note.PersonID(typed.GetActorId()))
		c.MoreAuthors = c.MoreAuthors || strings.HasPrefix(typed.GetKey(), thread.AcceptKey)
	}
	recordChange(ctx, tx, e, c)
}

// recordChange passes a change on to the followers of its note, at the end of the transaction.
func recordChange(ctx context.Context, tx inbox.Tx, e noteChange, c follow.Change) {
	c.Note, c.Traceparent = note.ID(e.GetNoteId()), cause.Of(ctx)
	c.Authors = append(c.Authors, note.PersonID(e.GetActorId()))
	inbox.Gather(tx, c, func(tx inbox.Tx, all []follow.Change) error {
		return follow.Record(tx.DB, workspaceOf(tx), all)
	})
}

// noteChange is an event that changes what the search finds.
type noteChange interface {
	GetNoteId() string
	GetActorId() string
}
