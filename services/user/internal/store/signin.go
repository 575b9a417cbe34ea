package store

import (
	"context"
	"database/sql/driver"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"
	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// signInColumn are a workspace's ways to sign in, without the client's secret, in a jsonb column.
type signInColumn identity.Settings

// Value implements driver.Valuer.
func (c signInColumn) Value() (driver.Value, error) {
	m := workspace.SignInMessage(identity.Settings(c))
	if m.GetIdentityProvider() != nil {
		m.IdentityProvider.ClientSecretSha256 = nil
	}
	text, err := protojson.Marshal(m)
	return string(text), err
}

// Scan implements sql.Scanner. It ignores fields that a newer version of the service has added.
func (c *signInColumn) Scan(from any) error {
	text, ok := from.(string)
	if raw, is := from.([]byte); is {
		text, ok = string(raw), true
	}
	if !ok {
		return fmt.Errorf("ways to sign in cannot be read from %T", from)
	}
	var m workspacev1.SignIn
	if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal([]byte(text), &m); err != nil {
		return fmt.Errorf("ways to sign in: %w", err)
	}
	*c = signInColumn(workspace.ParseSignIn(&m))
	return nil
}

type signInRow struct {
	SignIn       signInColumn
	ClientSecret []byte
}

// SignInSettings returns the workspace's own ways to sign in.
func (s *Store) SignInSettings(ctx context.Context, in tenant.ID) (found identity.Settings, err error) {
	err = s.in(ctx, in, func(tx *gorm.DB) (err error) {
		found, err = s.readSignIn(tx, in)
		return err
	})
	return found, err
}

// readSignIn encrypts a client's secret again if it was encrypted with an old secret of the
// service. If it cannot be decrypted, it is empty: the provider refuses it until the workspace is
// applied again.
func (s *Store) readSignIn(tx *gorm.DB, in tenant.ID) (identity.Settings, error) {
	var row signInRow
	if err := one(tx.Table("workspaces").Select("sign_in, client_secret").Where("id = ?", string(in)), &row, workspace.ErrNotFound); err != nil {
		return identity.Settings{}, err
	}
	found := identity.Settings(row.SignIn)
	if found.Provider == nil {
		return found, nil
	}
	text, current, err := s.secrets.OpenText(string(in), row.ClientSecret)
	found.Provider.ClientSecret = identity.Secret(text)
	if err != nil || current {
		return found, nil //nolint:nilerr // see above
	}
	return found, s.putSignIn(tx, in, found)
}

func (s *Store) putSignIn(tx *gorm.DB, in tenant.ID, own identity.Settings) error {
	sealed := []byte{}
	if own.Provider != nil {
		if len(s.secrets) == 0 {
			return workspace.ErrNoSecret
		}
		var err error
		if sealed, err = s.secrets.SealText(string(in), string(own.Provider.ClientSecret)); err != nil {
			return err
		}
	}
	return exec(tx, "save ways to sign in", "update workspaces set sign_in = ?, client_secret = ? where id = ?", signInColumn(own), sealed, string(in))
}
