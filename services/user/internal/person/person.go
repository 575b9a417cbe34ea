// Package person defines the people of a workspace: their names, addresses and passwords, their rows,
// and what each may do. Package account has the use cases that change them.
package person

import (
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/i18n"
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
	// DeactivatedHere means that the owner or an administrator has deactivated the person.
	DeactivatedHere bool
	Password        PasswordHash `gorm:"column:password_hash"`
	Reset           Reset        `gorm:"embedded;embeddedPrefix:reset_"`
	// MailMuted means that the person gets no e-mails about notifications.
	MailMuted bool
	// Language is empty until the person chooses one.
	Language i18n.Language
	// Admin and Guest are never both set. A guest stays one, until GuestUntil unless that is zero.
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
	// HasEmails means that it has sent their address as such, and not only as their user name.
	HasEmails bool
	// Unlisted means that it has deleted them.
	Unlisted bool
}

// PendingShare is a share that a guest gets when they join.
type PendingShare struct {
	Note string `json:"note"`
	Role string `json:"role"`
	By   ID     `json:"by"`
}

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
