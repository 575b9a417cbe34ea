-- The hundreds of variants of a mistyped word look to PostgreSQL as if most notes matched, so it read all of
-- them. The subquery hides the terms from the planner. It plans each call, because workspaces differ in size.

-- +goose Up
-- +goose StatementBegin
create or replace function note_search_matches(terms tsquery) returns table (note_id uuid, at timestamptz)
language sql stable security definer set search_path = public, pg_temp set plan_cache_mode = force_custom_plan
begin atomic
	select s.note_id, s.at from note_search s
	where s.workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid and s.doc @@ (select terms);
end;
-- +goose StatementEnd
