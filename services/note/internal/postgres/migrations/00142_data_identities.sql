-- The identity of each workspace's data. Package dataid explains it.

-- +goose Up
create table data_identities (
	workspace_id uuid  primary key,
	data_id      text  not null,
	recoveries   jsonb not null default '[]'
);

-- The user service derives the same id. A workspace without people is the empty target of a move.
-- +goose StatementBegin
do $$
declare
	workspace uuid;
begin
	perform set_config('noteworks.sweep', 'on', true);
	for workspace in select workspace_id from workspaces where not deleted loop
		perform set_config('noteworks.workspace_id', workspace::text, true);
		insert into data_identities (workspace_id, data_id)
		select workspace, 'legacy-' || workspace where exists (select from people where workspace_id = workspace);
	end loop;
	perform set_config('noteworks.workspace_id', '', true);
end
$$;
-- +goose StatementEnd

alter table data_identities enable row level security;
alter table data_identities force row level security;
create policy own_workspace on data_identities
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on data_identities execute function refuse_if_frozen();
