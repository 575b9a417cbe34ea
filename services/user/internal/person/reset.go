package person

import (
	"crypto/subtle"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
)

// ResetLife is how long a forgotten password can be replaced after the owner allowed it.
const ResetLife = 24 * time.Hour

// ErrResetInvalid does not say what is wrong, so that guessing codes reveals nothing.
var ErrResetInvalid = errs.Forbidden("reset-invalid", "This link was used or replaced, or it has expired. Please ask the workspace's owner for a new one.").WithField("code")

// Reset lets whoever has its code replace a forgotten password once. The zero Reset lets nobody.
type Reset struct {
	Hash  string // of the code
	Until time.Time
}

// AllowReset replaces an earlier Reset.
func (p *Person) AllowReset(code onetime.Code, now time.Time) error {
	if !p.Active {
		return ErrNotFound
	}
	p.Reset = Reset{Hash: string(code.Hash()), Until: now.Add(ResetLife)}
	return nil
}

// MayReset returns ErrResetInvalid unless code can replace the password now.
func (p *Person) MayReset(code onetime.Code, now time.Time) error {
	if !p.Active || !now.Before(p.Reset.Until) || subtle.ConstantTimeCompare([]byte(p.Reset.Hash), code.Hash()) == 0 {
		return ErrResetInvalid
	}
	return nil
}
