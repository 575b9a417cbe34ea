package note

import "noteworks.dev/services/internal/errs"

// Restrictions narrow what an actor may do, whatever their roles. The zero value narrows nothing.
type Restrictions struct {
	// Below is the only note that they see, with the notes below it.
	Below ID
	// OnlySuggest makes them a commenter at most.
	OnlySuggest bool
	// NoSharing means that they change no share, restriction or public link, also not by moving a note.
	NoSharing bool
}

// Permit returns an error if the restrictions forbid an operation in every note.
func (r Restrictions) Permit(want Act) error {
	switch {
	case r.OnlySuggest && want != ToRead && want != ToReadTrashed && want != ToComment:
		return errs.Forbidden("insufficient-scope", "This token can only read, comment and suggest.")
	case r.NoSharing && (want == ToShare || want == ToLeave || want == ToGive):
		return errs.Forbidden("insufficient-scope", "This token cannot share notes.")
	}
	return nil
}

// Narrow changes a note within the restrictions to what the actor sees of it.
func (r Restrictions) Narrow(a *Access) {
	if a.ID == r.Below {
		a.Parent = ""
	}
	if r.Below != "" && a.Retirement != nil { // these notes may be outside
		a.Retirement.Above, a.Retirement.Replacement = nil, nil
	}
	if r.OnlySuggest {
		a.Role = min(a.Role, RoleCommenter)
	}
}

// ErrOutside is the error for putting a note outside of Restrictions.Below.
func ErrOutside() error {
	return errs.Forbidden("insufficient-scope", "This token is for one note and those below it. It cannot put a note elsewhere.")
}
