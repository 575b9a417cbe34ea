package search

import (
	"slices"
	"time"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// checkTree returns an error unless the actor sees the notes that the selection names.
func (l lister) checkTree(actor note.Actor) error {
	want := note.ToRead
	if l.View == ViewTrash {
		want = note.ToReadTrashed
	}
	for _, id := range []note.ID{l.Parent, l.Below} {
		if id == "" {
			continue
		}
		if err := access.Check(l.tx, actor, id, want); err != nil {
			return err
		}
	}
	return nil
}

func (l lister) ofSiblings() bool { return l.Top || l.Parent != "" }

// siblings returns a query for the places (note_id, position) of the selected children, or notes at the top.
func (l lister) siblings(args *postgres.Args) string {
	if !l.Top {
		return `select note_id, position from places where own(workspace_id) and parent_id = ` + args.Add(l.Parent)
	}
	if l.restrictions.Below != "" {
		return `select note_id, position from places
			where own(workspace_id) and note_id = ` + args.Add(l.restrictions.Below)
	}
	return `select * from tops_of(` + args.Add(l.person) + `, ` + l.owned() + `)`
}

// byPlace is byTime for siblings. A cursor has the position in place of the time.
func (l lister) byPlace() ([]note.Position, error) {
	var args postgres.Args
	after, rest := "true", l
	if l.After != nil {
		after = `(s.position, s.note_id) > (` + args.Add(l.After.At.UnixMicro()) + `::bigint, ` + args.Add(l.After.ID) + `::uuid)`
	}
	rest.Top, rest.Parent, rest.After = false, "", nil // the siblings answer these
	return postgres.Rows(l.tx, func(s postgres.Scanner) (p note.Position, err error) {
		var position int64
		err = s.Scan(&p.ID, &position)
		p.At = time.UnixMicro(position)
		return p, err
	}, `-- SELECT places
select s.* from (select * from (`+l.siblings(&args)+`) s where `+after+` order by position, note_id offset 0) s
where (select true from notes n
	where own(n.workspace_id) and n.id = s.note_id and `+rest.listed(&args)+` and `+rest.selected(&args)+`)
order by position, note_id limit `+args.Add(l.Limit+1), args...)
}

// ofTree returns the sources that the selection's part of a tree gives.
func (l lister) ofTree() (all []source) {
	if l.ofSiblings() {
		all = append(all, func(args *postgres.Args) string { return `select note_id as id from (` + l.siblings(args) + `) s` })
	}
	if l.Below != "" {
		all = append(all, func(args *postgres.Args) string {
			return `select note_id as id from (` + access.Below(args.Add(l.Below), args.Add(l.person)) + `) s`
		})
	}
	return all
}

// inTree returns what the tree adds to the condition on a note n.
func (l lister) inTree(args *postgres.Args) (condition string) {
	for _, from := range l.ofTree() {
		condition += ` and (n.id in (` + from(args) + `)) is true`
	}
	if l.HasChildren != nil {
		condition += ` and ` + access.HasChildren(args.Add(l.person)) + ` = ` + args.Add(*l.HasChildren)
	}
	if l.ForGroup != nil {
		condition += ` and ` + access.IsForGroup("n.id") + ` = ` + args.Add(*l.ForGroup)
	}
	return condition
}

// addPaths adds the notes above each item.
func (l lister) addPaths(items []Item) error {
	if !slices.ContainsFunc(items, func(i Item) bool { return i.Parent != "" }) {
		return nil
	}
	ids := make([]string, len(items))
	for n, i := range items {
		ids[n] = string(i.ID)
	}
	paths, err := access.Titles(l.tx, l.person, ids...)
	for n := range items {
		items[n].Path = access.TitlesWithin(l.restrictions, items[n].ID, paths[items[n].ID])
	}
	return err
}
