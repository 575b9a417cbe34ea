// Package expiry has the job that deletes expired credentials, which hold network addresses and e-mail addresses.
// Their own packages refuse them from the moment at which they expire.
package expiry

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// DeleteExpired is the job.
type DeleteExpired struct{}

// Kind implements job.Job.
func (DeleteExpired) Kind() string { return "delete-expired" }

// Queue implements job.Job.
func (DeleteExpired) Queue() string { return job.Default }

// Cleanup runs the job.
type Cleanup struct {
	DB *postgres.DB
	// SessionIdle is the time without use after which a session ends.
	SessionIdle time.Duration
}

// DeleteExpired deletes ended sessions with their push subscriptions. API tokens, public links and invitations
// follow after transfer.KeepExpired.
func (c Cleanup) DeleteExpired(ctx context.Context, in tenant.ID, _ DeleteExpired) error {
	const usedAt = "coalesce((recent::jsonb ->> -1)::timestamptz, created_at)"
	now := c.DB.Now()
	return c.DB.In(ctx, in, func(tx *gorm.DB) error {
		ended := tx.Table("sessions").Where("expires_at <= ? or "+usedAt+" <= ?", now, now.Add(-c.SessionIdle))
		if err := ended.Delete(nil).Error; err != nil {
			return fmt.Errorf("delete ended sessions: %w", err)
		}
		for _, table := range []string{"api_tokens", "links", "invitations"} {
			expired := tx.Table(table).Where("expires_at <= ?", now.Add(-transfer.KeepExpired))
			if err := expired.Delete(nil).Error; err != nil {
				return fmt.Errorf("delete expired %s: %w", table, err)
			}
		}
		return nil
	})
}
