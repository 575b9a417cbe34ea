package store

import (
	"cmp"
	"strings"
	"time"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/workspace"
)

// draftsOf returns the audit log's entries about facts. Without an access token, people act for
// themselves: they sign up, sign out, or replace a forgotten password.
func draftsOf(facts []person.Fact, from audit.Origin) []audit.Entry {
	var drafts []audit.Entry
	about := func(action audit.Action, who, by person.ID, details map[string]string) {
		drafts = append(drafts, audit.Entry{Action: action, ActorID: by, ObjectKind: audit.Person, ObjectID: string(who), Details: details})
	}
	for _, f := range facts {
		switch f := f.(type) {
		case person.Registered:
			d := joinDraft(f)
			if from.Via == "" {
				d.ActorID = cmp.Or(from.Actor, f.ID)
			}
			drafts = append(drafts, d)
		case person.Renamed:
			about(audit.PersonRenamed, f.ID, "", nil)
		case person.Deactivated:
			about(audit.PersonDeactivated, f.ID, f.Actor, nil)
		case person.Reactivated:
			about(audit.PersonReactivated, f.ID, f.Actor, nil)
		case person.Deleted:
			about(audit.PersonDeleted, f.ID, f.Actor, nil)
		case person.Left:
			drafts = append(drafts, leftDraft(f))
		case person.Appointed:
			about(map[bool]audit.Action{true: audit.AdminAppointed, false: audit.AdminDismissed}[f.Admin], f.ID, "", nil)
		case person.BecameOwner:
			about(audit.OwnerChanged, f.ID, "", nil)
		case person.Prolonged:
			about(audit.GuestChanged, f.ID, "", map[string]string{"until": map[bool]string{true: "never", false: f.Until.Format(time.RFC3339)}[f.Until.IsZero()]})
		case person.Readdressed:
			about(audit.EmailChanged, f.ID, "", nil)
		case person.ResetAllowed:
			about(audit.ResetAllowed, f.ID, f.Actor, nil)
		case person.SessionsEnded:
			drafts = append(drafts, endDrafts(f, cmp.Or(from.Actor, f.ID))...)
		}
	}
	return drafts
}

func joinDraft(f person.Registered) audit.Entry {
	d := audit.Entry{Action: audit.PersonJoined, ObjectKind: audit.Person, ObjectID: string(f.ID), Details: map[string]string{"role": string(f.Role)}}
	if f.Guest {
		d.Details["kind"] = "guest"
	}
	return d
}

func leftDraft(f person.Left) audit.Entry {
	d := audit.Entry{Action: audit.PersonLeft, ObjectKind: audit.Person, ObjectID: string(f.ID), Details: map[string]string{"person": string(f.Successor)}}
	switch f.Private {
	case person.HandedOver:
		d.Action = audit.SealedHandedOver
	case person.Erased:
		d.Action, d.Details = audit.SealedDeleted, nil
	case person.Kept:
	}
	return d
}

// settingsDraft is about a workspace that its administrator created or changed.
func settingsDraft(was, is workspace.Workspace) audit.Entry {
	d := audit.Entry{Action: audit.WorkspaceCreated, ObjectKind: audit.Workspace, ObjectID: string(is.ID)}
	if was.Version > 0 {
		d.Action, d.Details = audit.WorkspaceChanged, map[string]string{"settings": strings.Join(is.Differences(was), ", ")}
	}
	return d
}

// endDrafts returns nothing if sessions ended because their person was deactivated or deleted,
// which has an entry of its own.
func endDrafts(f person.SessionsEnded, by person.ID) []audit.Entry {
	d := audit.Entry{Action: audit.SessionEnded, ActorID: by, ObjectKind: audit.Session, Details: map[string]string{"reason": string(f.Reason)}}
	switch f.Reason {
	case person.WasDeactivated, person.WasDeleted:
		return nil
	case person.PasswordChanged:
		return []audit.Entry{{Action: audit.PasswordChanged, ActorID: by, ObjectKind: audit.Person, ObjectID: string(f.ID)}}
	case person.TokenEnded:
		d = audit.Entry{Action: audit.TokenEnded, ActorID: by, ObjectKind: audit.Token}
	case person.SignedOut, person.ReusedToken, person.NotConfirmed:
	}
	if len(f.Sessions) == 0 {
		d.Details["sessions"] = "others"
		return []audit.Entry{d}
	}
	all := make([]audit.Entry, len(f.Sessions))
	for i, id := range f.Sessions {
		all[i] = d
		all[i].ObjectID = id
	}
	return all
}
