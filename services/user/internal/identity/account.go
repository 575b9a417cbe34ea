package identity

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"strings"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// ID identifies an account: a provider never gives a subject to somebody else.
type ID struct{ Issuer, Subject string }

// Verification is what the provider says about an address.
type Verification uint8

// Unsaid: the provider says nothing.
const (
	Unsaid Verification = iota
	Verified
	Denied
)

// Account is a person's account at a provider, after they signed in there.
type Account struct {
	ID            ID
	Email, Name   string
	EmailVerified Verification
	// Private means that the organisation of the address does not manage the account.
	Private bool
	// Public means that anybody can get an account at the provider.
	Public bool
	// Groups are the person's groups at the provider; nil if it does not name them. TooManyGroups may be why.
	Groups        []string
	TooManyGroups bool
	// AllClaims means that no scope was dropped, and that the user info has answered.
	AllClaims bool
	// Session is the provider's id of its own session; may be empty.
	Session string
	// Refresh is empty if the provider issues no refresh token.
	Refresh Secret
	// Expires is when the ID token expires.
	Expires time.Time
}

// KnownGroups returns the person's groups, or nil if they are unknown. Many providers leave the claim out for a
// person without groups.
func (a Account) KnownGroups() []string {
	if a.Groups == nil && a.AllClaims && !a.TooManyGroups {
		return []string{}
	}
	return a.Groups
}

// PersonName returns the account's name, or the first part of email if that is no name.
func (a Account) PersonName(email person.Email) person.Name {
	if name, err := person.ParseName(a.Name); err == nil {
		return name
	}
	first, _, _ := strings.Cut(string(email), "@")
	return person.Name(first)
}

// AttemptLife is how long a person may take to sign in at the provider, and then to link an
// existing account.
const AttemptLife = 10 * time.Minute

// Attempt is what the browser keeps while the person signs in at the provider.
type Attempt struct {
	Workspace              tenant.ID
	State, Nonce, Verifier string
	// Fewer is how many of the scopes groups and offline_access are left out, because the provider refused them.
	Fewer int `json:",omitempty"`
	// Test means that it is the owner's test. Its State begins with TestState.
	Test bool `json:",omitempty"`
}

// TestState begins the state of a test, whose answer comes without a cookie.
const TestState = "test."

// Again returns the attempt that follows one whose Check has failed with err, if there is any. A provider may list a
// scope that this client may not use.
func (a Attempt) Again(at Provider, err error) *Attempt {
	if !errors.Is(err, errScope) || len(at.Scopes) > 0 || a.Fewer < 0 || a.Fewer >= 2 {
		return nil
	}
	a.Fewer++
	return &a
}

var errScope = errors.New("a scope was refused")

// Answer is what the provider sends back with the browser.
type Answer struct{ Code, State, Issuer, Error, Description string }

// Errors of an attempt.
var (
	ErrExpired     = errs.Forbidden("sign-in-expired", "This sign-in took too long, or it was started elsewhere. Please try again.")
	ErrCancelled   = errs.Forbidden("sign-in-cancelled", "The sign-in was cancelled, or the identity provider does not let you use this application.")
	ErrFailed      = errs.Forbidden("sign-in-failed", "The identity provider refused the sign-in. Please ask the workspace's administrator.")
	ErrUnavailable = errs.Unavailable("identity-provider-unavailable", "The identity provider does not respond. Please try again.")
	ErrDeactivated = errs.Forbidden("person-deactivated", "Your account in this workspace is deactivated. Please ask the workspace's owner.")
	ErrLogout      = errs.Invalid("invalid-logout-token", "The logout token is not valid.").WithField("logout_token")
)

// Check returns an error unless the provider answered this attempt, in this workspace, with a code.
func (a Attempt) Check(in tenant.ID, at Provider, got Answer) error {
	said := fmt.Sprintf("The provider answered %.60q: %.300q.", got.Error, got.Description)
	switch {
	case a.State == "" || subtle.ConstantTimeCompare([]byte(a.State), []byte(got.State)) == 0 || a.Workspace != in:
		return ErrExpired
	case got.Issuer != "" && got.Issuer != at.Issuer: // RFC 9207
		return ErrFailed.WithCause(Advice{fmt.Sprintf("The answer is from %.200q.", got.Issuer), "Check the issuer (OIDC_ISSUER)."})
	case got.Error == "access_denied":
		return ErrCancelled.WithCause(Advice{said, "Unless the person cancelled, assign them to the application there."})
	case got.Error == "invalid_scope":
		return ErrFailed.WithCause(fmt.Errorf("%w: %w", errScope, Advice{said, "Allow the scope for the client there, or list the allowed ones in scopes (OIDC_SCOPES)."}))
	case got.Error != "" || got.Code == "":
		return ErrFailed.WithCause(Advice{said, "Check the client's registration there."})
	}
	return nil
}

// Logout is a provider's message that sessions have ended: the one with the id Session, or if that
// is empty all of Subject.
type Logout struct {
	ID
	Session string
	At      time.Time
}
