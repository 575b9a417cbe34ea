package apitoken

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	// reuseGrace is how long a refresh token works after its own replacement. Processes of one app
	// share a stored token, and an idle one sends its old copy much later.
	reuseGrace = time.Hour
	// maxEarlier limits the replaced keys and the earlier secrets that are kept for an app.
	maxEarlier = 100
)

type replacedKey struct {
	Hash []byte    `json:"hash"`
	At   time.Time `json:"at"`
	Code bool      `json:"code,omitempty"`
}

// appSecret is an earlier secret of an app's token, which lives out its hour.
type appSecret struct {
	WorkspaceID tenant.ID
	TokenID     ID
	Hash        []byte
	ExpiresAt   time.Time
}

// Issued is what an app gets for a key.
type Issued struct {
	Secret, Refresh string
	Access          Access
}

var errCopied = errors.New("a key was used after its grace period")

// Renew returns a new secret and the current refresh token for a key. A key that is used after its
// grace period was copied, and disconnects the app. check decides whether the request fits the app.
// It has to tell a code from a refresh token by App.Challenge.
func (s Apps) Renew(ctx context.Context, in tenant.ID, key string, check func(App) error) (got Issued, _ error) {
	err := change.Do(ctx, s.DB, in, func(tx *gorm.DB) ([]change.Event, error) {
		t, err := lockFamily(tx, key)
		if err != nil {
			return nil, err
		}
		now, was := s.DB.Now(), *t.App
		switch got.Refresh, err = t.App.rotate(key, now); {
		case errors.Is(err, errCopied):
			return change.RevokeTokens(tx.Where("id = ?", t.ID), t.Person)
		case err != nil || !now.Before(t.ExpiresAt):
			return nil, ErrKey
		}
		if err := check(was); err != nil {
			return nil, err
		}
		got.Secret, got.Access = secret.New(secret.AppToken), t.Access()
		return nil, replaceSecret(tx, t, got.Secret, now)
	})
	if err == nil && got.Refresh == "" { // the revocation had to be committed
		err = ErrKey
	}
	return got, err
}

// lockFamily locks the token that a key belongs to, as a revocation does.
func lockFamily(tx *gorm.DB, key string) (Token, error) {
	family, _, _ := strings.Cut(key, ".")
	t, err := postgres.Take[Token](postgres.ForUpdate(tx).Where("id = (?)", appTokens(tx).Where("family_hash = ?", onetime.Hash(family))), ErrKey)
	if err != nil {
		return t, err
	}
	app, err := postgres.Take[App](tx.Where("token_id = ?", t.ID), ErrKey)
	if t.App = &app; err != nil {
		return t, err
	}
	return t, requireTokens(tx)
}

// rotate replaces the current key, and returns the next one. For a refresh token within its grace
// period, it returns the current key, so all processes of an app end up with the same one.
func (a *App) rotate(key string, now time.Time) (string, error) {
	is := func(hash []byte) bool { return subtle.ConstantTimeCompare(hash, onetime.Hash(key)) == 1 }
	a.Replaced = slices.DeleteFunc(a.Replaced, func(r replacedKey) bool { return now.Sub(r.At) > reuseGrace })
	if is(a.KeyHash) {
		if len(a.Salt) == 0 {
			a.Salt = []byte(rand.Text())
		}
		a.Replaced = append(a.Replaced[max(0, len(a.Replaced)+1-maxEarlier):], replacedKey{Hash: a.KeyHash, At: now, Code: a.Challenge != ""})
		key = a.successor(key)
		a.KeyHash, a.Challenge = onetime.Hash(key), ""
		return key, nil
	}
	at := slices.IndexFunc(a.Replaced, func(r replacedKey) bool { return is(r.Hash) })
	if at < 0 {
		return "", errCopied
	}
	for range a.Replaced[at:] {
		key = a.successor(key)
	}
	if a.Replaced[at].Code || !is(a.KeyHash) { // a code works once
		return "", ErrKey
	}
	return key, nil
}

func (a *App) successor(key string) string {
	family, _, _ := strings.Cut(key, ".")
	mac := hmac.New(sha256.New, a.Salt)
	mac.Write([]byte(key)) // writing to a hash cannot fail
	return family + "." + base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

// replaceSecret saves the app with a new secret, and keeps the earlier ones that have not expired.
func replaceSecret(tx *gorm.DB, t Token, text string, now time.Time) error {
	if err := tx.Create(&appSecret{WorkspaceID: t.Workspace, TokenID: t.ID, Hash: t.Hash, ExpiresAt: t.App.RenewedAt.Add(AccessLife)}).Error; err != nil {
		return err
	}
	kept := tx.Model(&appSecret{}).Select("hash").Where("token_id = ? and expires_at > ?", t.ID, now).Order("expires_at desc").Limit(maxEarlier)
	if err := tx.Where("token_id = ? and hash not in (?)", t.ID, kept).Delete(&appSecret{}).Error; err != nil {
		return err
	}
	t.App.RenewedAt = now
	if err := tx.Select("key_hash", "challenge", "salt", "replaced", "renewed_at").Updates(t.App).Error; err != nil {
		return err
	}
	return tx.Model(&Token{ID: t.ID}).Updates(Token{Hash: onetime.Hash(text), ExpiresAt: now.Add(appDays * day)}).Error
}
