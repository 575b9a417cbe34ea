// Package listing lists the notes that a person sees: by time, in the order of a tree, and by their tags.
// Package search ranks the same selections by words.
//
// Each statement stands whole, and has one way to run: "offset 0" keeps PostgreSQL from reading all notes
// of the workspace to join them. The migration query_functions has what they share.
package listing

import (
	"cmp"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Item is a note in a list: an excerpt instead of the body.
type Item struct {
	note.Access
	Excerpt string
	Shared  bool // with others than the owner

	Path []access.Title // the notes above it, in a search and in the trash
}

// Lister reads a selection in one transaction.
type Lister struct {
	Selection
	// Terms, unless it is empty, is a tsquery that the documents of the selected notes must match.
	Terms string

	tx         *gorm.DB
	actor      note.Actor
	wholeTrash bool
}

// New returns an error unless the actor sees the notes that the selection names.
func New(tx *gorm.DB, actor note.Actor, s Selection) (Lister, error) {
	l := Lister{Selection: s, tx: tx, actor: actor, wholeTrash: s.Words != "" || s.Parent != "" || s.Below != ""}
	l.Below = cmp.Or(l.Below, actor.Restrictions.Below)
	return l, l.checkTree()
}

// List returns a page of the selected notes. It ignores Words.
func (l Lister) List() (page note.Page[Item], err error) {
	find := l.ByTime
	if l.ofSiblings() {
		find = l.byPlace
	}
	found, err := find()
	if err != nil {
		return page, err
	}
	ids := note.PageOf(found, l.Limit, func(p note.Position) (string, note.Position) { return p.ID, p })
	page.Next = ids.Next
	page.Items, err = l.Read(ids.Items, note.ExcerptLength, addExcerpt)
	if err == nil && (l.WithPaths || l.View == ViewTrash) {
		err = l.AddPaths(page.Items)
	}
	return page, err
}

func addExcerpt(i *Item) { i.Excerpt = note.Excerpt(i.Body) }

// WithPaths returns those of the notes that the actor sees, in this order, with the notes above them.
func WithPaths(tx *gorm.DB, actor note.Actor, ids []string) ([]Item, error) {
	l := Lister{tx: tx, actor: actor}
	items, err := l.Read(ids, note.ExcerptLength, addExcerpt)
	if err != nil {
		return nil, err
	}
	return items, l.AddPaths(items)
}

// After pageBytes of text, a page reads only the first shortText characters of its other notes.
const pageBytes, shortText = 4 << 20, 16_000

// beginning is the part of a body that selectItems reads. Front matter adds to its length.
const beginning = `left(n.body, case when left(n.body, 3) = '---' then :'front_matter' else 0 end +
	case when sum(octet_length(n.body)) over (order by page.at) <= :'page_bytes'
	then :'length'::int else least(:'length', :'short_text'::int) end)`

// selectItems has the columns that access.Scan reads, which all ways to read a note share. The subquery hides the
// number of ids: for fewer than ten, PostgreSQL would plan each call, which costs more than running it.
func selectItems() string {
	return `-- SELECT notes
select ` + access.NoteColumns(beginning) + `, ` + access.ViewColumns(":'person'") + `, ` + access.IsShared("n.id") + `
from unnest((select :'ids'::uuid[])) with ordinality page (id, at),
	lateral (select * from notes where own(workspace_id) and id = page.id offset 0) n
	` + access.ViewTables(":'person'") + ` order by page.at`
}

// Read returns notes in this order, without those that the person has lost a moment ago. excerpt gets each
// with its properties and the first length characters of its text, which it then loses.
func (l Lister) Read(ids []string, length int, excerpt func(*Item)) ([]Item, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	items, err := postgres.Rows(l.tx, func(s postgres.Scanner) (i Item, err error) {
		if err := access.Scan(s, &i.Access, &i.Shared); err != nil {
			return i, err
		}
		l.actor.Restrictions.Narrow(&i.Access)
		excerpt(&i)
		i.Body = ""
		return i, nil
	}, selectItems(), postgres.Named{
		"ids": ids, "person": l.actor.Person, "length": length,
		"front_matter": frontmatter.MaxSize, "page_bytes": pageBytes, "short_text": shortText,
	})
	return slices.DeleteFunc(items, func(i Item) bool { return i.May(note.ToReadTrashed) != nil }), err
}
