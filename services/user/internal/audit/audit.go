// Package audit keeps a log of who did what in a workspace, and from where, for those who manage it.
//
// Entries are only added; they are deleted when they are old. They contain names, but never a
// note's text or title, an e-mail address, a password or a token. Package change says which entry
// a domain event gets.
package audit

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"noteworks.dev/services/user/internal/person"
)

// Action is what somebody did: the kind of object and a verb. Names are part of the API.
type Action string

// The actions.
const (
	SessionStarted    Action = "session.started"
	SessionRefused    Action = "session.refused" // somebody failed to sign in
	SessionEnded      Action = "session.ended"
	PasswordChanged   Action = "password.changed"
	ResetAllowed      Action = "reset.allowed" // the owner made a link for a forgotten password
	FactorAdded       Action = "factor.added"
	FactorRemoved     Action = "factor.removed"
	RecoveryUsed      Action = "recovery.used"
	RecoveryRenewed   Action = "recovery.renewed"
	AccountLinked     Action = "account.linked"
	PersonJoined      Action = "person.joined"
	PersonRenamed     Action = "person.renamed"
	PersonDeactivated Action = "person.deactivated"
	PersonReactivated Action = "person.reactivated"
	PersonDeleted     Action = "person.deleted"
	PersonLeft        Action = "person.left" // with a successor
	SealedHandedOver  Action = "sealed.handed-over"
	SealedDeleted     Action = "sealed.deleted"
	EmailChanged      Action = "email.changed"
	AdminAppointed    Action = "admin.appointed"
	AdminDismissed    Action = "admin.dismissed"
	OwnerChanged      Action = "owner.changed"
	GuestChanged      Action = "guest.changed" // when their access ends
	SCIMTokenCreated  Action = "scim-token.created"
	SCIMTokenEnded    Action = "scim-token.ended"
	InvitationCreated Action = "invitation.created"
	InvitationDeleted Action = "invitation.deleted"
	GroupCreated      Action = "group.created"
	GroupChanged      Action = "group.changed" // its name, or the group that it follows
	GroupDeleted      Action = "group.deleted"
	MemberAdded       Action = "member.added"
	MemberRemoved     Action = "member.removed"
	TokenCreated      Action = "token.created"
	TokenEnded        Action = "token.ended"
	WorkspaceCreated  Action = "workspace.created"
	WorkspaceChanged  Action = "workspace.changed"
	AuditDownloaded   Action = "audit.downloaded"
	ArchiveDownloaded Action = "archive.downloaded" // recorded before the download begins
	ArchiveFailed     Action = "archive.failed"     // the download ended early
	ArchiveRestored   Action = "archive.restored"   // the entries before it are the archive's
	NoteCreated       Action = "note.created"       // this and the next two only by an assistant
	NoteEdited        Action = "note.edited"
	NoteCommented     Action = "note.commented"
	NoteShared        Action = "note.shared"
	NoteUnshared      Action = "note.unshared"
	NoteGiven         Action = "note.given" // to a new owner
	NoteMoved         Action = "note.moved"
	NoteRestricted    Action = "note.restricted"
	NoteUnrestricted  Action = "note.unrestricted"
	NoteTrashed       Action = "note.trashed"
	NoteRestored      Action = "note.restored"
	NoteDeleted       Action = "note.deleted"
	NoteExported      Action = "note.exported"
	NotesExported     Action = "notes.exported" // all that the person sees
	WebhookCreated    Action = "webhook.created"
	WebhookDeleted    Action = "webhook.deleted"
	LinkCreated       Action = "link.created" // a public link to a note
	LinkEnded         Action = "link.ended"
)

// Actions returns all actions.
func Actions() []Action {
	return []Action{
		SessionStarted, SessionRefused, SessionEnded, PasswordChanged, ResetAllowed, AccountLinked,
		FactorAdded, FactorRemoved, RecoveryUsed, RecoveryRenewed, WebhookCreated, WebhookDeleted,
		PersonJoined, PersonRenamed, PersonDeactivated, PersonReactivated, PersonDeleted, InvitationCreated, InvitationDeleted,
		PersonLeft, SealedHandedOver, SealedDeleted, EmailChanged, AdminAppointed, AdminDismissed, OwnerChanged, GuestChanged, SCIMTokenCreated, SCIMTokenEnded,
		NoteGiven, NoteMoved, NoteRestricted, NoteUnrestricted,
		GroupCreated, GroupChanged, GroupDeleted, MemberAdded, MemberRemoved, TokenCreated, TokenEnded,
		WorkspaceCreated, WorkspaceChanged, AuditDownloaded, ArchiveDownloaded, ArchiveFailed, NoteShared, NoteUnshared, NoteTrashed, NoteRestored, NoteDeleted,
		NoteCreated, NoteEdited, NoteCommented, ArchiveRestored,
		NoteExported, NotesExported, LinkCreated, LinkEnded,
	}
}

// Known reports whether a is one of Actions.
func (a Action) Known() bool { return slices.Contains(Actions(), a) }

// Kind is the kind of an object.
type Kind string

// The kinds of objects.
const (
	Session    Kind = "session"
	Person     Kind = "person"
	Invitation Kind = "invitation"
	Group      Kind = "group"
	Token      Kind = "token"
	Workspace  Kind = "workspace"
	Note       Kind = "note"
)

// Entry is one line of the log. Its JSON is the API's AuditEntry. Add completes a new one.
type Entry struct {
	ID     string    `json:"id"`
	At     time.Time `json:"at"`
	Action Action    `json:"action"`
	// ActorID is who did it, or whose account it was; empty if nobody or unknown.
	ActorID   person.ID `json:"actorId,omitempty"`
	ActorName string    `json:"actorName,omitempty"`
	// SessionID is the session or the API token.
	SessionID  string `json:"sessionId,omitempty"`
	ObjectKind Kind   `json:"objectKind"`
	ObjectID   string `json:"objectId,omitempty"`
	ObjectName string `json:"objectName,omitempty"`
	// Details has the rest by name, such as the role.
	Details map[string]string `json:"details" gorm:"serializer:json"`
	Address string            `json:"address"`
	Agent   string            `json:"agent"`
	TraceID string            `json:"traceId"`
}

// LogValue returns the same fields as the JSON, also for logs that are not written as JSON.
func (e Entry) LogValue() slog.Value {
	attrs := []slog.Attr{slog.String("id", e.ID), slog.String("at", e.At.Format(time.RFC3339Nano)), slog.String("action", string(e.Action))}
	optional := func(name, text string) {
		if text != "" {
			attrs = append(attrs, slog.String(name, text))
		}
	}
	optional("actorId", string(e.ActorID))
	optional("actorName", e.ActorName)
	optional("sessionId", e.SessionID)
	attrs = append(attrs, slog.String("objectKind", string(e.ObjectKind)))
	optional("objectId", e.ObjectID)
	optional("objectName", e.ObjectName)
	return slog.GroupValue(append(attrs, slog.Any("details", e.Details),
		slog.String("address", e.Address), slog.String("agent", e.Agent), slog.String("traceId", e.TraceID))...)
}

// Origin is who sends a request, and from where. Without an access token, only the latter is known.
type Origin struct {
	Actor          person.ID
	Session        string
	Address, Agent string
	// Via names the way by which a program acts that is no person's; empty for others.
	Via string
}

type originKey struct{}

// From returns a context for what o does.
func From(ctx context.Context, o Origin) context.Context {
	return context.WithValue(ctx, originKey{}, o)
}

// OriginOf returns the origin of a request, or the zero Origin for work without one.
func OriginOf(ctx context.Context) Origin {
	o, _ := ctx.Value(originKey{}).(Origin)
	return o
}

// TableName implements gorm's interface.
func (Entry) TableName() string { return "audit_entries" }
