package store

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/tenant"
)

// MinAuditRetention is the time for which the database refuses to delete entries.
const MinAuditRetention = 30 * 24 * time.Hour

// DeleteOldAudit is the job that deletes old entries of a workspace's audit log.
type DeleteOldAudit struct{}

// Kind implements job.Job.
func (DeleteOldAudit) Kind() string { return "delete-old-audit" }

// Queue implements job.Job.
func (DeleteOldAudit) Queue() string { return job.Default }

// EndOverdue is the job that ends the access of guests and the time of sealed notes.
type EndOverdue struct{}

// Kind implements job.Job.
func (EndOverdue) Kind() string { return "end-overdue" }

// Queue implements job.Job.
func (EndOverdue) Queue() string { return job.Default }

// ForgetAudit deletes the entries before a time, some thousand at a time, and returns their number.
func (s *Store) ForgetAudit(ctx context.Context, in tenant.ID, before time.Time) (deleted int64, err error) {
	const batch = 5000
	err = job.Repeat(ctx, func() (bool, error) {
		var some int64
		err := s.in(ctx, in, func(tx *gorm.DB) error {
			done := tx.Exec("delete from audit_entries where (at, id) in (select at, id from audit_entries where at < ? order by at limit ?)", before, batch)
			some = done.RowsAffected
			return done.Error
		})
		deleted += some
		return some == batch, err
	})
	return deleted, err
}
