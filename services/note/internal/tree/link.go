package tree

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/withheld"
)

// Links asks the user service, which keeps public links. Do not use it inside a transaction.
type Links interface {
	// Publishers returns the links of the notes that also show the notes below them.
	// Of the note itself, which may be empty, each link counts.
	Publishers(ctx context.Context, in note.WorkspaceID, ids []string, itself note.ID) ([]Link, error)
}

// Link is a public link, which may be paused.
type Link struct {
	Note         note.ID
	Creator      note.PersonID
	WithComments bool
}

// PublishedAbove reports whether the link of a note above shows one that the actor sees.
func (t Trees) PublishedAbove(ctx context.Context, actor note.Actor, id note.ID) (bool, error) {
	return t.publishedAbove(ctx, actor, id, note.ToRead)
}

func (t Trees) publishedAbove(ctx context.Context, actor note.Actor, id note.ID, want note.Act) (bool, error) {
	path, err := t.openPath(ctx, actor, id, want)
	if err != nil || len(path) == 0 {
		return false, err
	}
	return t.anyPublished(ctx, actor.Workspace, access.IDs(path[1:]), "")
}

// PublishesBelow reports whether a link would show a new note below one that the actor sees.
func (t Trees) PublishesBelow(ctx context.Context, actor note.Actor, id note.ID) (bool, error) {
	path, err := t.openPath(ctx, actor, id, note.ToRead)
	if err != nil {
		return false, err
	}
	return t.anyPublished(ctx, actor.Workspace, access.IDs(path), "")
}

// isPublic reports whether any link shows a note that the actor sees.
func (t Trees) isPublic(ctx context.Context, actor note.Actor, id note.ID) (bool, error) {
	path, err := t.openPath(ctx, actor, id, note.ToRead)
	if err != nil {
		return false, err
	}
	return t.anyPublished(ctx, actor.Workspace, access.IDs(path), id)
}

// PublishesComments reports whether visitors read the public comments of a note that the actor sees.
func (t Trees) PublishesComments(ctx context.Context, actor note.Actor, id note.ID) (bool, error) {
	path, err := t.openPath(ctx, actor, id, note.ToRead)
	if err != nil || len(path) == 0 {
		return false, err
	}
	links, err := t.Links.Publishers(ctx, actor.Workspace, access.IDs(path), id)
	if err != nil {
		return false, err
	}
	return t.anyWorks(ctx, actor.Workspace, slices.DeleteFunc(links, func(l Link) bool { return !l.WithComments }))
}

// UnlessPublic runs an edit of a note. If that is refused because it would show withheld text, and no link shows the
// note, it runs again with the permission. The edit itself cannot ask for links, because it holds the note's lock.
func (t Trees) UnlessPublic(ctx context.Context, actor note.Actor, id note.ID, edit func(note.Actor) error) error {
	refusal := edit(actor)
	if !errors.Is(refusal, withheld.ErrWouldShow) {
		return refusal
	}
	if isPublic, err := t.isPublic(ctx, actor, id); err != nil || isPublic {
		return cmp.Or(err, refusal)
	}
	actor.MayShowWithheld = true
	return edit(actor)
}

// openPath returns a note and those above it whose links can show it. A draft has none.
func (t Trees) openPath(ctx context.Context, actor note.Actor, id note.ID, want note.Act) (access.Path, error) {
	return postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (access.Path, error) {
		if err := access.Check(tx, actor, id, want); err != nil {
			return nil, err
		}
		path, err := access.ReadPath(tx, id)
		return path.Publishing(), err
	})
}

// anyPublished reports whether one of the notes has a working link; see Links.Publishers.
func (t Trees) anyPublished(ctx context.Context, in note.WorkspaceID, ids []string, itself note.ID) (bool, error) {
	if len(ids) == 0 {
		return false, nil
	}
	links, err := t.Links.Publishers(ctx, in, ids, itself)
	if err != nil {
		return false, err
	}
	return t.anyWorks(ctx, in, links)
}

func (t Trees) anyWorks(ctx context.Context, in note.WorkspaceID, links []Link) (bool, error) {
	publishers := map[note.ID][]note.PersonID{}
	for _, l := range links {
		publishers[l.Note] = append(publishers[l.Note], l.Creator)
	}
	for id, people := range publishers {
		may, _, err := access.Notes{DB: t.DB}.MayShare(ctx, in, id, people)
		if err != nil || slices.ContainsFunc(people, func(p note.PersonID) bool { return may[p] }) {
			return err == nil, err
		}
	}
	return false, nil
}
