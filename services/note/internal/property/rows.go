package property

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Row is a note with its properties.
type Row struct {
	ID                   note.ID
	Title                string
	CreatedAt, UpdatedAt time.Time
	// OfVersion is as in the index, so its Version is 0 for a note that has never had properties.
	OfVersion
	CanEdit bool
	// Verification may be nil. IsChanged means that the note has another version than that one.
	Verification                   *note.Verification
	IsChanged, IsRetired, IsLocked bool
}

// Rows is a page of the selected notes.
type Rows struct {
	note.Page[Row]
	// Count is the number of all that are selected.
	Count int
	// Groups has the first MaxGroups if the query has GroupBy, and MoreGroups is set if there are others.
	Groups     []Group
	MoreGroups bool
}

// child is what decides the place of a row.
type child struct {
	id     note.ID
	number int // in the outline of a deep view
	keys   []sortKey
	groups []*Group
}

// Rows returns the notes below one that the actor sees and the query selects.
func (s Properties) Rows(ctx context.Context, actor note.Actor, parent note.ID, q Query) (rows Rows, err error) {
	if err := q.check(); err != nil {
		return rows, err
	}
	q.Zone = cmp.Or(q.Zone, time.UTC)
	var (
		groups  grouping
		columns []column
	)
	all, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]child, error) {
		if err := access.Check(tx, actor, parent, note.ToRead); err != nil {
			return nil, err
		}
		groups, columns = grouping{}, q.columns()
		return q.selectChildren(tx, actor, parent, s.DB.Now(), groups, columns)
	})
	if err != nil {
		return rows, err
	}
	slices.SortStableFunc(all, func(a, b child) int { return compareKeys(columns, a.keys, b.keys) })
	rows.Count = len(all)
	var page []child
	if q.GroupBy == "" {
		page, rows.Next = q.pageOf(all)
	} else {
		page, rows.Groups = groups.fill(all, q.Limit, q.Zone)
		rows.MoreGroups = len(groups) > len(rows.Groups)
	}
	rows.Items, err = s.readRows(ctx, actor, page)
	return rows, err
}

// It leaves out only the top of a trashed or template branch. The outline drops what is below.
const selectChildren = `-- SELECT note_properties
select p.note_id::text, case when :'depth' > 1 then p.parent_id::text else '' end,
	case when cardinality(:'names'::text[]) > 0 then array_to_json(array(
		select coalesce(i.properties -> name, i.properties -> (
			select key from jsonb_object_keys(i.properties) key where lower(key) = lower(name) limit 1))
		from unnest(:'names'::text[]) name)) end,
	n.title, n.created_at, n.updated_at, case when :'with_tags' then n.tags end,
	case when :'with_state' then (select * from verification_state(p.note_id, :'now')) end
from (select note_id, parent_id, position, steps from branch_down(:'parent', :'person', :'depth') where steps > 0
	order by steps, position, note_id offset 0) p
left join lateral (select properties from note_properties
	where own(workspace_id) and cardinality(:'names'::text[]) > 0 and note_id = p.note_id offset 0) i on true
left join lateral (select title, created_at, updated_at, tags from notes
	where own(workspace_id) and :'with_notes' and id = p.note_id offset 0) n on true
where p.note_id not in (select id from notes
		where own(workspace_id) and trashed_at is not null and trashed_with is null)
	and p.note_id not in (select note_id from note_tags
		where own(workspace_id) and :'no_templates' and tag_key = 'template')
order by p.steps, p.position, p.note_id`

// selectChildren reads only the properties that the query compares, and keeps only their keys.
func (q Query) selectChildren(
	tx *gorm.DB, actor note.Actor, parent note.ID, now time.Time, groups grouping, columns []column,
) (all []child, _ error) {
	names := q.names()
	withTags := slices.ContainsFunc(q.Filters, Filter.readsTags)
	withState := slices.Contains(names, Verification)
	withNotes := slices.ContainsFunc(names, isBuiltIn)
	names = slices.DeleteFunc(names, isBuiltIn)
	tree := newOutline(parent)
	var id, above string
	err := postgres.Each(tx, func(s postgres.Scanner) error {
		var r compared
		err := s.Scan(&id, &above, jsonInto{&r.values}, &r.title, &r.created, &r.updated, jsonInto{&r.tags}, &r.state)
		c, isIn := child{id: note.ID(id)}, true
		if q.Deep {
			c.number, isIn = tree.add(above, id)
		}
		if err != nil || !isIn {
			return err
		}
		r.names = names
		for i, s := range q.Sorts {
			columns[i].count(r.value(s.Property).Texts...) // before the filters, which must not change the order
		}
		fails := func(f Filter) bool { return !f.holds(r.value(f.Property), r.tags, q.Zone) }
		if slices.ContainsFunc(q.Filters, fails) {
			return nil
		}
		for i, s := range q.Sorts {
			c.keys = append(c.keys, columns[i].keyOf(r.value(s.Property).Filled()...))
		}
		if q.GroupBy != "" {
			c.groups = groups.of(r.value(q.GroupBy))
		}
		all = append(all, c)
		return nil
	}, selectChildren, postgres.Named{
		"parent": parent, "person": actor.Person, "names": names, "with_notes": withNotes || withTags,
		"with_tags": withTags, "with_state": withState, "now": now, "depth": q.depth(), "no_templates": q.NoTemplates,
	})
	if err != nil {
		return nil, fmt.Errorf("read the children of note %s: %w", parent, err)
	}
	if q.Deep {
		tree.sort(all)
	}
	return all, nil
}

// compared has the values of a child that a query compares.
type compared struct {
	names            []string
	values           []any // decoded JSON, one for each name
	tags             []string
	title, state     *string
	created, updated *time.Time
}

func (c compared) value(name string) frontmatter.Value {
	const sortable = "2006-01-02T15:04:05.000000Z"
	switch {
	case name == Title && c.title != nil:
		return frontmatter.Text(*c.title)
	case name == Created && c.created != nil:
		return frontmatter.Text(c.created.UTC().Format(sortable))
	case name == Updated && c.updated != nil:
		return frontmatter.Text(c.updated.UTC().Format(sortable))
	case name == Verification && c.state != nil:
		return frontmatter.Text(*c.state)
	case isBuiltIn(name):
		return frontmatter.Value{}
	}
	value, _ := frontmatter.ValueOf(c.values[slices.Index(c.names, name)]) // the index has only values
	return value
}

func compareKeys(columns []column, a, b []sortKey) int {
	for i := range columns {
		if order := columns[i].compare(&a[i], &b[i]); order != 0 {
			return order
		}
	}
	return 0
}

// pageOf returns the children after the cursor. That has the last note of a page, and its rank in case it is gone.
func (q Query) pageOf(all []child) (page []child, next *note.Position) {
	from := 0
	if last := q.After; last != nil {
		from = 1 + slices.IndexFunc(all, func(c child) bool { return string(c.id) == last.ID })
		if from == 0 {
			from = min(int(last.Version), len(all))
		}
	}
	to := from + q.Limit
	if to >= len(all) {
		return all[from:], nil
	}
	return all[from:to], &note.Position{ID: string(all[to-1].id), Version: int32(to - 1)} //nolint:gosec // a rank
}

const sumBytes = `-- SELECT note_properties
select coalesce(sum(bytes), 0) from note_properties where own(workspace_id) and note_id = any(:'ids'::uuid[])`

const selectRows = `-- SELECT notes
select n.id, n.title, n.created_at, n.updated_at, coalesce(i.version, 0), coalesce(i.properties, '{}'), role,
	n.version, (select * from verification_of(n.id)), exists (select from retirement_of(n.id)),
	(select locked from places where own(workspace_id) and note_id = n.id)
from unnest((select :'ids'::uuid[])) with ordinality page (id, at)
cross join lateral (select max(role) as role from roles_in(page.id, :'person')) held
cross join lateral (select * from notes where own(workspace_id) and id = page.id and trashed_at is null offset 0) n
left join lateral (select * from note_properties where own(workspace_id) and note_id = page.id offset 0) i on true
where role > 0 order by page.at`

// readRows leaves out the notes that the actor has lost a moment ago.
func (s Properties) readRows(ctx context.Context, actor note.Actor, page []child) ([]Row, error) {
	ids := make([]string, len(page))
	for i, c := range page {
		ids[i] = string(c.id)
	}
	bytes, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (int, error) {
		bytes, _, err := postgres.Row(tx, postgres.Value[int], sumBytes, postgres.Named{"ids": ids})
		return bytes, err
	})
	if err != nil {
		return nil, err
	}
	release, err := s.Admission.Reserve(ctx, admission.Copying, bytes)
	if err != nil {
		return nil, err
	}
	defer release()
	mayEdit := actor.Restrictions.Permit(note.ToEdit) == nil
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]Row, error) {
		return postgres.Rows(tx, func(s postgres.Scanner) (r Row, err error) {
			var (
				role    note.Role
				version int32
			)
			err = s.Scan(&r.ID, &r.Title, &r.CreatedAt, &r.UpdatedAt, &r.Version, jsonInto{&r.Values}, &role,
				&version, postgres.NullJSON(&r.Verification), &r.IsRetired, &r.IsLocked)
			r.IsChanged = r.Verification.IsChangedIn(version)
			r.CanEdit = mayEdit && role >= note.RoleEditor
			return r, err
		}, selectRows, postgres.Named{"ids": ids, "person": actor.Person})
	})
}
