// Package admission decides who can join a workspace: by the workspace's rules, its limit of
// people, and whether they are invited.
package admission

import (
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// SignUp says who can join.
type SignUp string

// Open: anybody. Invited: people with an invitation. Closed: nobody.
const (
	Open    SignUp = "open"
	Invited SignUp = "invitation"
	Closed  SignUp = "closed"
)

// Rules are a workspace's rules for joining.
type Rules struct {
	SignUp SignUp
	// EmailDomains are the domains whose addresses need no invitation; empty means all.
	EmailDomains []string
}

// Same reports whether both rules are equal. Their domains must be sorted.
func (r Rules) Same(other Rules) bool {
	return r.SignUp == other.SignUp && slices.Equal(r.EmailDomains, other.EmailDomains)
}

// AtMost returns the stricter of r and a ceiling, which may be empty.
func (r Rules) AtMost(ceiling SignUp) Rules {
	byStrictness := []SignUp{Open, Invited, Closed}
	if slices.Index(byStrictness, ceiling) > slices.Index(byStrictness, r.SignUp) {
		return Rules{SignUp: ceiling}
	}
	return r
}

// Stricter returns rules that admit only people whom both r and other admit.
func (r Rules) Stricter(other Rules) Rules {
	switch {
	case r.AtMost(other.SignUp).SignUp != r.SignUp:
		return other
	case r.SignUp != Open || len(other.EmailDomains) == 0:
		return r
	case len(r.EmailDomains) == 0:
		return other
	}
	common := slices.DeleteFunc(slices.Clone(r.EmailDomains), func(domain string) bool {
		return !slices.Contains(other.EmailDomains, domain)
	})
	if len(common) == 0 {
		return Rules{SignUp: Invited}
	}
	return Rules{SignUp: Open, EmailDomains: common}
}

// JoinRequest is a request to join.
type JoinRequest struct {
	Email person.Email
	// Code is the code of an invitation or of the join link, or onetime.None.
	Code onetime.Code
	// Verified means that the address is known to be the person's. Then an invitation for it needs
	// no code.
	Verified bool
	At       time.Time
}

// Conditions is the state of the workspace that decides about a join request.
type Conditions struct {
	Rules   Rules
	Members person.MemberLimit
	// Invited means that there is an open invitation for this address, with this code unless the
	// address is verified, or a join link with this code.
	Invited bool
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
)

// Admit returns nil if the person can join, otherwise the reason. An invitation overrides all rules
// except Closed and the limit of people.
func (c Conditions) Admit(a JoinRequest) error {
	switch {
	case c.Rules.SignUp == Closed:
		return ErrClosed
	case c.Invited:
	case a.Code != onetime.None:
		return ErrInvitationInvalid
	case c.Rules.SignUp == Invited:
		return ErrInvitationNeeded
	case !c.Rules.allows(a.Email):
		return ErrDomain
	}
	return c.Members.Check()
}

// allows reports whether an address needs no invitation because of its domain. A subdomain is a
// different domain.
func (r Rules) allows(address person.Email) bool {
	_, domain, _ := strings.Cut(string(address), "@")
	return len(r.EmailDomains) == 0 || slices.Contains(r.EmailDomains, domain)
}
