package person

import (
	"time"

	"noteworks.dev/services/internal/errs"
)

// Leaving is the state of the notes of a person who has left. Names are part of the API.
type Leaving string

// The steps of leaving.
const (
	Staying Leaving = ""
	Started Leaving = "started" // their notes wait for a successor, without an end
	Sealed  Leaving = "sealed"  // their private notes wait
	Done    Leaving = "done"
)

// maxGuestDays limits how far away the end of a guest's access is.
const maxGuestDays = 365

// Errors that callers distinguish.
var (
	ErrGuest        = errs.Conflict("is-guest", "This is not possible for a guest.")
	ErrGuestExpired = errs.Unauthenticated("guest-expired", "Your guest access has expired. Please ask the person who invited you.")
	errDeactivated  = errs.Conflict("is-deactivated", "This is not possible for a deactivated person.")
)

// GuestEnd returns when a guest's access ends that lasts so many days. With 0, it returns the zero time: never.
func GuestEnd(now time.Time, days int) (time.Time, error) {
	switch {
	case days < 0 || days > maxGuestDays:
		return time.Time{}, errs.Invalid("invalid-expiry", "A guest's access lasts 1 to %d days, or 0 for no expiry.", maxGuestDays).WithField("guestDays")
	case days == 0:
		return time.Time{}, nil
	}
	return now.Add(time.Duration(days) * 24 * time.Hour), nil
}

// Expired reports whether p is a guest whose time is over.
func (p Person) Expired(now time.Time) bool {
	return !p.GuestUntil.IsZero() && !now.Before(p.GuestUntil)
}

// RequireMember returns an error unless p can take on notes or duties.
func (p Person) RequireMember() error {
	switch {
	case p.Guest:
		return ErrGuest
	case !p.Active:
		return errDeactivated
	}
	return nil
}

// HasLeft reports whether p has got a successor.
func (p Person) HasLeft() bool { return p.Leaving == Sealed || p.Leaving == Done }

// RequireListed returns ErrNotFound for people whom SCIM does not see.
func (p Person) RequireListed() error {
	if p.Guest || p.Provisioned.Unlisted {
		return ErrNotFound
	}
	return nil
}
