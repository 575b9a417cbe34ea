package share

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Share is a person's role in a note, and what it comes from.
type Share struct {
	To   note.PersonID
	Name string
	As   note.Role
	// Own is the role that the person was given themselves, and Groups are the groups that give them one.
	Own    note.Role
	Groups []string
	Reason
	By     note.PersonID
	ByName string
	At     time.Time
}

// Reason is the grant that gives somebody their role: of those with the highest, the nearest, and a person's before
// a group's.
type Reason struct {
	// Group is empty for a person's grant.
	Group     note.GroupID
	GroupName string
	// Above means that the grant is in a note above. From is that note, if who asks sees it and all between.
	Above bool
	From  access.Title
}

// GroupShare is a group's role in a note, and what it comes from.
type GroupShare struct {
	GroupID   note.GroupID
	Name      string // "" for everybody
	Members   int
	Role, Own note.Role
	Reason
	By     note.PersonID
	ByName string
	At     time.Time
}

// Query selects people who see a note.
type Query struct {
	Own  bool   // only those with a share of their own, here or above
	Name string // a part of their name, in any case
	note.Window
}

// People returns those who see a note besides its owner, the oldest share first.
func (s Shares) People(ctx context.Context, actor note.Actor, id note.ID, q Query) (note.Page[Share], error) {
	found, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]Share, error) {
		if err := access.Check(tx, actor, id, note.ToRead); err != nil {
			return nil, err
		}
		args := postgres.Args{id}
		page := `select one.id, min(g.granted_at) as at from holding g, people_of(g.principal_id, g.is_group) one
	where one.id <> (select owner_id from notes where own(workspace_id) and id = $1)`
		if q.Own {
			page += ` and not g.is_group`
		}
		if actor.Outsider || actor.Restrictions.Below != "" {
			page += ` and g.principal_id <> g.workspace_id` // they do not learn who everybody is
		}
		if q.Name != "" {
			page += ` and one.id in (select id from people
				where own(workspace_id) and ` + pg.WithoutAccents("name") + ` ~ ` + args.Add(anyCase(q.Name)) + `)`
		}
		page += ` group by one.id`
		if q.After != nil {
			page += ` having (min(g.granted_at), one.id) > (` + args.Add(q.After.At) + `::timestamptz, ` + args.Add(q.After.ID) + `::uuid)`
		}
		return shares(tx, actor, id, page+` order by at, one.id limit `+args.Add(q.Limit+1), args...)
	})
	return note.PageOf(found, q.Limit, func(one Share) (Share, note.Position) { return one, note.Position{At: one.At, ID: string(one.To)} }), err
}

// anyCase returns a regular expression for a text without its accents, in upper or lower case, whatever
// the database's locale.
func anyCase(text string) string {
	var b strings.Builder
	for _, r := range pg.StripAccents(text) {
		fmt.Fprintf(&b, `[\U%08x\U%08x]`, unicode.ToLower(r), unicode.ToUpper(r))
	}
	return b.String()
}

// holding begins a statement with the grants that hold in the note $1, and how many steps above it they are.
func holding() string {
	return `-- SELECT grants
with holding as materialized (
	select g.*, source.steps from (` + access.Sources("$1") + `) source,
		lateral (select * from grants where own(workspace_id) and note_id = source.note_id offset 0) g
)`
}

// best returns an aggregate for a column of the grant g that is the Reason.
func best(column string) string {
	return `(array_agg(g.` + column + ` order by g.role desc, g.steps, g.is_group, g.granted_at))[1]`
}

// complete completes reasons, which have the id of their note, as far as the actor may know. A guest learns only of
// their own groups.
func complete(tx *gorm.DB, actor note.Actor, id note.ID, reasons []*Reason) (err error) {
	var (
		above map[note.ID][]access.Title
		own   []string
	)
	if slices.ContainsFunc(reasons, func(r *Reason) bool { return r.From.ID != id }) {
		above, err = access.Titles(tx, actor.Person, string(id))
	}
	if err == nil && actor.Outsider {
		own, err = access.ReadPrincipals(tx, actor.Person)
	}
	for _, r := range reasons {
		from := r.From.ID
		r.Above, r.From = from != id, access.Title{}
		if at := slices.IndexFunc(above[id], func(t access.Title) bool { return t.ID == from }); at >= 0 {
			r.From = above[id][at]
		}
		if actor.Outsider && !slices.Contains(own, string(r.Group)) {
			r.Group, r.GroupName = "", ""
		}
	}
	return err
}

// shareOf returns the share of a person who has one.
func shareOf(tx *gorm.DB, actor note.Actor, id note.ID, who note.PersonID) (Share, error) {
	all, err := shares(tx, actor, id, `select $2::uuid as id, null::timestamptz as at`, id, who)
	if err != nil {
		return Share{}, err
	}
	return all[0], nil
}

// shares returns the shares in the note $1 of the people (id, at) that page selects.
func shares(tx *gorm.DB, actor note.Actor, id note.ID, page string, args ...any) ([]Share, error) {
	all, err := postgres.Rows(tx, func(r postgres.Scanner) (s Share, err error) {
		err = r.Scan(&s.To, &s.Name, &s.As, &s.Own, (*postgres.Texts)(&s.Groups), &s.By, &s.ByName, &s.At, &s.From.ID, &s.Group, &s.GroupName)
		return s, err
	}, holding()+`
select page.id, `+directory.Name("page.id")+`, given.role, given.own, given.groups, given.by, `+directory.Name("given.by")+`, coalesce(page.at, given.at),
	given.note_id, coalesce(nullif(given.principal_id, page.id)::text, ''),
	coalesce((select name from groups where own(workspace_id) and id = given.principal_id), '')
from (`+page+`) page, lateral (
	select max(g.role) as role, coalesce(max(g.role) filter (where not g.is_group and g.steps = 0), 0) as own, min(g.granted_at) as at,
		coalesce(jsonb_agg(g.principal_id order by g.granted_at) filter (where g.is_group and g.nearest), '[]') as groups,
		(array_agg(g.granted_by order by g.is_group, g.steps, g.granted_at))[1] as by, `+best("note_id")+` as note_id, `+best("principal_id")+` as principal_id
	from (
		select *, steps = min(steps) over (partition by principal_id) as nearest from holding where principal_id = any((select ids from principals_of(page.id))::uuid[])
	) g
) given order by page.at, page.id`, args...)
	if err != nil {
		return nil, fmt.Errorf("read shares: %w", err)
	}
	reasons := make([]*Reason, len(all))
	for i := range all {
		if reasons[i] = &all[i].Reason; actor.Outsider && all[i].To != actor.Person {
			all[i].Groups = nil
		}
	}
	return all, complete(tx, actor, id, reasons)
}

// Groups returns the groups that have a role in a note, oldest share first. A guest gets only their own.
func (s Shares) Groups(ctx context.Context, actor note.Actor, id note.ID) ([]GroupShare, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]GroupShare, error) {
		if err := access.Check(tx, actor, id, note.ToRead); err != nil {
			return nil, err
		}
		return groupShares(tx, actor, id, "")
	})
}

// groupShareOf returns the share of a group that has one.
func groupShareOf(tx *gorm.DB, actor note.Actor, id note.ID, group note.GroupID) (GroupShare, error) {
	all, err := groupShares(tx, actor, id, group)
	if err != nil {
		return GroupShare{}, err
	}
	return all[0], nil
}

// groupShares returns those of all groups, or of one. The grants of a deleted group wait for a job.
func groupShares(tx *gorm.DB, actor note.Actor, id note.ID, only note.GroupID) ([]GroupShare, error) {
	all, err := postgres.Rows(tx, func(r postgres.Scanner) (s GroupShare, err error) {
		err = r.Scan(&s.GroupID, &s.Role, &s.Own, &s.At, &s.By, &s.From.ID, &s.Name, &s.Members, &s.ByName)
		return s, err
	}, holding()+`
select given.*, coalesce(groups.name, ''), (select count(*) from people_of(given.id, true)), `+directory.Name("given.by")+`
from (
	select g.principal_id as id, max(g.role), coalesce(max(g.role) filter (where g.steps = 0), 0), min(g.granted_at) as at,
		`+best("granted_by")+` as by, `+best("note_id")+`
	from holding g where g.is_group and g.principal_id = coalesce($3, g.principal_id) group by g.principal_id
) given left join groups on own(groups.workspace_id) and groups.id = given.id
where (given.id = $2 or not groups.deleted) and (not $4 or given.id = any((select ids from principals_of($5))::uuid[]))
order by given.at, given.id`, id, note.Everybody(actor.Workspace), postgres.NullID(only), actor.Outsider, actor.Person)
	if err != nil {
		return nil, fmt.Errorf("read the shares with groups: %w", err)
	}
	reasons := make([]*Reason, len(all))
	for i := range all {
		reasons[i] = &all[i].Reason
	}
	return all, complete(tx, actor, id, reasons)
}
