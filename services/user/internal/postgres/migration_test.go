package postgres_test

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/user/internal/postgres"
)

// before returns the migrations that precede the named one.
func before(t *testing.T, name string) fs.FS {
	t.Helper()
	files, err := fs.Glob(postgres.Migrations(), "migrations/*.sql")
	if err != nil {
		t.Fatal(err)
	}
	old := fstest.MapFS{}
	for _, f := range files {
		if text, _ := fs.ReadFile(postgres.Migrations(), f); f < "migrations/"+name {
			old[f] = &fstest.MapFile{Data: text}
		}
	}
	return old
}

// Each id is derived from a name, and is the same in both workspaces.
const earlierRows = `
create function pg_temp.id(name text) returns uuid return md5(name)::uuid;
insert into workspaces (id, title, version, created_at) select pg_temp.id(w), w, 1, now() from unnest(array['ours', 'acme']) w;
insert into slugs (slug, workspace_id) select title, id from workspaces;

insert into people (workspace_id, id, email, name, sort_name, role, admin, active, leaving, user_name, reset_hash, password_hash, version, created_at)
select w.id, pg_temp.id(n), n, n, n, role, admin, active, leaving, user_name, 'x', '', 1, now() from workspaces w, (values
	('olga', 'owner', false, true, '', ''), ('ada', 'member', true, true, '', ''), ('back', 'member', true, true, '', ''), ('dismissed', 'member', false, true, '', ''),
	('lea', 'member', false, false, 'sealed', 'lea'), ('dan', 'member', true, false, '', 'dan'), ('sam', 'member', false, false, '', 'sam')
) p (n, role, admin, active, leaving, user_name);

insert into invitations (workspace_id, id, email, code_hash, created_at, expires_at, guest)
select w.id, pg_temp.id('by ' || n), n, '', now() - interval '1 day', now() + interval '1 day',
	case n when 'guest' then jsonb_build_object('shares', jsonb_build_array(jsonb_build_object('note', pg_temp.id('deleted'), 'by', pg_temp.id('ada')))) end
from workspaces w, unnest(array['ada', 'back', 'dismissed', 'lea', 'dan', 'gone', 'archive', 'guest']) n;

insert into links (workspace_id, id, note_id, person_id, hash, password, preview, created_at)
select w.id, gen_random_uuid(), pg_temp.id(n), pg_temp.id('ada'), n::bytea, n, false, now() - interval '1 day' from workspaces w, unnest(array['deleted', 'living']) n;
insert into api_tokens (workspace_id, id, person_id, name, scope, hash, below, created_at, expires_at)
select w.id, gen_random_uuid(), pg_temp.id('ada'), n, 'read', n::bytea, pg_temp.id(n), now() - interval '1 day', now() from workspaces w, unnest(array['deleted', 'living']) n;

insert into audit_entries (workspace_id, id, at, action, actor_id, object_id, actor_name, object_kind, object_name, details, address, agent, trace_id)
select w.id, gen_random_uuid(), now(), action, pg_temp.id(actor), pg_temp.id(object), '', '', '', '{}', '', '', '' from workspaces w, (
	select 'invitation.created', n, 'by ' || n from unnest(array['ada', 'back', 'dismissed', 'lea', 'dan', 'gone']) n
	union all values ('person.deactivated', 'olga', 'back'), ('person.deactivated', 'olga', 'dan'), ('person.deactivated', null, 'sam'), ('note.deleted', 'ada', 'deleted')
) e (action, actor, object)`

func TestMigrationsRevokeWhatHasOutlivedItsIssuerOrItsNote(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, before(t, "00123"))
	db.Exec(t, earlierRows)
	if err := migration.Apply(t.Context(), db.Config, outbox.Migrations, job.Migrations, postgres.Migrations()); err != nil {
		t.Fatal(err)
	}
	for query, want := range map[string]string{
		"select i.email || ':' || p.name from invitations i join people p on (p.workspace_id, p.id) = (i.workspace_id, i.created_by)": "ada:ada ada:ada archive:olga archive:olga",
		"select email from invitations where created_by is null":                                                                      "",
		"select name from people where deactivated_here":                                                                              "dan dan lea lea",
		"select name from people where reset_hash <> '' and not active":                                                               "",
		"select password from links":                                                                                                  "living living",
		"select name from api_tokens":                                                                                                 "living living",
	} {
		var got string
		err := db.Superuser.QueryRow(t.Context(), "select coalesce(string_agg(v, ' ' order by v), '') from ("+query+") q (v)").Scan(&got)
		if err != nil || got != want {
			t.Errorf("%s: %q, %v; want %q", query, got, err, want)
		}
	}
}

func TestMigrationGivesTheOperatorsWorkspacesAnIdentity(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, before(t, "00123"))
	db.Exec(t, earlierRows+"; update workspaces set administrator = 'team' where title = 'acme'")
	err := migration.Apply(t.Context(), db.Config, outbox.Migrations, job.Migrations, postgres.Migrations())
	if err != nil {
		t.Fatal(err)
	}
	const all = "select count(*) from data_identities"
	if db.Count(t, all) != 1 || db.Count(t, all+" where data_id = 'legacy-' || md5('acme')::uuid") != 1 {
		t.Error("acme has no identity, or another workspace has one")
	}
}
