package rest

import (
	"time"

	"noteworks.dev/services/api/gen/rest/commonrest"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/search"
	"noteworks.dev/services/note/internal/share"
)

func noteJSON(a *note.Access) noterest.Note {
	return noterest.Note{
		Id: string(a.ID), Title: a.Title, Body: a.Body, Tags: notNull(a.Tags), Version: a.Version,
		Owner: who(a.Owner, a.OwnerName), Role: noterest.Role(a.Role.String()),
		Pinned: a.Marks.Pinned, Archived: a.Marks.Archived,
		CreatedAt: a.CreatedAt, UpdatedAt: a.UpdatedAt, UpdatedBy: writer(a.UpdatedBy, a.UpdatedByName, a.UpdatedByAssistant), TrashedAt: when(a.TrashedAt),
		ParentId: present(a.Parent), Restricted: a.Restricted, HasChildren: a.HasChildren, CreatedBy: who(a.CreatedBy, a.CreatedByName),
		Draft:  unlessZero(a.Draft),
		Locked: unlessZero(a.Locked), Retirement: retirementJSON(a.Retirement),
		Verification: verificationJSON(a.Verification, a.Verification.IsChangedIn(a.Version)),
	}
}

func itemJSON(i listing.Item, h *search.Match) noterest.NoteItem {
	item := noterest.NoteItem{
		Id: string(i.ID), Title: i.Title, Excerpt: i.Excerpt, Tags: notNull(i.Tags), Version: i.Version,
		Owner: who(i.Owner, i.OwnerName), Role: noterest.Role(i.Role.String()),
		Pinned: i.Marks.Pinned, Archived: i.Marks.Archived, Shared: i.Shared,
		CreatedAt: i.CreatedAt, UpdatedAt: i.UpdatedAt, UpdatedBy: writer(i.UpdatedBy, i.UpdatedByName, i.UpdatedByAssistant), TrashedAt: when(i.TrashedAt),
		ParentId: present(i.Parent), Restricted: i.Restricted, HasChildren: i.HasChildren, CreatedBy: who(i.CreatedBy, i.CreatedByName),
		Locked: unlessZero(i.Locked), Retirement: retirementJSON(i.Retirement),
		Verification: verificationJSON(i.Verification, i.Verification.IsChangedIn(i.Version)),
	}
	if len(i.Path) > 0 {
		item.Path = new(each(i.Path, titleJSON))
	}
	if h != nil {
		item.Hit = &noterest.Hit{Words: notNull(h.Words), MissingWords: notNull(h.Missing), Heading: present(h.Heading)}
		if h.Line > 0 {
			item.Hit.Line = &h.Line
		}
		if f := h.File; f != nil {
			item.Hit.File = &noterest.FileHit{
				Id: f.ID, Name: f.Name, Type: f.Type, Page: unlessZero(f.Page), Sheet: present(f.Sheet),
			}
		}
	}
	return item
}

func titleJSON(t access.Title) commonrest.NoteRef {
	return commonrest.NoteRef{Id: string(t.ID), Title: t.Title}
}

func reasonJSON(actor note.Actor, r share.Reason) *noterest.Reason {
	if r == (share.Reason{}) {
		return nil
	}
	reason := &noterest.Reason{Above: r.Above}
	if r.Group != "" {
		reason.GroupId, reason.GroupName = new(groupID(actor, r.Group)), &r.GroupName
	}
	if r.From.ID != "" && actor.Restrictions.Below == "" { // it may be outside
		reason.Note = new(titleJSON(r.From))
	}
	return reason
}

// roleJSON returns nil for note.RoleNone.
func roleJSON[T ~string](r note.Role) *T {
	if r == note.RoleNone {
		return nil
	}
	return new(T(r.String()))
}

// present returns nil for the empty text.
func present[T ~string](text T) *string {
	if text == "" {
		return nil
	}
	return new(string(text))
}

func shareJSON(actor note.Actor) func(share.Share) noterest.Share {
	return func(s share.Share) noterest.Share {
		given := noterest.Share{
			UserId: string(s.To), Name: s.Name, Role: noterest.ShareRole(s.As.String()), SharedBy: who(s.By, s.ByName), CreatedAt: s.At,
			OwnRole: roleJSON[noterest.ShareRole](s.Own), Reason: reasonJSON(actor, s.Reason),
		}
		if len(s.Groups) > 0 {
			given.Groups = new(each(s.Groups, func(g string) string { return groupID(actor, note.GroupID(g)) }))
		}
		return given
	}
}

func revisionItemJSON(r history.Revision) noterest.RevisionItem {
	return noterest.RevisionItem{Version: r.Version, Title: r.Title, Author: writer(r.Author, r.AuthorName, r.Assistant), CoAuthors: each(r.CoAuthors, coAuthorJSON), CreatedAt: r.CreatedAt}
}

func coAuthorJSON(a history.CoAuthor) commonrest.Who { return writer(a.ID, a.Name, a.Assistant) }

func revisionJSON(r history.Revision) noterest.Revision {
	answer := noterest.Revision{
		Version: r.Version, Title: r.Title, Body: r.Body, Tags: notNull(r.Tags), Author: writer(r.Author, r.AuthorName, r.Assistant), CreatedAt: r.CreatedAt,
		CoAuthors: each(r.CoAuthors, coAuthorJSON),
	}
	if r.Trace != "" {
		answer.TraceId = &r.Trace
	}
	return answer
}

func who(id note.PersonID, name string) commonrest.Who {
	return commonrest.Who{Id: string(id), Name: name}
}

// writer is who, or their assistant.
func writer(id note.PersonID, name string, assistant bool) commonrest.Who {
	w := who(id, name)
	if assistant {
		w.Assistant = &assistant
	}
	return w
}

func when(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}

// notNull makes a nil slice an empty JSON array.
func notNull(s []string) []string {
	if s == nil {
		return []string{}
	}
	return s
}

func each[F, T any](from []F, to func(F) T) []T {
	all := make([]T, len(from))
	for i, f := range from {
		all[i] = to(f)
	}
	return all
}
