package change

import (
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// Event is a domain event: one of the types in this file. The linter checks that the table has a
// case for each.
//
//sumtype:decl
type Event interface{ domainEvent() }

// Events about a person. Person is their state after the change.
type (
	// Joined means that the person is new. A guest gets Shares.
	Joined struct {
		Person person.Person
		Shares []person.PendingShare
	}
	// Renamed means that the person has another name.
	Renamed struct{ Person person.Person }
	// Deactivated means that the person can no longer sign in.
	Deactivated struct{ Person person.Person }
	// Reactivated means that the person can sign in again.
	Reactivated struct{ Person person.Person }
	// Left means that Successor gets the notes that a deactivated person shared.
	Left struct {
		Person, Successor person.ID
		PrivateNotes      Disposition
		sites             []string // see withSites
	}
	// Deleted means that the person is gone, and Successor gets all their notes.
	Deleted struct {
		Person    person.Person
		Successor person.ID
	}
	// FirstOwnerReplaced means that an archive's people have replaced the first owner of a new
	// workspace. Successor is empty if the archive has the same person.
	FirstOwnerReplaced struct {
		Person    person.Person
		Successor person.ID
	}
	// AdminAppointed means that the person is an administrator now.
	AdminAppointed struct{ Person person.ID }
	// AdminDismissed means that the person is an ordinary member now.
	AdminDismissed struct{ Person person.ID }
	// OwnershipTransferred means that the workspace has another owner.
	OwnershipTransferred struct{ From, To person.ID }
	// GuestExtended means that a guest's access has another end, or none.
	GuestExtended struct{ Person person.Person }
	// EmailChangeRequested means that a person wants another address, and has to prove it with Code.
	EmailChangeRequested struct {
		To   person.Email
		Code onetime.Code
		Post mail.Post
	}
	// EmailChanged means that the person has another address.
	EmailChanged struct {
		Person   person.ID
		Previous person.Email
		Post     mail.Post
	}
)

// Disposition is what happens to the private notes of a person who has left. It is part of the
// published event's contract.
type Disposition string

// The dispositions.
const (
	KeepSealed Disposition = "keep"
	HandOver   Disposition = "hand-over"
	Erase      Disposition = "delete"
)

// Events about signing in. Keep is a session that continues, or empty.
type (
	// SessionStarted means that the person has signed in.
	SessionStarted struct {
		Person     person.ID
		Session    string
		AtProvider bool
	}
	// SignInRefused means that somebody failed to sign in. Person is empty for an unknown address.
	SignInRefused struct {
		Person person.ID
		Reason error
	}
	// SessionEnded means that one session has ended.
	SessionEnded struct {
		Person  person.ID
		Session string
		Reason  Reason
	}
	// SignedOutElsewhere means that the person has ended their other sessions.
	SignedOutElsewhere struct {
		Person person.ID
		Keep   string
	}
	// PasswordChanged means that the person has another password.
	PasswordChanged struct {
		Person person.ID
		Keep   string
	}
	// AccountReclaimed is PasswordChanged for an account that somebody else may have used.
	AccountReclaimed struct {
		Person person.Person
		Keep   string
		By     person.ID // empty for SCIM
	}
	// ResetAllowed means that the owner or a command has made a password link for the person.
	ResetAllowed struct{ Person person.ID }
	// ResetRequested means that somebody has asked for a password link by e-mail.
	ResetRequested struct {
		Person person.Person
		Code   onetime.Code
		Post   mail.Post
	}
	// AccountLinked means that an account at an identity provider is now the person's.
	AccountLinked struct{ Person person.ID }
	// FactorChanged means that a second factor of this kind was added, removed, used up or renewed. By
	// is empty for a command.
	FactorChanged struct {
		Person, By person.ID
		Action     audit.Action
		Kind       string
	}
)

// Reason is why sessions have ended. It is part of the published event's contract.
type Reason string

// The reasons for SessionEnded. The table has the others.
const (
	SignedOut   Reason = "signed-out"
	ReusedToken Reason = "reused-token"
	// NotConfirmed means that the identity provider or the workspace no longer allows the session.
	NotConfirmed Reason = "not-confirmed"
)

// Events about what people issue. By is empty for the actor of the request, if it has one.
type (
	// TokenCreated is about an API token or a connected app. Details say what it may do.
	TokenCreated struct {
		Token   string
		Details map[string]string
	}
	// TokenRevoked means that an API token or a connected app was deleted.
	TokenRevoked struct {
		Token      string
		Person, By person.ID
	}
	// LinkCreated is about a public link.
	LinkCreated struct{ Link, Note, Site string }
	// LinkRevoked means that a public link was deleted.
	LinkRevoked struct {
		Link, Note, Site string
		By               person.ID
	}
	// Invited is about an invitation, or without an address about the join link.
	Invited struct {
		Invitation string
		Email      person.Email
		Guest      bool
		Inviter    person.Name
		Code       onetime.Code
		Post       mail.Post
	}
	// InvitationRequested means that somebody asks for an invitation to their own address.
	InvitationRequested struct {
		Invitation string
		Email      person.Email
		Code       onetime.Code
		Post       mail.Post
	}
	// InvitationRevoked means that an invitation or the join link was deleted.
	InvitationRevoked struct {
		Invitation string
		Email      person.Email
		By         person.ID
	}
	// NoteDeleted means that the note service has deleted a note permanently.
	NoteDeleted struct{ Note string }
	// SCIMTokenCreated means that the workspace has a new token for SCIM.
	SCIMTokenCreated struct{}
	// SCIMTokenRevoked means that the workspace no longer has one.
	SCIMTokenRevoked struct{ By person.ID }
)

// Events about groups and the workspace.
type (
	// GroupSaved means that a group is new or has a new version. Redefined means that its name or its
	// source has changed. By is empty for the actor of the request.
	GroupSaved struct {
		Group          string
		Name           person.Name
		Version        int32
		Redefined      bool
		Added, Removed []person.ID
		By             person.ID
	}
	// GroupDeleted means that a group is gone.
	GroupDeleted struct {
		Group string
		Name  person.Name
	}
	// WorkspaceApplied means that the workspace is new, or that these settings have changed.
	WorkspaceApplied struct {
		State    *workspacev1.WorkspaceApplied
		Settings []string
		// Repeated means that nothing has changed.
		Repeated bool
	}
	// SettingChanged is about a setting of the workspace that only the user service needs.
	SettingChanged struct{ Setting string }
	// ArchiveDownloaded means that a download of the workspace begins.
	ArchiveDownloaded struct{}
	// ArchiveFailed means that the download ended early. Reason is the code of an error.
	ArchiveFailed struct{ Reason string }
)

func (Joined) domainEvent()               {}
func (Renamed) domainEvent()              {}
func (Deactivated) domainEvent()          {}
func (Reactivated) domainEvent()          {}
func (Left) domainEvent()                 {}
func (Deleted) domainEvent()              {}
func (FirstOwnerReplaced) domainEvent()   {}
func (AdminAppointed) domainEvent()       {}
func (AdminDismissed) domainEvent()       {}
func (OwnershipTransferred) domainEvent() {}
func (GuestExtended) domainEvent()        {}
func (EmailChangeRequested) domainEvent() {}
func (EmailChanged) domainEvent()         {}
func (SessionStarted) domainEvent()       {}
func (SignInRefused) domainEvent()        {}
func (SessionEnded) domainEvent()         {}
func (SignedOutElsewhere) domainEvent()   {}
func (PasswordChanged) domainEvent()      {}
func (AccountReclaimed) domainEvent()     {}
func (ResetAllowed) domainEvent()         {}
func (ResetRequested) domainEvent()       {}
func (AccountLinked) domainEvent()        {}
func (FactorChanged) domainEvent()        {}
func (TokenCreated) domainEvent()         {}
func (TokenRevoked) domainEvent()         {}
func (LinkCreated) domainEvent()          {}
func (LinkRevoked) domainEvent()          {}
func (Invited) domainEvent()              {}
func (InvitationRequested) domainEvent()  {}
func (InvitationRevoked) domainEvent()    {}
func (NoteDeleted) domainEvent()          {}
func (SCIMTokenCreated) domainEvent()     {}
func (SCIMTokenRevoked) domainEvent()     {}
func (GroupSaved) domainEvent()           {}
func (GroupDeleted) domainEvent()         {}
func (WorkspaceApplied) domainEvent()     {}
func (SettingChanged) domainEvent()       {}
func (ArchiveDownloaded) domainEvent()    {}
func (ArchiveFailed) domainEvent()        {}
