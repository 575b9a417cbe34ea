package notification

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxUnread is up to where unread notifications are counted.
const MaxUnread = 100

// MaxChanged is how many notes a follower's notification shows.
const MaxChanged = 100

// MaxQuote is the length of a quoted line, in characters.
const MaxQuote = 1_500

// keepFor is after which time notifications are deleted.
const keepFor = 90 * 24 * time.Hour

// Notifications reads people's notifications, and runs the jobs about them.
type Notifications struct {
	DB *postgres.DB
	// Tracer is needed by the jobs.
	Tracer trace.Tracer
}

// Notification is something that happened and concerns a person.
type Notification struct {
	// ID is a UUID that increases with time.
	ID        string
	Kind      Kind
	Note      note.ID
	NoteTitle string // empty if a follower can no longer read it
	Thread    string // empty if it is not about a comment
	Comment   string
	Excerpt   string // the beginning of the comment
	By        note.PersonID
	ByName    string
	Guest     bool // By has no account
	At        time.Time
	ReadAt    *time.Time // nil if the person has not read it
	Due       *string    // YYYY-MM-DD, in a reminder of tasks
	// Quote is the Markdown of the words that it is about: the present line with a mention, or the words
	// of a thread. Line is only set for a mention.
	Quote string
	Line  int32
	// Assigned means that the line is a task of the person.
	Assigned bool
	// Replacement is what a suggestion puts in the place of Quote.
	Replacement *string
	Outcome     Outcome
	// Changes is only set for a follower.
	Changes []ChangedNote
	// Trashed is how many followed notes others have moved to the trash.
	Trashed int32
}

// IsForFollower reports whether it is about changed or trashed notes.
func (n Notification) IsForFollower() bool { return len(n.Changes) > 0 || n.Trashed > 0 }

// ChangedNote is a followed note that others have changed.
type ChangedNote struct {
	Note  note.ID
	Title string
	// Since is the last revision before the first of the changes; 0 if the note is new.
	Since   int32
	Authors []Author
}

// Author is somebody who has changed a note.
type Author struct {
	ID   note.PersonID
	Name string
}

// row has the columns of a stored notification that change. Notice.insert adds them, many at once.
type row struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	PersonID    note.PersonID    `gorm:"primaryKey"`
	ID          string           `gorm:"primaryKey"`
	ReadAt      *time.Time
	Told        bool // a reminder has counted it
}

// TableName implements gorm's interface.
func (row) TableName() string { return "notifications" }

// Inbox is a page of a person's notifications, newest first, and how many they have not read.
type Inbox struct {
	note.Page[Notification]
	Unread int
}

// The mention of a notification from 0.6.0 is found by its version. One from an archive has neither, so it has a quote
// only if one line of the note can mean its person, and no later notification can be about that line.
const selectPage = `-- SELECT notifications
select json_build_object(
	'id', i.id, 'kind', i.kind, 'note', i.note_id, 'noteTitle', (select * from title_for(i.note_id, i.person_id)),
	'thread', i.thread_id, 'comment', i.comment_id, 'at', i.created_at, 'readAt', i.read_at, 'due', i.due,
	'by', trash.actor_id, 'guest', i.actor_name <> '', 'byName', coalesce(nullif(i.actor_name, ''),
		(select name from people where own(workspace_id) and id = trash.actor_id)),
	'excerpt', (select left(c ->> 'body', :'excerpt') from jsonb_array_elements(thread.comments::jsonb) c
		where c ->> 'id' = i.comment_id::text and i.outcome is null),
	'outcome', i.outcome, 'replacement', thread.suggestion::jsonb ->> 'replacement',
	'quote', coalesce(mention.words, thread.quote), 'line', mention.line, 'assigned', mention.assigned,
	'trashed', trash.notes, 'changes', (
		select json_agg(json_build_object('note', c.note, 'title', c.title,
			'since', (select max(r.version) from note_revisions r
				where own(r.workspace_id) and r.note_id = c.note and r.version <= c.since),
			'authors', (select json_agg(json_build_object('id', author,
				'name', (select name from people where own(workspace_id) and id = author)))
				from unnest(c.authors) author)))
		from (select * from shown_changes(i.changes, i.person_id) limit :'max_changed') c))
from (
	select * from notifications i
	where own(i.workspace_id) and i.person_id = :'person' and i.id between :'first' and :'last' and i.id <> :'except'
		and (select * from is_in_inbox(i.note_id, i.changes, i.person_id))
	order by i.id desc limit :'limit') i
cross join lateral (
	select sum(t.trashed) as notes, coalesce((array_agg(t.actor_id))[1], i.actor_id) as actor_id
	from trashed_changes(i.changes) t) trash
left join lateral (
	select quote, suggestion, comments from note_threads
	where own(workspace_id) and note_id = i.note_id and id = i.thread_id offset 0) thread on true
left join lateral (
	select line, words, task and not is_group as assigned from note_mentions m
	where own(m.workspace_id) and m.note_id = i.note_id and m.gone_at is null and case
		when i.version is not null
			then coalesce(m.id = i.mention_id, m.version = i.version and m.principal_id = i.person_id)
		when i.kind = 'mention' and i.thread_id is null and i.due is null and m.principal_id = i.person_id
			then m.version = 0 and not exists (
				select from note_mentions o
				where own(o.workspace_id) and o.note_id = i.note_id and o.id <> m.id
					and (o.principal_id = i.person_id or o.is_group)
			) and not exists (
				select from notifications o
				where own(o.workspace_id) and o.note_id = i.note_id and o.person_id = i.person_id and o.id > i.id
					and o.kind = 'mention' and o.thread_id is null and o.due is null)
		end
	order by m.task desc, m.line limit 1) mention on true
order by i.id desc`

const countUnread = `-- SELECT notifications
select count(*) from (
	select from notifications i where own(i.workspace_id) and i.person_id = :'person' and i.read_at is null
		and (select * from is_in_inbox(i.note_id, i.changes, i.person_id))
	limit :'limit') unread`

// readPage returns the newest of a person's notifications from the id first to last, but not the id except.
func readPage(tx *gorm.DB, person note.PersonID, first, last, except string, limit int) ([]Notification, error) {
	all, err := postgres.Rows(tx, postgres.FromJSON[Notification], selectPage, postgres.Named{
		"person": person, "first": first, "last": last, "except": except, "limit": limit,
		"excerpt": note.ExcerptLength, "max_changed": MaxChanged,
	})
	if err != nil {
		return nil, fmt.Errorf("read notifications: %w", err)
	}
	for i := range all {
		n := &all[i]
		n.At = n.At.UTC()
		if n.ReadAt != nil {
			n.ReadAt = new(n.ReadAt.UTC())
		}
		if len(n.Changes) > 0 {
			n.By, n.ByName = n.Changes[0].Authors[0].ID, n.Changes[0].Authors[0].Name
		}
	}
	return all, nil
}

// List returns a page of the actor's notifications.
func (s Notifications) List(ctx context.Context, actor note.Actor, w note.Window) (Inbox, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (inbox Inbox, _ error) {
		after := cmp.Or(w.After, &note.Position{ID: uuid.Max.String()}).ID
		found, err := readPage(tx, actor.Person, uuid.Nil.String(), after, after, w.Limit+1)
		if err != nil {
			return inbox, err
		}
		inbox.Page = note.PageOf(found, w.Limit, func(n Notification) (Notification, note.Position) {
			return n, note.Position{ID: n.ID}
		})
		args := postgres.Named{"person": actor.Person, "limit": MaxUnread}
		inbox.Unread, _, err = postgres.Row(tx, postgres.Value[int], countUnread, args)
		return inbox, err
	})
}

// Unread returns a person's notification. It returns errs.NotFound if they have read it or do not see the
// note any more.
func (s Notifications) Unread(ctx context.Context, actor note.Actor, id string) (Notification, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (none Notification, _ error) {
		found, err := readPage(tx, actor.Person, id, id, uuid.Nil.String(), 1)
		switch {
		case err != nil:
			return none, err
		case len(found) == 0 || found[0].ReadAt != nil:
			return none, errs.NotFound("notification-not-found", "The person has no such unread notification.")
		}
		return found[0], nil
	})
}

// MayQuote reports whether the workspace allows to send the words of notes by e-mail and push.
func (s Notifications) MayQuote(ctx context.Context, in note.WorkspaceID) (bool, error) {
	w, err := postgres.Get(ctx, s.DB, in, directory.ThisWorkspace)
	return w.NotificationText, err
}

// Read marks some of the actor's notifications as read, or all up to one of them.
func (s Notifications) Read(ctx context.Context, actor note.Actor, ids []string, until string) error {
	if (len(ids) == 0) == (until == "") {
		return errs.Invalid("nothing-to-change", "Say which notifications are read, or until which one.").WithField("ids")
	}
	return s.markRead(ctx, actor, "id in ? or id <= ?", ids, postgres.NullID(until))
}

// ReadThread marks the actor's notifications about a thread as read. They have dealt with it in the note.
func (s Notifications) ReadThread(ctx context.Context, actor note.Actor, id note.ID, thread string) error {
	return s.markRead(ctx, actor, "note_id = ? and thread_id = ?", id, thread)
}

// ReadRequest does the same for a person's request for access.
func (s Notifications) ReadRequest(ctx context.Context, actor note.Actor, id note.ID, by note.PersonID) error {
	return s.markRead(ctx, actor, "note_id = ? and kind = ? and actor_id = ?", id, KindRequest, by)
}

func (s Notifications) markRead(ctx context.Context, actor note.Actor, condition string, args ...any) error {
	return s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		read := tx.Model(&row{}).Where("person_id = ? and read_at is null", actor.Person).
			Where(condition, args...).Update("read_at", s.DB.Now())
		if read.Error != nil || read.RowsAffected == 0 {
			return read.Error
		}
		in, who := string(actor.Workspace), string(actor.Person)
		told, err := event.New(in, who, &notev1.NotificationsChanged{WorkspaceId: in}, who)
		if err != nil {
			return err
		}
		return s.DB.Outbox.Append(tx, told)
	})
}

// ForgetComments deletes the notifications about the comments of a thread, except those that are left.
func ForgetComments(tx *gorm.DB, id note.ID, thread string, left []string) error {
	return tx.Where("note_id = ? and thread_id = ?", id, thread).
		Where("comment_id <> all(?::uuid[])", postgres.Array(left)).Delete(&row{}).Error
}

// ForgetOutcome is for a suggestion that was reopened: only its last outcome stays.
func ForgetOutcome(tx *gorm.DB, id note.ID, thread string) error {
	return tx.Where("note_id = ? and thread_id = ? and outcome is not null", id, thread).Delete(&row{}).Error
}

// ForgetOld deletes old notifications.
func (s Notifications) ForgetOld(ctx context.Context, in note.WorkspaceID) error {
	return s.DB.DeleteInBatches(ctx, in, row{}.TableName(), "created_at < ?", s.DB.Now().Add(-keepFor))
}
