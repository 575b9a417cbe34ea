package workspace

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
)

// requireIsolation refuses to add a second workspace if row-level security does not apply in both services.
// Call release when the workspace is saved: until then, no other can become the first.
func (w *Workspaces) requireIsolation(ctx context.Context, d desired) (release func(), err error) {
	var known int64
	err = w.DB.Tx(ctx, func(tx *gorm.DB) error {
		same := pg.AcrossWorkspaces(tx).Model(&address{}).
			Where("coalesce(claim, workspace_id) = ? or slug = ?", d.claim, d.slug)
		return same.Count(&known).Error
	})
	if err != nil || known > 0 {
		return func() {}, err
	}
	bypass, _ := w.DB.Bypass(ctx)
	if bypass == nil && w.Notes != nil {
		bypass = w.Notes.Bypass(ctx)
	}
	if bypass == nil {
		return func() {}, nil
	}

	refusal := errs.Conflict("row-security-bypassed", "No second workspace can be created: "+bypass.Error())
	release, free, err := w.DB.Reserve(ctx, pg.TakeAlone, "first workspace")
	if err != nil {
		return nil, err
	}
	if !free {
		return nil, refusal
	}
	others, err := w.DB.Workspaces(ctx)
	if err == nil && len(others) > 0 {
		err = refusal
	}
	if err != nil {
		release()
		return nil, err
	}
	return release, nil
}
