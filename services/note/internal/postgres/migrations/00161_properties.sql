-- The index of properties. Package property explains it. As for tasks, there is no foreign key to notes.

-- +goose Up
create table note_properties (
	workspace_id uuid  not null,
	note_id      uuid  not null,
	version      int   not null, -- which had these properties
	properties   jsonb not null, -- a text or a list of texts for each name
	bytes        int   not null, -- of their JSON
	primary key (workspace_id, note_id)
);
alter table note_properties enable row level security;
alter table note_properties force row level security;
create policy own_workspace on note_properties
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on note_properties
	execute function refuse_if_frozen();

-- The jobs of the migration task_details also index the notes that begin with front matter.
