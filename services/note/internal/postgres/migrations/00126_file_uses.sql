-- +goose Up

-- A note has the files that were added to it, and those of other notes that somebody who could read them put into
-- its text. A file lives as long as one of these notes does.
create table file_uses (
	workspace_id uuid not null,
	note_id      uuid not null,
	file_id      uuid not null,
	primary key (workspace_id, note_id, file_id)
);
create index file_uses_by_file on file_uses (workspace_id, file_id) where file_id is not null;

-- find_file_uses finds them in notes of earlier releases, here and when their archives are restored. It asks
-- whether the author of the first version that shows a file can read it.
-- +goose StatementBegin
create function find_file_uses() returns void language plpgsql as $$
begin
	insert into file_uses (workspace_id, note_id, file_id)
	select n.workspace_id, n.id, f.id
	from (select * from notes where strpos(body, '/files/') > 0 offset 0) n,
		lateral (select distinct m[1]::uuid as id from regexp_matches(n.body, '/files/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})', 'g') m) shown,
		lateral (select id, note_id from note_files where workspace_id = n.workspace_id and id = shown.id and note_id <> n.id offset 0) f,
		lateral (select coalesce((
			select author_id from note_revisions r where r.workspace_id = n.workspace_id and r.note_id = n.id and strpos(r.body, f.id::text) > 0
			order by version limit 1), n.updated_by) as id) author
	where exists (
		select from places p join scope_roles held using (workspace_id, scope_id)
		where p.workspace_id = n.workspace_id and p.note_id = f.note_id and (held.principal_id in (author.id, n.workspace_id) or exists (
			select from memberships ms where ms.workspace_id = n.workspace_id and ms.group_id = held.principal_id and ms.person_id = author.id and ms.member)))
	on conflict do nothing;
end
$$;
-- +goose StatementEnd

-- The rows of all workspaces are read at once.
-- +goose StatementBegin
do $$
declare
	read constant text[] := array['notes', 'note_revisions', 'note_files', 'places', 'scope_roles', 'memberships'];
	name text;
begin
	foreach name in array read loop
		execute format('alter table %I no force row level security', name);
	end loop;
	perform find_file_uses();
	foreach name in array read loop
		execute format('alter table %I force row level security', name);
	end loop;
end
$$;
-- +goose StatementEnd

alter table file_uses enable row level security;
alter table file_uses force row level security;
create policy own_workspace on file_uses
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
