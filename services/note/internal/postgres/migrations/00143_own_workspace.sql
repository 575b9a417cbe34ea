-- The functions name the workspace, as all statements do. Their results stay the same.

-- +goose Up

-- own is the condition by which a statement keeps to the transaction's workspace, whatever the policies
-- say. PostgreSQL inlines it, so indexes apply. The policies have the same expression.
create function own(workspace uuid) returns boolean language sql stable parallel safe
return workspace = nullif(current_setting('noteworks.workspace_id', true), '')::uuid;

-- +goose StatementBegin

-- One row with the person, their groups, and everybody, whose id is the workspace's.
create or replace function principals_of(person uuid) returns table (ids uuid[]) language sql stable
begin atomic
	select array[person]
		|| array(select group_id from memberships where own(workspace_id) and person_id = person and member)
		|| array(select workspace_id from people
			where own(workspace_id) and id = person and name_version > 0 and not deleted and not guest);
end;

-- The people whom a principal stands for.
create or replace function people_of(principal uuid, is_group boolean) returns table (id uuid) language sql stable
begin atomic
	select principal where not is_group
	union all select person_id from memberships where own(workspace_id) and is_group and group_id = principal and member
	union all select id from people
	where own(workspace_id) and principal = current_setting('noteworks.workspace_id')::uuid and name_version > 0
		and not deleted and not guest;
end;

-- The roles of a person in a note, of which the highest counts. It ignores the trash. Without "is true",
-- PostgreSQL searches an index once for each principal, and somebody may have 500.
create or replace function roles_in(note uuid, person uuid)
returns table (principal_id uuid, role smallint) language sql stable
begin atomic
	select principal_id, role from scope_roles
	where own(workspace_id) and scope_id = (select scope_id from places where own(workspace_id) and note_id = note)
		and (principal_id = any((select ids from principals_of(person))::uuid[])) is true;
end;

-- The people with a role in a note, once for each of their principals.
create or replace function readers_of(note uuid) returns table (id uuid) language sql stable
begin atomic
	select one.id from scope_roles held, people_of(held.principal_id, held.is_group) one
	where own(held.workspace_id) and held.scope_id = (select scope_id from places
		where own(workspace_id) and note_id = note);
end;

-- The scopes in which a person has a role, once for each of their principals: all, those that they own, or
-- the others. The order makes PostgreSQL use the index by principal. In a small workspace, the primary key
-- is as good, and that plan would serve the large ones, too.
create or replace function scopes_of(person uuid, owned boolean default null)
returns table (scope_id uuid) language sql stable
begin atomic
	select scope_id from scope_roles
	where own(workspace_id) and principal_id = any((select ids from principals_of(person))::uuid[])
		and (owned is null or owned and role = 4 or not owned and role < 4)
	order by principal_id, scope_id offset 0;
end;

-- The notes in those scopes.
create or replace function notes_of(person uuid, owned boolean default null) returns table (id uuid) language sql stable
begin atomic
	select place.note_id from scopes_of(person, owned) held,
		lateral (select note_id from places where own(workspace_id) and scope_id = held.scope_id offset 0) place;
end;

-- Those of the notes whose parent the person does not see. Such a note begins a scope.
create or replace function tops_of(person uuid, owned boolean default null)
returns table (note_id uuid, "position" bigint) language sql stable
begin atomic
	select top.note_id, top.position
	from (select distinct scope_id from scopes_of(person, owned)) scope,
		lateral (select note_id, parent_id, position from places
			where own(workspace_id) and note_id = scope.scope_id offset 0) top
	where top.parent_id is null or (select max(role) from roles_in(top.parent_id, person)) is null;
end;

-- For archives of earlier releases; see 00126_file_uses.sql.
create or replace function find_file_uses() returns void language plpgsql as $$
begin
	insert into file_uses (workspace_id, note_id, file_id)
	select n.workspace_id, n.id, f.id
	from (select * from notes where own(workspace_id) and strpos(body, '/files/') > 0 offset 0) n,
		lateral (select distinct m[1]::uuid as id
			from regexp_matches(n.body, '/files/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})', 'g') m) shown,
		lateral (select id, note_id from note_files
			where workspace_id = n.workspace_id and id = shown.id and note_id <> n.id offset 0) f,
		lateral (select coalesce((
			select author_id from note_revisions r
			where r.workspace_id = n.workspace_id and r.note_id = n.id and strpos(r.body, f.id::text) > 0
			order by version limit 1), n.updated_by) as id) author
	where exists (
		select from places p join scope_roles held on held.workspace_id = p.workspace_id and held.scope_id = p.scope_id
		where p.workspace_id = n.workspace_id and p.note_id = f.note_id
			and (held.principal_id in (author.id, n.workspace_id) or exists (
			select from memberships ms where ms.workspace_id = n.workspace_id and ms.group_id = held.principal_id
				and ms.person_id = author.id and ms.member)))
	on conflict do nothing;
end
$$;

-- For archives of earlier releases; see 00133_deleted_notes.sql.
create or replace function repair_deleted_notes() returns void language sql as $$
	insert into deleted_notes (workspace_id, id, created_by)
	select named.* from (
		select workspace_id, note_id, created_by from note_files where own(workspace_id)
		union all select workspace_id, note_id, person_id from webhooks where own(workspace_id) and note_id is not null
		union all select workspace_id, note_id, person_id from idempotency_keys where own(workspace_id)
	) named
	where not exists (select from notes n where n.workspace_id = named.workspace_id and n.id = named.note_id)
	on conflict do nothing;

	update note_files f set note_id = u.note_id
	from (select distinct on (workspace_id, file_id) * from file_uses
		where own(workspace_id) order by workspace_id, file_id, note_id) u
	where own(f.workspace_id) and u.workspace_id = f.workspace_id and u.file_id = f.id and u.note_id <> f.note_id
		and not exists (
		select from notes n where n.workspace_id = f.workspace_id and n.id = f.note_id
			and n.created_at < f.created_at + interval '1 minute');
$$;

-- +goose StatementEnd
