// Package dataid stores the identity of a workspace's data. Both services have it, so a database that was
// lost or swapped can be told from a workspace that is new.
//
// Only a creation, a load from an archive and one migration write an identity, and nothing replaces one.
// Event handlers must never write it: a replay would put it into an emptied database.
//
// Imports gorm, the generated messages, and the internal packages errs, freeze, httpserver and pg.
package dataid

import (
	"context"
	"fmt"
	"regexp"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/freeze"
	"noteworks.dev/services/internal/pg"
)

type row struct {
	WorkspaceID string `gorm:"primaryKey"`
	DataID      string
	Recoveries  []string `gorm:"serializer:json"`
}

// TableName implements gorm's interface.
func (row) TableName() string { return "data_identities" }

var validID = regexp.MustCompile(`^[a-z0-9-]{1,63}$`)

// Read returns what the database has about the workspace of tx.
func Read(tx *gorm.DB, workspace string) (*workspacev1.DataState, error) {
	var found row
	if err := tx.Where("workspace_id = ?", workspace).Limit(1).Find(&found).Error; err != nil {
		return nil, fmt.Errorf("read the data's identity: %w", err)
	}
	frozen, err := freeze.Is(tx)
	if err != nil {
		return nil, err
	}
	state := &workspacev1.DataState{Frozen: frozen}
	if found.DataID != "" {
		state.Identity = &workspacev1.DataIdentity{Id: found.DataID, Recoveries: found.Recoveries}
	}
	return state, nil
}

// Add stores an identity, unless it is nil or the workspace has one.
func Add(tx *gorm.DB, workspace string, identity *workspacev1.DataIdentity) error {
	if identity == nil {
		return nil
	}
	for _, id := range append([]string{identity.GetId()}, identity.GetRecoveries()...) {
		if !validID.MatchString(id) {
			return errs.Invalid("invalid-data-id", "An id is 1 to 63 lower-case letters, digits and hyphens.").
				WithField("identity")
		}
	}
	recoveries := append([]string{}, identity.GetRecoveries()...) // not null
	added := &row{WorkspaceID: workspace, DataID: identity.GetId(), Recoveries: recoveries}
	return tx.Clauses(clause.OnConflict{DoNothing: true}).Create(added).Error
}

// Delete removes a workspace's identity. It comes before the deletion of the data.
func Delete(tx *gorm.DB, workspace string) error {
	return tx.Where("workspace_id = ?", workspace).Delete(&row{}).Error
}

// Differ reports whether the note service is known to lack the data that the user service has.
func Differ(user, note *workspacev1.DataState) bool {
	return user.GetIdentity() != nil && note != nil && note.GetIdentity().GetId() != user.GetIdentity().GetId()
}

// TablesMissing reports whether the database responds and is not migrated, as after the loss of its volume.
func TablesMissing(ctx context.Context, db *pg.DB) (missing bool) {
	err := db.Tx(ctx, func(tx *gorm.DB) error {
		return tx.Raw(`select to_regclass('data_identities') is null`).Scan(&missing).Error
	})
	return err == nil && missing
}
