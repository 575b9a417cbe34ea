package person

import (
	"context"
	"database/sql/driver"
	_ "embed" // the list of common passwords
	"log/slog"
	"strings"
	"sync"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
)

const (
	minPassword      = 10 // characters
	maxPassword      = 128
	maxPasswordBytes = 1024
)

// PasswordHash is a stored password. It is hidden in logs.
type PasswordHash string

// String hides the hash.
func (PasswordHash) String() string { return "(hidden)" }

// LogValue hides the hash from slog.
func (PasswordHash) LogValue() slog.Value { return slog.StringValue("(hidden)") }

// Value implements driver.Valuer. Without it, a driver could store what String returns.
func (h PasswordHash) Value() (driver.Value, error) { return string(h), nil }

// Hasher hashes and verifies passwords. Both methods may have to wait, and return errs.Unavailable
// if too many callers wait.
type Hasher interface {
	Hash(ctx context.Context, password string) (PasswordHash, error)
	// Verify reports whether the password matches the hash, and whether the hash has outdated
	// parameters. For the zero hash it does the same work and returns false.
	Verify(ctx context.Context, hash PasswordHash, password string) (ok, outdated bool, err error)
}

// VerifyPassword returns ErrWrongPassword unless the actor has signed in and gives their password.
func (a Actor) VerifyPassword(ctx context.Context, hasher Hasher, password string) error {
	if err := a.RequireSession(); err != nil {
		return err
	}
	ok, _, err := hasher.Verify(ctx, a.Password, password)
	if err == nil && !ok {
		return ErrWrongPassword
	}
	return err
}

//go:embed common_passwords.txt
var commonPasswords string

//nolint:gochecknoglobals // a constant in all but name: read from the binary once, never changed
var commonPassword = sync.OnceValue(func() map[string]struct{} {
	lines := strings.Split(commonPasswords, "\n")
	set := make(map[string]struct{}, len(lines))
	for _, line := range lines {
		set[line] = struct{}{}
	}
	return set
})

// CheckPassword returns an error if the password is too short, too long or easy to guess for this
// address and name. field is the name of the input field. All characters count, including spaces.
func CheckPassword(field, password string, email Email, name Name) error {
	characters := utf8.RuneCountInString(password)
	switch {
	case len(password) > maxPasswordBytes || characters > maxPassword:
		return errs.Invalid("password-too-long", "A password has at most %d characters.", maxPassword).WithField(field)
	case characters < minPassword:
		return errs.Invalid("password-too-short", "A password has at least %d characters.", minPassword).WithField(field)
	case guessable(password, email, name):
		return errs.Invalid("password-too-common", "This password is easy to guess. Please choose another one.").WithField(field)
	}
	return nil
}

func guessable(password string, email Email, name Name) bool {
	folded := strings.ToLower(strings.TrimSpace(password))
	if _, common := commonPassword()[folded]; common {
		return true
	}
	return folded == string(email) || folded == strings.ToLower(string(name))
}
