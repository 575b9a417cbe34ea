package publish

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Neighbours are the link's other notes to which a page leads.
type Neighbours struct {
	// Above begins with the link's note. Linked are the notes that the text links to.
	Above, Children, Linked []Title
	// Tree is unfolded along the way to the page, and one level below it.
	Tree []Entry
	// Previous and Next are zero at the ends of the tree.
	Previous, Next Title
}

// Title names a published note.
type Title = access.Title

// maxTitles limits the children and the links of a page, and maxSiblings the notes on either side of the way to it.
const maxTitles, maxSiblings = 1_000, 100

const selectLevels = `-- SELECT places
with recursive way as (
	select note_id, parent_id, position from places where own(workspace_id) and note_id = :'page' and note_id <> :'top'
	union all select above.* from way, lateral (select note_id, parent_id, position from places
		where own(workspace_id) and note_id = way.parent_id and note_id <> :'top' offset 0) above
), levels as (
	select id, title, updated_at, 0 as position, '' as parent from notes where own(workspace_id) and id = :'top'
	union all select c.*, way.parent_id::text from way, lateral (
		(select * from published_children(way.parent_id) c where (c.position, c.id) < (way.position, way.note_id)
			order by c.position desc, c.id desc limit (select :'siblings'::int))
		union all
		(select * from published_children(way.parent_id) c where (c.position, c.id) >= (way.position, way.note_id)
			order by c.position, c.id limit (select :'siblings'::int + 1))) c
	union all (select *, :'page'::uuid::text from published_children(:'page') c
		order by c.position, c.id limit (select :'children'::int))
)
select id, title, updated_at, parent, (select true from published_children(levels.id) limit 1) is true
from levels order by position, id`

const selectLastBelow = `-- SELECT places
with recursive way as (
	select :'id'::uuid as id, :'title'::text as title, 0 as depth
	union all select c.id, c.title, way.depth + 1 from way,
		lateral (select * from published_children(way.id) c order by c.position desc, c.id desc limit 1) c
)
select id, title from way order by depth desc limit 1`

func selectLinked() string {
	return `-- SELECT notes
select n.* from unnest((select :'ids'::uuid[])) i (id),
	lateral (select id, title from notes where own(workspace_id) and id = i.id and trashed_at is null offset 0) n
where exists (select from (` + access.Sources("i.id") + `) s where s.note_id = :'top') and not ` +
		access.InDraft("i.id")
}

func scanTitle(s postgres.Scanner) (t Title, err error) { return t, s.Scan(&t.ID, &t.Title) }

func (s Pages) addNeighbours(ctx context.Context, link Link, page *Page) error {
	linked, err := s.Admission.LinkedIDs(ctx, page.Text, markdown.Note)
	if err != nil {
		return err
	}
	linked = linked[:min(len(linked), maxTitles)]
	return s.DB.In(ctx, link.Creator.Workspace, func(tx *gorm.DB) (err error) {
		page.Neighbours, err = around(tx, link, page.ID)
		if err != nil || len(linked) == 0 {
			return err
		}
		page.Linked, err = postgres.Rows(tx, scanTitle, selectLinked(), postgres.Named{"ids": linked, "top": link.Note})
		if err != nil {
			return err
		}
		page.Text, err = withPresentTitles(tx, page.Text, page.Linked)
		return err
	})
}

// around returns the neighbours in the tree.
func around(tx *gorm.DB, link Link, id note.ID) (found Neighbours, _ error) {
	args := postgres.Named{"page": id, "top": link.Note, "siblings": maxSiblings, "children": maxTitles}
	tree, err := readTree(tx, selectLevels, args)
	if err != nil {
		return found, err
	}
	at := slices.IndexFunc(tree, func(e Entry) bool { return e.ID == id })
	if at < 0 { // it has left the tree meanwhile
		return found, note.ErrNotFound()
	}
	for i, e := range tree {
		if i < at && tree[i+1].parent == e.ID {
			found.Above = append(found.Above, e.title())
		}
		if e.parent == id {
			found.Children = append(found.Children, e.title())
		}
		if e.parent != id || len(found.Children) <= maxSiblings {
			found.Tree = append(found.Tree, e)
		}
	}
	if at+1 < len(tree) {
		found.Next = tree[at+1].title()
	}
	if at == 0 {
		return found, nil
	}
	before := tree[at-1]
	found.Previous = before.title()
	if before.HasChildren && before.ID != tree[at].parent {
		args = postgres.Named{"id": before.ID, "title": before.Title}
		found.Previous, _, err = postgres.Row(tx, scanTitle, selectLastBelow, args)
	}
	return found, err
}
