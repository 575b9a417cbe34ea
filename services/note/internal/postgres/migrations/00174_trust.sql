-- +goose Up
alter table places
	add column locked boolean not null default false,
	add column retired_at timestamptz,
	add column retired_by uuid,
	add column replacement_id uuid;
create index places_retired on places (workspace_id) where retired_at is not null;

-- An editor's statement that a version of a note is correct.
create table verifications (
	workspace_id uuid        not null,
	note_id      uuid        not null,
	version      int         not null,
	verified_by  uuid        not null,
	verified_at  timestamptz not null,
	months       smallint    not null, -- between two reviews; 0 without an end
	due_at       timestamptz,
	reviewer_id  uuid        not null,
	reminded     boolean     not null,
	primary key (workspace_id, note_id)
);
create index verifications_to_remind on verifications (due_at) where not reminded;
alter table verifications enable row level security;
alter table verifications force row level security;
create policy own_workspace on verifications
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create policy sweep_finds on verifications for select using (current_setting('noteworks.sweep', true) = 'on');
create trigger refuse_if_frozen before insert or update or delete on verifications
	execute function refuse_if_frozen();

-- +goose StatementBegin

-- The nearest retired one of a note and those above it, up to a restricted one. 32 is note.MaxDepth.
create function retirement_of(note uuid)
returns table (note_id uuid, retired_at timestamptz, retired_by uuid, replacement_id uuid) language sql stable
begin atomic
	with recursive walked as (
		select p.note_id, p.parent_id, p.restricted, p.retired_at, p.retired_by, p.replacement_id, 0 as steps
		from places p where own(p.workspace_id) and p.note_id = note
			and exists (select from places some_place
				where own(some_place.workspace_id) and some_place.retired_at is not null)
		union all select next.*, walked.steps + 1 from walked, lateral (
			select p.note_id, p.parent_id, p.restricted, p.retired_at, p.retired_by, p.replacement_id from places p
			where own(p.workspace_id) and p.note_id = walked.parent_id offset 0) next
		where walked.retired_at is null and not walked.restricted and walked.steps < 32
	)
	select w.note_id, w.retired_at, w.retired_by, w.replacement_id from walked w where w.retired_at is not null;
end;

-- Who reviews a note: the named person while they are active and can edit it, and otherwise the owner.
create function reviewer_of(note uuid, named uuid) returns table (id uuid) language sql stable
begin atomic
	select case
		when (select p.active and not p.deleted from people p where own(p.workspace_id) and p.id = named)
			and (select max(role) from roles_in(note, named)) >= 3 then named
		else (select n.owner_id from notes n where own(n.workspace_id) and n.id = note) end;
end;

-- The verification of a note as the JSON of note.Verification. It rests while the note is retired.
create function verification_of(note uuid) returns table (verification json) language sql stable
begin atomic
	select json_build_object('version', v.version, 'at', v.verified_at, 'months', v.months, 'dueAt', v.due_at,
		'by', v.verified_by,
		'byName', (select p.name from people p where own(p.workspace_id) and p.id = v.verified_by),
		'reviewer', r.id, 'reviewerName', (select p.name from people p where own(p.workspace_id) and p.id = r.id))
	from verifications v, lateral (select * from reviewer_of(v.note_id, v.reviewer_id) offset 0) r
	where own(v.workspace_id) and v.note_id = note and not exists (select from retirement_of(v.note_id));
end;

-- What filters compare: overdue, changed or verified. Other notes have no row.
create function verification_state(note uuid, now timestamptz) returns table (state text) language sql stable
begin atomic
	select case when v.due_at <= now then 'overdue'
		when v.version <> (select n.version from notes n where own(n.workspace_id) and n.id = note) then 'changed'
		else 'verified' end
	from verifications v
	where own(v.workspace_id) and v.note_id = note and not exists (select from retirement_of(v.note_id));
end;

-- Notes among which all selected ones are, from one source. In the range of subtags, "0" follows "/" and " ".
create or replace function candidates_of(source text, person uuid, selection jsonb) returns table (id uuid) language sql stable
begin atomic
	select id from notes_of(person, (selection ->> 'owned')::boolean) where source = 'visible'
	union all select id from pinned_by(person) where source = 'pinned'
	union all select id from archived_by(person) where source = 'archived'
	union all select note_id from verifications where own(workspace_id) and source = 'verified'
	union all select named::uuid from jsonb_array_elements_text(selection -> 'ids') named where source = 'ids'
	union all select * from selected_siblings(person, selection) where source = 'siblings'
	union all select * from selected_branch(person, selection) where source = 'branch'
	union all select id from notes
	where own(workspace_id) and source = 'trash' and trashed_at is not null and (owner_id = person or trashed_by = person)
		and (trashed_with is null or selection ? 'wholeTrash')
	union all select note_id from note_tags where own(workspace_id) and source = 'tag' and tag_key = selection ->> 'tag'
	union all select note_id from note_tags
	where own(workspace_id) and source = 'subtags' and fits_tag(tag_key, selection)
		and tag_key ~>=~ (selection ->> 'tag') and tag_key ~<~ ((selection ->> 'tag') || '0');
end;

-- Whether a note passes the filters of a selection, except those of the trash, the time and the access.
create or replace function is_selected(note uuid, owner uuid, author uuid, person uuid, selection jsonb)
returns table (is_so boolean) language sql stable
begin atomic
	select case
	when (select selection ? 'archived')
		and (note in (select id from archived_by(person))) <> (select (selection -> 'archived')::boolean) then false
	-- This is the usual one. A subquery runs only once.
	when (select selection - 'archived' - 'wholeTrash' = '{"view": "all"}') then true
	when (owner = person) <> (selection -> 'owned')::boolean then false
	when selection ->> 'view' = 'pinned' and note not in (select id from pinned_by(person)) then false
	when coalesce(author, owner) <> (selection ->> 'author')::uuid then false
	when selection ? 'tag' and (select true from note_tags t
		where own(t.workspace_id) and t.note_id = note and fits_tag(t.tag_key, selection) limit 1) is null then false
	when selection ?| array['parent', 'top', 'onlyTop']
		and note not in (select selected_siblings(person, selection)) then false
	when selection ? 'below' and note not in (select selected_branch(person, selection)) then false
	when selection ? 'hasChildren' and not fits_children(note, person, selection) then false
	when selection ? 'forGroup' and coalesce((select true from holders_of(note) where is_group limit 1), false)
		<> (selection -> 'forGroup')::boolean then false
	when not (selection -> 'ids') ? note::text then false
	when selection ? 'verification' and selection ->> 'verification' is distinct from (
		select * from verification_state(note, (selection ->> 'now')::timestamptz)) then false
	else true end;
end;

-- Whether a note is outside the trash, not retired, and neither a template nor below one.
create or replace function is_in_use(note uuid) returns table (is_so boolean) language sql stable
begin atomic
	select (select it.trashed_at is null from notes it where own(it.workspace_id) and it.id = note)
		and not exists (select from ancestors_of(note) above where (select true from note_tags tag
			where own(tag.workspace_id) and tag.note_id = above.note_id and tag.tag_key = 'template'))
		and not exists (select from retirement_of(note));
end;
-- +goose StatementEnd
