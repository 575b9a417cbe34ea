// Package webhook tells other programs what happens in the notes that a person sees.
//
// It guarantees:
//   - A delivery has ids, a title and a link, never a note's or a comment's text. It is sent only if the
//     person is active, is not paused, and sees the note at that moment.
//   - A delivery is sent at least once, always with the same id, and tried again for a day.
//   - Each webhook has one job that sends, one delivery at a time. So a slow receiver holds one worker,
//     however much waits for it.
//   - A receiver that asks for a pause, or for an end, gets it.
//   - A chat gets at most one message a second, and one summary for a burst of changes.
package webhook

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"net/netip"
	"net/url"
	"slices"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbound"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// The events, as receivers get them.
const (
	Created   = "note.created"
	Changed   = "note.changed"
	Commented = "note.commented"
	Moved     = "note.moved"
	Trashed   = "note.trashed"
)

func events() []string { return []string{Created, Changed, Commented, Moved, Trashed} }

const (
	maxWebhooks = 10 // of a person
	maxURL      = 2000
	secretSize  = 32
)

// CreateParams describe a new webhook.
type CreateParams struct {
	URL    string
	Format string
	Events []string `gorm:"serializer:json"`
	// Note is the top of a subtree; empty for all notes, which a new webhook for a chat cannot have.
	Note note.ID
}

// Webhook is a saved webhook.
type Webhook struct {
	CreateParams
	ID string
	// Title is that of Note; nil if the person no longer sees it.
	Title     *string
	CreatedAt time.Time
	// Failing means that the last attempt failed.
	Failing bool
	// SwitchedOff means that the receiver has answered 410. SendAgain switches it on.
	SwitchedOff bool
}

// Webhooks has the use cases.
type Webhooks struct {
	DB       *postgres.DB
	Outbound outbound.Config
	// Keys encrypt addresses and secrets.
	Keys secret.Keys
	// Disabled means that the installation sends none.
	Disabled bool
}

// Create saves a webhook, and returns the secret that signs its deliveries. origin begins their links.
func (w Webhooks) Create(ctx context.Context, actor note.Actor, d CreateParams, origin string) (made Webhook, _ string, err error) {
	if actor.Outsider {
		return made, "", errs.Forbidden("not-for-guests", "Guests cannot do this.")
	}
	host, err := w.check(d)
	if err != nil {
		return made, "", err
	}
	d.Events = slices.Compact(slices.Sorted(slices.Values(d.Events)))
	made = Webhook{CreateParams: d, ID: uuid.Must(uuid.NewV7()).String(), CreatedAt: w.DB.Now()}
	key := make([]byte, secretSize)
	_, _ = rand.Read(key) // it never fails
	stored, receiver, err := w.encrypt(made.ID, target{d.URL, key})
	if err != nil {
		return made, "", err
	}
	err = w.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if d.Note != "" {
			top, err := access.Read(tx, actor, d.Note, note.ToRead)
			if err != nil {
				return err
			}
			made.Title = &top.Title
		}
		err := insert(tx, &hookRow{
			WorkspaceID: actor.Workspace, ID: made.ID, PersonID: actor.Person, Receiver: receiver, Encrypted: stored,
			Format: d.Format, Events: d.Events, NoteID: postgres.NullID(d.Note), Origin: origin,
			CreatedAt: made.CreatedAt,
		})
		if err != nil {
			return err
		}
		entry, err := change.WebhookEntry(actor, "webhook.created", host)
		if err != nil {
			return err
		}
		return w.DB.Outbox.Append(tx, entry)
	})
	return made, "whsec_" + base64.StdEncoding.EncodeToString(key), err
}

// insert saves a webhook, unless its person has too many.
func insert(tx *gorm.DB, h *hookRow) error {
	const lock = `select pg_advisory_xact_lock(hashtextextended('webhooks:' || $1, 0))`
	if _, err := postgres.Exec(tx, lock, string(h.PersonID)); err != nil {
		return err
	}
	var others int64
	if err := tx.Model(&hookRow{}).Where("person_id = ?", h.PersonID).Count(&others).Error; err != nil {
		return err
	}
	if others >= maxWebhooks {
		return errs.Conflict("too-many-webhooks", "You can have %d webhooks. Delete one first.", maxWebhooks)
	}
	return tx.Create(h).Error
}

// check returns the host of valid parameters. A name is not looked up: only the connection shows where it leads.
func (w Webhooks) check(d CreateParams) (host string, _ error) {
	unknown := func(event string) bool { return !slices.Contains(events(), event) }
	u, err := url.Parse(d.URL)
	switch {
	case err != nil || len(d.URL) > maxURL || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "":
		return "", errs.Invalid("invalid-webhook", "The address must begin with https:// or http://, and have at most %d characters.", maxURL).WithField("url")
	case bodyFor(d.Format) == nil:
		return "", errs.Invalid("invalid-webhook", "The format must be json, slack, mattermost or teams.").WithField("format")
	case len(d.Events) == 0 || slices.ContainsFunc(d.Events, unknown):
		return "", errs.Invalid("invalid-webhook", "Choose some of note.created, note.changed, note.commented, note.moved and note.trashed.").WithField("events")
	case isChat(d.Format) && d.Note == "":
		return "", errs.Invalid("invalid-webhook", "A webhook for a chat needs a noteId: "+
			"everybody in the chat sees the titles of that note and those below it.").WithField("noteId")
	case w.Disabled:
		return "", errDisabled()
	}
	if ip, err := netip.ParseAddr(u.Hostname()); err == nil && !w.Outbound.Allows(ip) {
		return "", errs.Invalid("private-address", "This address is private. The setting OUTBOUND_PRIVATE_NETWORKS can allow it.").WithField("url")
	}
	return u.Host, nil
}

// List returns the actor's webhooks, the oldest first. One that no key decrypts is failing, and its address
// has no path.
func (w Webhooks) List(ctx context.Context, actor note.Actor) ([]Webhook, error) {
	var rows []struct {
		Webhook
		Stored []byte
	}
	err := w.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		failing := tx.Model(&deliveryRow{}).Select("failure <> ''").
			Where("webhook_id = h.id and attempted_at is not null").Order("at desc").Limit(1)
		return tx.Table("webhooks h").
			Select(`id, receiver as url, format, events, note_id as note, created_at, switched_off, (?) as failing,
				`+storedTarget+` as stored, `+titleFor("h.note_id")+` as title`, failing).
			Where("person_id = ?", actor.Person).Order("id").Find(&rows).Error
	})
	var all []Webhook
	for _, h := range rows {
		if t, _, unreadable := w.decrypt(h.ID, h.Stored); unreadable == nil {
			h.URL = t.url
		} else {
			h.Failing = true
		}
		all = append(all, h.Webhook)
	}
	return all, err
}

// titleFor returns SQL for the title of a note, which is null unless the person of the webhook h sees it.
func titleFor(id string) string {
	return `(select titled.title from notes titled
		where own(titled.workspace_id) and titled.id = ` + id + ` and ` + access.Shown(id, "h.person_id") + `)`
}

// Delete deletes one of the actor's webhooks with its log, and with what waits.
func (w Webhooks) Delete(ctx context.Context, actor note.Actor, id string) error {
	return w.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		entries, err := remove(tx.Where("id = ?", id), actor)
		if err != nil || len(entries) == 0 {
			return cmp.Or(err, ErrNotFound())
		}
		return w.DB.Outbox.Append(tx, entries...)
	})
}

// Revoke deletes the webhooks that a person created before a time. The caller appends the returned events.
func Revoke(tx *gorm.DB, of note.Actor, before time.Time) ([]event.Event, error) {
	return remove(tx.Where("created_at <= ?", before), of)
}

// remove deletes the actor's webhooks that a query selects, and returns their entries for the audit log.
func remove(query *gorm.DB, actor note.Actor) (entries []event.Event, _ error) {
	var deleted []hookRow
	err := query.Clauses(clause.Returning{}).Where("person_id = ?", actor.Person).Delete(&deleted).Error
	if err != nil {
		return nil, err
	}
	for _, h := range deleted {
		u, err := url.Parse(cmp.Or(h.Receiver, h.URL))
		if err != nil {
			return nil, err
		}
		entry, err := change.WebhookEntry(actor, "webhook.deleted", u.Host)
		if err != nil {
			return nil, err
		}
		entries = append(entries, entry)
	}
	return entries, nil
}

// ErrNotFound means that the person has no such webhook or delivery.
func ErrNotFound() error { return errs.NotFound("not-found", "There is no such webhook or delivery.") }

func errDisabled() error {
	return errs.Forbidden("webhooks-disabled", "This installation sends no webhooks.")
}
