-- +goose Up

alter table workspaces add column apps_forbidden boolean not null default false;

-- The API tokens that apps got by OAuth.
create table connected_apps (
	workspace_id uuid not null,
	token_id uuid not null,
	client_id text not null,
	host text not null,
	redirect_uri text not null,
	challenge text not null, -- empty once the code is used
	family_hash bytea not null,
	key_hash bytea not null, -- of the code, then of the latest refresh token
	renewed_at timestamptz not null,
	primary key (workspace_id, token_id),
	constraint connected_apps_family unique (workspace_id, family_hash),
	foreign key (workspace_id, token_id) references api_tokens (workspace_id, id) on delete cascade
);
alter table connected_apps enable row level security;
alter table connected_apps force row level security;
create policy tenant on connected_apps
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- +goose Down
drop table connected_apps;
alter table workspaces drop column apps_forbidden;
