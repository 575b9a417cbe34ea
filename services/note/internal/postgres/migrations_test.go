package postgres_test

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

func TestEveryTenantTableHasForcedRowSecurity(t *testing.T) {
	t.Parallel()
	pgtest.New(t, job.Migrations, postgres.Migrations).RequireRowSecurity(t)
}

// before returns the migrations that precede the named one.
func before(t testing.TB, name string) fs.FS {
	t.Helper()
	files, err := fs.Glob(postgres.Migrations, "migrations/*.sql")
	if err != nil {
		t.Fatal(err)
	}
	old := fstest.MapFS{}
	for _, f := range files {
		text, err := fs.ReadFile(postgres.Migrations, f)
		if err != nil {
			t.Fatal(err)
		}
		if f < "migrations/"+name {
			old[f] = &fstest.MapFile{Data: text}
		}
	}
	return old
}

// Row-level security also applies to the role that migrates, so the migration must enter each
// workspace.
func TestMigrationCountsExistingNotes(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, before(t, "00103_usage.sql"))
	one, two, gone := uuid.NewString(), uuid.NewString(), uuid.NewString()
	w.Exec(t, `insert into workspaces (workspace_id, slug, title, version, deleted) values ($1, '', '', 1, false), ($2, '', '', 1, false), ($3, '', '', 1, true)`, one, two, gone)
	w.Exec(t, `insert into notes select w, gen_random_uuid(), w, '', body, '[]', 1, now(), now(), w, trashed from (values
		($1::uuid, '12345', null), ($1, 'äö', null), ($1, '123', now()), ($2, '', null), ($3, '1', null)) n (w, body, trashed)`, one, two, gone)

	if err := migration.Apply(t.Context(), w.Config, job.Migrations, postgres.Migrations); err != nil {
		t.Fatal(err)
	}
	w.RequireRowSecurity(t)
	for id, want := range map[string][3]int{one: {4, 2, 12}, two: {4, 1, 0}, gone: {0, 0, 0}} {
		got := [3]int{
			w.Count(t, "select count(*) from note_usage where workspace_id = $1", id),
			w.Count(t, "select coalesce(sum(notes), 0) from note_usage where workspace_id = $1", id),
			w.Count(t, "select coalesce(sum(bytes), 0) from note_usage where workspace_id = $1", id),
		}
		if got != want {
			t.Errorf("shards, notes and bytes %v, want %v", got, want)
		}
	}
}

func TestMigrationAddsTimesToIndexedNotes(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, before(t, "00105_sizes.sql"))
	one, two := uuid.NewString(), uuid.NewString()
	w.Exec(t, `insert into workspaces (workspace_id, slug, title, version, deleted) values ($1, '', '', 1, false), ($2, '', '', 1, false)`, one, two)
	w.Exec(t, `insert into notes select w, gen_random_uuid(), w, 'x', '', '[]', 1, now(), now() - interval '1 day', w, null from unnest(array[$1, $1, $2]::uuid[]) w`, one, two)
	w.Exec(t, `insert into note_search (workspace_id, note_id, version, title, doc) select workspace_id, id, 1, 'x', '' from notes`)

	if err := migration.Apply(t.Context(), w.Config, job.Migrations, postgres.Migrations); err != nil {
		t.Fatal(err)
	}
	if n := w.Count(t, "select count(*) from note_search s join notes n on n.id = s.note_id and n.updated_at = s.at"); n != 3 {
		t.Errorf("%d of 3 index entries have the note's time", n)
	}
}

// earlier is a workspace as the releases before principals stored it. Ann owns the note. Bob is in a group
// of editors, and also a viewer himself. Cem sees it as one of everybody, and has pinned it.
type earlier struct {
	*pgtest.World
	workspace, note, group, ann, bob, cem string
}

func newEarlier(t *testing.T) earlier {
	t.Helper()
	e := earlier{pgtest.New(t, before(t, "00123_principals.sql")), uuid.NewString(), uuid.NewString(), uuid.NewString(), uuid.NewString(), uuid.NewString(), uuid.NewString()}
	e.Exec(t, `
with id (w, note, team, ann, bob, cem) as (select $1::uuid, $2::uuid, $3::uuid, $4::uuid, $5::uuid, $6::uuid),
	p as (insert into people (workspace_id, id, name_version) select w, unnest(array[ann, bob, cem]), 1 from id),
	n as (insert into notes select w, note, ann, '', '', '[]', 1, now(), now(), ann from id),
	g as (insert into groups select w, unnest(array[team, w]), '', 7 from id),
	m as (insert into group_members select w, team, bob from id union all select w, w, unnest(array[ann, bob, cem]) from id),
	s as (insert into note_groups select w, note, team, 3, ann, now() from id union all select w, note, w, 2, ann, now() from id),
	c as (insert into chores (workspace_id, id, kind, person_id, successor_id, created_at)
		select w, gen_random_uuid(), unnest(array['hand-over', 'settle-access']), gen_random_uuid(), ann, now() from id)
insert into note_access select w, note, person, role, ann, now(), pinned, false, now(), own
from id, lateral (values (ann, 4, false, null), (bob, 3, false, 1), (cem, 2, true, 0)) a (person, role, pinned, own)`,
		e.workspace, e.note, e.group, e.ann, e.bob, e.cem)
	return e
}

func (e earlier) migrate(t *testing.T) {
	t.Helper()
	if err := migration.Apply(t.Context(), e.Config, job.Migrations, postgres.Migrations); err != nil {
		t.Fatal(err)
	}
}

func TestMigrationKeepsEveryRoleAndTheWorkThatWaits(t *testing.T) {
	t.Parallel()
	e := newEarlier(t)
	e.migrate(t)
	e.RequireRowSecurity(t)
	notes := access.Notes{DB: &postgres.DB{DB: e.DB}}
	for who, want := range map[string]note.Role{e.ann: note.RoleOwner, e.bob: note.RoleEditor, e.cem: note.RoleCommenter} {
		n, err := notes.Read(t.Context(), note.Actor{Workspace: note.WorkspaceID(e.workspace), Person: note.PersonID(who)}, note.ID(e.note), note.ToRead)
		if err != nil || n.Role != want || n.Marks.Pinned != (who == e.cem) {
			t.Errorf("the %s is %s, with %+v: %v", want, n.Role, n.Marks, err)
		}
	}
	if n := e.Count(t, "select count(*) from grants where not is_group and (principal_id, role) <> ($1, 1)", e.bob); n != 0 {
		t.Errorf("%d roles that came from groups are people's own now", n)
	}
	if n := e.Count(t, "select count(*) from river_job where workspace_id = $1 and kind = 'hand-over' and args ->> 'successor' = $2", e.workspace, e.ann); n != 1 {
		t.Errorf("%d hand-overs wait", n)
	}
}

// An empty answer would look like a note that nobody sees, and an ordinary error would give up events.
func TestAfterTheMigrationEarlierReleasesFindTheDatabaseUnavailable(t *testing.T) {
	t.Parallel()
	e := newEarlier(t)
	const read = `select n.access_version from notes n join note_access a on a.note_id = n.id`
	run := func(statement string) error {
		return e.DB.InWorkspace(t.Context(), e.workspace, func(tx *gorm.DB) error { return tx.Exec(statement).Error })
	}
	if err := run(read); err != nil {
		t.Fatal(err)
	}
	e.migrate(t)
	for _, statement := range []string{
		read, `delete from note_groups`, `insert into group_members select workspace_id, id, id from groups where false`, `select from chores for update`,
	} {
		if err := run(statement); !pg.IsUnavailable(err) {
			t.Errorf("%s: %v", statement, err)
		}
	}
}

// BenchmarkMigrationOf100000Notes measures the pause of an upgrade. Each note is shared with ten people, and
// every thousandth with a thousand.
func BenchmarkMigrationOf100000Notes(b *testing.B) {
	for range b.N {
		b.StopTimer()
		w := pgtest.New(b, before(b, "00123_principals.sql"))
		w.Exec(b, `insert into notes select $1, gen_random_uuid(), $1, i::text, repeat('text ', 200), '[]', 1, now(), now(), $1 from generate_series(1, 100000) i`, uuid.NewString())
		w.Exec(b, `insert into note_access select workspace_id, id, md5(i::text)::uuid, 1, owner_id, now(), false, false, now(), case when i > 2 then 0 end
			from notes, generate_series(1, case when title like '%000' then 1000 else 10 end) i`)
		b.StartTimer()
		if err := migration.Apply(b.Context(), w.Config, job.Migrations, postgres.Migrations); err != nil {
			b.Fatal(err)
		}
	}
}

func TestMigrationRetiresDeletedIDsAndRevokesTheWebhooksOfDeactivatedPeople(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, job.Migrations, before(t, "00133_deleted_notes.sql"))
	in, deleted, reused, duplicate, active := uuid.NewString(), uuid.NewString(), uuid.NewString(), uuid.NewString(), uuid.NewString()
	w.Exec(t, `
with id (w, deleted, reused, duplicate, active) as (select $1::uuid, $2::uuid, $3::uuid, $4::uuid, $5::uuid),
	n as (insert into notes select w, unnest(array[reused, duplicate]), w, '', '', '[]', 1, now(), now(), w from id),
	f as (insert into note_files select w, home, home, '', '', 0, 0, '', home, now() - interval '1 day', w, now() from id, unnest(array[deleted, reused]) home),
	u as (insert into file_uses select w, duplicate, unnest(array[deleted, reused]) from id),
	p as (insert into people (workspace_id, id, active) select w, w, false from id union all select w, active, true from id)
insert into webhooks select w, person, person, '', '', '[]', null, '', '', now() from id, unnest(array[w, active]) person`, in, deleted, reused, duplicate, active)

	if err := migration.Apply(t.Context(), w.Config, job.Migrations, postgres.Migrations); err != nil {
		t.Fatal(err)
	}
	w.RequireRowSecurity(t)
	if w.Count(t, "select count(*) from deleted_notes") != 1 || w.Count(t, "select count(*) from deleted_notes where id = $1", deleted) != 1 {
		t.Error("the id of the deleted note is not the one that is retired")
	}
	if n := w.Count(t, "select count(*) from note_files where note_id = $1", duplicate); n != 2 {
		t.Errorf("%d of 2 files belong to the note that shows them", n)
	}
	if w.Count(t, "select count(*) from webhooks") != 1 || w.Count(t, "select count(*) from webhooks where person_id = $1", active) != 1 {
		t.Error("the webhook of the active person is not the one that is left")
	}
}

func TestMigrationGivesAnIdentityOnlyToWorkspacesWithData(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, job.Migrations, before(t, "00142"))
	w.Exec(t, `insert into workspaces (workspace_id, slug, title, version, deleted)
		select md5(s)::uuid, s, '', 1, s = 'deleted' from unnest(array['acme', 'deleted', 'empty']) s`)
	w.Exec(t, `insert into people (workspace_id, id, name, name_version, active, active_version)
		select workspace_id, workspace_id, '', 1, true, 1 from workspaces where slug <> 'empty'`)
	if err := migration.Apply(t.Context(), w.Config, job.Migrations, postgres.Migrations); err != nil {
		t.Fatal(err)
	}
	const all = "select count(*) from data_identities"
	if w.Count(t, all) != 1 || w.Count(t, all+" where data_id = 'legacy-' || md5('acme')::uuid") != 1 {
		t.Error("acme has no identity, or another workspace has one")
	}
}

func TestMigrationIndexesTasksAgainAndLimitsTheRemindersOfThatDay(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, job.Migrations, before(t, "00157_task_details.sql"))
	id := uuid.NewString()
	w.Exec(t, `insert into workspaces (workspace_id, slug, title, version) values ($1, '', '', 1)`, id)
	w.Exec(t, `insert into task_notes values ($1, $1, 1, '', false, '2020-01-01')`, id)
	earlier{World: w}.migrate(t)
	if n := w.Count(t, `select count(*) from river_job where kind = 'reindex-3' and workspace_id = $1`, id); n != 4 {
		t.Errorf("%d jobs index the notes again, not two for tasks and two for properties", n)
	}
	if w.Count(t, `select count(*) from task_notes where listed_at > '2021-01-01'`) != 1 {
		t.Error("the note does not count as one that has arrived today")
	}
}
