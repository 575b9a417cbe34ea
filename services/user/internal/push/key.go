package push

import (
	"context"
	"crypto/ecdh"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/user/internal/postgres"
)

// keyID is to what the encrypted key belongs.
const keyID = "web push"

// keyRow is the one row of its table.
type keyRow struct {
	ID  bool
	Key []byte
}

// TableName implements gorm's interface.
func (keyRow) TableName() string { return "push_key" }

// WorkspaceColumn implements pg.WorkspaceColumner: all workspaces share the key.
func (keyRow) WorkspaceColumn() string { return "" }

// Key returns the key with which this installation signs what it sends. It is created at its first
// use. If the stored key cannot be decrypted, a new one replaces it, and browsers have to subscribe
// again.
func (d Devices) Key(ctx context.Context) (*ecdh.PrivateKey, error) {
	fresh, err := ecdh.P256().GenerateKey(nil)
	if err != nil {
		return nil, fmt.Errorf("create a key for web push: %w", err)
	}
	var key []byte
	err = d.DB.Tx(ctx, func(tx *gorm.DB) error {
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&keyRow{ID: true, Key: []byte{}}).Error; err != nil {
			return err
		}
		stored, err := postgres.Take[keyRow](postgres.ForUpdate(tx), gorm.ErrRecordNotFound)
		if err != nil {
			return err
		}
		var current bool
		if key, current, err = d.DB.Secrets.Decrypt(keyID, stored.Key); current {
			return nil
		} else if err != nil {
			key = fresh.Bytes()
		}
		if stored.Key, err = d.DB.Secrets.Encrypt(keyID, key); err != nil {
			return err
		}
		return tx.Updates(&stored).Error
	})
	if err != nil {
		return nil, fmt.Errorf("read the key for web push: %w", err)
	}
	return ecdh.P256().NewPrivateKey(key)
}
