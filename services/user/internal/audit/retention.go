package audit

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// MinRetention is the time for which the database refuses to delete entries.
const MinRetention = 30 * 24 * time.Hour

// DeleteOld is the job that deletes old entries of a workspace's log.
type DeleteOld struct{}

// Kind implements job.Job.
func (DeleteOld) Kind() string { return "delete-old-audit" }

// Queue implements job.Job.
func (DeleteOld) Queue() string { return job.Default }

// DeleteBefore deletes the entries before a time, in batches, and returns their number.
func (l Log) DeleteBefore(ctx context.Context, in tenant.ID, before time.Time) (deleted int64, err error) {
	const batch = 5000
	err = job.Repeat(ctx, func() (bool, error) {
		some, err := postgres.Get(ctx, l.DB, in, func(tx *gorm.DB) (int64, error) {
			oldest := tx.Model(&Entry{}).Select("at, id").Where("at < ?", before).Order("at").Limit(batch)
			done := tx.Where("(at, id) in (?)", oldest).Delete(&Entry{})
			return done.RowsAffected, done.Error
		})
		deleted += some
		return some == batch, err
	})
	return deleted, err
}
