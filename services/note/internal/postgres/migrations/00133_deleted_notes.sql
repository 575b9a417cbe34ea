-- +goose Up
-- The ids of notes that were deleted for good. No note gets one of them again, because files, links,
-- tokens and webhooks may still name it.
create table deleted_notes (
	workspace_id uuid not null,
	id           uuid not null,
	created_by   uuid not null,
	primary key (workspace_id, id)
);

-- repair_deleted_notes mends what earlier releases left of deleted notes, here and when their archives
-- are restored. It retires the ids that rows still name. A file of such a note goes to a note that
-- shows it. So does a file that is older than its note, because that note has taken a deleted one's id.
-- +goose StatementBegin
create function repair_deleted_notes() returns void language sql as $$
	insert into deleted_notes (workspace_id, id, created_by)
	select named.* from (
		select workspace_id, note_id, created_by from note_files
		union all select workspace_id, note_id, person_id from webhooks where note_id is not null
		union all select workspace_id, note_id, person_id from idempotency_keys
	) named
	where not exists (select from notes n where n.workspace_id = named.workspace_id and n.id = named.note_id)
	on conflict do nothing;

	update note_files f set note_id = u.note_id
	from (select distinct on (workspace_id, file_id) * from file_uses order by workspace_id, file_id, note_id) u
	where u.workspace_id = f.workspace_id and u.file_id = f.id and u.note_id <> f.note_id and not exists (
		select from notes n where n.workspace_id = f.workspace_id and n.id = f.note_id and n.created_at < f.created_at + interval '1 minute');
$$;
-- +goose StatementEnd

-- The rows of all workspaces are changed at once. Webhooks end with their person's deactivation.
-- +goose StatementBegin
do $$
declare
	used constant text[] := array['notes', 'note_files', 'file_uses', 'webhooks', 'idempotency_keys', 'people'];
	name text;
begin
	foreach name in array used loop
		execute format('alter table %I no force row level security', name);
	end loop;
	perform repair_deleted_notes();
	delete from webhooks h using people p where p.workspace_id = h.workspace_id and p.id = h.person_id and not p.active;
	foreach name in array used loop
		execute format('alter table %I force row level security', name);
	end loop;
end
$$;
-- +goose StatementEnd

alter table deleted_notes enable row level security;
alter table deleted_notes force row level security;
create policy own_workspace on deleted_notes
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
