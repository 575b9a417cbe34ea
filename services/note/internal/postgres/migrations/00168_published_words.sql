-- The words that visitors can read in a note. A visitor's search fills it, so only published notes have a row.

-- +goose Up
create table published_words (
	workspace_id uuid        not null,
	note_id      uuid        not null,
	version      int         not null,
	indexed_at   timestamptz not null,
	words        tsvector    not null,
	primary key (workspace_id, note_id)
);

alter table published_words enable row level security;
alter table published_words force row level security;
create policy own_workspace on published_words
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on published_words
	execute function refuse_if_frozen();
