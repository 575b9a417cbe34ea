package store

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/tenant"
)

// Audit adds entries to the audit log.
func (s *Store) Audit(ctx context.Context, in tenant.ID, entries ...audit.Entry) error {
	return s.in(ctx, in, func(tx *gorm.DB) error { return s.audit(tx, in, entries...) })
}

func (s *Store) audit(tx *gorm.DB, _ tenant.ID, entries ...audit.Entry) error {
	return audit.Add(tx, s.db, entries...)
}
