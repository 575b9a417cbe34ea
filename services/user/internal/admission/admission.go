// Package admission decides who can join a workspace: by the workspace's rules, its limit of
// people, and whether they are invited.
package admission

import (
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// JoinRequest is a request to join.
type JoinRequest struct {
	Email person.Email
	// Code is the code of an invitation or of the join link, or onetime.None.
	Code onetime.Code
	// Verified means that the address is known to be the person's. Then an invitation for it needs
	// no code.
	Verified bool
	// Colleague means that the person comes from an identity provider that is not open to the public.
	Colleague bool
	At        time.Time
}

// Conditions is the state of the workspace that decides about a join request.
type Conditions struct {
	// Rules must be resolved.
	Rules   Rules
	Members person.MemberLimit
	// Pending means that the address has an open invitation. Invited means that the request also has its
	// code, or that the address is verified.
	Pending, Invited bool
	// JoinLink means that the request has the code of the join link.
	JoinLink bool
}

// Reasons to refuse a join request.
var (
	ErrClosed           = errs.Forbidden("sign-up-closed", "This workspace accepts no new members. If you already have an account, please sign in. Otherwise ask the workspace's administrator.")
	ErrInvitationNeeded = errs.Forbidden("invitation-needed", "You need an invitation to join this workspace. Please ask its owner for one.").WithField("invitation")
	// ErrInvitationInvalid does not say what is wrong, so that guessing codes reveals nothing.
	ErrInvitationInvalid = errs.Forbidden("invitation-invalid",
		"This invitation is for another address, or it was used, replaced or revoked, or it has expired. Please ask the workspace's owner for a new one.").WithField("invitation")
	ErrDomain = errs.Forbidden("email-domain-not-allowed",
		"Addresses at this domain need an invitation. Please use another address, or ask the workspace's owner for an invitation.").WithField("email")
	ErrUnverified = errs.Forbidden("email-not-verified",
		"This address must be verified first. Please sign in with the identity provider, if there is one, "+
			"or ask the workspace's owner for an invitation.").WithField("email")
	ErrNoDomains      = errs.Conflict("no-email-domains", "Anybody can sign up here, without an invitation.")
	ErrAddressInvited = errs.Forbidden("address-invited",
		"This address has an invitation of its own. Please open that link, or ask for a new one.").WithField("email")
)

// Admit returns nil if the person can join, otherwise the reason. An invitation overrides all rules
// except Closed and the limit of people. An invited address can join in no other way, because its
// invitation may be a guest's.
func (c Conditions) Admit(a JoinRequest) error {
	if err := c.refusal(a); err != nil {
		return err
	}
	if c.Pending && !c.Invited {
		return ErrAddressInvited
	}
	return c.Members.Check()
}

func (c Conditions) refusal(a JoinRequest) error {
	switch {
	case c.Rules.SignUp == Closed:
		return ErrClosed
	case c.Invited, c.JoinLink:
		return nil
	case a.Code != onetime.None:
		return ErrInvitationInvalid
	case c.Rules.SignUp == Provider && a.Colleague:
		return nil
	case c.Rules.SignUp != Open:
		return ErrInvitationNeeded
	case !c.Rules.Allows(a.Email):
		return ErrDomain
	case c.Rules.byDomain() && !a.Verified:
		return ErrUnverified
	}
	return nil
}
