-- The notes that wait for the indexer. A row is a mark. A note can have several, so that adding one
-- never waits for the indexer's locks.

-- +goose Up
create table note_search_queue (
	workspace_id uuid        not null,
	note_id      uuid        not null,
	id           uuid        not null default gen_random_uuid(),
	bulk         boolean     not null default false, -- all notes of the workspace are indexed again
	person_id    uuid        not null default '00000000-0000-0000-0000-000000000000', -- who changed the note
	due_at       timestamptz not null default clock_timestamp(),
	failures     int         not null default 0,
	traceparent  text        not null default '',
	primary key (note_id, id)
);
-- PostgreSQL mostly plans while the table is empty, and then any index seems as good as another. So each
-- statement can use only one: the key lacks the workspace, and this one needs a condition on due_at.
create index note_search_queue_turns on note_search_queue (bulk, workspace_id, person_id, due_at)
	where due_at is not null;

alter table note_search_queue enable row level security;
alter table note_search_queue force row level security;
create policy own_workspace on note_search_queue
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create policy sweep_finds on note_search_queue for select using (current_setting('noteworks.sweep', true) = 'on');
create trigger refuse_if_frozen before insert or update or delete on note_search_queue
	execute function refuse_if_frozen();

-- During an upgrade, replicas of 0.4.0 consume some events and write documents by their own rules.
-- This trigger marks those notes.
-- +goose StatementBegin
create function mark_for_indexer() returns trigger language plpgsql as $$
begin
	insert into note_search_queue (workspace_id, note_id) values (new.workspace_id, new.note_id);
	return null;
end
$$;
-- +goose StatementEnd
create trigger mark_for_indexer after insert or update on note_search for each row
	when (new.version > 0 and own(new.workspace_id) and current_setting('noteworks.indexer', true) is distinct from 'on')
	execute function mark_for_indexer();

select set_config('noteworks.sweep', 'on', true), set_config('noteworks.jobs', 'on', true);
insert into river_job (kind, queue, args, max_attempts, metadata)
select 'reindex-3', 'slow', '{}', 1000, jsonb_build_object('workspace', workspace_id) from workspaces where not deleted;
