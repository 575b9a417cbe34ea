-- What the statements of lists, searches and tasks share. As in access_functions, all of them return tables,
-- so that PostgreSQL inlines them. A condition is read as (select * from f(…)).

-- +goose Up
-- +goose StatementBegin

-- A note and all notes above it. 32 is note.MaxDepth.
create function ancestors_of(note uuid) returns table (note_id uuid, steps int) language sql stable
begin atomic
	with recursive walked as (
		select note_id, parent_id, 0 as steps from places where own(workspace_id) and note_id = note
		union all select next.*, walked.steps + 1 from walked, lateral (
			select note_id, parent_id from places where own(workspace_id) and note_id = walked.parent_id offset 0) next
		where walked.steps < 32
	) select note_id, steps from walked;
end;

-- A note and the notes below it, as far as the person sees them and their parents.
create function branch_of(top uuid, person uuid)
returns table (note_id uuid, parent_id uuid, scope_id uuid, "position" bigint, restricted boolean, steps int)
language sql stable
begin atomic
	with recursive walked as (
		select note_id, parent_id, scope_id, position, restricted, 0 as steps
		from places where own(workspace_id) and note_id = top
		union all select next.*, walked.steps + 1 from walked, lateral (
			select note_id, parent_id, scope_id, position, restricted from places p
			where own(p.workspace_id) and p.parent_id = walked.note_id
				and (p.scope_id = walked.scope_id or (select max(role) from roles_in(p.note_id, person)) > 0)
			offset 0) next
		where walked.steps < 32
	) select * from walked;
end;

-- Whether a note that the person sees is in branch_of(top, person). It walks upwards.
create function is_in_branch(note uuid, top uuid, person uuid) returns table (is_so boolean) language sql stable
begin atomic
	with recursive walked as (
		select note_id, parent_id, scope_id, 0 as steps from places where own(workspace_id) and note_id = note
		union all select next.*, walked.steps + 1 from walked, lateral (
			select note_id, parent_id, scope_id from places p
			where own(p.workspace_id) and p.note_id = walked.parent_id
				and (p.scope_id = walked.scope_id or (select max(role) from roles_in(p.note_id, person)) > 0)
			offset 0) next
		where walked.steps < 32
	) select exists (select from walked where note_id = top);
end;

-- Whether the person sees a child of the note. In the trash, only the owner and who trashed a note see it.
create function has_children(note uuid, is_trashed boolean, person uuid) returns table (is_so boolean)
language sql stable
begin atomic
	select coalesce((select true from places child
		where own(child.workspace_id) and child.parent_id = note
			and (select max(role) from roles_in(child.note_id, person)) > 0
			and (select it.trashed_at is null
					or is_trashed and it.trashed_with is not null and person in (it.owner_id, it.trashed_by)
				from notes it where own(it.workspace_id) and it.id = child.note_id)
		limit 1), false);
end;

-- The roles of all principals in a note.
create function holders_of(note uuid) returns table (principal_id uuid, is_group boolean) language sql stable
begin atomic
	select principal_id, is_group from scope_roles
	where own(workspace_id) and scope_id = (select scope_id from places where own(workspace_id) and note_id = note);
end;

-- The notes in which only the person has a role.
create function private_notes_of(person uuid) returns table (id uuid) language sql stable
begin atomic
	select place.note_id from scopes_of(person, true) mine,
		lateral (select note_id from places where own(workspace_id) and scope_id = mine.scope_id offset 0) place
	where (select bool_and(held.principal_id = person) from scope_roles held
		where own(held.workspace_id) and held.scope_id = mine.scope_id);
end;

create function archived_by(person uuid) returns table (id uuid) language sql stable
begin atomic
	select note_id from note_marks where own(workspace_id) and person_id = person and archived;
end;

create function pinned_by(person uuid) returns table (id uuid) language sql stable
begin atomic
	select note_id from note_marks where own(workspace_id) and person_id = person and pinned;
end;

-- Lists and searches. A selection is the JSON of listing.filter.

-- Whether a note is in the person's trash, or in none, as the view demands. The plain list of the trash has one
-- entry for a note with all below it.
create function fits_trash(
	trashed_at timestamptz, trashed_with uuid, owner_id uuid, trashed_by uuid, person uuid, selection jsonb
) returns boolean language sql immutable
return case when selection ->> 'view' <> 'trash' then trashed_at is null
	else trashed_at is not null and person in (owner_id, trashed_by)
		and (trashed_with is null or selection ? 'wholeTrash') end;

-- The selected children of a note, or the notes at the top, in their order.
create function siblings_of(person uuid, selection jsonb) returns table (note_id uuid, "position" bigint)
language sql stable
begin atomic
	select note_id, position from places
	where own(workspace_id) and selection ? 'parent' and parent_id = (selection ->> 'parent')::uuid
	union all select note_id, position from places
	where own(workspace_id) and selection ? 'onlyTop' and note_id = (selection ->> 'onlyTop')::uuid
	union all select * from tops_of(person, (selection ->> 'owned')::boolean) where selection ? 'top';
end;

-- PostgreSQL sets up every branch of an inlined function each time that a statement runs, which takes a
-- millisecond for these three. Most selections do not need them, so they are in a language that is not inlined.
create function selected_siblings(person uuid, selection jsonb) returns setof uuid language plpgsql stable as $$
begin
	return query select note_id from siblings_of(person, selection);
end $$;

create function selected_branch(person uuid, selection jsonb) returns setof uuid language plpgsql stable as $$
begin
	return query select note_id from branch_of((selection ->> 'below')::uuid, person);
end $$;

create function fits_children(note uuid, person uuid, selection jsonb) returns boolean language plpgsql stable as $$
begin
	return (select * from has_children(note, selection ->> 'view' = 'trash', person))
		= (selection -> 'hasChildren')::boolean;
end $$;

-- Whether a tag is the selected one, or a subtag of it. A space may stand before the slash.
create function fits_tag(tag_key text, selection jsonb) returns boolean language sql immutable
return tag_key = selection ->> 'tag' or selection ? 'subtags'
	and (tag_key ^@ ((selection ->> 'tag') || '/') or tag_key ^@ ((selection ->> 'tag') || ' /'));

-- Notes among which all selected ones are, from one source. In the range of subtags, "0" follows "/" and " ".
create function candidates_of(source text, person uuid, selection jsonb) returns table (id uuid) language sql stable
begin atomic
	select id from notes_of(person, (selection ->> 'owned')::boolean) where source = 'visible'
	union all select id from pinned_by(person) where source = 'pinned'
	union all select id from archived_by(person) where source = 'archived'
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
create function is_selected(note uuid, owner uuid, author uuid, person uuid, selection jsonb)
returns table (is_so boolean) language sql stable
begin atomic
	select case
	when (select selection ? 'archived')
		and (note in (select id from archived_by(person))) <> (select (selection -> 'archived')::boolean) then false
	when (select selection - 'archived' - 'wholeTrash' = '{"view": "all"}') then true -- the usual one; a subquery runs only once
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
	else true end;
end;

-- Whether the document of a note matches a tsquery. All match the empty one.
create function has_terms(note uuid, terms text) returns table (is_so boolean) language sql stable
begin atomic
	select terms = '' or (select d.doc @@ (select terms::tsquery) from note_search d
		where own(d.workspace_id) and d.note_id = note);
end;

-- Tasks.

-- Whether a note is outside the trash, and neither a template nor below one.
create function is_in_use(note uuid) returns table (is_so boolean) language sql stable
begin atomic
	select (select it.trashed_at is null from notes it where own(it.workspace_id) and it.id = note)
		and not exists (select from ancestors_of(note) above where (select true from note_tags tag
			where own(tag.workspace_id) and tag.note_id = above.note_id and tag.tag_key = 'template'));
end;

create function is_private(note uuid, person uuid) returns table (is_so boolean) language sql stable
begin atomic
	select coalesce(bool_and(principal_id = person), false) from holders_of(note);
end;

create function is_archived(note uuid, person uuid) returns table (is_so boolean) language sql stable
begin atomic
	select coalesce((select archived from note_marks
		where own(workspace_id) and note_id = note and person_id = person), false);
end;

-- Whether a list has the tasks of a note. A selection is the JSON of task.filter. Access comes first, because it
-- is the cheapest condition and excludes the most.
create function lists_tasks_of(note uuid, person uuid, selection jsonb) returns table (is_so boolean)
language sql stable
begin atomic
	select case
	when case when selection ? 'private' then not (select * from is_private(note, person))
		else (select max(role) from roles_in(note, person)) is null end then false
	when selection ? 'below' and not (select * from is_in_branch(note, (selection ->> 'below')::uuid, person)) then false
	when selection ? 'within' and not exists (
		select from ancestors_of(note) where note_id = (selection ->> 'within')::uuid) then false
	when selection ? 'withoutArchived' and (select * from is_archived(note, person)) then false
	else (select * from is_in_use(note)) end;
end;

-- The notes whose tasks a list may have.
create function notes_with_tasks(person uuid, selection jsonb) returns table (id uuid) language sql stable
begin atomic
	select note_id from branch_of((selection ->> 'below')::uuid, person) where selection ? 'below'
	union select id from private_notes_of(person) where selection ? 'private' and not selection ? 'below'
	union select id from notes_of(person) where not selection ?| array['private', 'below'];
end;

-- A task as a person sees it. All zeros are the assignee of an unassigned task.
create function task_at(note uuid, line_number int, person uuid) returns table (
	note_id uuid, title text, latest int, version int, line int, checksum text, heading text, text text, done boolean,
	cancelled boolean, markdown text, parent text, due text, role smallint, assignees jsonb
) language sql stable
begin atomic
	select t.note_id, n.title, n.version, i.version, t.line, i.checksum, t.heading, t.text, t.done,
		t.cancelled, t.markdown, t.parent, coalesce(to_char(t.due, 'YYYY-MM-DD'), ''),
		coalesce((select max(role) from roles_in(note, person)), 0::smallint),
		to_jsonb(array_remove(array(select a.person_id from task_assignees a
			where own(a.workspace_id) and a.note_id = note and a.line = line_number order by 1),
			'00000000-0000-0000-0000-000000000000'))
	from (select * from tasks where own(workspace_id) and note_id = note and line = line_number offset 0) t,
		(select * from task_notes where own(workspace_id) and note_id = note offset 0) i,
		(select title, version from notes where own(workspace_id) and id = note offset 0) n
	offset 0;
end;

-- +goose StatementEnd
