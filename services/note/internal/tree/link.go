package tree

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Links asks the user service, which keeps public links. Do not use it inside a transaction.
type Links interface {
	// Publishers returns for each of the notes who has made a link that also shows the notes below it.
	Publishers(ctx context.Context, in note.WorkspaceID, ids []string) (map[note.ID][]note.PersonID, error)
}

// PublishedAbove reports whether the link of a note above shows one that the actor sees.
func (t Trees) PublishedAbove(ctx context.Context, actor note.Actor, id note.ID) (bool, error) {
	return t.publishedAbove(ctx, actor, id, note.ToRead)
}

func (t Trees) publishedAbove(ctx context.Context, actor note.Actor, id note.ID, want note.Act) (bool, error) {
	path, err := postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (access.Path, error) {
		if err := access.Check(tx, actor, id, want); err != nil {
			return nil, err
		}
		return access.ReadPath(tx, id)
	})
	if err != nil || len(path) == 0 {
		return false, err
	}
	return t.anyPublished(ctx, actor.Workspace, access.IDs(path.Open()[1:]))
}

// anyPublished reports whether one of the notes has a working link that shows the notes below it.
func (t Trees) anyPublished(ctx context.Context, in note.WorkspaceID, ids []string) (bool, error) {
	if len(ids) == 0 {
		return false, nil
	}
	publishers, err := t.Links.Publishers(ctx, in, ids)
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

// Ways lead from a note that a public link shows to the link's other notes.
type Ways struct {
	// Above begins with the link's note. Linked are the notes that the text links to.
	Above, Children, Linked []access.Title
}

// maxTitles limits the children and the links of a page.
const maxTitles = 1_000

// Published returns the note of a public link, or one below it, without its properties. The actor has made
// the link, which works as long as they may share its note, and ends at restricted notes.
func (t Trees) Published(ctx context.Context, actor note.Actor, top, id note.ID) (note.Access, error) {
	return postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (note.Access, error) {
		if err := requireBelowLink(tx, actor, top, id); err != nil {
			return note.Access{}, err
		}
		n, err := access.Read(tx, actor, id, note.ToShare)
		n.Body = frontmatter.Cut(n.Body)
		return n, err
	})
}

// CheckPublished returns the error of Published without reading the text.
func (t Trees) CheckPublished(ctx context.Context, actor note.Actor, top, id note.ID) error {
	return t.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if err := requireBelowLink(tx, actor, top, id); err != nil {
			return err
		}
		return access.Check(tx, actor, id, note.ToShare)
	})
}

func requireBelowLink(tx *gorm.DB, actor note.Actor, top, id note.ID) error {
	if id == top {
		return nil
	}
	path, err := access.ReadPath(tx, id)
	if err != nil || !path.Open().Has(top) {
		return cmp.Or(err, note.ErrNotFound())
	}
	return access.Check(tx, actor, top, note.ToShare)
}

// Ways returns those from a note that Published has returned. linked are the notes that its text links to.
func (t Trees) Ways(ctx context.Context, actor note.Actor, top, id note.ID, linked []string) (Ways, error) {
	linked = linked[:min(len(linked), maxTitles)]
	return postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (p Ways, err error) {
		above, err := access.Titles(tx, actor.Person, string(id))
		if err != nil {
			return p, err
		}
		if at := slices.IndexFunc(above[id], func(t access.Title) bool { return t.ID == top }); at >= 0 {
			p.Above = above[id][at:]
		}
		p.Children, err = titles(tx, `select note_id as id from places
			where own(workspace_id) and parent_id = $1 and not restricted order by position, note_id`, id)
		if err != nil {
			return p, err
		}
		p.Linked, err = titles(tx, `select distinct i.id from unnest($1::uuid[]) i (id) where exists (select from (`+access.Sources("i.id")+`) s where s.note_id = $2)`, linked, top)
		return p, err
	})
}

// titles returns the notes (id) of a query that are not in the trash.
func titles(tx *gorm.DB, query string, args ...any) ([]access.Title, error) {
	return postgres.Rows(tx, func(s postgres.Scanner) (t access.Title, err error) { return t, s.Scan(&t.ID, &t.Title) },
		`select n.* from (`+query+` offset 0) i,
			lateral (select id, title from notes where own(workspace_id) and id = i.id
				and trashed_at is null offset 0) n limit `+strconv.Itoa(maxTitles), args...)
}
