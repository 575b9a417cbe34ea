package apitoken

import (
	"regexp"

	"noteworks.dev/services/internal/errs"
)

// Restrictions narrow what a token may do within its scope. They have the fields of auth.Limits, which explains them.
type Restrictions struct {
	Below                  string
	OnlySuggest, NoSharing bool
}

var noteID = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// Check returns an error unless a token of the scope can have these restrictions. Below a note that its person does not
// see, a token sees nothing.
func (l Restrictions) Check(scope Scope) error {
	switch {
	case l.Below != "" && !noteID.MatchString(l.Below):
		return ErrBelow
	case scope == Admin && l != Restrictions{}:
		return errs.Invalid("invalid-scope", "A token with the scope admin cannot be narrowed.").WithField("scope")
	}
	return nil
}

// ErrBelow is the error for a restriction that names no note.
var ErrBelow = errs.Invalid("invalid-id", "below is the id of a note, a UUID in lower case.").WithField("below")
