// Package push tells people's devices of notifications that are new, by web push: the browser's maker
// runs a push service, which wakes the browser. Messages are short texts, and quote notes only
// where the workspace allows it.
package push

import (
	"context"
	"crypto/ecdh"
	"encoding/base64"
	"net/url"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/i18n"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// Subscription is where and how to reach a browser. Who knows it can send to it.
type Subscription struct {
	Endpoint string // an address of the push service
	P256DH   string `gorm:"column:p256dh"` // the browser's public key, in base64url
	Auth     string // a secret, in base64url
}

// maxEndpoint is the maximum length of an endpoint, in bytes. Those of today have up to 500.
const maxEndpoint = 2_000

// Notification is a new one, and the job that tells a person's devices of it.
type Notification struct {
	ID        string    `json:"id"` // a UUID
	Workspace tenant.ID `json:"-"`
	Person    person.ID `json:"person"`
	CreatedAt time.Time `json:"createdAt"`
}

// Kind implements job.Job.
func (Notification) Kind() string { return "push" }

// Queue implements job.Job.
func (Notification) Queue() string { return "push" }

// Content is what a notification is about.
type Content struct {
	// Kind is as in the note service's API, or one that says more: "due" for a reminder of tasks, "task" for an
	// assigned one, "accepted" or "rejected" for a suggestion, "review", and "changes" for a follower.
	Kind string
	By   string // a person's name; it may be empty
	// Quote is the note's title and the words that it is about. It is empty unless the workspace allows
	// to send them.
	Quote string
}

// Device is a browser in which the person of a notification is signed in.
type Device struct {
	Session      string        `gorm:"column:session_id"`
	Language     i18n.Language // the person's choice, or else the browser's
	Subscription Subscription  `gorm:"embedded"`
}

// Services are the domains of the push services that may be called.
type Services []string

// Allow reports whether an endpoint belongs to one of the services. Requests without TLS go only to this
// machine, for tests.
func (s Services) Allow(endpoint string) bool {
	u, err := url.Parse(endpoint)
	if err != nil || len(endpoint) > maxEndpoint || u.User != nil {
		return false
	}
	host := u.Hostname()
	if u.Scheme != "https" && (u.Scheme != "http" || host != "127.0.0.1") {
		return false
	}
	return slices.ContainsFunc(s, func(domain string) bool { return host == domain || strings.HasSuffix(host, "."+domain) })
}

// Devices has the use cases for the browsers of people.
type Devices struct {
	DB *postgres.DB
	// Services is empty if nobody can subscribe.
	Services Services
}

// Enabled reports whether devices can be reached at all.
func (d Devices) Enabled() bool { return len(d.Services) > 0 }

// Subscribe tells the browser of the actor's session of their notifications from now on.
func (d Devices) Subscribe(ctx context.Context, by person.Actor, to Subscription) error {
	if !d.Enabled() {
		return errs.Conflict("no-push", "This installation sends no web push.")
	}
	if !d.Services.Allow(to.Endpoint) {
		return errs.Invalid("invalid-subscription", "This installation sends nothing to the push service of this browser.").WithField("endpoint")
	}
	public, err := base64.RawURLEncoding.DecodeString(to.P256DH)
	if err == nil {
		_, err = ecdh.P256().NewPublicKey(public)
	}
	if err != nil {
		return errs.Invalid("invalid-subscription", "The key must be a P-256 public key in base64url.").WithField("p256dh")
	}
	const authLength = 16
	if auth, err := base64.RawURLEncoding.DecodeString(to.Auth); err != nil || len(auth) != authLength {
		return errs.Invalid("invalid-subscription", "The secret does not have 16 bytes in base64url.").WithField("auth")
	}
	return d.DB.In(ctx, by.Workspace, func(tx *gorm.DB) error {
		if _, err := postgres.Take[struct{ ID string }](tx.Table("sessions").Select("id").Where("id = ?", by.Session), person.ErrSessionEnded); err != nil {
			return err
		}
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&row{WorkspaceID: by.Workspace, SessionID: by.Session, Subscription: to}).Error
	})
}

// row is a subscription. It is deleted with its session.
type row struct {
	WorkspaceID tenant.ID `gorm:"primaryKey"`
	SessionID   string    `gorm:"primaryKey"`
	Subscription
}

// TableName implements gorm's interface.
func (row) TableName() string { return "push_subscriptions" }

// Unsubscribe deletes the subscription of a session.
func (d Devices) Unsubscribe(ctx context.Context, in tenant.ID, session string) error {
	return d.DB.In(ctx, in, func(tx *gorm.DB) error { return tx.Where("session_id = ?", session).Delete(&row{}).Error })
}

// Subscribed reports whether the actor's session has a subscription.
func (d Devices) Subscribed(ctx context.Context, by person.Actor) (bool, error) {
	found, err := postgres.List[row](ctx, d.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB { return tx.Where("session_id = ?", by.Session) })
	return len(found) > 0, err
}

// Of returns the subscribed browsers in which a person is signed in.
func (d Devices) Of(ctx context.Context, in tenant.ID, who person.ID) ([]Device, error) {
	return postgres.List[Device](ctx, d.DB, in, func(tx *gorm.DB) *gorm.DB {
		return d.of(tx, who).
			Joins("join people on own(people.workspace_id) and people.id = person_id").
			Select("push_subscriptions.*, coalesce(nullif(people.language, ''), sessions.language) as language")
	})
}

func (d Devices) of(tx *gorm.DB, who person.ID) *gorm.DB {
	return tx.Table("push_subscriptions").
		Joins("join sessions on own(sessions.workspace_id) and sessions.id = session_id").
		Where("person_id = ? and expires_at > ?", who, d.DB.Now())
}

// Notify adds the job that tells a person's browsers of a new notification, if there are any.
func (d Devices) Notify(tx *gorm.DB, id string, who person.ID) error {
	if !d.Enabled() {
		return nil
	}
	if n, err := postgres.Count(d.of(tx, who)); err != nil || n == 0 {
		return err
	}
	return job.Add(tx, Notification{ID: id, Person: who, CreatedAt: d.DB.Now()})
}
