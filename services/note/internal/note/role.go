package note

import "noteworks.dev/services/internal/errs"

// Role is what a person may do with a note. Each role includes all lower ones.
type Role uint8

// The database stores these numbers. A person with RoleNone cannot see the note.
const (
	RoleNone      Role = iota // not stored
	RoleViewer                // can read
	RoleCommenter             // can also comment
	RoleEditor                // can change and share
	RoleOwner                 // can also delete; each tree has exactly one owner
)

// String returns the role's name in the API.
func (r Role) String() string {
	switch r {
	case RoleViewer:
		return "viewer"
	case RoleCommenter:
		return "commenter"
	case RoleEditor:
		return "editor"
	case RoleOwner:
		return "owner"
	case RoleNone:
	}
	return "none"
}

// ShareRole parses a role for a share. The role owner is not allowed.
func ShareRole(name string) (Role, error) {
	for _, r := range []Role{RoleViewer, RoleCommenter, RoleEditor} {
		if r.String() == name {
			return r, nil
		}
	}
	return RoleNone, errs.Invalid("invalid-role", "A role is viewer, commenter or editor.").WithField("role")
}

// Act is an operation on a note.
type Act uint8

const (
	// ToRead reads the note, its shares or its revisions.
	ToRead Act = iota
	// ToMark pins or archives the note for the viewer only.
	ToMark
	// ToLeave removes the viewer's own share.
	ToLeave
	// ToComment writes comments and reacts to them.
	ToComment
	// ToEdit changes the title, body or tags.
	ToEdit
	// ToShare adds, changes or removes other people's shares.
	ToShare
	// ToMove gives the note another place in its tree.
	ToMove
	// ToTrash moves the note to the trash.
	ToTrash
	// ToReadTrashed reads the note also if it is in the trash.
	ToReadTrashed
	// ToRestore moves the note out of the trash.
	ToRestore
	// ToDestroy deletes the note permanently.
	ToDestroy
	// ToGive gives the tree to another owner.
	ToGive
	// ToHandOver takes a person who is gone out of the note, also if it is in the trash.
	ToHandOver
)

// needs returns the lowest role for an operation, in a note with or without a parent.
func (a Act) needs(nested bool) Role {
	switch a {
	case ToRead, ToMark, ToLeave, ToReadTrashed, ToHandOver:
		return RoleViewer
	case ToComment:
		return RoleCommenter
	case ToEdit, ToShare, ToMove:
		return RoleEditor
	case ToTrash, ToRestore:
		if nested {
			return RoleEditor
		}
	case ToDestroy, ToGive:
	}
	return RoleOwner
}

// refusal is the message for a person whose role is too low.
func (a Act) refusal(nested bool) string {
	switch a {
	case ToMove:
		return "You can view this note. Only editors can move it."
	case ToTrash:
		if nested {
			return "You can view this note. Only editors can move it to the trash."
		}
	case ToComment:
		return "You can view this note. Ask an editor for permission to comment."
	case ToEdit:
		return "You can view this note. Only editors can change it."
	case ToShare:
		return "You can view this note. Only editors can share it."
	}
	return "Only the owner of this note can do this."
}

// finds reports whether the operation applies to notes in the trash; needsTrash, whether only to
// those.
func (a Act) finds() bool      { return a == ToReadTrashed || a.needsTrash() }
func (a Act) needsTrash() bool { return a == ToRestore || a == ToDestroy }

// ErrNotFound is the error for a note that does not exist or that the person cannot see, so that
// existence does not leak.
func ErrNotFound() error { return errs.NotFound("not-found", "There is no such note.") }

// May is the only access check. It returns NotFound if the viewer cannot see the note, Forbidden if
// their role is too low, and Conflict if the operation requires a note in the trash. There, only the
// owner and who trashed it see a note.
func (a *Access) May(want Act) error {
	switch {
	case a.Role == RoleNone:
		return ErrNotFound()
	case want != ToHandOver && a.Trashed() && (a.Role != RoleOwner && !a.trashedByViewer() || !want.finds()):
		return ErrNotFound()
	case want == ToRestore && a.Trashed():
		return nil
	case a.Outsider && (want == ToShare || want == ToMove || want == ToGive):
		return errs.Forbidden("not-for-guests", "Guests cannot share or move notes.")
	case a.Role < want.needs(a.Nested):
		return errs.Forbidden("role-too-low", "%s", want.refusal(a.Nested))
	case want.needsTrash() && !a.Trashed():
		return errs.Conflict("not-trashed", "The note is not in the trash.")
	}
	return nil
}

func (a *Access) trashedByViewer() bool { return a.Viewer != "" && a.TrashedBy == a.Viewer }
