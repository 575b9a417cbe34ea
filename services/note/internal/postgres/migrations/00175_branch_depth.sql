-- +goose Up
-- +goose StatementBegin

-- The part of branch_of(top, person) that is at most depth steps below top.
create function branch_down(top uuid, person uuid, depth int)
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
		where walked.steps < depth
	) select * from walked;
end;

-- A note and the notes below it, as far as the person sees them and their parents.
create or replace function branch_of(top uuid, person uuid)
returns table (note_id uuid, parent_id uuid, scope_id uuid, "position" bigint, restricted boolean, steps int)
language sql stable
begin atomic
	select * from branch_down(top, person, 32);
end;
-- +goose StatementEnd
