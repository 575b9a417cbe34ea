-- +goose Up

-- Several processes of one app may renew with the same refresh token. salt derives each refresh
-- token from the one before, and replaced lists those that were replaced lately.
alter table connected_apps add column salt bytea, add column replaced jsonb;

-- The earlier access tokens of an app, which live out their hour. api_tokens has the latest.
create table app_secrets (
	workspace_id uuid not null,
	hash bytea not null,
	token_id uuid not null,
	expires_at timestamptz not null,
	primary key (workspace_id, hash),
	foreign key (workspace_id, token_id) references api_tokens (workspace_id, id) on delete cascade
);
create index app_secrets_of_token on app_secrets (workspace_id, token_id, expires_at);
alter table app_secrets enable row level security;
alter table app_secrets force row level security;
create policy tenant on app_secrets
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- +goose Down
drop table app_secrets;
alter table connected_apps drop column salt, drop column replaced;
