package change

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// effects is what follows from a domain event.
type effects struct {
	publish []proto.Message
	audit   []audit.Entry
	mail    *mail.Message
	revoke  revocation
	// checksLinks means that people may have lost roles in notes.
	checksLinks bool
}

// effectsOf is the table. docs/administer/people.md shows its revocations, and a test holds the two together.
//
// The note service keeps webhooks. It revokes a person's on UserDeactivated, on UserDeleted, and on
// SessionsRevoked with TakenBack.
func effectsOf(e Event, in tenant.ID, from audit.Origin) (f effects) {
	actor := string(from.Actor)
	// Without an access token, people act for themselves: they sign out, or replace a forgotten password.
	self := func(p person.ID) person.ID { return cmp.Or(from.Actor, p) }

	switch e := e.(type) {
	// A person's status.
	case Joined:
		f.publishes(registered(e))
		f.audit = append(f.audit, joinEntry(e, from))
	case Deactivated:
		p := e.Person
		f.publishes(&userv1.UserDeactivated{UserId: string(p.ID), ActorId: actor, Version: p.Version},
			&userv1.SessionsRevoked{UserId: string(p.ID), Reason: "deactivated"})
		f.records(audit.PersonDeactivated, audit.Person, string(p.ID))
		// Their sites stay, and show nothing while they are deactivated.
		f.revoke = revocation{person: p.ID}.silently(sessions, tokens, links, invitations, passwordLink, emailLink)
	case Reactivated:
		f.publishes(&userv1.UserReactivated{UserId: string(e.Person.ID), ActorId: actor, Version: e.Person.Version})
		f.records(audit.PersonReactivated, audit.Person, string(e.Person.ID))
	case Left:
		f.publishes(&userv1.UserDeparted{
			UserId: string(e.Person), SuccessorId: string(e.Successor), PrivateNotes: string(e.PrivateNotes),
			SiteNoteIds: e.sites,
		})
		f.audit = append(f.audit, leftEntry(e))
	case Deleted: // foreign keys have deleted all that the person issued, after their sites were released
		p := e.Person
		f.publishes(&userv1.UserDeleted{UserId: string(p.ID), ActorId: actor, SuccessorId: string(e.Successor), Version: p.Version + 1},
			&userv1.SessionsRevoked{UserId: string(p.ID), Reason: "deleted"})
		f.records(audit.PersonDeleted, audit.Person, string(p.ID)).ObjectName = string(p.Name)
	case FirstOwnerReplaced: // likewise
		f.publishes(&userv1.SessionsRevoked{UserId: string(e.Person.ID), Reason: "deleted"})
		if e.Successor != "" {
			f.publishes(&userv1.UserDeleted{UserId: string(e.Person.ID), SuccessorId: string(e.Successor), Version: e.Person.Version + 1})
		}
	case AdminAppointed:
		f.records(audit.AdminAppointed, audit.Person, string(e.Person))
	case AdminDismissed:
		f.records(audit.AdminDismissed, audit.Person, string(e.Person))
		f.revoke = revocation{person: e.Person}.of(invitations)
	case OwnershipTransferred:
		f.records(audit.OwnerChanged, audit.Person, string(e.To))
		f.revoke = revocation{person: e.From}.of(allPasswordLinks)
	case GuestExtended:
		f.records(audit.GuestChanged, audit.Person, string(e.Person.ID), "until", endOf(e.Person.GuestUntil))

	// A person's profile.
	case Renamed:
		p := e.Person
		f.publishes(&userv1.UserRenamed{UserId: string(p.ID), Name: string(p.Name), Guest: p.Guest, Version: p.Version})
		f.records(audit.PersonRenamed, audit.Person, string(p.ID))
	case EmailChangeRequested:
		f.mail = e.Post.NewAddress(e.To, e.Code)
	case EmailChanged:
		f.records(audit.EmailChanged, audit.Person, string(e.Person))
		f.mail = e.Post.AddressChanged(e.Previous)
		f.revoke = revocation{person: e.Person}.of(passwordLink, emailLink)

	// Passwords and sessions.
	case PasswordChanged:
		f.publishes(&userv1.SessionsRevoked{UserId: string(e.Person), KeepSessionId: e.Keep, Reason: "password-changed"})
		f.records(audit.PasswordChanged, audit.Person, string(e.Person)).ActorID = self(e.Person)
		f.revoke = revocation{person: e.Person, keep: e.Keep}.of(sessions, passwordLink, emailLink)
	case AccountReclaimed:
		p := e.Person
		f.publishes(&userv1.SessionsRevoked{UserId: string(p.ID), KeepSessionId: e.Keep, Reason: "password-changed", TakenBack: true})
		f.records(audit.PasswordChanged, audit.Person, string(p.ID)).ActorID = e.By
		f.revoke = revocation{person: p.ID, keep: e.Keep, by: e.By}.
			of(sessions, tokens, links, sites, invitations, passwordLink, emailLink)
		if p.Role == person.Owner {
			f.revoke = f.revoke.of(allPasswordLinks, scimToken)
		}
	case ResetAllowed:
		f.records(audit.ResetAllowed, audit.Person, string(e.Person))
	case ResetRequested:
		f.mail = e.Post.Reset(e.Person, e.Code)
	case SessionStarted:
		f.audit = append(f.audit, startEntry(e))
	case SignInRefused:
		f.records(audit.SessionRefused, audit.Session, "", "reason", errs.CodeOf(e.Reason)).ActorID = e.Person
	case SessionEnded:
		f.publishes(&userv1.SessionsRevoked{UserId: string(e.Person), SessionIds: []string{e.Session}, Reason: string(e.Reason)})
		f.records(audit.SessionEnded, audit.Session, e.Session, "reason", string(e.Reason)).ActorID = self(e.Person)
		f.revoke = revocation{person: e.Person}.of(session(e.Session))
	case SignedOutElsewhere:
		f.publishes(&userv1.SessionsRevoked{UserId: string(e.Person), KeepSessionId: e.Keep, Reason: string(SignedOut)})
		f.records(audit.SessionEnded, audit.Session, "", "reason", string(SignedOut), "sessions", "others")
		f.revoke = revocation{person: e.Person, keep: e.Keep}.of(sessions)
	case AccountLinked:
		f.records(audit.AccountLinked, audit.Person, string(e.Person)).ActorID = e.Person
	case FactorChanged:
		f.records(e.Action, audit.Person, string(e.Person), "kind", e.Kind).ActorID = e.By

	// What people issue.
	case TokenCreated:
		f.records(audit.TokenCreated, audit.Token, e.Token).Details = e.Details
	case TokenRevoked:
		f.publishes(&userv1.SessionsRevoked{UserId: string(e.Person), SessionIds: []string{e.Token}, Reason: "token-ended"})
		f.records(audit.TokenEnded, audit.Token, e.Token).ActorID = e.By
	case LinkCreated:
		f.records(audit.LinkCreated, audit.Note, e.Note, linkDetails(e.Link, e.Site)...)
	case LinkRevoked:
		f.records(audit.LinkEnded, audit.Note, e.Note, linkDetails(e.Link, e.Site)...).ActorID = e.By
	case Invited:
		f.records(audit.InvitationCreated, audit.Invitation, e.Invitation).Details = invitationDetails(e.Email, e.Guest)
		f.mail = e.Post.Invitation(e.Invitation, e.Email, e.Inviter, e.Code)
	case InvitationRequested: // no audit entry, because anybody can cause it
		f.mail = e.Post.Invitation(e.Invitation, e.Email, "", e.Code)
	case InvitationRevoked:
		entry := f.records(audit.InvitationDeleted, audit.Invitation, e.Invitation)
		entry.ActorID, entry.Details = e.By, invitationDetails(e.Email, false)
	case NoteDeleted:
		f.revoke = revocation{}.of(naming(e.Note))
	case SCIMTokenCreated:
		f.records(audit.SCIMTokenCreated, audit.Workspace, string(in))
	case SCIMTokenRevoked:
		f.records(audit.SCIMTokenEnded, audit.Workspace, string(in)).ActorID = e.By

	// Groups and the workspace.
	case GroupSaved:
		f.publish, f.audit = groupUpdates(e), groupEntries(e)
		f.checksLinks = len(e.Removed) > 0
	case GroupDeleted:
		f.checksLinks = true
		f.publishes(&userv1.GroupDeleted{GroupId: e.Group})
		f.records(audit.GroupDeleted, audit.Group, e.Group).ObjectName = string(e.Name)
	case WorkspaceApplied:
		f.publishes(e.State)
		if slices.Contains(e.Settings, "signUp") || slices.Contains(e.Settings, "emailDomains") {
			f.revoke = revocation{}.silently(requestedBeyond(e.State.GetPolicy()))
		}
		switch {
		case e.Repeated:
		case e.State.GetPolicy().GetMoving(): // the log is in the other stack
		case e.State.GetVersion() == 1:
			f.records(audit.WorkspaceCreated, audit.Workspace, string(in))
		default:
			f.records(audit.WorkspaceChanged, audit.Workspace, string(in), "settings", strings.Join(e.Settings, ", "))
		}
	case SettingChanged:
		f.records(audit.WorkspaceChanged, audit.Workspace, string(in), "settings", e.Setting)
	case ArchiveDownloaded:
		f.records(audit.ArchiveDownloaded, audit.Workspace, string(in))
	case ArchiveFailed:
		f.records(audit.ArchiveFailed, audit.Workspace, string(in), "reason", e.Reason)
	}
	return f
}

func (f *effects) publishes(messages ...proto.Message) { f.publish = append(f.publish, messages...) }

// records adds an audit entry and returns it. details are pairs of a name and a value.
func (f *effects) records(action audit.Action, kind audit.Kind, id string, details ...string) *audit.Entry {
	e := audit.Entry{Action: action, ObjectKind: kind, ObjectID: id, Details: map[string]string{}}
	for pair := range slices.Chunk(details, 2) {
		e.Details[pair[0]] = pair[1]
	}
	f.audit = append(f.audit, e)
	return &f.audit[len(f.audit)-1]
}

func linkDetails(link, site string) []string {
	if site == "" {
		return []string{"link", link}
	}
	return []string{"link", link, "site", site}
}
