package param

import (
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/note/internal/note"
)

// Actor returns who acts with a verified token.
func Actor(who auth.Actor) note.Actor {
	return note.Actor{
		Person: note.PersonID(who.PersonID), Workspace: note.WorkspaceID(who.WorkspaceID), Session: who.SessionID, Outsider: who.Guest,
		ByToken:      who.Scope != "",
		Restrictions: note.Restrictions{Below: note.ID(who.Limits.Below), OnlySuggest: who.Limits.OnlySuggest, NoSharing: who.Limits.NoSharing},
	}
}
