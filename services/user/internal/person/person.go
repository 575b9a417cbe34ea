// Package person defines the people of a workspace: their names, addresses and passwords, what each
// may do, and how they leave. It contains the rules and use cases, and knows neither HTTP nor SQL.
// Imports the standard library, errs and package tenant.
package person

import (
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// ID is a person's id, a UUID in canonical form.
type ID string

// Role is a person's role in the workspace.
type Role string

// Each workspace has one owner. Administrators and guests are members.
const (
	Owner  Role = "owner"
	Member Role = "member"
)

// Person is a member of a workspace.
type Person struct {
	ID        ID
	Workspace tenant.ID `gorm:"column:workspace_id"`
	Email     Email
	Name      Name
	Role      Role
	Active    bool
	Password  PasswordHash `gorm:"column:password_hash"`
	Reset     Reset        `gorm:"embedded;embeddedPrefix:reset_"`
	// MailMuted means that the person gets no e-mails about notifications.
	MailMuted bool
	// Admin and Guest are never both set. Who joined as a guest stays one, until GuestUntil unless that is zero.
	Admin, Guest bool
	GuestUntil   time.Time
	Leaving      Leaving
	SealedUntil  time.Time
	NextEmail    NextEmail   `gorm:"embedded"`
	Provisioned  Provisioned `gorm:"embedded"`
	// Version increases by one with each change that is published.
	Version   int32
	CreatedAt time.Time
}

// New returns an active member without a password. It saves nothing.
func New(in tenant.ID, email Email, name Name, now time.Time) Person {
	return Person{ID: postgres.NewID[ID](), Workspace: in, Email: email, Name: name, Role: Member, Active: true, Version: 1, CreatedAt: now}
}

// NextEmail is an address that becomes a person's when they show the code that was sent there.
type NextEmail struct {
	Email Email     `gorm:"column:next_email"`
	Hash  string    `gorm:"column:next_email_hash"` // of the code
	Until time.Time `gorm:"column:next_email_until"`
}

// Provisioned is what an identity provider has said about a person by SCIM. Without a UserName, it has said nothing.
type Provisioned struct {
	UserName, ExternalID, GivenName, FamilyName string
	// Unlisted means that it has deleted them.
	Unlisted bool
}

// PendingShare is a share that a guest gets when they join.
type PendingShare struct {
	Note string `json:"note"`
	Role string `json:"role"`
	By   ID     `json:"by"`
}

// Facts that are published, or only recorded in the audit log.
type (
	// Fact is one of the types below.
	Fact interface{ fact() }
	// Registered: a person joined.
	Registered struct {
		ID      ID
		Name    Name
		Role    Role
		Guest   bool
		Shares  []PendingShare
		Version int32
	}
	// Renamed: a person's name changed.
	Renamed struct {
		ID      ID
		Name    Name
		Guest   bool
		Version int32
	}
	// Deactivated: a person can no longer sign in.
	Deactivated struct {
		ID, Actor ID
		Version   int32
	}
	// Reactivated: a person can sign in again.
	Reactivated struct {
		ID, Actor ID
		Version   int32
	}
	// Deleted: a person was deleted, and Successor owns their notes.
	Deleted struct {
		ID, Actor, Successor ID
		Version              int32
	}
	// Left: Successor gets the notes that a deactivated person shared.
	Left struct {
		ID, Successor ID
		Private       Fate
	}
	// Appointed: a person is an administrator now, or no longer. It is not published, like the next three.
	Appointed struct {
		ID    ID
		Admin bool
	}
	// BecameOwner: the workspace is this person's. The store ends all links for new passwords, which the previous
	// owner may have made.
	BecameOwner struct{ ID ID }
	// Prolonged: a guest's access has another end, or none.
	Prolonged struct {
		ID    ID
		Until time.Time
	}
	// Readdressed: a person has another e-mail address.
	Readdressed struct{ ID ID }
	// ResetAllowed: the owner, or without an Actor a command, let a person replace a forgotten
	// password. It is not published.
	ResetAllowed struct{ ID, Actor ID }
	// TakenBack: somebody else may have used a person's account. The store ends its API tokens and
	// public links, which a new password leaves alone. It is not published.
	TakenBack struct{ ID ID }
	// SessionsEnded: these sessions or API tokens of a person have ended. If Sessions is empty, all
	// sessions have except Keep, and all API tokens if EndsTokens. The store deletes them.
	SessionsEnded struct {
		ID       ID
		Sessions []string
		Keep     string
		Reason   EndReason
		// TakenBack tells the other services of a TakenBack in the same change. The store sets it.
		TakenBack bool
	}
)

func (Registered) fact()    {}
func (Renamed) fact()       {}
func (Deactivated) fact()   {}
func (Reactivated) fact()   {}
func (Deleted) fact()       {}
func (Left) fact()          {}
func (Appointed) fact()     {}
func (BecameOwner) fact()   {}
func (Prolonged) fact()     {}
func (Readdressed) fact()   {}
func (ResetAllowed) fact()  {}
func (TakenBack) fact()     {}
func (SessionsEnded) fact() {}

// EndReason is why sessions ended. It is part of the event's contract.
type EndReason string

// Reasons for ending sessions.
const (
	SignedOut       EndReason = "signed-out"
	PasswordChanged EndReason = "password-changed"
	ReusedToken     EndReason = "reused-token"
	TokenEnded      EndReason = "token-ended"
	WasDeactivated  EndReason = "deactivated"
	WasDeleted      EndReason = "deleted"
	// NotConfirmed: the identity provider, or the workspace's ways to sign in, no longer allow it.
	NotConfirmed EndReason = "not-confirmed"
)

// EndsTokens reports whether the person's API tokens end with all their sessions. A new password
// keeps them, because programs do not use the password.
func (e SessionsEnded) EndsTokens() bool { return e.Reason != PasswordChanged && e.Reason != SignedOut }

// Errors that callers distinguish.
var (
	ErrNotFound   = errs.NotFound("not-found", "This person does not exist.")
	ErrEmailTaken = errs.Conflict("email-taken", "This e-mail address already has an account.").WithField("email")
	ErrOwnerStays = errs.Conflict("owner-stays", "The owner cannot be deactivated or deleted.")
	// ErrPasswordChanged means that the password has changed since it was verified.
	ErrPasswordChanged = errs.Conflict("password-changed-meanwhile", "The password was changed at the same time. Please try again.")
	// ErrSessionEnded means that the session or the API token does not exist, or has been revoked.
	ErrSessionEnded  = errs.Unauthenticated("session-ended", "The session has ended. Please sign in again.")
	ErrWrongPassword = errs.Forbidden("wrong-password", "The current password is wrong.").WithField("currentPassword")
)

// Registered returns the fact that p joined.
func (p *Person) Registered(shares ...PendingShare) Registered {
	return Registered{ID: p.ID, Name: p.Name, Role: p.Role, Guest: p.Guest, Shares: shares, Version: p.Version}
}

// Rename changes p's name. The same name is no change.
func (p *Person) Rename(to Name) []Fact {
	if p.Name == to {
		return nil
	}
	p.Name = to
	p.Version++
	return []Fact{Renamed{ID: p.ID, Name: to, Guest: p.Guest, Version: p.Version}}
}

// Readdress changes p's address. Links that went to other addresses end. The same address is no change.
func (p *Person) Readdress(to Email) []Fact {
	if p.Email == to {
		return nil
	}
	p.Email, p.Reset, p.NextEmail = to, Reset{}, NextEmail{}
	return []Fact{Readdressed{ID: p.ID}}
}

// SetPassword replaces the verified password checked, and ends all sessions except keep.
func (p *Person) SetPassword(checked, next PasswordHash, keep string) ([]Fact, error) {
	if p.Password != checked {
		return nil, ErrPasswordChanged
	}
	p.Password, p.Reset, p.NextEmail = next, Reset{}, NextEmail{}
	return []Fact{SessionsEnded{ID: p.ID, Keep: keep, Reason: PasswordChanged}}, nil
}

// Deactivate deactivates p and ends their sessions. If p is already deactivated, nothing changes. by may be empty.
func (p *Person) Deactivate(by ID) []Fact {
	if !p.Active {
		return nil
	}
	p.Active = false
	p.Version++
	return []Fact{
		Deactivated{ID: p.ID, Actor: by, Version: p.Version},
		SessionsEnded{ID: p.ID, Reason: WasDeactivated},
	}
}

// Reactivate reactivates p if the limit allows it. by may be empty.
func (p *Person) Reactivate(by ID, limit MemberLimit) ([]Fact, error) {
	if p.Active {
		return nil, nil
	}
	if err := limit.Check(); err != nil {
		return nil, err
	}
	p.Active, p.Leaving, p.SealedUntil = true, Staying, time.Time{}
	p.Version++
	return []Fact{Reactivated{ID: p.ID, Actor: by, Version: p.Version}}, nil
}
