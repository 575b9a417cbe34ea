-- +goose Up
-- Visitors get neither a draft nor the notes below it.
alter table places add column draft boolean not null default false;

-- +goose StatementBegin
create or replace function published_children(parent uuid)
returns table (id uuid, title text, updated_at timestamptz, "position" bigint) language sql stable
begin atomic
	select p.note_id, n.title, n.updated_at, p.position from places p, lateral (
		select title, updated_at from notes where own(workspace_id) and id = p.note_id and trashed_at is null offset 0) n
	where own(p.workspace_id) and p.parent_id = parent and not p.restricted and not p.draft;
end;
-- +goose StatementEnd
