package webhook

import (
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// hookRow is a Webhook as it is stored.
type hookRow struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	ID          string           `gorm:"primaryKey"`
	PersonID    note.PersonID
	Receiver    string // the address without its path
	URL         string `gorm:"<-:update"` // only earlier releases stored it unencrypted
	Encrypted   []byte
	Format      string
	Events      []string `gorm:"serializer:json"`
	NoteID      *note.ID
	Origin      string
	CreatedAt   time.Time
}

// TableName implements gorm's interface.
func (hookRow) TableName() string { return "webhooks" }

// deliveryRow is a Delivery as it is stored before its first attempt.
type deliveryRow struct {
	WorkspaceID         note.WorkspaceID `gorm:"primaryKey"`
	WebhookID           string           `gorm:"primaryKey"`
	ID                  string           `gorm:"primaryKey"`
	Event               string
	NoteID              note.ID
	Version             int32
	ThreadID, CommentID *string
	ActorID             *note.PersonID
	At                  time.Time
	Traceparent         string
	DueAt               *time.Time
}

// TableName implements gorm's interface.
func (deliveryRow) TableName() string { return "webhook_deliveries" }

// Any reports whether the workspace has a webhook.
func Any(tx *gorm.DB) (bool, error) { return postgres.Exists(tx.Model(&hookRow{})) }

// Count returns the number of the workspace's webhooks.
func Count(tx *gorm.DB) (n int32, err error) {
	err = tx.Model(&hookRow{}).Select("count(*)").Scan(&n).Error
	return n, err
}

// locking makes a query lock its webhooks.
func locking(tx *gorm.DB) *gorm.DB { return tx.Clauses(clause.Locking{Strength: "NO KEY UPDATE"}) }

// deliveries starts a statement on the deliveries of a webhook.
func deliveries(tx *gorm.DB, hook string) *gorm.DB {
	return tx.Model(&deliveryRow{}).Where("webhook_id = ?", hook)
}

// rowsOf starts a statement on some deliveries of one webhook.
func rowsOf(tx *gorm.DB, all []due) *gorm.DB {
	ids := make([]string, len(all))
	for i, d := range all {
		ids[i] = d.id
	}
	return deliveries(tx, all[0].hook).Where("id = any(?::uuid[])", postgres.Array(ids))
}
