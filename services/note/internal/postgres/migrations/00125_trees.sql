-- Notes in notes. There is no way back but a backup.

-- +goose Up

-- A note's place in its tree. Siblings are ordered by position and then by id. A new position is the time in
-- microseconds, so a new note at the top is the last one without looking at the others. Earlier notes come first.
alter table places
	add column parent_id  uuid, -- null at the top
	add column position   bigint  not null default 1e15,
	add column restricted boolean not null default false;
create index places_by_parent on places (workspace_id, parent_id, position, note_id) where parent_id is not null;

alter table notes
	add column created_by   uuid, -- null: its owner
	add column trashed_by   uuid, -- null: its owner
	add column trashed_with uuid; -- the note above with which it went to the trash
create index notes_by_trasher on notes (workspace_id, trashed_by) where trashed_by is not null;

-- Notes of deleted people have another owner than their first author.
alter table notes no force row level security;
alter table note_revisions no force row level security;
update notes set created_by = updated_by where version = 1 and updated_by <> owner_id;
update notes n set created_by = r.author_id from note_revisions r
where r.workspace_id = n.workspace_id and r.note_id = n.id and r.version = 1 and r.author_id <> n.owner_id;
alter table notes force row level security;
alter table note_revisions force row level security;
