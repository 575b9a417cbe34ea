package keyring

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"log/slog"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/telemetry"
)

type keyRow struct {
	ID        string
	Seed      []byte // encrypted, or 32 bytes in plain text
	CreatedAt time.Time
	SignsFrom time.Time
}

// TableName implements gorm's interface.
func (keyRow) TableName() string { return "signing_keys" }

// WorkspaceColumn implements pg.WorkspaceColumner: all workspaces share the key.
func (keyRow) WorkspaceColumn() string { return "" }

// read returns all keys in the order in which they begin to sign. Keys that are not encrypted with
// the first secret are encrypted again. Keys that no secret decrypts are left out; if none remains,
// the keyring creates a new one, and sessions continue.
func (k *Keyring) read(tx *gorm.DB) (Ring, error) {
	var rows []keyRow
	if err := tx.Order("signs_from, id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read signing keys: %w", err)
	}
	ring := make(Ring, 0, len(rows))
	for _, r := range rows {
		key, current, err := k.secrets.Open(r.ID, r.Seed)
		if err != nil {
			if _, logged := k.lost.LoadOrStore(r.ID, true); !logged {
				k.log.WarnContext(tx.Statement.Context, "a signing key is skipped: SIGNING_KEYS_SECRET is not the one that it was stored with",
					slog.String("key_id", r.ID), telemetry.Err(err))
			}
			continue
		}
		othersNeedIt := len(r.Seed) == ed25519.SeedSize && k.now().Sub(k.started) < rolloutTime
		if !current && !othersNeedIt {
			sealed, err := k.secrets.Seal(r.ID, key)
			if err == nil {
				err = tx.Model(&r).Where("seed = ?", r.Seed).Update("seed", sealed).Error
			}
			if err != nil {
				return nil, fmt.Errorf("encrypt signing key: %w", err)
			}
		}
		ring = append(ring, Key{ID: r.ID, Private: key, CreatedAt: r.CreatedAt, SignsFrom: r.SignsFrom})
	}
	return ring, nil
}

// rotate saves the rotation that is due. Other replicas wait until it returns.
func (k *Keyring) rotate(ctx context.Context, force bool) error {
	err := k.db.Tx(ctx, func(tx *gorm.DB) error {
		if err := tx.Exec("select pg_advisory_xact_lock(hashtextextended('signing_keys', 0))").Error; err != nil {
			return err
		}
		have, err := k.read(tx)
		if err != nil {
			return err
		}
		due, err := k.policy.due(have, k.now(), force)
		if err != nil {
			return err
		}
		if err := tx.Where("id in ?", due.Remove).Delete(&keyRow{}).Error; err != nil || due.Add == nil {
			return err
		}
		sealed, err := k.secrets.Seal(due.Add.ID, due.Add.Private)
		if err != nil {
			return err
		}
		return tx.Create(&keyRow{ID: due.Add.ID, Seed: sealed, CreatedAt: due.Add.CreatedAt, SignsFrom: due.Add.SignsFrom}).Error
	})
	if err != nil {
		return fmt.Errorf("rotate signing keys: %w", err)
	}
	_, err = k.load(ctx)
	return err
}
