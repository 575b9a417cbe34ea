-- The identity of each workspace's data. Package dataid explains it.

-- +goose Up
create table data_identities (
	workspace_id uuid  primary key references workspaces (id) on delete cascade,
	data_id      text  not null,
	recoveries   jsonb not null default '[]'
);

-- The note service derives the same id, and so does a later restore of an earlier dump. Only the operator's
-- workspaces get one, because only the operator can recover them.
-- +goose StatementBegin
do $$
declare
	workspace uuid;
begin
	for workspace in select workspace_id from slugs loop
		perform set_config('noteworks.workspace_id', workspace::text, true);
		insert into data_identities (workspace_id, data_id)
		select id, 'legacy-' || id from workspaces
		where id = workspace and administrator <> '' and exists (select from people where workspace_id = workspace);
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
