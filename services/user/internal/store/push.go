package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

// pushKeyID is to what the encrypted key belongs.
const pushKeyID = "web push"

// PushKey implements push.Store. If the stored key cannot be decrypted, fresh replaces it, and browsers
// have to subscribe again.
func (s *Store) PushKey(ctx context.Context, fresh []byte) ([]byte, error) {
	var key string
	err := s.db.Tx(ctx, func(tx *gorm.DB) error {
		sealed, err := s.secrets.SealText(pushKeyID, string(fresh))
		if err != nil {
			return err
		}
		if err := exec(tx, "create the key for web push", "insert into push_key (key) select ?::bytea on conflict do nothing", sealed); err != nil {
			return err
		}
		var stored []byte
		if err := tx.Raw("select key from push_key for update").Row().Scan(&stored); err != nil {
			return fmt.Errorf("read the key for web push: %w", err)
		}
		var current bool
		if key, current, err = s.secrets.OpenText(pushKeyID, stored); err != nil {
			key = string(fresh)
		}
		if current {
			return nil
		}
		if sealed, err = s.secrets.SealText(pushKeyID, key); err != nil {
			return err
		}
		return exec(tx, "encrypt the key for web push", "update push_key set key = ?", sealed)
	})
	return []byte(key), err
}

// Subscribe implements push.Store.
func (s *Store) Subscribe(ctx context.Context, by person.Actor, to push.Subscription) error {
	return s.in(ctx, by.Workspace, func(tx *gorm.DB) error {
		done := tx.Exec(`insert into push_subscriptions (workspace_id, session_id, endpoint, p256dh, auth)
			select workspace_id, id, ?, ?, ? from sessions where id = ? and person_id = ?
			on conflict (workspace_id, session_id) do update set endpoint = excluded.endpoint, p256dh = excluded.p256dh, auth = excluded.auth`,
			to.Endpoint, to.P256DH, to.Auth, by.Session, string(by.ID))
		if done.Error != nil {
			return fmt.Errorf("save push subscription: %w", done.Error)
		}
		if done.RowsAffected == 0 {
			return session.ErrEnded
		}
		return nil
	})
}

// Unsubscribe implements push.Store.
func (s *Store) Unsubscribe(ctx context.Context, in tenant.ID, session string) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		return exec(tx, "delete push subscription", "delete from push_subscriptions where session_id = ?", session)
	})
}

// Subscribed implements push.Store.
func (s *Store) Subscribed(ctx context.Context, in tenant.ID, session string) (is bool, err error) {
	err = s.in(ctx, in, func(tx *gorm.DB) error {
		return tx.Raw("select exists (select from push_subscriptions where session_id = ?)", session).Row().Scan(&is)
	})
	return is, err
}

// PushLater adds the job that tells a person's browsers of a notification, if there are any, in tx.
func (s *Store) PushLater(tx *gorm.DB, n push.Notification) error {
	var subscribed bool
	err := tx.Raw(`select exists (
		select from push_subscriptions p join sessions s on s.workspace_id = p.workspace_id and s.id = p.session_id where s.person_id = ?)`, string(n.Person)).Row().Scan(&subscribed)
	if err != nil || !subscribed {
		return err
	}
	return job.Add(tx, n)
}

// DevicesOf returns the browsers in which a person is signed in and wants to be told.
func (s *Store) DevicesOf(ctx context.Context, in tenant.ID, who person.ID, now time.Time) ([]push.Device, error) {
	var rows []struct{ SessionID, Language, Endpoint, P256dh, Auth string }
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		rows = nil
		return tx.Raw(`select p.*, s.language from push_subscriptions p join sessions s on s.workspace_id = p.workspace_id and s.id = p.session_id
			join people w on w.workspace_id = s.workspace_id and w.id = s.person_id and w.active
			where s.person_id = ? and s.expires_at > ?`, string(who), now).Scan(&rows).Error
	})
	devices := make([]push.Device, len(rows))
	for i, r := range rows {
		devices[i] = push.Device{Session: r.SessionID, Language: r.Language, Subscription: push.Subscription{Endpoint: r.Endpoint, P256DH: r.P256dh, Auth: r.Auth}}
	}
	return devices, err
}
