-- +goose Up

-- The choice in the app. sign_in says whether the installation requires a second factor.
alter table workspaces add column second_factor boolean not null default false;

-- Passkeys, apps that show codes, and recovery codes.
create table factors (
	workspace_id uuid not null,
	id uuid not null,
	person_id uuid not null,
	kind text not null check (kind in ('passkey', 'app', 'recovery')),
	name text not null,
	host text not null, -- at which a passkey works
	verifier bytea, -- a passkey's public key, or the hash of a recovery code
	secret bytea, -- of an app, encrypted
	step bigint not null, -- the interval of the app's last code
	created_at timestamptz not null,
	used_at timestamptz,
	primary key (workspace_id, id),
	foreign key (workspace_id, person_id) references people (workspace_id, id) on delete cascade
);
create index factors_of_person on factors (workspace_id, person_id);
alter table factors enable row level security;
alter table factors force row level security;
create policy tenant on factors
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- What a person was last asked, and how often they gave a wrong code.
create table factor_attempts (
	workspace_id uuid not null,
	person_id uuid not null,
	pending bytea not null, -- encrypted
	wrong integer not null,
	wait_until timestamptz not null,
	primary key (workspace_id, person_id),
	foreign key (workspace_id, person_id) references people (workspace_id, id) on delete cascade
);
alter table factor_attempts enable row level security;
alter table factor_attempts force row level security;
create policy tenant on factor_attempts
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- +goose Down
drop table factor_attempts, factors;
alter table workspaces drop column second_factor;
