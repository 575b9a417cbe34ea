-- +goose Up
alter table tasks
	add column cancelled boolean not null default false,
	add column markdown  text    not null default '',
	add column parent    text    not null default '';

-- Notes are indexed again and may get dates, so today's reminders are limited as after an import.
alter table task_notes
	add column details text not null default '', -- a checksum of all that their rows have
	alter column listed_at type timestamptz using now();

-- The lines that mention people and groups. Package notification explains them.
create table note_mentions (
	workspace_id uuid    not null,
	note_id      uuid    not null,
	id           uuid    not null default gen_random_uuid(),
	principal_id uuid    not null,
	is_group     boolean not null,
	version      int     not null, -- which notified of it; 0 if none did
	line         int     not null,
	task         boolean not null,
	words        text    not null,
	gone_at      timestamptz, -- since when the text lacks it
	primary key (workspace_id, note_id, id)
);
alter table note_mentions enable row level security;
alter table note_mentions force row level security;
create policy own_workspace on note_mentions
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on note_mentions
	execute function refuse_if_frozen();

alter table notifications
	add column version int, -- only for a mention in the text
	add column outcome text; -- only for the author of a suggestion

-- The second job corrects what replicas of 0.5.0 index during the upgrade.
select set_config('noteworks.sweep', 'on', true), set_config('noteworks.jobs', 'on', true);
insert into river_job (kind, queue, args, max_attempts, metadata, scheduled_at)
select 'reindex-3', 'slow', '{"onlyTasks": true}', 1000, jsonb_build_object('workspace', workspace_id), now() + delay
from workspaces, unnest(array[interval '0', interval '1 hour']) delay where not deleted;
