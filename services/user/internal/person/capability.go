package person

import (
	"slices"

	"noteworks.dev/services/internal/errs"
)

// Capability is something that a person may do in a workspace. Names are part of the API.
type Capability string

// The capabilities.
const (
	SeeEverybody   Capability = "see-everybody" // all people and groups
	Share          Capability = "share"
	ManagePeople   Capability = "manage-people" // also groups and invitations
	ManageSettings Capability = "manage-settings"
	ReadAudit      Capability = "read-audit"

	// The others are the owner's alone, because each is a way into other people's notes.

	Appoint         Capability = "appoint" // administrators, and the next owner
	ResetPasswords  Capability = "reset-passwords"
	DownloadArchive Capability = "download-archive"
	Unseal          Capability = "unseal"    // hand over the private notes of somebody who has left
	Provision       Capability = "provision" // let an identity provider manage people, or an existing group
	SeeTraces       Capability = "see-traces"
)

// Capabilities is the one function that decides what somebody may do in a workspace.
func (p Person) Capabilities() []Capability {
	member := []Capability{SeeEverybody, Share}
	admin := slices.Concat(member, []Capability{ManagePeople, ManageSettings, ReadAudit})
	switch {
	case p.Guest:
		return nil
	case p.Role == Owner:
		return append(admin, Appoint, ResetPasswords, DownloadArchive, Unseal, Provision, SeeTraces)
	case p.Admin:
		return admin
	}
	return member
}

// Can reports whether p has a capability.
func (p Person) Can(c Capability) bool { return slices.Contains(p.Capabilities(), c) }

// Require returns an error that says who can do it, unless the actor can.
func (a Actor) Require(c Capability) error {
	switch {
	case a.Can(c):
		return nil
	case Person{}.Can(c):
		return errs.Forbidden("not-for-guests", "Guests cannot do this.")
	case Person{Admin: true}.Can(c):
		return errs.Forbidden("owner-only", "Only the workspace's owner and its administrators may do this.")
	}
	return errs.Forbidden("owner-only", "Only the workspace's owner may do this.")
}

// mayAdminister returns an error unless the actor may decide whether p is in the workspace.
func (a Actor) mayAdminister(p *Person) error {
	switch err := a.Require(ManagePeople); {
	case err != nil:
		return err
	case p.Role == Owner:
		return ErrOwnerStays
	case p.Admin:
		return a.Require(Appoint)
	}
	return nil
}

// Actions returns what the actor can do with p now, for menus. Names are part of the API.
func (a Actor) Actions(p Person) (all []string) {
	if a.mayAdminister(&p) != nil {
		return nil
	}
	member := p.Active && !p.Guest
	for _, one := range []struct {
		name     string
		possible bool
	}{
		{"reset-password", p.Active && a.Can(ResetPasswords)},
		{"make-admin", member && !p.Admin && a.Can(Appoint)},
		{"end-admin", p.Admin},
		{"make-owner", member && a.Can(Appoint)},
		{"set-guest-days", p.Active && p.Guest},
		{"deactivate", p.Active},
		{"reactivate", !p.Active},
		{"leave", p.Leaving == Staying || p.Leaving == Started},
		{"hand-over", p.Leaving == Sealed && a.Can(Unseal)},
		{"delete", true},
	} {
		if one.possible {
			all = append(all, one.name)
		}
	}
	return all
}
