// Package factor manages second factors: passkeys, codes from an app, and recovery codes.
//
// It guarantees:
//   - A code or a passkey's answer works once.
//   - After five wrong codes from an app, each further attempt waits twice as long, up to an hour.
//     Passkeys and recovery codes cannot be guessed, so they never wait.
//   - A factor that cannot be used here, because of another host or a lost secret, is still asked for.
package factor

import (
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Kind is the kind of a factor.
type Kind string

// The kinds of factors. Recovery codes exist only beside one of the others.
const (
	Passkey  Kind = "passkey"
	App      Kind = "app"
	Recovery Kind = "recovery"
)

const (
	maxFactors = 20 // passkeys and apps of a person
	maxName    = 100
	maxCode    = 100
	maxAnswer  = 16 << 10 // bytes of a passkey's answer

	freeGuesses = 5
	longestWait = time.Hour
	// pendingLife is how long an offer or a challenge can be answered.
	pendingLife = 15 * time.Minute
)

// Factor is a passkey, an app or one recovery code.
type Factor struct {
	ID          string
	WorkspaceID tenant.ID
	PersonID    person.ID
	Kind        Kind
	Name        string
	// Host is the host name at which a passkey works.
	Host string
	// Verifier is no secret: a passkey's public key and counter, or the hash of a recovery code.
	Verifier []byte
	// Secret is what an app computes its codes from. It is empty if Sealed cannot be decrypted.
	Secret string `gorm:"-"`
	// Sealed is bound to ID, not to the workspace, so that it also opens in a restored one.
	Sealed []byte `gorm:"column:secret"`
	// Step is the interval of the app's last code. Only later ones are accepted.
	Step      int64
	CreatedAt time.Time
	UsedAt    time.Time `gorm:"default:null"`
}

// Rule says whether people who sign in with a password need a second factor.
type Rule struct {
	// Chosen is the choice in the app. Fixed means that the installation requires it.
	Chosen, Fixed bool
}

// Required reports whether either requires it.
func (r Rule) Required() bool { return r.Chosen || r.Fixed }

// Pending is what the person was last asked. A new question replaces it.
type Pending struct {
	// Secret and Creation belong to an Offer, Assertion to a Challenge.
	Secret              string
	Creation, Assertion []byte
	Until               time.Time
}

// Set is all that decides about one person's second step.
type Set struct {
	Rule    Rule
	Factors []Factor
	Pending Pending
	// Wrong counts wrong codes since the last right one. The next is refused before WaitUntil.
	Wrong     int
	WaitUntil time.Time
}

// Of returns the factors of these kinds.
func (s *Set) Of(kinds ...Kind) []Factor {
	return slices.DeleteFunc(slices.Clone(s.Factors), func(f Factor) bool { return !slices.Contains(kinds, f.Kind) })
}

func (s *Set) protected() bool { return len(s.Of(Passkey, App)) > 0 }

func (s *Set) passkeysAt(site Site) []Factor {
	return slices.DeleteFunc(s.Of(Passkey), func(f Factor) bool { return f.Host != site.Host })
}

func (s *Set) remove(which func(Factor) bool) { s.Factors = slices.DeleteFunc(s.Factors, which) }

func (s *Set) guessedWrong(now time.Time) {
	if s.Wrong++; s.Wrong >= freeGuesses {
		s.WaitUntil = now.Add(min(time.Minute<<min(s.Wrong-freeGuesses, 10), longestWait))
	}
}

// Site is where the person uses the workspace.
type Site struct {
	// Origin has a scheme and perhaps a port, Host has neither.
	Origin, Host string
}

// Proof is a person's answer to a Challenge or an Offer. The zero Proof is no answer.
type Proof struct {
	// Code is from an app, or a recovery code.
	Code string
	// Passkey is the browser's credential, as JSON.
	Passkey string
}

// Check returns an error for a proof that no app or browser can have made.
func (p Proof) Check() error {
	switch {
	case len(p.Code) > maxCode:
		return errs.Invalid("invalid-second-factor", "This code is too long.").WithField("factorCode")
	case len(p.Passkey) > maxAnswer:
		return errs.Invalid("invalid-second-factor", "The passkey response is too long.").WithField("passkey")
	case p.Code != "" && p.Passkey != "":
		return errs.Invalid("invalid-second-factor", "Send a code or a passkey response, not both.").WithField("passkey")
	}
	return nil
}

// Challenge says how a person can prove who they are. A recovery code always can.
type Challenge struct {
	App bool
	// Passkey has the options for the browser as JSON; empty without a passkey for this host.
	Passkey string
}

// Offer is what a person needs to add a factor of either kind.
type Offer struct {
	// Secret is for typing into an app. Picture is a PNG of the QR code, and URL its content.
	Secret, URL string
	Picture     []byte
	// Passkey has the options for the browser as JSON; empty where the address allows no passkeys.
	Passkey string
}

// NeededError means that the same request has to come again with a Proof. One of its fields is set.
type NeededError struct {
	Challenge *Challenge
	Offer     *Offer
}

func (e *NeededError) Error() string { return e.Unwrap().Error() }

// Unwrap returns an *errs.Error.
func (e *NeededError) Unwrap() error {
	if e.Offer != nil {
		return errs.Forbidden("second-factor-setup-needed", "This workspace requires a second factor. Set one up to sign in.")
	}
	return errs.Forbidden("second-factor-needed", "Confirm with your passkey, a code from your app, or a recovery code.")
}

// Errors that callers distinguish.
var (
	ErrWrong    = errs.Forbidden("wrong-second-factor", "The code or the passkey is wrong, or was used before.")
	ErrNotFound = errs.NotFound("not-found", "You have no such second factor.")

	errNoOffer  = errs.Conflict("offer-expired", "This took too long. Please begin again.")
	errTooMany  = errs.Conflict("too-many-factors", "You can have %d passkeys and apps. Remove one first.", maxFactors)
	errLast     = errs.Conflict("second-factor-required", "This workspace requires a second factor. Add another one first.")
	errNoFactor = errs.Conflict("no-second-factor", "Recovery codes need a passkey or an app. Add one first.")
	errFixed    = errs.Conflict("second-factor-fixed", "The NoteWorkspace requires a second factor. It can only be changed there.")
)

func parseName(s string) (string, error) {
	odd := func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp) }
	if s = strings.TrimSpace(s); utf8.RuneCountInString(s) > maxName || strings.ContainsFunc(s, odd) {
		return "", errs.Invalid("invalid-name", "A name must be one line of at most %d characters.", maxName).WithField("name")
	}
	return s, nil
}
