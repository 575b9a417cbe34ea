package world

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// Seed describes notes to create in workspaces. In each workspace one person owns them all, and
// some are shared with another.
type Seed struct {
	// Count is the number of notes. They are distributed evenly over the workspaces.
	Count int
	// Workspaces have an owner and a reader each. The reader can see every ReaderSees-th note.
	Workspaces []Team
	ReaderSees int
}

// Team is a workspace with two of its people.
type Team struct {
	Workspace
	Owner, Reader Person
}

// chunk is the number of notes created in one transaction.
const chunk = 50_000

// Fill creates the notes: the first through the API, the others by copying its rows in all tables,
// including the search index. If there are many, the index of words is created afterwards, as
// when a database is restored.
func (w *World) Fill(ctx context.Context, s Seed) error {
	first := s.Workspaces[0]
	like, err := w.Write(first.Owner, "The first note", "All others are copies of its rows.", "t1")
	if err != nil {
		return err
	}
	if err := w.Share(first.Owner, like.ID, first.Reader, "viewer"); err != nil {
		return err
	}
	return w.in(ctx, notes, func(conn *pgx.Conn) error {
		if err := appears(ctx, conn, `select exists (select from note_search where note_id = $1)`, like.ID); err != nil {
			return err
		}
		halves, err := w.writeHalves(ctx, conn, s.Count)
		if err != nil {
			return err
		}
		rebuild := func() error { return nil }
		if s.Count > chunk {
			if rebuild, err = dropSearch(ctx, conn); err != nil {
				return err
			}
		}
		for made := 0; made < s.Count; made += chunk {
			if err := deal(ctx, conn, s, like.ID, halves, made, min(chunk, s.Count-made)); err != nil {
				return fmt.Errorf("create notes: %w", err)
			}
		}
		return rebuild()
	})
}

// writeHalves lets the service index the halves of which notes are made, in the default workspace. It leaves
// them in the temporary table half, and returns how many of each there are. A first half has an even number,
// a title and a tag.
func (w *World) writeHalves(ctx context.Context, conn *pgx.Conn, notes int) (int, error) {
	text, err := ReadText(ctx)
	if err != nil {
		return 0, err
	}
	authors, err := w.Members(ctx, 1)
	if err != nil {
		return 0, err
	}
	ids := make([]string, 2*min(notes, len(text)/2))
	for i := range ids {
		title, tags := "", []string{}
		if i%2 == 0 {
			title, tags = text.Beginning(i, 4), []string{fmt.Sprint("t", i/2%50)}
		}
		n, err := w.Write(authors[0], title, text[i], tags...)
		if err != nil {
			return 0, err
		}
		ids[i] = n.ID
	}
	if err := appearsWithin(ctx, conn, time.Minute, `select count(*) = $2 from note_search where workspace_id = $1 and note_id = any($3)`,
		authors[0].Workspace, len(ids), ids); err != nil {
		return 0, err
	}
	_, err = conn.Exec(ctx, `
create temporary table half as
select number::int - 1 as number, n.title, n.body, n.tags ->> 0 as tag, s.title as folded, s.doc
from unnest($2::uuid[]) with ordinality i (id, number) join notes n using (id) join note_search s on s.note_id = n.id
where n.workspace_id = $1 and s.workspace_id = $1`, authors[0].Workspace, ids)
	return len(ids) / 2, err
}

func dropSearch(ctx context.Context, conn *pgx.Conn) (rebuild func() error, err error) {
	rows, err := conn.Query(ctx, `select indexname, indexdef from pg_indexes where tablename = 'note_search' and indexdef ilike '%using gin%'`)
	if err != nil {
		return nil, err
	}
	type index struct{ Name, Definition string }
	all, err := pgx.CollectRows(rows, pgx.RowToStructByPos[index])
	if err != nil {
		return nil, err
	}
	for _, i := range all {
		if _, err := conn.Exec(ctx, "drop index "+pgx.Identifier{i.Name}.Sanitize()); err != nil {
			return nil, err
		}
	}
	return func() error {
		if _, err := conn.Exec(ctx, `set maintenance_work_mem = '1GB'`); err != nil {
			return err
		}
		for _, i := range all {
			if _, err := conn.Exec(ctx, i.Definition); err != nil {
				return err
			}
		}
		return nil
	}, nil
}

// deal creates count notes, starting with number begin.
func deal(ctx context.Context, conn *pgx.Conn, s Seed, like string, halves, begin, count int) error {
	var spaces, owners, readers []string
	for _, t := range s.Workspaces {
		spaces, owners, readers = append(spaces, t.ID), append(owners, t.Owner.ID), append(readers, t.Reader.ID)
	}
	tx, err := conn.Begin(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback(ctx) }() // has no effect after a commit
	_, err = tx.Exec(ctx, `
create temporary table seed on commit drop as
select i, uuidv7() as id, ($4::uuid[])[1 + i % $3] as workspace, ($5::uuid[])[1 + i % $3] as owner, ($6::uuid[])[1 + i % $3] as reader,
	a.title, a.folded, a.tag, a.body || E'\n\n' || b.body as body, a.number as first, b.number as second, now() - make_interval(secs => i * 20) as at
from generate_series($1::int, $1::int + $2::int - 1) i
	join half a on a.number = 2 * abs(hashint4(i) % $7) join half b on b.number = 2 * abs(hashint4(-i - 1) % $7) + 1
order by i`, begin, count, len(spaces), spaces, owners, readers, halves)
	if err != nil {
		return err
	}
	shared := fmt.Sprintf("(select * from seed where i %% %d = 0) s", s.ReaderSees)
	note := map[string]string{"workspace_id": "s.workspace", "note_id": "s.id", "created_at": "s.at"}
	for _, c := range []struct {
		table, like, of string
		set             map[string]string
	}{
		{"notes", "t.id = $1", "seed s", map[string]string{
			"workspace_id": "s.workspace", "id": "s.id", "owner_id": "s.owner", "updated_by": "s.owner", "title": "s.title", "body": "s.body",
			"tags": "jsonb_build_array(s.tag)", "created_at": "s.at", "updated_at": "s.at", "version": "1",
		}},
		{"places", "t.note_id = $1", "seed s", with(note, "scope_id", "s.id")},
		{"grants", "t.note_id = $1", shared, with(note, "principal_id", "s.reader", "granted_by", "s.owner", "granted_at", "s.at")},
		{"scope_roles", "t.scope_id = $1 and t.role = 4", "seed s", with(note, "scope_id", "s.id", "principal_id", "s.owner")},
		{"scope_roles", "t.scope_id = $1 and t.role < 4", shared, with(note, "scope_id", "s.id", "principal_id", "s.reader")},
		{"note_revisions", "t.note_id = $1 and t.version = 1", "seed s", with(note, "title", "s.title", "body", "s.body", "tags", "jsonb_build_array(s.tag)", "author_id", "s.owner")},
		{"note_tags", "t.note_id = $1", "seed s", with(note, "tag", "s.tag", "tag_key", "s.tag")},
		{
			"note_search", "t.note_id = $1", "seed s join half a on a.number = s.first join half b on b.number = s.second",
			with(note, "title", "s.folded", "version", "1", "at", "s.at", "doc", "a.doc || b.doc"),
		},
	} {
		if _, err := (cloning{table: c.table, like: c.like, from: c.of, set: c.set}).run(ctx, tx.Conn(), like); err != nil {
			return err
		}
	}
	_, err = tx.Exec(ctx, `
insert into note_usage as c (workspace_id, shard, notes, bytes) select workspace, 0, count(*), sum(octet_length(body)) from seed group by workspace
on conflict (workspace_id, shard) do update set notes = c.notes + excluded.notes, bytes = c.bytes + excluded.bytes`)
	if err != nil {
		return err
	}
	return tx.Commit(ctx)
}

func with(some map[string]string, more ...string) map[string]string {
	all := map[string]string{}
	for k, v := range some {
		all[k] = v
	}
	for i := 0; i < len(more); i += 2 {
		all[more[i]] = more[i+1]
	}
	return all
}

// Tidy does what PostgreSQL's autovacuum would do within minutes: it updates the statistics and the
// visibility map.
func (w *World) Tidy(ctx context.Context) error {
	return w.in(ctx, notes, func(conn *pgx.Conn) error {
		for _, statement := range []string{`vacuum (analyze) notes, places, scope_roles, grants, memberships, note_marks, note_revisions, note_tags, note_search, note_usage, people, workspaces`, `checkpoint`} {
			if _, err := conn.Exec(ctx, statement); err != nil {
				return err
			}
		}
		return nil
	})
}

// Teams creates workspaces, each with an owner and a reader, by copying the rows of the default
// workspace.
func (w *World) Teams(ctx context.Context, n int) ([]Team, error) {
	teams := make([]Team, n)
	at, err := w.Default(ctx)
	if err != nil {
		return nil, err
	}
	ids := make([]string, n)
	err = w.in(ctx, users, func(conn *pgx.Conn) error {
		rows, err := conn.Query(ctx, `select uuidv7()::text from generate_series(1, $1)`, n)
		if err != nil {
			return err
		}
		if ids, err = pgx.CollectRows(rows, pgx.RowTo[string]); err != nil {
			return err
		}
		_, err = cloning{table: "workspaces", like: "t.id = $2", from: "unnest($1::uuid[]) as s (id)", set: map[string]string{"id": "s.id"}}.run(ctx, conn, ids, at.ID)
		if err != nil {
			return err
		}
		_, err = cloning{table: "slugs", like: "t.workspace_id = $2", from: "unnest($1::uuid[]) with ordinality as s (id, i)", set: map[string]string{
			"workspace_id": "s.id", "slug": "'team' || s.i",
		}}.run(ctx, conn, ids, at.ID)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("create workspaces: %w", err)
	}
	err = w.in(ctx, notes, func(conn *pgx.Conn) error {
		if err := appears(ctx, conn, `select exists (select from workspaces where workspace_id = $1)`, at.ID); err != nil {
			return err
		}
		_, err := cloning{table: "workspaces", like: "t.workspace_id = $2", from: "unnest($1::uuid[]) with ordinality as s (id, i)", set: map[string]string{
			"workspace_id": "s.id", "slug": "'team' || s.i",
		}}.run(ctx, conn, ids, at.ID)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("copy workspaces to the note service: %w", err)
	}
	for i := range teams {
		teams[i].Workspace = Workspace{ID: ids[i], Host: fmt.Sprintf("team%d.%s", i+1, w.host)}
	}
	return teams, w.staff(ctx, teams)
}

// Return updates the people of teams after a restart of the stack, which changes its address and
// needs new tokens.
func (w *World) Return(ctx context.Context, teams []Team) error {
	var people []Person
	for i := range teams {
		t := &teams[i]
		t.Host = fmt.Sprintf("team%d.%s", i+1, w.host)
		t.Owner.Host, t.Reader.Host = t.Host, t.Host
		people = append(people, t.Owner, t.Reader)
	}
	err := w.in(ctx, users, func(conn *pgx.Conn) error { return w.sign(ctx, conn, people) })
	for i := range teams {
		teams[i].Owner, teams[i].Reader = people[2*i], people[2*i+1]
	}
	return err
}

// staff creates the two people of each team.
func (w *World) staff(ctx context.Context, teams []Team) error {
	spaces := make([]Workspace, 0, 2*len(teams))
	for _, t := range teams {
		spaces = append(spaces, t.Workspace, t.Workspace)
	}
	people, err := w.peopleOf(ctx, spaces)
	if err != nil {
		return err
	}
	var owners []string
	for i := range teams {
		teams[i].Owner, teams[i].Reader = people[2*i], people[2*i+1]
		owners = append(owners, teams[i].Owner.ID)
	}
	return w.in(ctx, users, func(conn *pgx.Conn) error {
		_, err := conn.Exec(ctx, `update people set role = 'owner' where id = any($1)`, owners)
		return err
	})
}
