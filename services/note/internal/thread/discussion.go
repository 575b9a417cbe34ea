package thread

import (
	"context"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// Threads has the use cases.
type Threads struct {
	DB *postgres.DB
	// IsPublic says in which threads a visitor may write. Package publish sets it, and only visitors need it.
	IsPublic func(*Thread) bool
}

// List returns all threads of a note, oldest first.
func (s Threads) List(ctx context.Context, actor note.Actor, id note.ID) ([]Thread, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]Thread, error) {
		n, err := access.Read(tx, actor, id, note.ToRead)
		if err != nil {
			return nil, err
		}
		return Of(tx, &n.Note)
	})
}

// Of returns the threads of a note that the caller has read with its access.
func Of(tx *gorm.DB, n *note.Note) ([]Thread, error) { return read(tx, n, "") }

// Reserve waits for the memory to list the threads of a note. Call release when they are encoded.
func (s Threads) Reserve(
	ctx context.Context, memory *admission.Controller, actor note.Actor, id note.ID,
) (release func(), err error) {
	used, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (usage, error) {
		return usageOf(tx.Where("note_id = ?", id))
	})
	if err != nil {
		return nil, fmt.Errorf("read the size of the threads of note %s: %w", id, err)
	}
	return memory.Reserve(ctx, admission.Copying, int(used.Bytes))
}

// Get returns one of them.
func (s Threads) Get(ctx context.Context, actor note.Actor, id note.ID, thread ID) (Thread, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (Thread, error) {
		n, err := access.Read(tx, actor, id, note.ToRead)
		if err != nil {
			return Thread{}, err
		}
		return readOne(tx, &n.Note, thread)
	})
}

// Start saves a thread with its first comment, which gets the same id. Without an anchor it is about the
// whole note. The anchor may be of an earlier version; the result has the present one, and the quote. A
// second call with the same id returns the thread as it is.
func (s Threads) Start(
	ctx context.Context, actor note.Actor, id note.ID, thread ID, anchor *Anchor, text Text,
) (Thread, error) {
	if err := checkComment(text.Body); err != nil {
		return Thread{}, err
	}
	if anchor != nil && (anchor.From < 0 || anchor.To <= anchor.From) {
		return Thread{}, errInvalidAnchor()
	}
	all, err := s.startAll(ctx, actor, id, []Thread{s.newThread(actor, thread, anchor, text)})
	if err != nil {
		return Thread{}, err
	}
	return all[0], nil
}

func (s Threads) newThread(actor note.Actor, id ID, anchor *Anchor, text Text) Thread {
	now := s.DB.Now()
	first := newComment(actor, CommentID(id), text, now)
	return Thread{ID: id, Revision: 1, Anchor: anchor, Comments: []Comment{first}, CreatedAt: now}
}

// startAll saves all new threads or none. Only the first one notifies people.
func (s Threads) startAll(ctx context.Context, actor note.Actor, id note.ID, threads []Thread) (all []Thread, err error) {
	err = s.comment(ctx, actor, id, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		var happened change.Discussed
		all = slices.Clone(threads)
		for i := range all {
			one, err := startOne(tx, actor.Workspace, n, &all[i])
			if err != nil {
				return nil, err
			}
			if actor.Guest != nil && !s.IsPublic(&all[i]) {
				return nil, ErrNoThread()
			}
			if happened.Messages == nil {
				happened.Notices = one.Notices
			}
			happened.Messages = append(happened.Messages, one.Messages...)
		}
		if happened.Messages == nil {
			return nil, nil
		}
		return happened, nil
	})
	return all, err
}

// startOne saves a new thread, or replaces it by the one that has its id.
func startOne(tx *gorm.DB, in note.WorkspaceID, n *note.Access, t *Thread) (nothing change.Discussed, err error) {
	had, err := read(tx, &n.Note, t.ID)
	if err != nil {
		return nothing, err
	}
	if len(had) > 0 {
		*t = had[0]
		return nothing, t.Repeats(n)
	}
	var kept history.Versions
	if t.Anchor != nil {
		if kept, err = history.Kept(tx, n.ID, t.Anchor.Version); err != nil {
			return nothing, err
		}
	}
	if err := t.start(n, kept); err != nil {
		return nothing, err
	}
	return save(tx, in, n, nil, t)
}

// Reply adds a comment to a thread, and reopens it unless it is a suggestion.
// A second call with the same id changes nothing.
func (s Threads) Reply(
	ctx context.Context, actor note.Actor, id note.ID, thread ID, comment CommentID, text Text,
) (Thread, error) {
	if err := checkComment(text.Body); err != nil {
		return Thread{}, err
	}
	return s.update(ctx, actor, id, thread, func(a *note.Access, t *Thread) (bool, error) {
		return t.reply(a, newComment(actor, comment, text, s.DB.Now()))
	})
}

// Resolve resolves or reopens a thread.
func (s Threads) Resolve(ctx context.Context, actor note.Actor, id note.ID, thread ID, on bool) (Thread, error) {
	t, err := s.update(ctx, actor, id, thread, func(a *note.Access, t *Thread) (bool, error) {
		return t.resolve(a, on, s.DB.Now())
	})
	if err != nil || !on {
		return t, err
	}
	return t, notification.Notifications{DB: s.DB}.ReadThread(ctx, actor, id, string(thread))
}

// Delete deletes a thread with its comments.
func (s Threads) Delete(ctx context.Context, actor note.Actor, id note.ID, thread ID) error {
	_, err := s.update(ctx, actor, id, thread, func(a *note.Access, t *Thread) (bool, error) { return true, t.clear(a) })
	return err
}

// EditComment changes the text of the actor's own comment.
func (s Threads) EditComment(
	ctx context.Context, actor note.Actor, id note.ID, thread ID, comment CommentID, text Text,
) (Thread, error) {
	if err := checkComment(text.Body); err != nil {
		return Thread{}, err
	}
	return s.update(ctx, actor, id, thread, func(a *note.Access, t *Thread) (bool, error) {
		return t.edit(a, comment, text, s.DB.Now())
	})
}

// DeleteComment deletes a comment, and the thread with its last one.
func (s Threads) DeleteComment(ctx context.Context, actor note.Actor, id note.ID, thread ID, comment CommentID) error {
	_, err := s.update(ctx, actor, id, thread, func(a *note.Access, t *Thread) (bool, error) { return true, t.remove(a, comment) })
	return err
}

// React sets the actor's reactions to a comment; none removes them.
func (s Threads) React(ctx context.Context, actor note.Actor, id note.ID, thread ID, comment CommentID, emojis []string) (Thread, error) {
	if err := checkReactions(emojis); err != nil {
		return Thread{}, err
	}
	return s.update(ctx, actor, id, thread, func(a *note.Access, t *Thread) (bool, error) { return t.react(a, comment, emojis) })
}

// update calls decide for a thread, and saves the change unless decide returns false.
func (s Threads) update(ctx context.Context, actor note.Actor, id note.ID, thread ID, decide func(*note.Access, *Thread) (bool, error)) (t Thread, err error) {
	err = s.comment(ctx, actor, id, func(tx *gorm.DB, n *note.Access) (_ change.Event, err error) {
		if t, err = readOne(tx, &n.Note, thread); err != nil {
			return nil, err
		}
		if actor.Guest != nil && !s.IsPublic(&t) {
			return nil, ErrNoThread()
		}
		before, wasOpen := slices.Clone(t.Comments), t.ResolvedAt.IsZero()
		if changed, err := decide(n, &t); err != nil || !changed {
			return nil, err
		}
		t.Revision++
		t.Names[n.Viewer] = n.ViewerName
		happened, err := save(tx, actor.Workspace, n, before, &t)
		isRejected := wasOpen && !t.ResolvedAt.IsZero() && t.Suggestion != nil && !t.Suggestion.Accepted
		if err == nil && isRejected {
			happened.Notices, err = t.outcome(tx, n.ID, notification.Rejected)
		}
		return happened, err
	})
	return t, err
}

// comment runs a use case if the actor may comment. A guest may as long as the link's creator may share
// the note, and takes their place.
func (s Threads) comment(ctx context.Context, actor note.Actor, id note.ID, do change.UseCase) error {
	want := note.ToComment
	if actor.Guest != nil {
		want = note.ToShare
	}
	_, err := change.Do(ctx, s.DB, actor, id, want, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		if actor.Guest != nil {
			n.Viewer, n.ViewerName, n.Role = actor.Guest.Link, actor.Guest.Name, note.RoleCommenter
		}
		return do(tx, n)
	})
	return err
}

// newMentions returns the notices for comments that their authors have edited.
func (t *Thread) newMentions(in note.WorkspaceID, id note.ID, before []Comment) (all []notification.Notice) {
	for i, c := range t.Comments {
		if old := before[i]; old.ID == c.ID && old.Body != c.Body && c.Guest == "" {
			cause := notification.Cause{Note: id, Thread: string(t.ID), Comment: string(c.ID)}
			cause.By, cause.At = c.Author, c.EditedAt
			all = append(all, mention.InEditedComment(in, cause, old.Body, c.Body))
		}
	}
	return all
}

// save is store within the limits of the note.
func save(tx *gorm.DB, in note.WorkspaceID, n *note.Access, before []Comment, t *Thread) (change.Discussed, error) {
	if r := rowOf(in, n.ID, t); len(t.Comments) > 0 && len(r.Comments) > len(postgres.JSON(before)) {
		if err := r.checkRoom(tx, len(before) == 0); err != nil {
			return change.Discussed{}, err
		}
	}
	return store(tx, in, n, before, t)
}

// store saves a thread that had the comments before. It deletes one without comments.
func store(tx *gorm.DB, in note.WorkspaceID, n *note.Access, before []Comment, t *Thread) (change.Discussed, error) {
	r := rowOf(in, n.ID, t)
	if len(t.Comments) < len(before) {
		left := make([]string, len(t.Comments))
		for i, c := range t.Comments {
			left[i] = string(c.ID)
		}
		if err := notification.ForgetComments(tx, n.ID, string(t.ID), left); err != nil {
			return change.Discussed{}, err
		}
	}
	if len(t.Comments) == 0 {
		deleted := &notev1.ThreadDeleted{NoteId: string(n.ID), ActorId: string(n.Viewer), ThreadId: string(t.ID)}
		return change.Discussed{Messages: []proto.Message{deleted}}, tx.Delete(r).Error
	}
	err := tx.Clauses(clause.OnConflict{
		Columns: []clause.Column{{Name: "workspace_id"}, {Name: "note_id"}, {Name: "id"}},
		DoUpdates: clause.AssignmentColumns([]string{
			"revision", "quote", "comments", "public_comments", "resolved_at", "resolved_by", "suggestion",
		}),
	}).Create(r).Error
	if err != nil {
		return change.Discussed{}, fmt.Errorf("save thread %s: %w", t.ID, err)
	}
	m := &notev1.ThreadChanged{NoteId: string(n.ID), ActorId: string(n.Viewer), ThreadId: string(t.ID), Revision: t.Revision}
	if r.size() <= change.MaxEventBody {
		m.Thread = threadForEvent(t)
	}
	if len(t.Comments) <= len(before) {
		return change.Discussed{Messages: []proto.Message{m}, Notices: t.newMentions(in, n.ID, before)}, nil
	}
	c, authors := t.Comments[len(before)], make([]note.PersonID, len(before))
	m.NewCommentId = string(c.ID)
	for i, earlier := range before {
		authors[i] = earlier.Author
	}
	cause := notification.Cause{Note: n.ID, Thread: string(t.ID), Comment: string(c.ID), By: c.Author, At: c.CreatedAt}
	notice, err := notification.OfComment(tx, notification.Notice{Cause: cause, Guest: c.Guest}, &n.Note, authors)
	if err != nil {
		return change.Discussed{}, err
	}
	notice = mention.InComment(in, notice, c.Body)
	return change.Discussed{Messages: []proto.Message{m}, Notices: []notification.Notice{notice}}, nil
}
