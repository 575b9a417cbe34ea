package session

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/tenant"
)

// DeleteExpired is the job that deletes a workspace's expired sessions, with their network addresses, push
// subscriptions and tokens of identity providers.
type DeleteExpired struct{}

// Kind implements job.Job.
func (DeleteExpired) Kind() string { return "delete-expired-sessions" }

// Queue implements job.Job.
func (DeleteExpired) Queue() string { return job.Default }

// DeleteExpired runs the job.
func (s *Sessions) DeleteExpired(ctx context.Context, in tenant.ID, _ DeleteExpired) error {
	return s.DB.In(ctx, in, func(tx *gorm.DB) error {
		return tx.Where("expires_at <= ?", s.DB.Now()).Delete(&row{}).Error
	})
}
