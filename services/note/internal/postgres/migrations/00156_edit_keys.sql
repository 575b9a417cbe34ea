-- +goose Up
-- The keys of each person's last edits that are no longer in note_edits, the oldest first. With
-- them, a late change does not repeat an edit of any age.
create table note_edit_keys (
	workspace_id uuid   not null,
	note_id      uuid   not null,
	person_id    uuid   not null,
	keys         text[] not null,
	primary key (workspace_id, note_id, person_id)
);
alter table note_edit_keys enable row level security;
alter table note_edit_keys force row level security;
create policy own_workspace on note_edit_keys
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on note_edit_keys
	execute function refuse_if_frozen();
