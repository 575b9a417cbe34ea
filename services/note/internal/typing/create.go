package typing

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// keepKeys is how long an idempotency key returns its note.
const keepKeys = 24 * time.Hour

const (
	// beforeNote reads what decides about a new note. The workspace may be deleted: tokens outlive it.
	beforeNote = `
select exists (select from notes where own(workspace_id) and id = $1
	union all select from deleted_notes where own(workspace_id) and id = $1),
	coalesce((select deleted from workspaces where own(workspace_id)), false),
	coalesce((select name from people where own(workspace_id) and id = $2), ''),
	k.request_hash, coalesce(k.note_id::text, '')
from (select) one left join idempotency_keys k
	on own(k.workspace_id) and k.person_id = $2 and k.key = $3 and k.created_at >= $4`

	forgetKey = `delete from idempotency_keys
		where own(workspace_id) and person_id = $1 and key = $2 and created_at < $3`
	claimKey = `insert into idempotency_keys (workspace_id, person_id, key, request_hash, note_id, created_at) values ($1, $2, $3, $4, $5, $6)`
)

// creation is a new note, and what the workspace had before.
type creation struct {
	actor note.Actor
	note  note.Note
	once  once // without a key if the request has none

	// at is its place, and above its parent, if it has one.
	at    access.Place
	above *locked
	// source is the note from which its text is copied, if any.
	source note.ID
	// imported means that its text is older than the note.
	imported bool
	// also is optional; see CreateWith.
	also func(*gorm.DB, note.ID) error

	taken, deleted bool
	authorName     string
	// The parameters and the note of an earlier request with the key
	keyHash []byte
	keyNote note.ID
}

func (c *creation) args() []any {
	return []any{c.note.ID, c.actor.Person, c.once.Key, c.once.At.Add(-keepKeys)}
}

func (c *creation) read(s postgres.Scanner) error {
	return s.Scan(&c.taken, &c.deleted, &c.authorName, &c.keyHash, &c.keyNote)
}

// earlier returns the note that an earlier request has created instead, if any.
func (c *creation) earlier() note.ID {
	switch {
	case c.keyNote != "" && c.keyNote != c.note.ID:
		return c.keyNote
	case c.taken:
		return c.note.ID
	}
	return ""
}

// decide makes got the new note, and adds it to the plan, unless there is an earlier one.
func (c *creation) decide(got *locked, p *plan) error {
	switch {
	case c.keyNote != "" && !bytes.Equal(c.keyHash, c.once.Hash[:]):
		return errs.Unprocessable("idempotency-key-reused", "This Idempotency-Key was used for another note.").WithField("Idempotency-Key")
	case c.deleted:
		return errs.NotFound("workspace-not-found", "The workspace has been deleted.")
	case c.earlier() != "":
		return nil
	case c.keyNote == "" && c.once.Key != "":
		p.exec(forgetKey, c.actor.Person, c.once.Key, c.once.At.Add(-keepKeys))
		p.exec(claimKey, c.actor.Workspace, c.actor.Person, c.once.Key, c.once.Hash[:], c.note.ID, c.once.At)
	}
	got.Access = note.Access{
		Note: c.note, Viewer: c.actor.Person, Role: note.RoleOwner, SeenAt: c.note.CreatedAt,
		OwnerName: c.authorName, UpdatedByName: c.authorName, ViewerName: c.authorName, CreatedByName: c.authorName,
	}
	got.origin.source = c.source
	got.place = access.Place{ID: c.note.ID, Scope: c.note.ID, Position: c.at.Position, Draft: c.at.Draft}
	got.Draft = c.at.Draft
	if c.above != nil {
		got.below(c.above, c.at.Restricted)
	}
	if err := p.add(c.actor, got, change.Created{}); err != nil || !c.actor.Assistant {
		return err
	}
	p.credit(got, history.Credit{Assistant: true})
	return nil
}

// look reads what decides about the note in an ordinary transaction.
func (c *creation) look(tx *gorm.DB) error {
	_, _, err := postgres.Row(tx, func(s postgres.Scanner) (any, error) { return nil, c.read(s) }, beforeNote, c.args()...)
	return err
}

// once makes a creation idempotent: the caller's key, and a hash of the parameters.
type once struct {
	Key  string
	Hash [sha256.Size]byte
	At   time.Time // of the request; the note itself may be dated back
}

// Create creates a note if the workspace's limits allow it. key is optional. A second call with the same
// key and parameters returns the first one's note, and replayed is true, also above the limit. With other
// parameters it returns errs.Unprocessable. The same holds for a note with the chosen id that the actor sees;
// if they do not, or the note is deleted, Create returns errs.Conflict.
func (q *Queue) Create(ctx context.Context, actor note.Actor, d note.CreateParams, key string) (_ note.Access, replayed bool, err error) {
	d.Parent = cmp.Or(d.Parent, actor.Restrictions.Below)
	c, err := q.newCreation(actor, d, key)
	if err != nil {
		return note.Access{}, false, err
	}
	create := q.createAtTop
	if d.Parent != "" {
		create = func(ctx context.Context, c *creation) (*locked, error) { return q.createAlone(ctx, c, d.Parent) }
	}
	return q.create(ctx, c, create)
}

// CreateWith is Create without a key. If the note is new, also writes more rows in its transaction.
func (q *Queue) CreateWith(
	ctx context.Context, actor note.Actor, d note.CreateParams, also func(*gorm.DB, note.ID) error,
) (_ note.Access, replayed bool, err error) {
	c, err := q.newCreation(actor, d, "")
	if err != nil {
		return note.Access{}, false, err
	}
	c.also = also
	return q.create(ctx, c, func(ctx context.Context, c *creation) (*locked, error) {
		return q.createAlone(ctx, c, cmp.Or(d.Parent, actor.Restrictions.Below))
	})
}

// create runs one way to create a note, and returns the earlier note if there is one.
func (q *Queue) create(ctx context.Context, c *creation, do func(context.Context, *creation) (*locked, error)) (_ note.Access, replayed bool, err error) {
	created, err := do(ctx, c)
	if pg.IsUniqueViolation(err, "notes_pkey") || pg.IsUniqueViolation(err, "idempotency_keys_pkey") {
		created, err = do(ctx, c) // another request was faster, and its note is there now
	}
	if err != nil {
		return note.Access{}, false, fmt.Errorf("create note %s: %w", c.note.ID, err)
	}
	if c.earlier() == "" {
		return created.Access, false, nil
	}
	n, err := q.replay(ctx, c)
	return n, err == nil, err
}

func (q *Queue) createAtTop(ctx context.Context, c *creation) (*locked, error) {
	var created *locked
	one := &write{
		actor: c.actor, id: c.note.ID, creates: true, size: len(c.note.Body),
		ask: func(first *pg.First) {
			first.Queue(beforeNote, c.args()...).QueryRow(func(row pgx.Row) error { return c.read(row) })
		},
		decide: func(got *locked, p *plan) error {
			created = got
			return c.decide(got, p)
		},
	}
	if c.once.Key != "" {
		one.subject = string(c.actor.Person) + c.once.Key
	}
	if err := q.writes.do(ctx, one); err != nil {
		return nil, err
	}
	return created, nil
}

func (q *Queue) newCreation(actor note.Actor, d note.CreateParams, key string) (*creation, error) {
	d, err := d.Clean()
	if err := cmp.Or(actor.Restrictions.Permit(note.ToEdit), err); err != nil {
		return nil, err
	}
	c := &creation{actor: actor, source: d.Template, imported: d.Imported, at: access.Place{Position: q.db.Now().UnixMicro()}}
	c.at.Draft = d.Draft
	if key != "" {
		c.once = once{Key: key, Hash: sha256.Sum256([]byte(postgres.JSON(d))), At: q.db.Now()}
	}
	created, updated, err := d.Times(q.db.Now())
	if err != nil {
		return nil, err
	}
	if d.ID == "" {
		d.ID, err = newID()
	}
	c.note = note.Note{
		ID: d.ID, Owner: actor.Person, Title: d.Title, Body: d.Body, Tags: d.Tags, Version: 1, CreatedAt: created, UpdatedAt: updated,
		UpdatedBy: actor.Person, CreatedBy: actor.Person,
	}
	return c, err
}

// newID returns a UUIDv7. Its order by time suits database indexes.
func newID() (note.ID, error) {
	id, err := uuid.NewV7()
	return note.ID(id.String()), err
}

// replay returns the note that an earlier request created, in its current state.
func (q *Queue) replay(ctx context.Context, c *creation) (note.Access, error) {
	n, err := access.Notes{DB: q.db}.Read(ctx, c.actor, c.earlier(), note.ToReadTrashed)
	switch {
	case errs.KindOf(err) != errs.KindNotFound:
		return n, err
	case c.earlier() == c.note.ID:
		return n, errs.Conflict("id-taken", "Another note has or had this id. Choose a new one.").WithField("id")
	}
	return n, errs.Conflict("note-deleted", "The note that was written with this Idempotency-Key has been deleted since.")
}

// Welcome saves the first note of a new workspace for its owner in tx, and returns its events. It does
// nothing if the workspace has notes already, or if its limits are below 100 notes or at most 1 MiB,
// because people would need the space.
func Welcome(tx *gorm.DB, owner note.Actor, now time.Time) ([]event.Event, error) {
	unwanted, _, err := postgres.Row(tx, postgres.Value[bool], `
select exists (select from notes where own(workspace_id)) or exists (
	select from workspaces
	where own(workspace_id) and (limit_notes between 1 and 99 or limit_bytes between 1 and 1048576))`)
	if err != nil || unwanted {
		return nil, err
	}
	id, err := newID()
	if err != nil {
		return nil, err
	}
	c := &creation{actor: owner, note: note.Welcome(id, owner.Person, now), at: access.Place{Position: now.UnixMicro()}}
	p := &plan{workspace: owner.Workspace, cause: tx.Statement.Context}
	if err := c.look(tx); err != nil {
		return nil, err
	}
	if err := c.decide(&locked{}, p); err != nil {
		return nil, err
	}
	return p.events, p.run(tx)
}

// ForgetKeys deletes expired idempotency keys.
func ForgetKeys(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
	return db.DeleteInBatches(ctx, in, "idempotency_keys", "created_at < ?", db.Now().Add(-keepKeys))
}
