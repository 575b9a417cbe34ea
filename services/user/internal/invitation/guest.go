package invitation

import (
	"time"

	"noteworks.dev/services/user/internal/person"
)

// Guest says for how long and with which notes somebody joins as a guest.
type Guest struct {
	// Until is when their access ends; zero for never.
	Until  time.Time             `json:"until,omitzero"`
	Shares []person.PendingShare `json:"shares,omitempty"`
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
	case !isRole(d.Role):
		return nil, errRole.WithField("share.role")
	}
	return &Guest{Until: until, Shares: []person.PendingShare{{Note: d.Note, Role: d.Role, By: by}}}, nil
}
