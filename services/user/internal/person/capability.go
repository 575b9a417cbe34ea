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

// Capabilities returns what somebody may do in a workspace. Actor.Capabilities narrows it.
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

// Credential is the kind of secret with which an actor has authenticated. Those of API tokens are
// their scopes.
type Credential string

// The kinds of credentials.
const (
	BySession    Credential = ""
	ByReadToken  Credential = "read"
	ByWriteToken Credential = "write"
	ByAdminToken Credential = "admin"
	// BySCIM is the identity provider. Its Person has only the workspace.
	BySCIM Credential = "scim"
)

// Actor is who sends a request, after authentication.
type Actor struct {
	Person
	// Session is the id of the request's session or API token.
	Session    string
	Credential Credential
}

// Capabilities returns those of the person that their credential can use.
func (a Actor) Capabilities() []Capability {
	var usable []Capability
	switch a.Credential {
	case BySession:
		return a.Person.Capabilities()
	case BySCIM:
		return []Capability{SeeEverybody, ManagePeople, Provision}
	case ByReadToken:
		usable = []Capability{SeeEverybody}
	case ByWriteToken:
		usable = Person{}.Capabilities()
	case ByAdminToken:
		usable = append(Person{Admin: true}.Capabilities(), DownloadArchive)
	}
	return slices.DeleteFunc(usable, func(c Capability) bool { return !a.Person.Can(c) })
}

// Can reports whether the actor has a capability.
func (a Actor) Can(c Capability) bool { return slices.Contains(a.Capabilities(), c) }

// Require returns an error that says who can do it, unless the actor can.
func (a Actor) Require(c Capability) error {
	switch {
	case a.Can(c):
		return nil
	case Actor{Person: a.Person, Credential: ByAdminToken}.Can(c):
		return errs.Forbidden("insufficient-scope", "This needs an API token with a wider scope.")
	case a.Person.Can(c):
		return errSessionRequired
	case Person{}.Can(c):
		return errs.Forbidden("not-for-guests", "Guests cannot do this.")
	case Person{Admin: true}.Can(c):
		return errs.Forbidden("owner-only", "Only the workspace's owner and its administrators may do this.")
	}
	return errs.Forbidden("owner-only", "Only the workspace's owner may do this.")
}

var errSessionRequired = errs.Forbidden("session-required", "API tokens cannot do this, whatever their scope. Please sign in to the app.")

// RequireSession returns an error unless the actor has signed in. Only then can they manage
// credentials.
func (a Actor) RequireSession() error {
	if a.Credential != BySession {
		return errSessionRequired
	}
	return nil
}

// MayAdminister returns an error unless the actor may decide whether p is in the workspace.
func (a Actor) MayAdminister(p Person) error {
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
	if a.MayAdminister(p) != nil {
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
