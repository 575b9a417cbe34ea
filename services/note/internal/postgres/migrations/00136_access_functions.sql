-- The rules of access as functions, which statements and people in psql can call:
--
--     set noteworks.workspace_id = '…';
--     select * from roles_in('note', 'person');
--
-- All of them return tables, because PostgreSQL inlines only those if they have subqueries. An argument
-- must not be a subquery either. "offset 0" keeps PostgreSQL from reading a whole table for a join.

-- +goose Up
-- +goose StatementBegin

-- One row with the person, their groups, and everybody, whose id is the workspace's.
create function principals_of(person uuid) returns table (ids uuid[]) language sql stable
begin atomic
	select array[person]
		|| array(select group_id from memberships where person_id = person and member)
		|| array(select workspace_id from people where id = person and name_version > 0 and not deleted and not guest);
end;

-- The people whom a principal stands for.
create function people_of(principal uuid, is_group boolean) returns table (id uuid) language sql stable
begin atomic
	select principal where not is_group
	union all select person_id from memberships where is_group and group_id = principal and member
	union all select id from people
	where principal = current_setting('noteworks.workspace_id')::uuid and name_version > 0 and not deleted and not guest;
end;

-- The roles of a person in a note, of which the highest counts. It ignores the trash. Without "is true",
-- PostgreSQL searches an index once for each principal, and somebody may have 500.
create function roles_in(note uuid, person uuid) returns table (principal_id uuid, role smallint) language sql stable
begin atomic
	select principal_id, role from scope_roles
	where scope_id = (select scope_id from places where note_id = note)
		and (principal_id = any((select ids from principals_of(person))::uuid[])) is true;
end;

-- The people with a role in a note, once for each of their principals.
create function readers_of(note uuid) returns table (id uuid) language sql stable
begin atomic
	select one.id from scope_roles held, people_of(held.principal_id, held.is_group) one
	where held.scope_id = (select scope_id from places where note_id = note);
end;

-- The scopes in which a person has a role, once for each of their principals: all, those that they own, or
-- the others. The order makes PostgreSQL use the index by principal. In a small workspace, the primary key
-- is as good, and that plan would serve the large ones, too.
create function scopes_of(person uuid, owned boolean default null) returns table (scope_id uuid) language sql stable
begin atomic
	select scope_id from scope_roles
	where principal_id = any((select ids from principals_of(person))::uuid[])
		and (owned is null or owned and role = 4 or not owned and role < 4)
	order by principal_id, scope_id offset 0;
end;

-- The notes in those scopes.
create function notes_of(person uuid, owned boolean default null) returns table (id uuid) language sql stable
begin atomic
	select place.note_id from scopes_of(person, owned) held, lateral (select note_id from places where scope_id = held.scope_id offset 0) place;
end;

-- Those of the notes whose parent the person does not see. Such a note begins a scope.
create function tops_of(person uuid, owned boolean default null) returns table (note_id uuid, "position" bigint) language sql stable
begin atomic
	select top.note_id, top.position
	from (select distinct scope_id from scopes_of(person, owned)) scope,
		lateral (select note_id, parent_id, position from places where note_id = scope.scope_id offset 0) top
	where top.parent_id is null or (select max(role) from roles_in(top.parent_id, person)) is null;
end;

-- +goose StatementEnd

-- The languages of the search, separated by commas; empty for the default.
alter table workspaces add column search_languages text not null default '';
