package listen

import (
	"context"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/search"
	"noteworks.dev/services/note/internal/webhook"
)

// indexEvery is how often a note is indexed while people write in it.
const indexEvery = 2 * time.Second

// RegisterSearch updates the search index from the note service's own events, and passes them on to
// webhooks. A consumer of their own would read every key press once more.
func RegisterSearch(in *inbox.Inbox, hooks webhook.Webhooks) {
	dispatch := dispatcher(hooks)
	index := func(tx inbox.Tx) search.Index { return search.IndexIn(tx.DB, workspaceOf(tx)) }
	announcing := func(tx inbox.Tx, write func(search.Index) error) error {
		var events []event.Event
		i := index(tx)
		i.Announce = func(more []event.Event) { events = append(events, more...) }
		if err := write(i); err != nil {
			return err
		}
		return hooks.DB.Outbox.Append(tx.DB, events...)
	}
	put := func(tx inbox.Tx, id string, version int32) error {
		inbox.Gather(tx, document{note.ID(id), version}, func(tx inbox.Tx, all []document) error {
			return announcing(tx, func(i search.Index) error { return i.Put(newest(all)) })
		})
		return nil
	}
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteCreated) error {
		dispatch(ctx, tx, e, webhook.Event{Type: webhook.Created, Version: e.GetVersion()})
		return put(tx, e.GetNoteId(), e.GetVersion())
	})
	inbox.OnLatest(in, indexEvery, func(ctx context.Context, tx inbox.Tx, e *notev1.NoteChanged) error {
		dispatch(ctx, tx, e, webhook.Event{Type: webhook.Changed, Version: e.GetVersion()})
		return put(tx, e.GetNoteId(), e.GetVersion())
	})
	discussed := func(tx inbox.Tx, id string) error {
		inbox.Gather(tx, note.ID(id), func(tx inbox.Tx, discussed []note.ID) error {
			return announcing(tx, func(i search.Index) error { return i.Renew(discussed) })
		})
		return nil
	}
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, e *notev1.ThreadChanged) error {
		if e.GetNewCommentId() != "" {
			dispatch(ctx, tx, e, webhook.Event{Type: webhook.Commented, Thread: e.GetThreadId(), Comment: e.GetNewCommentId()})
		}
		return discussed(tx, e.GetNoteId())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.ThreadDeleted) error {
		return discussed(tx, e.GetNoteId())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NoteDeleted) error {
		return index(tx).Remove(note.ID(e.GetNoteId()))
	})
	// Removes entries that were added while the workspace was being deleted.
	inbox.On(in, func(_ context.Context, tx inbox.Tx, _ *notev1.WorkspaceCleared) error { return index(tx).Clear() })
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
}

// document is a version of a note.
type document struct {
	id      note.ID
	version int32
}

// newest returns the newest version of each note.
func newest(all []document) map[note.ID]int32 {
	versions := make(map[note.ID]int32, len(all))
	for _, d := range all {
		versions[d.id] = max(versions[d.id], d.version)
	}
	return versions
}
