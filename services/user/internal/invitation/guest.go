package invitation

import (
	"slices"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
)

// maxShares limits the notes of one invitation.
const maxShares = 50

// Guest says for how long and with which notes somebody joins as a guest.
type Guest struct {
	// Until is when their access ends; zero for never.
	Until  time.Time             `json:"until,omitzero"`
	Shares []person.PendingShare `json:"shares,omitempty"`
}

// inherit takes over the pending shares of by from an earlier invitation. It drops those of others,
// because by has the new code and could join with it.
func (g *Guest) inherit(earlier *Guest, by person.ID) error {
	if g == nil || earlier == nil {
		return nil
	}
	for _, had := range earlier.Shares {
		if had.By == by && !slices.ContainsFunc(g.Shares, func(p person.PendingShare) bool { return p.Note == had.Note }) {
			g.Shares = append(g.Shares, had)
		}
	}
	if len(g.Shares) > maxShares {
		return errs.Conflict("too-many-shares", "An invitation has at most %d notes. Share more when the guest has joined.", maxShares)
	}
	return nil
}

// GuestParams is the unchecked input for Guest.
type GuestParams struct {
	Days int
	// Note and Role are empty without a share. The caller checks that the actor may share the note.
	Note, Role string
}

func (d *GuestParams) guest(by person.ID, now time.Time) (*Guest, error) {
	if d == nil {
		return nil, nil // a member has none
	}
	until, err := person.GuestEnd(now, d.Days)
	switch {
	case err != nil || d.Note == "":
		return &Guest{Until: until}, err
	case !slices.Contains([]string{"viewer", "commenter", "editor"}, d.Role):
		return nil, errs.Invalid("invalid-role", "A role is viewer, commenter or editor.").WithField("share.role")
	}
	return &Guest{Until: until, Shares: []person.PendingShare{{Note: d.Note, Role: d.Role, By: by}}}, nil
}
