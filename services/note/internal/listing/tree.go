package listing

import (
	"math"
	"slices"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

func (l Lister) checkTree() error {
	want := note.ToRead
	if l.View == ViewTrash {
		want = note.ToReadTrashed
	}
	for _, id := range []note.ID{l.Parent, l.Below} {
		if id == "" {
			continue
		}
		if err := access.Check(l.tx, l.actor, id, want); err != nil {
			return err
		}
	}
	return nil
}

func (s Selection) ofSiblings() bool { return s.Top || s.Parent != "" }

// byPlace is ByTime for siblings. A cursor has the position in place of the time.
func (l Lister) byPlace() ([]note.Position, error) {
	args, statement := l.Args(), selectChildren
	if l.Top {
		statement = selectTops
	}
	rest := l.filter()
	rest.Top, rest.OnlyTop, rest.Parent = false, "", "" // the statement answers these
	args["siblings"], args["selection"] = args["selection"], postgres.JSON(rest)
	args["parent"], args["limit"] = l.Parent, l.Limit+1
	args["after"], args["after_id"] = int64(math.MinInt64), uuid.Nil.String()
	if l.After != nil {
		args["after"], args["after_id"] = l.After.At.UnixMicro(), l.After.ID
	}
	return postgres.Rows(l.tx, func(s postgres.Scanner) (p note.Position, err error) {
		var position int64
		err = s.Scan(&p.ID, &position)
		p.At = time.UnixMicro(position)
		return p, err
	}, statement, args)
}

const selectChildren = `-- SELECT places
select s.* from (
	select note_id, position from places where own(workspace_id) and parent_id = :'parent'
		and (position, note_id) > (:'after'::bigint, :'after_id'::uuid)
	order by position, note_id offset 0) s
where (select true from notes n where own(n.workspace_id) and n.id = s.note_id
	and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')
	and updated_at >= :'since' and updated_at < :'before'
	and (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
	and (select max(role) from roles_in(n.id, :'person')) > 0)
order by position, note_id limit :'limit'`

const selectTops = `-- SELECT places
select s.* from (
	select * from siblings_of(:'person', :'siblings')
	where (position, note_id) > (:'after'::bigint, :'after_id'::uuid)
	order by position, note_id offset 0) s
where (select true from notes n where own(n.workspace_id) and n.id = s.note_id
	and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')
	and updated_at >= :'since' and updated_at < :'before'
	and (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
	and (select max(role) from roles_in(n.id, :'person')) > 0)
order by position, note_id limit :'limit'`

// AddPaths adds the notes above each item.
func (l Lister) AddPaths(items []Item) error {
	if !slices.ContainsFunc(items, func(i Item) bool { return i.Parent != "" }) {
		return nil
	}
	ids := make([]string, len(items))
	for n, i := range items {
		ids[n] = string(i.ID)
	}
	paths, err := access.Titles(l.tx, l.actor.Person, ids...)
	for n := range items {
		items[n].Path = access.TitlesWithin(l.actor.Restrictions, items[n].ID, paths[items[n].ID])
	}
	return err
}
