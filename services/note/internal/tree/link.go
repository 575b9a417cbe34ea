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
	// Publishers returns for each of the notes who has made a link that also shows the notes below it.
	// Of the note itself, which may be empty, each link counts.
	Publishers(
		ctx context.Context, in note.WorkspaceID, ids []string, itself note.ID,
	) (map[note.ID][]note.PersonID, error)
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

// openPath returns a note and those above it whose links can show it.
func (t Trees) openPath(ctx context.Context, actor note.Actor, id note.ID, want note.Act) (access.Path, error) {
	return postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (access.Path, error) {
		if err := access.Check(tx, actor, id, want); err != nil {
			return nil, err
		}
		path, err := access.ReadPath(tx, id)
		return path.Open(), err
	})
}

// anyPublished reports whether one of the notes has a working link; see Links.Publishers.
func (t Trees) anyPublished(ctx context.Context, in note.WorkspaceID, ids []string, itself note.ID) (bool, error) {
	if len(ids) == 0 {
		return false, nil
	}
	publishers, err := t.Links.Publishers(ctx, in, ids, itself)
	if err != nil {
		return false, err
	}
	for id, people := range publishers {
		may, err := access.Notes{DB: t.DB}.MayShare(ctx, in, id, people)
		if err != nil || slices.ContainsFunc(people, func(p note.PersonID) bool { return may[p] }) {
			return err == nil, err
		}
	}
	return false, nil
}
