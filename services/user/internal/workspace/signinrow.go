package workspace

import (
	"database/sql/driver"

	"google.golang.org/protobuf/encoding/protojson"
	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// signInColumn are a workspace's ways to sign in, without the client's secret, in a jsonb column.
type signInColumn identity.Settings

// Value implements driver.Valuer.
func (c signInColumn) Value() (driver.Value, error) {
	m := SignInMessage(identity.Settings(c))
	if m.GetIdentityProvider() != nil {
		m.IdentityProvider.ClientSecretSha256 = nil
	}
	text, err := protojson.Marshal(m)
	return string(text), err
}

// Scan implements sql.Scanner.
func (c *signInColumn) Scan(from any) error {
	var m workspacev1.SignIn
	err := scanMessage(from, &m)
	*c = signInColumn(ParseSignIn(&m))
	return err
}

type signInRow struct {
	SignIn       signInColumn
	ClientSecret []byte
}

// ReadSignIn returns the workspace's own ways to sign in. It encrypts a client's secret again if it was encrypted with an old secret of the
// service. If it cannot be decrypted, it is empty: the provider refuses it until the workspace is
// applied again.
func ReadSignIn(tx *gorm.DB, db *postgres.DB, in tenant.ID) (identity.Settings, error) {
	row, err := postgres.Take[signInRow](postgres.ThisWorkspace(tx).Select("sign_in, client_secret"), ErrNotFound)
	if err != nil {
		return identity.Settings{}, err
	}
	found := identity.Settings(row.SignIn)
	if found.Provider == nil {
		return found, nil
	}
	text, current, err := db.Secrets.Decrypt(string(in), row.ClientSecret)
	found.Provider.ClientSecret = identity.Secret(text)
	if err != nil || current {
		return found, nil //nolint:nilerr // see above
	}
	return found, putSignIn(tx, db, in, found)
}

// putSignIn saves the ways to sign in.
func putSignIn(tx *gorm.DB, db *postgres.DB, in tenant.ID, own identity.Settings) error {
	sealed := []byte{}
	if own.Provider != nil {
		if len(db.Secrets) == 0 {
			return ErrNoSecret
		}
		var err error
		if sealed, err = db.Secrets.Encrypt(string(in), []byte(own.Provider.ClientSecret)); err != nil {
			return err
		}
	}
	return postgres.ThisWorkspace(tx).Where("id = ?", in).
		Updates(map[string]any{"sign_in": signInColumn(own), "client_secret": sealed}).Error
}
