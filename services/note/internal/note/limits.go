package note

import "noteworks.dev/services/internal/errs"

// Limits narrow what an actor may do, whatever their roles. The zero value narrows nothing.
type Limits struct {
	// Below is the only note that they see, with the notes below it.
	Below ID
	// OnlySuggest makes them a commenter at most.
	OnlySuggest bool
	// NoSharing means that they can give nobody a role or a public link, also not by moving a note.
	NoSharing bool
}

// Permit returns an error if the limits forbid an operation in every note.
func (l Limits) Permit(want Act) error {
	switch {
	case l.OnlySuggest && want != ToRead && want != ToReadTrashed && want != ToComment:
		return errs.Forbidden("insufficient-scope", "This token can only read, comment and suggest.")
	case l.NoSharing && want == ToShare:
		return errs.Forbidden("insufficient-scope", "This token cannot share notes.")
	}
	return nil
}

// Narrow changes a note within the limits to what the actor sees of it.
func (l Limits) Narrow(a *Access) {
	if a.ID == l.Below {
		a.Parent = ""
	}
	if l.OnlySuggest {
		a.Role = min(a.Role, RoleCommenter)
	}
}

// ErrOutside is the error for putting a note outside of Limits.Below.
func ErrOutside() error {
	return errs.Forbidden("insufficient-scope", "This token is for one note and those below it. It cannot put a note elsewhere.")
}
