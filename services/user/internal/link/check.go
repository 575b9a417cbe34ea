package link

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// CheckLinks runs the job. The links show nothing already, but would again as soon as somebody gave their creators a
// role. Sites stay: administrators see a notice while one is paused.
func (l Links) CheckLinks(ctx context.Context, in tenant.ID, _ change.CheckLinks) error {
	if l.Notes == nil {
		return nil
	}
	all, err := postgres.List[Link](ctx, l.DB, in, func(tx *gorm.DB) *gorm.DB {
		// In a random order, so that a job that runs out of time does not always miss the same ones.
		return tx.Where("site = ''").Where(notExpired, l.DB.Now()).Order("random()")
	})
	if err != nil {
		return err
	}
	for _, one := range all {
		if err := l.check(ctx, one); err != nil {
			return err
		}
	}
	return nil
}

func (l Links) check(ctx context.Context, one Link) error {
	if lost, err := l.Notes.HasLost(ctx, one.Workspace, one.Note, one.By); err != nil || !lost {
		return err
	}
	return change.Do(ctx, l.DB, one.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		return change.RevokeLinks(tx.Where("id = ?", one.ID), "")
	})
}
