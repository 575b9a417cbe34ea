package store

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/user/internal/keyring"
)

// Keys is a keyring.Store. It keeps the private keys encrypted.
type Keys struct {
	db      *pg.DB
	secrets keyring.Secrets
	log     *slog.Logger
	lost    sync.Map // ids of keys that cannot be decrypted, each logged once
}

// NewKeys returns a store of signing keys that encrypts with the first of secrets.
func NewKeys(db *pg.DB, secrets keyring.Secrets, log *slog.Logger) *Keys {
	return &Keys{db: db, secrets: secrets, log: log}
}

type keyRow struct {
	ID        string
	Seed      []byte // encrypted, or 32 bytes in plain text
	CreatedAt time.Time
	SignsFrom time.Time
}

// TableName implements gorm's interface.
func (keyRow) TableName() string { return "signing_keys" }

// Ring returns all signing keys in the order in which they begin to sign. Keys that are not
// encrypted with the first secret are encrypted again. Keys that no secret decrypts are left out;
// if none remains, the keyring creates a new one, and sessions continue.
func (s *Keys) Ring(ctx context.Context) (keyring.Ring, error) {
	var ring keyring.Ring
	err := s.db.Tx(ctx, func(tx *gorm.DB) (err error) {
		ring, err = s.read(tx)
		return err
	})
	return ring, err
}

// Rotate changes the ring. Other replicas wait until it returns.
func (s *Keys) Rotate(ctx context.Context, change func(keyring.Ring) (keyring.Rotation, error)) (keyring.Ring, error) {
	var ring keyring.Ring
	err := s.db.Tx(ctx, func(tx *gorm.DB) error {
		if err := exec(tx, "lock signing keys", "select pg_advisory_xact_lock(hashtextextended('signing_keys', 0))"); err != nil {
			return err
		}
		have, err := s.read(tx)
		if err != nil {
			return err
		}
		rotation, err := change(have)
		if err != nil {
			return err
		}
		if err := s.save(tx, rotation); err != nil {
			return err
		}
		ring, err = s.read(tx)
		return err
	})
	return ring, err
}

func (s *Keys) save(tx *gorm.DB, rotation keyring.Rotation) error {
	if len(rotation.Remove) > 0 {
		if err := exec(tx, "delete signing keys", "delete from signing_keys where id in ?", rotation.Remove); err != nil {
			return err
		}
	}
	if rotation.Add == nil {
		return nil
	}
	sealed, err := s.secrets.Seal(rotation.Add.ID, rotation.Add.Private)
	if err != nil {
		return err
	}
	row := keyRow{ID: rotation.Add.ID, Seed: sealed, CreatedAt: rotation.Add.CreatedAt, SignsFrom: rotation.Add.SignsFrom}
	if err := tx.Create(&row).Error; err != nil {
		return fmt.Errorf("add signing key: %w", err)
	}
	return nil
}

func (s *Keys) read(tx *gorm.DB) (keyring.Ring, error) {
	var rows []keyRow
	if err := tx.Order("signs_from, id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read signing keys: %w", err)
	}
	ring := make(keyring.Ring, 0, len(rows))
	for _, r := range rows {
		key, current, err := s.secrets.Open(r.ID, r.Seed)
		if err != nil {
			if _, logged := s.lost.LoadOrStore(r.ID, true); !logged {
				s.log.WarnContext(tx.Statement.Context, "a signing key is left out: SIGNING_KEYS_SECRET is not the one that it was stored with",
					slog.String("key_id", r.ID), telemetry.Err(err))
			}
			continue
		}
		if !current {
			if err := s.sealAgain(tx, r, key); err != nil {
				return nil, err
			}
		}
		ring = append(ring, keyring.Key{ID: r.ID, Private: key, CreatedAt: r.CreatedAt, SignsFrom: r.SignsFrom})
	}
	return ring, nil
}

func (s *Keys) sealAgain(tx *gorm.DB, row keyRow, key ed25519.PrivateKey) error {
	sealed, err := s.secrets.Seal(row.ID, key)
	if err != nil {
		return err
	}
	return exec(tx, "encrypt signing key", "update signing_keys set seed = ? where id = ? and seed = ?", sealed, row.ID, row.Seed)
}
