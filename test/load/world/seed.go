package world

import (
	"context"
	"fmt"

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

// document is the SQL for the search document of a note in lower case. It must equal the service's
// own; the first note is used to check this.
const document = `(select (text.doc::text || ' ' || string_agg(more.term, ' '))::tsvector from (
	select setweight(to_tsvector('simple', s.title), 'A') || setweight(to_tsvector('simple', s.tag), 'B') || setweight(to_tsvector('simple', s.body), 'C') as doc
) text, lateral (
	select '#' || s.tag union all select substr(s.tag, 2)
	union all select '~' || substr(lexeme, i) from unnest(text.doc), generate_series(2, length(lexeme) - 1) i
	union all select 'T' || lexeme from unnest(text.doc) where weights[1] = 'A'
	union all select unnest(array[stem || ':' || place || weight, case when weight = 'A' then 'T' || stem end])
	from unnest(text.doc), unnest(positions, weights) p (place, weight),
		unnest(array['E' || (ts_lexize('english_stem', lexeme))[1], 'G' || (ts_lexize('german_stem', lexeme))[1]]) stem
	where weight <> 'B'
) more (term) group by text.doc)`

// Fill creates the notes: the first through the API, the others by copying its rows in all tables,
// including the search index. If there are many, the two search indexes are created afterwards, as
// when a database is restored.
func (w *World) Fill(ctx context.Context, s Seed) error {
	first := s.Workspaces[0]
	like, err := w.Write(first.Owner, Word(1)+" "+Word(2), Word(3)+" "+Word(1)+" "+Word(4), "t1")
	if err != nil {
		return err
	}
	if err := w.Share(first.Owner, like.ID, first.Reader, "viewer"); err != nil {
		return err
	}
	return w.in(ctx, notes, func(conn *pgx.Conn) error {
		if err := w.alike(ctx, conn, like.ID); err != nil {
			return err
		}
		if err := prepareTexts(ctx, conn); err != nil {
			return err
		}
		rebuild := func() error { return nil }
		if s.Count > chunk {
			if rebuild, err = dropSearch(ctx, conn); err != nil {
				return err
			}
		}
		for made := 0; made < s.Count; made += chunk {
			if err := deal(ctx, conn, s, like.ID, made, min(chunk, s.Count-made)); err != nil {
				return fmt.Errorf("create notes: %w", err)
			}
		}
		return rebuild()
	})
}

// alike waits until the service has indexed the note, and compares its search document with the
// seed's.
func (w *World) alike(ctx context.Context, conn *pgx.Conn, note string) error {
	if err := appears(ctx, conn, `select exists (select from note_search where note_id = $1)`, note); err != nil {
		return err
	}
	var same bool
	err := conn.QueryRow(ctx, `
select t.doc = (`+document+`) and t.title = s.title
from note_search t, (select title, body, tags ->> 0 as tag from notes where id = $1) s where t.note_id = $1`, note).Scan(&same)
	if err == nil && !same {
		err = fmt.Errorf("the seed's search documents differ from the service's")
	}
	return err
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
func deal(ctx context.Context, conn *pgx.Conn, s Seed, like string, begin, count int) error {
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
with picked as (select i, k, 1 + floor(random() * $7)::int as p from generate_series($1::int, $1::int + $2::int - 1) i, generate_series(1, 6) k),
	bodies as (select i, string_agg(text, ' ') as body from picked join long_phrase using (p) where k <= 4 group by i),
	titles as (select i, string_agg(text, ' ') as title from picked join short_phrase using (p) where k > 4 group by i)
select i, uuidv7() as id, 't' || i % 50 as tag, ($4::uuid[])[1 + i % $3] as workspace, ($5::uuid[])[1 + i % $3] as owner, ($6::uuid[])[1 + i % $3] as reader,
	title, body, now() - make_interval(secs => i * 20) as at
from bodies join titles using (i) order by i`, begin, count, len(spaces), spaces, owners, readers, phraseCount)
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
		{"note_search", "t.note_id = $1", "seed s", with(note, "title", "s.title", "version", "1", "at", "s.at", "doc", document)},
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
	for i := range teams {
		teams[i].Owner, teams[i].Reader = people[2*i], people[2*i+1]
	}
	return nil
}
