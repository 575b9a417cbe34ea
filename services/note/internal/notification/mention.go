package notification

import (
	"maps"
	"slices"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

// Mentioned returns the people and groups to which a text links.
func Mentioned(in note.WorkspaceID, text string) ([]note.PersonID, []note.GroupID) {
	return principals(in, markdown.IDs(text, markdown.Person), markdown.IDs(text, markdown.Group))
}

// Candidates returns the people whom a piece of a text may mention. Only the whole text tells.
func Candidates(piece string) []note.PersonID {
	people, _ := principals("", slices.Collect(maps.Keys(markdown.Candidates(piece, markdown.Person))), nil)
	return people
}

func principals(in note.WorkspaceID, personIDs, groupIDs []string) (people []note.PersonID, groups []note.GroupID) {
	for _, id := range personIDs {
		people = append(people, note.PersonID(id))
	}
	for _, id := range groupIDs {
		if id == markdown.Everybody {
			groups = append(groups, note.Everybody(in))
		} else {
			groups = append(groups, note.GroupID(id))
		}
	}
	return people, groups
}

// OfNewNote returns the notice for the people and groups that the first text of a note mentions.
func OfNewNote(in note.WorkspaceID, n *note.Note) Notice {
	people, groups := Mentioned(in, n.Body)
	return Notice{Cause: Cause{Note: n.ID, By: n.CreatedBy, At: n.UpdatedAt, Why: KindMention, Groups: groups}}.with(people)
}

// OfEdits returns a notice for each author of edits that have inserted the address of somebody whom n then
// mentions. roles has those of the Candidates. It parses the text only if an edit has such an address.
func OfEdits(in note.WorkspaceID, n *note.Note, edits []edit.Edit, roles map[note.PersonID]note.Role) (all []Notice) {
	linked := map[markdown.Kind][]string{}
	mentioned := func(e edit.Edit, kind markdown.Kind) []string {
		inserted := markdown.Candidates(e.Change.Inserted(), kind)
		if len(inserted) == 0 {
			return nil
		}
		if _, parsed := linked[kind]; !parsed {
			linked[kind] = markdown.IDs(n.Body, kind)
		}
		return slices.DeleteFunc(slices.Clone(linked[kind]), func(id string) bool { return !inserted[id] })
	}
	for _, e := range edits {
		people, groups := principals(in, mentioned(e, markdown.Person), mentioned(e, markdown.Group))
		if len(people)+len(groups) == 0 {
			continue
		}
		by := note.PersonID(e.ActorID)
		at := slices.IndexFunc(all, func(other Notice) bool { return other.By == by })
		if at < 0 {
			at, all = len(all), append(all, Notice{Cause: Cause{Note: n.ID, By: by, At: n.UpdatedAt, Why: KindMention}, People: map[note.PersonID]Kind{}})
		}
		for _, p := range people {
			if roles[p] != note.RoleNone {
				all[at].People[p] = KindMention
			}
		}
		all[at].Groups = append(all[at].Groups, groups...)
	}
	return all
}
